// The command palette: one line of Raft script, with autocompletion.

/** @import { Send, ViewModel } from "../types/view.js" */

import { completions, PAGE_WORDS } from "../input/completions.js";
import { seconds } from "../words/numbers.js";
import { t } from "../words/translate.js";
import { el, setAttribute } from "../page/elements.js";

const MAX_COMPLETIONS = 8;

const INPUT = {
  class: "mono",
  "aria-label": t("Command palette"),
  placeholder: t("cut S1-S2"),
  autocomplete: "off",
  spellcheck: "false",
  role: "combobox",
  "aria-expanded": "true",
  "aria-controls": "palette-list",
};

class Palette {
  #input = el("input", INPUT);
  #list = el("ul", { id: "palette-list", role: "listbox", "aria-label": t("Command palette") });
  #foot = el("p", { class: "palf" });
  #dialog = el(
    "dialog",
    { class: "palette", "aria-label": t("Command palette") },
    el("div", { class: "palin" }, this.#input),
    this.#list,
    this.#foot,
  );
  /** @type {ViewModel|null} */
  #last = null;
  /** @type {import("../input/completions.js").Completion[]} */
  #completions = [];
  #picked = 0;

  /** @param {HTMLElement} root @param {Send} send */
  constructor(root, send) {
    this.send = send;
    root.append(this.#dialog);
    this.#input.addEventListener("input", () => {
      this.#picked = 0;
      this.#draw();
    });
    this.#input.addEventListener("keydown", (event) => this.#onKey(event));
    this.#dialog.addEventListener("click", (event) => {
      if (event.target === this.#dialog) this.#dialog.close();
    });
  }

  open() {
    if (this.#dialog.open) return;
    this.#input.value = "";
    this.#picked = 0;
    const [tab, enter] = ["Tab", "Enter"].map((key) => el("kbd", { class: "kbd" }, key));
    this.#foot.replaceChildren(
      tab,
      t("complete"),
      enter,
      t("do it at {at} s", { at: this.#last ? seconds(this.#last.time_us) : "" }),
    );
    this.#draw();
    this.#dialog.showModal();
    this.#input.focus();
  }

  /** @param {ViewModel} vm */
  update(vm) {
    this.#last = vm;
  }

  #draw() {
    this.#completions = this.#last?.state
      ? completions(this.#input.value, this.#last.state).slice(0, MAX_COMPLETIONS)
      : [];
    this.#picked = Math.max(0, Math.min(this.#picked, this.#completions.length - 1));
    this.#list.replaceChildren(...this.#completions.map(({ line, does }, i) => {
      const chosen = i === this.#picked;
      const node = el("li", {
        id: `palette-${i}`,
        role: "option",
        class: chosen ? "on" : null,
        "aria-selected": String(chosen),
      });
      node.append(el("b", { class: "mono" }, line), el("span", {}, does));
      node.addEventListener("click", () => this.#complete(i));
      return node;
    }));
    setAttribute(this.#input, "aria-activedescendant", this.#completions.length ? `palette-${this.#picked}` : null);
  }

  /** @param {number} i */
  #complete(i) {
    const offer = this.#completions[i];
    if (!offer) return;
    this.#input.value = offer.whole ? offer.line : `${offer.line} `;
    this.#picked = 0;
    this.#input.focus();
    this.#draw();
  }

  #run() {
    const line = this.#input.value.trim();
    if (!line) return;
    this.#dialog.close();
    this.send(PAGE_WORDS[line] ?? { type: "directive", text: line });
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key] ?? 0;
    if (event.key === "Enter") {
      // Closing returns focus to a button, which this same key press would then activate.
      event.preventDefault();
      return this.#run();
    }
    if (event.key === "Tab") this.#complete(this.#picked);
    else if (by) this.#picked = (this.#picked + by + this.#completions.length) % Math.max(1, this.#completions.length);
    else return;
    event.preventDefault();
    this.#draw();
  }
}

/**
 * @param {HTMLElement} root
 * @param {Send} send
 */
export const createPalette = (root, send) => new Palette(root, send);
