// The card of actions beside a server, link or message. A click shows the actions that fit, and "More" or a right-click shows all of
// them. The footer shows the script of the focused item, which teaches the script language.

/** @import { Action, Anchor, MenuTarget, Send, ViewModel } from "../types/view.js" */
/** @import { AnyPrompt, Checklist, Choice, Item, Menu, Prompt } from "../input/menus.js" */

import { clusterMenu } from "../input/cluster_menus.js";
import { isOffered } from "../input/gestures.js";
import { matchesShortcut, menuFor } from "../input/menus.js";
import { moveMenu } from "../input/move_menus.js";
import { kindMenu } from "../input/puzzle_menus.js";
import { windowIs } from "../page/window.js";
import { joinOneSide } from "../raft/partitions.js";
import { isFreePlay } from "../state/view_model.js";
import { clauses } from "../words/punctuation.js";
import { t } from "../words/translate.js";
import { classes, html, icon, keyed, live, render } from "../page/html.js";
import { place } from "../page/placement.js";
import { createPopup } from "../page/popup.js";
import { boxOf, placeCard } from "./cards.js";
import { fieldsOf } from "./inspector/message_card.js";

/** A full menu with more items is set tighter, and is a bottom sheet on a phone. */
const MAX_CARD_ITEMS = 6;

/**
 * @param {MenuTarget} target
 * @param {ViewModel} vm
 */
function menuOf(target, vm) {
  if (target.kind === "cluster") return clusterMenu(target.id, vm);
  if (target.kind === "allowed") return kindMenu(target.id, vm);
  return target.kind === "move" ? moveMenu(target.id, vm) : menuFor(target, vm);
}

/**
 * @param {MenuTarget} target
 * @param {ViewModel|null} vm
 */
const messageOf = ({ kind, id }, vm) => kind === "message" && vm?.state?.messages.find((one) => String(one.id) === id);

/**
 * Return the servers that a menu describes.
 * @param {MenuTarget} target
 * @param {ViewModel|null} vm
 */
function serversOf(target, vm) {
  const message = messageOf(target, vm);
  if (message) return [message.from, message.to];
  return target.kind === "server" || target.kind === "link" ? target.id.split("-") : [];
}

/**
 * Draw the fields of a message under the paper's names.
 * @param {MenuTarget} target
 * @param {ViewModel} vm
 */
function messageFields(target, vm) {
  const message = messageOf(target, vm);
  if (!message) return null;
  const rows = fieldsOf(message).paper.filter(([name]) => name !== "leaderId" && name !== "candidateId");
  const fields = rows.map(([name, value]) => html`<span><span class="faint">${name}</span> <b>${value}</b></span>`);
  return html`<p class="menu-fields">${fields}</p>`;
}

/**
 * Draw an item's script, the reason why it is disabled, or else a tip.
 * @param {Partial<Item>|undefined} item
 * @param {string} [tip]
 */
function footer(item, tip) {
  const preset = item?.prompt && "presets" in item.prompt ? item.prompt.presets[0] : undefined;
  const text = item?.why ?? item?.script ?? preset?.script;
  // An empty footer keeps its room, so that the menu does not grow under the pointer.
  if (!text) return html`<p class="${classes("menu-script", !tip && "blank")}">${tip}</p>`;
  return html`<p class="menu-script ${item?.why ? "refused" : "mono"}">${text}</p>`;
}

/**
 * The open card.
 * @typedef {object} Card
 * @property {MenuTarget} target
 * @property {Anchor} at
 * @property {boolean} isFull whether it lists all actions
 * @property {AnyPrompt} [prompt] shown instead of the actions
 * @property {number} [focused] the index of the last item that had the focus
 * @property {Partial<Item>} [refused] a disabled item that the user has chosen, possibly by its shortcut
 * @property {string} [typed] the script for the value in the prompt's field
 * @property {string[]} [ticked] the servers that are ticked in the prompt, once the user has changed them
 * @property {boolean} [isOptionOn] the same for the prompt's option
 */

class ActionMenu {
  #popup;
  /** @type {ViewModel|null} */
  #last = null;
  /** @type {Card|null} */
  #shown = null;
  /** @type {{target: MenuTarget, at: Anchor}|null} */
  #awaited = null;

  /**
   * @param {HTMLElement} root
   * @param {Send} send
   */
  constructor(root, send) {
    this.send = send;
    this.#popup = createPopup(null, "context", root);
    this.#popup.passesKeys = true;
    this.#popup.onkey = (event) => this.#onKey(event);
    this.#popup.onclose = () => {
      this.#shown = null;
      send({ type: "release" });
    };
    // The press that closes the menu would resume the run, and its click on Play would pause it again.
    addEventListener("pointerdown", ({ target }) => {
      if (this.#shown && target instanceof Element && target.closest("#time")) this.#closePaused();
    }, { capture: true });
  }

