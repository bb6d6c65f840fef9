// The command palette: one line of Raft script, with autocompletion.

/** @import { Completion } from "../input/completions.js" */
/** @import { Send, ViewModel } from "../types/view.js" */

import { completions, PAGE_WORDS } from "../input/completions.js";
import { isOffered } from "../input/gestures.js";
import { seconds } from "../words/numbers.js";
import { t } from "../words/translate.js";
import { html, live, mount, render } from "../page/html.js";

const MAX_COMPLETIONS = 8;

/**
 * @param {HTMLElement} root
 * @param {Send} send
 */
export function createPalette(root, send) {
  const label = t("Command palette");
  const dialog =
    /** @type {HTMLDialogElement} */ (mount(html`<dialog class="palette" aria-label="${label}"></dialog>`, root));
  dialog.addEventListener("click", ({ target }) => target === dialog && dialog.close());
  /** @type {ViewModel|null} */
  let last = null;
  /** @type {Completion[]} */
  let offers = [];
  let typed = "";
  let picked = 0;

  /** @param {string} text */
  function type(text) {
    [typed, picked] = [text, 0];
    const { state, puzzle } = last ?? {};
    offers = state ? completions(text, state, (line) => isOffered({ puzzle }, line)).slice(0, MAX_COMPLETIONS) : [];
    draw();
  }

  /** @param {Completion|undefined} offer */
  function complete(offer) {
    if (offer) type(offer.whole ? offer.line : `${offer.line} `);
    dialog.querySelector("input")?.focus();
  }

  function run() {
    const line = typed.trim();
    if (!line) return;
    dialog.close();
    send(PAGE_WORDS[line] ?? { type: "directive", text: line });
  }

  /** @param {KeyboardEvent} event */
  function onKey(event) {
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (event.key === "Enter") run();
    else if (event.key === "Tab") complete(offers[picked]);
    else if (by) picked = (picked + by + offers.length) % Math.max(1, offers.length);
    else return;
    // Closing returns focus to a button, which the same Enter would otherwise activate.
    event.preventDefault();
    draw();
  }

  /**
   * @param {Completion} offer
   * @param {number} i
   */
  const option = (offer, i) =>
    html`
      <li id="palette-${i}" role="option" class="${i === picked && "on"}" aria-selected="${String(
        i === picked,
      )}" @click="${() => complete(offer)}">
        <b class="mono">${offer.line}</b>
        <span>${offer.does}</span>
      </li>
    `;

  function draw() {
    const onInput = (/** @type {{target: HTMLInputElement}} */ { target }) => type(target.value);
    const key = (/** @type {string} */ name) => html`<kbd class="kbd">${name}</kbd>`;
    const content = html`
      <div class="palin">
        <input class="mono" role="combobox" aria-label="${label}" placeholder="${last?.puzzle
          ? ""
          : t("cut S1-S2")}" autocomplete="off"
          spellcheck="false" aria-expanded="true" aria-controls="palette-list" aria-activedescendant="${offers.length >
              0 && `palette-${picked}`}"
          .value="${live(typed)}" @input="${onInput}" @keydown="${onKey}">
      </div>
      <ul id="palette-list" role="listbox" aria-label="${label}">${offers.map(option)}</ul>
      <p class="palf">
        ${key("Tab")}${t("complete")}
        ${key("Enter")}${t("do it at {at} s", { at: seconds(last?.time_us ?? 0) })}
      </p>
    `;
    render(content, dialog);
  }

  return {
    open() {
      if (dialog.open) return;
      type("");
      dialog.showModal();
    },
    update: (/** @type {ViewModel} */ vm) => void (last = vm),
  };
}
