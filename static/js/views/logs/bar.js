// The title of the log matrix, with "go to index" and the cell size once the logs are long, and the lines under it.

import { button } from "../../page/buttons.js";
import { html, mount, render } from "../../page/html.js";
import { termClass } from "../../page/term_hues.js";
import { t } from "../../words/translate.js";
import { createLogKey } from "./key.js";

const SIZES = { term: t("Terms only"), command: t("Terms and commands"), full: t("Full commands") };

/** @typedef {keyof typeof SIZES} Size */

/**
 * @typedef {object} BarState
 * @property {string|null} [viewpoint] the server from whose point of view the logs are shown
 * @property {boolean} [hasTools]
 * @property {boolean} [asksIndex] whether the field of "Go to index" is open
 * @property {{leader: string, term: number}|null} [marks] whose matchIndex and nextIndex are shown
 * @property {string|null} [tip] a summary of the hovered entry
 */

/** @param {BarState} state */
const footer = ({ marks, tip }) => [
  marks && html`
    <p class="marks-key ${termClass(marks.term)}">
      <span class="mkkey m" aria-hidden="true"></span>${t("matchIndex")}
      <span class="mkkey n" aria-hidden="true"></span>${t("nextIndex")}
      <span>${t("as {leader} believes", { leader: marks.leader })}</span>
    </p>
  `,
  tip && html`<p class="log-tip">${tip}</p>`,
];

/** @param {{resize: (size: Size) => void, goTo: (index: number) => void}} act */
export function createBar(act) {
  const node = mount(html`<div class="log-h"></div>`);
  const foot = mount(html`<div class="log-f"></div>`);
  const key = createLogKey();
  /** @type {BarState} */
  const state = {};
  const field = () => /** @type {HTMLInputElement} */ (node.querySelector(".goto input"));
  const close = () => update({ asksIndex: false });
  const resize = (/** @type {{target: {value: Size}}} */ { target }) => act.resize(target.value);

  function open() {
    update({ asksIndex: true });
    field().value = "";
    field().focus();
  }

  /** @param {KeyboardEvent} event */
  function cancel(event) {
    if (event.key !== "Escape") return;
    event.stopPropagation();
    close();
    const opener = /** @type {HTMLElement} */ (node.querySelector('[data-does="go-to-index"]'));
    const next = opener.offsetParent ? opener : node.parentElement?.querySelector(".mx");
    if (next instanceof HTMLElement) next.focus();
  }

  /** @param {Event} event */
  function submit(event) {
    event.preventDefault();
    const index = Number.parseInt(field().value, 10);
    close();
    if (index > 0) act.goTo(index);
  }

  /** @param {BarState} state */
  function header({ viewpoint, hasTools, asksIndex }) {
    const goTo = { look: "ghost sm", title: t("Go to index (G)"), "data-does": "go-to-index", hidden: asksIndex };
    const sizes = Object.entries(SIZES).map(([size, label]) =>
      html`<option value="${size}" ?selected="${size === "command"}">${label}</option>`
    );
    return html`
      <h2>${viewpoint ? t("Logs, as far as {id} knows", { id: viewpoint }) : t("Logs")}</h2>
      ${key}
      <span class="spacer"></span>
      <form class="goto" ?hidden="${!asksIndex}" @focusout="${close}" @keydown="${cancel}" @submit="${submit}">
        <input class="input num" type="text" inputmode="numeric" size="5" aria-label="${t("Go to index")}" />
      </form>
      <div class="log-tools" ?hidden="${!hasTools}">
        ${button(t("Go to index"), open, goTo)}
        <select class="input sizes" aria-label="${t("What the cells show")}" @change="${resize}">${sizes}</select>
      </div>
    `;
  }

  /** @param {BarState} changes */
  function update(changes) {
    Object.assign(state, changes);
    render(header(state), node);
    render(footer(state), foot);
  }

  update({});
  return { node, foot, open, update };
}
