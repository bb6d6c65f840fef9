// The actions available for a server, link or message, shared by the context menu, the shortcuts and the help. Most items send Raft script.
// Unavailable items stay in the list and give the reason.

/** @import { Action, MenuTarget, Request, Selection, ViewModel } from "../types/view.js" */

import { clientMenu } from "./client_menu.js";
import { isOffered } from "./gestures.js";
import { linkMenu, messageMenu, regionMenu } from "./network_menus.js";
import { serverMenu } from "./server_menu.js";

/**
 * @typedef {object} Item
 * @property {string} icon
 * @property {string} says
 * @property {string} key the shortcut as displayed: "C", "⇧C"
 * @property {string} [script] one or more script lines, joined by "; "
 * @property {Action} [action] for items that do not send script
 * @property {Request} [request] sent instead of the script, which cannot know of requests that are not on screen yet
 * @property {string} [why] the reason why the item is disabled
 * @property {AnyPrompt} [prompt] asks for a value before running
 */

/**
 * @typedef {object} Prompt
 * @property {string} title
 * @property {string} [note] a hint shown with the choices
 * @property {{says: string, script: string}[]} presets
 * @property {string} example
 * @property {(value: string) => string} script
 */

/**
 * A prompt that offers only its presets.
 * @typedef {Pick<Prompt, "title"|"note"|"presets">} Choice
 */

/**
 * A prompt for a set of servers, with a tick box for each.
 * @typedef {object} Checklist
 * @property {string} title
 * @property {string} note
 * @property {string[]} ticked the servers that are ticked at first
 * @property {(ticked: string[]) => {id: string, note: string}[]} boxes
 * @property {string} submit the label of the button
 * @property {(ticked: string[], isOptionOn?: boolean) => ChecklistResult} result
 */

/**
 * The script for the ticked servers. `option` is one more tick box, which only some sets of servers have.
 * @typedef {{script: string, why?: string, warning?: string, option?: {says: string, isOn: boolean}}} ChecklistResult
 */

/** @typedef {Prompt|Choice|Checklist} AnyPrompt */

/**
 * @typedef {object} Menu
 * @property {string} title
 * @property {string} name
 * @property {string} note
 * @property {string} [hint] a sentence above the items
 * @property {string} [tip] the footer while no item has the focus
 * @property {Item[][]} groups
 * @property {Item[]} [quick] the items to show first, if the others are under "More"
 */

/** A menu with at most this many items shows all of them at once. */
const MAX_QUICK = 5;

/** @param {AnyPrompt} prompt */
const exampleScript = (prompt) =>
  "boxes" in prompt
    ? prompt.result(prompt.ticked).script
    : "example" in prompt
    ? prompt.script(prompt.example)
    : prompt.presets[0].script;

/**
 * Return an item's script, or one that its prompt could send.
 * @param {Item} item
 */
export const scriptOfItem = ({ script, prompt }) => script ?? (prompt ? exampleScript(prompt) : "");

/**
 * Remove the items that the recording, puzzle or lesson step does not offer.
 * @param {Menu|null} menu
 * @param {ViewModel} vm
 * @returns {Menu|null}
 */
export function allowedItems(menu, vm) {
  /** @param {Item} item */
  const isAllowed = (item) => item.action ? !vm.verbs : isOffered(vm, scriptOfItem(item));
  const groups = menu?.groups.map((group) => group.filter(isAllowed)).filter(({ length }) => length > 0) ?? [];
  if (!menu || groups.length === 0) return null;
  const quick = menu.quick?.filter(isAllowed);
  return { ...menu, groups, quick: quick?.length && groups.flat().length > MAX_QUICK ? quick : undefined };
}

/**
 * @param {MenuTarget|null} selection
 * @param {ViewModel} vm
 * @returns {Menu|null} null if there are no actions
 */
export const menuFor = (selection, vm) => allowedItems(fullMenu(selection, vm), vm);

/**
 * Return the item with a shortcut from the menu of a server, link or message, under a label that names its target.
 * @param {ViewModel} vm
 * @param {Selection} target
 * @param {string} key
 * @param {string} says
 * @returns {Item[]}
 */
export function itemByShortcut(vm, target, key, says) {
  const item = menuFor(target, vm)?.groups.flat().find((one) => one.key === key);
  return item ? [{ ...item, says, key: "" }] : [];
}

/**
 * @param {MenuTarget|null} selection
 * @param {ViewModel} vm
 * @returns {Menu|null}
 */
function fullMenu(selection, vm) {
  if (!selection || !vm.state) return null;
  if (selection.kind === "server") return serverMenu(selection.id, vm, vm.state);
  if (selection.kind === "link") return linkMenu(selection.id, vm, vm.state);
  if (selection.kind === "message") return messageMenu(selection.id, vm.state, Boolean(vm.recorded));
  if (selection.kind === "client") return clientMenu(selection.id, vm, vm.state);
  if (selection.kind === "region") return regionMenu(selection.id, vm.state);
  return null;
}

/**
 * Return whether a key event matches a shortcut label.
 * @param {string} printed "C", "⇧C", ">"
 * @param {KeyboardEvent} event
 */
export function matchesShortcut(printed, event) {
  if (event.ctrlKey || event.metaKey || event.altKey) return false;
  if (printed.startsWith("⇧")) return event.shiftKey && event.key.toUpperCase() === printed.slice(1);
  if (/^[A-Z]$/.test(printed)) return !event.shiftKey && event.key.toUpperCase() === printed;
  return event.key === printed;
}
