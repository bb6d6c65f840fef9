// Marks things that the user presses, and draws the marks on servers, links, messages and clients. The logs draw their own.

/** @import { Send, View, ViewModel } from "../../types/view.js" */

import { isTyping, shortcutsEnabled } from "../../page/shell.js";
import { mayAnnotate } from "../../state/view_model.js";

/**
 * Return the target that an element of the stage or the logs stands for, if any.
 * @param {EventTarget|null} node
 * @param {ViewModel} vm
 */
function targetAt(node, vm) {
  if (!(node instanceof Element) || !node.closest("#stage, #logs") || node.closest("#overlay")) return null;
  const element = document.getElementById(node.getAttribute("aria-activedescendant") ?? "") ?? node;
  const read = (/** @type {string} */ name) => element.closest(`[data-${name}]`)?.getAttribute(`data-${name}`);
  if (element.closest(".msg[data-from]")) return `${read("from")}>${read("to")}`;
  if (element.closest(".cell[data-index]") && read("server")) return `${read("server")}:${read("index")}`;
  if (element.closest(".snap") && read("server")) return `${read("server")}.snapshot`;
  if (element.closest(".node, .mx-g")) return read("server");
  return read("client") ?? read("chip") ?? read("link") ?? (element.closest(".ccard") ? vm.client : null);
}

/**
 * Return the target that is selected, if any.
 * @param {ViewModel} vm
 */
function selectedTarget({ selection, state }) {
  if (selection?.kind !== "message") return selection?.kind === "event" ? null : selection?.id;
  const message = state?.messages.find(({ id }) => String(id) === selection.id);
  return message && `${message.from}>${message.to}`;
}

/** @param {string} target */
function selectorOf(target) {
  const [from, to] = target.split(/[->]/);
  if (target.includes(">")) return `.msg[data-from="${from}"][data-to="${to}"]`;
  if (to) return `[data-link="${from}-${to}"], [data-link="${to}-${from}"]`;
  if (/^c\d+$/.test(target)) return `.outcomes > [data-client="${target}"], [data-chip="${target}"]`;
  if (target.endsWith(".snapshot")) return `.mx-row[data-server="${target.split(".")[0]}"] > .snap`;
  return /^S\d$/.test(target) ? `.node[data-server="${target}"]` : [];
}

/**
 * Create the view. It must be created before the stage, so that it hears of a press first.
 * @param {Send} send
 * @returns {View}
 */
export function createMarking(send) {
  /** @type {ViewModel|undefined} */
  let last;
  /** @type {Element[]} */
  let marked = [];
  /** Whether the pointer's latest press has marked something, so that the rest of that click does nothing. */
  let hasMarked = false;

  /** @param {Event} event */
  function swallow(event) {
    event.preventDefault();
    event.stopImmediatePropagation();
  }

  /** @param {PointerEvent} event */
  function onPress(event) {
    const isWanted = last && mayAnnotate(last) && event.button === 0 &&
      (last.draft || last.isMarking || event.shiftKey);
    const target = last && isWanted && targetAt(event.target, last);
    hasMarked = Boolean(target);
    if (!target) return;
    swallow(event);
    send({ type: "toggle_mark", target });
  }

  /** @param {KeyboardEvent} event */
  function onKey(event) {
    hasMarked = false;
    if (!last || !mayAnnotate(last) || isTyping(event.target) || event.ctrlKey || event.metaKey || event.altKey) return;
    const isShortcut = event.shiftKey && event.key === "M" && shortcutsEnabled() &&
      !document.querySelector("dialog[open]");
    if (!isShortcut && !(event.key === "Enter" && (last.draft || last.isMarking))) return;
    const target = targetAt(event.target, last) ?? (isShortcut && selectedTarget(last));
    if (target) send({ type: "toggle_mark", target });
    else if (isShortcut) send({ type: "marking", on: !last.isMarking });
    if (target || isShortcut) swallow(event);
  }

  addEventListener("pointerdown", onPress, true);
  addEventListener("keydown", onKey, true);
  for (const name of ["click", "dblclick"]) addEventListener(name, (event) => hasMarked && swallow(event), true);

  return {
    update(vm) {
      last = vm;
      const selector = (vm.note?.targets ?? vm.marks ?? []).flatMap(selectorOf).join();
      const wanted = selector ? [...document.querySelectorAll(selector)] : [];
      for (const node of [...marked, ...wanted]) node.toggleAttribute("data-marked", wanted.includes(node));
      marked = wanted;
    },
  };
}