  /**
   * @param {MenuTarget} target
   * @param {Anchor} at
   * @param {boolean} [isFull] whether to list all actions at once
   */
  open(target, at, isFull = false) {
    this.#popup.close();
    const hasMenu = this.#last && menuOf(target, this.#last);
    if (hasMenu || target.kind === "message") this.#hold(target);
    if (hasMenu) this.#show({ target, at, isFull }, !at.byPointer);
    // The browser animates messages that were sent after the last drawing, so the next one may have this message.
    else if (target.kind === "message") this.#awaited = { target, at };
  }

  /** @param {MenuTarget} target */
  #hold({ kind }) {
    this.send({ type: "hold", isExact: kind === "message" });
  }

  #closePaused() {
    this.send({ type: "release", stays: true });
    this.#popup.close();
  }

  /** @param {Card} card */
  #show(card, focusesItem = true) {
    this.#shown = card;
    this.#draw();
    this.#popup.open(focusesItem);
    // A puzzle's list of moves stays at its button.
    if (card.target.kind === "move") place(this.#popup.node, boxOf(card.at));
    else placeCard(this.#popup.node, boxOf(card.at), serversOf(card.target, this.#last), !card.isFull);
  }

  /**
   * Open the menu directly at an item's prompt.
   * @param {MenuTarget} target
   * @param {Anchor} at
   * @param {AnyPrompt} prompt
   */
  openPrompt(target, at, prompt) {
    this.open(target, at);
    if (this.#shown) this.#show({ target, at, isFull: false, prompt });
  }

  /** @param {ViewModel} vm */
  update(vm) {
    const before = this.#last;
    this.#last = vm;
    if (this.#awaited) {
      const { target, at } = this.#awaited;
      this.#awaited = null;
      if (menuOf(target, vm)) this.#show({ target, at, isFull: false }, !at.byPointer);
      else this.send({ type: "release" });
      return;
    }
    if (!this.#shown) return;
    const { target } = this.#shown;
    const hasMovedOn = vm.state !== before?.state || vm.selection !== before.selection;
    const isDeselected = ["server", "link", "message"].includes(target.kind) && vm.selection?.id !== target.id;
    if (hasMovedOn && (isDeselected || !menuOf(target, vm))) return this.#popup.close();
    // An earlier action can start the run after the menu has opened.
    if (vm.playing) this.#hold(target);
    this.#draw();
  }

  /**
   * Draw the open card, after applying changes to it.
   * @param {Partial<Card>} changes
   */
  #draw(changes = {}) {
    const [card, vm, popup] = [this.#shown, this.#last, this.#popup];
    const menu = card && vm && menuOf(card.target, vm);
    if (!card || !vm || !menu) return;
    const { prompt } = Object.assign(card, changes);
    const form = prompt && ("boxes" in prompt ? this.#checklist(prompt, card) : this.#prompt(prompt, card));
    render(keyed(card, form ?? this.#actions(menu, card, vm)), popup.node);
    popup.setLabel(prompt?.title ?? clauses([menu.title, menu.name, menu.note]));
    const isLong = !prompt && (card.isFull || !menu.quick) && popup.items.length > MAX_CARD_ITEMS;
    popup.node.classList.toggle("long", isLong);
    popup.node.classList.toggle("sheet", isLong && windowIs("narrow"));
    // The focused item is gone if the list has become shorter.
    if (popup.isOpen && (card.focused ?? -1) >= popup.items.length) {
      card.focused = undefined;
      popup.node.focus({ preventScroll: true });
    }
  }

  /**
   * @param {Menu} menu
   * @param {Card} card
   * @param {ViewModel} vm
   */
  #actions(menu, card, vm) {
    const more = { icon: "dots", says: t("More…"), key: "" };
    /** @type {Item[][]} */
    const groups = menu.quick && !card.isFull ? [[...menu.quick, more]] : menu.groups;
    const items = groups.flat();
    const showAll = () => this.#show({ target: card.target, at: card.at, isFull: true });
    const draw = (/** @type {Item} */ item) =>
      html`
        <li role="menuitem" tabindex="-1" aria-disabled="${item.why ? "true" : null}" aria-keyshortcuts="${item.key ||
          null}"
          @click="${() => item === more ? showAll() : this.#choose(item)}" @focus="${() =>
            this.#draw({ focused: items.indexOf(item), refused: undefined })}">
          ${icon(item.icon)}
          <span>${item.says}</span>
          ${item.key ? html`<span class="kbd">${item.key}</span>` : null}
          ${item.why ? html`<span class="vh">${item.why}</span>` : null}
        </li>
      `;
    return html`
      <p class="menu-h"><b>${menu.title}</b>${menu.name ? ` ${menu.name} ` : " "}<span class="faint">${menu
        .note}</span></p>
      ${menu.hint ? html`<p class="menu-note">${menu.hint}</p>` : null}
      ${messageFields(card.target, vm)}
      ${groups.map((group) => html`<ul role="group">${group.map(draw)}</ul>`)}
      ${footer(card.refused ?? items[card.focused ?? -1], menu.tip)}
    `;
  }

  /**
   * @param {Prompt|Choice} prompt
   * @param {Card} card
   */
  #prompt(prompt, { focused, typed }) {
    const field = "example" in prompt && prompt;
    const presets = prompt.presets.map(({ says, script }, index) =>
      html`
        <li role="menuitem" tabindex="-1" @click="${() => this.#run(script)}" @focus="${() =>
          this.#draw({ focused: index })}">
          <span class="${field && "mono"}">${says}</span>
        </li>
      `
    );
    const type = (/** @type {{target: HTMLInputElement}} */ { target: { value } }) =>
      this.#draw({ focused: undefined, typed: field && value.trim() ? field.script(value.trim()) : "" });
    const submit = (/** @type {Event} */ event) => {
      event.preventDefault();
      if (typed) this.#run(typed);
    };
    const other = field && html`
      <form class="menu-other" @submit="${submit}">
        <span>${t("Another value")}</span>
        <input class="input mono" aria-label="${t("Another value")}" placeholder="${field.example}" @input="${type}">
      </form>
    `;
    return html`
      <p class="menu-h"><b>${prompt.title}</b></p>
      ${prompt.note ? html`<p class="menu-note">${prompt.note}</p>` : null}
      ${presets.length > 0 && html`<ul role="menu" aria-label="${prompt.title}">${presets}</ul>`}
      ${other}
      ${footer(prompt.presets[focused ?? -1] ?? { script: typed })}
    `;
  }

  /**
   * @param {Checklist} list
   * @param {Card} card
   */
  #checklist(list, card) {
    const ticked = card.ticked ?? list.ticked;
    const { script, why, warning, option } = list.result(ticked, card.isOptionOn);
    const toggle = (/** @type {string} */ id) =>
      this.#draw({
        ticked: ticked.includes(id) ? ticked.filter((one) => one !== id) : [...ticked, id],
        refused: undefined,
      });
    const boxes = list.boxes(ticked).map(({ id, note }) =>
      html`
        <label>
          <input type="checkbox" .checked="${live(ticked.includes(id))}" @change="${() => toggle(id)}">
          <span>${id}${" "}${note && html`<small class="faint">${note}</small>`}</span>
        </label>
      `
    );
    const toggleOption = () => this.#draw({ isOptionOn: !option?.isOn });
    const optionBox = option && html`
      <label class="menu-option">
        <input type="checkbox" .checked="${live(option.isOn)}" @change="${toggleOption}">
        <span>${option.says}</span>
      </label>
    `;
    const submit = (/** @type {Event} */ event) => {
      event.preventDefault();
      if (why) this.#draw({ refused: { why } });
      else this.#run(script);
    };
    // More boxes or a warning can make the card longer than its place allows.
    const keepInView = () => {
      const { node } = this.#popup;
      if (node.getBoundingClientRect().bottom > innerHeight) placeCard(node, boxOf(card.at));
    };
    // The popup's keys move between inputs, so the button is one too.
    return html`
      <p class="menu-h"><b>${list.title}</b></p>
      <p class="menu-note">${list.note}</p>
      <form class="menu-boxes" @submit="${submit}" @change="${keepInView}">
        ${boxes}
        ${optionBox}
        <input type="submit" class="btn primary" value="${list.submit}" aria-disabled="${why ? "true" : null}">
      </form>
      <div role="status">
        ${warning && html`<p class="menu-note">${warning}</p>`}
        ${footer(card.refused ?? (why ? undefined : { script }), why)}
      </div>
    `;
  }

  /** @param {Item} item */
  #choose(item) {
    if (!this.#shown) return;
    const { target, at } = this.#shown;
    if (item.why) return this.#draw({ refused: item });
    if (item.prompt) return this.#show({ target, at, isFull: false, prompt: item.prompt });
    if (item.request) return this.#act({ type: "request", request: item.request, at });
    if (item.script) return this.#run(item.script);
    // An action that looks at a message leaves the run where it is.
    if (target.kind === "message") this.#closePaused();
    else this.#popup.close();
    if (item.action) this.send(item.action);
  }

  /**
   * Close the menu, which lets a held run continue, and send an action. One on a message is sent first, because it needs
   * the moment on screen.
   * @param {Action} action
   */
  #act(action) {
    if (this.#shown?.target.kind !== "message") this.#popup.close();
    this.send(action);
    this.#popup.close();
  }

  /** @param {string} script */
  #run(script) {
    const vm = this.#last;
    // In a lesson or a puzzle, the menu does exactly what the script's line does.
    const text = vm?.state && isFreePlay(vm) && isOffered(vm, "cut S1-S2") ? joinOneSide(vm.state, script) : script;
    this.#act({ type: "directive", text, at: this.#shown?.at });
  }

  /**
   * Handle the shortcuts of all items, including those under "More".
   * @param {KeyboardEvent} event
   */
  #onKey(event) {
    // Space goes on to the page, and plays.
    if (event.key === " ") return this.#closePaused();
    const menu = this.#shown && !this.#shown.prompt && this.#last ? menuOf(this.#shown.target, this.#last) : null;
    const item = menu?.groups.flat().find((one) => matchesShortcut(one.key, event));
    if (!item || event.target instanceof HTMLInputElement) return;
    event.preventDefault();
    this.#choose(item);
  }
}

/**
 * @param {HTMLElement} root
 * @param {Send} send
 */
export const createMenu = (root, send) => new ActionMenu(root, send);
