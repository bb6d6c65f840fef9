// A list that the user puts in order: by dragging, with their up and down buttons, or with Alt and an arrow key.

import { t } from "../../words/translate.js";
import { classes, html, icon, repeat } from "../../page/html.js";

/**
 * @typedef {object} Ordering
 * @property {string[]} order the IDs of the items
 * @property {(id: string) => string} says
 * @property {boolean} mayMove
 * @property {(order: string[], focus?: string, item?: string) => void} change `item` is the one that a button or key
 *   moved. `focus` selects the button to focus again, because an element loses the focus when it moves
 */

/**
 * Return a copy of `order` with `item` moved to index `to`.
 * @param {string[]} order
 * @param {string} item
 * @param {number} to
 */
export function moved(order, item, to) {
  const rest = order.filter((other) => other !== item);
  const place = Math.max(0, Math.min(rest.length, to));
  return [...rest.slice(0, place), item, ...rest.slice(place)];
}

/**
 * Return the list with its instructions.
 * @param {Ordering} ordering
 * @param {string} label
 * @param {string} hintClass
 */
export const movableOrder = (ordering, label, hintClass) =>
  html`
    <p class="${hintClass}" ?hidden="${!ordering.mayMove}">
      ${t("Put the earliest event at the top. Drag the lines or use the arrows.")}
    </p>
    <ol class="order" aria-label="${label}">
      ${repeat(ordering.order, (id) => id, (id, at) => drawItem(ordering, id, at))}
    </ol>
  `;

/**
 * Return a list that can no longer be changed.
 * @param {{says: string, mark?: unknown, isWrong?: boolean}[]} items
 * @param {{look?: string|false, label?: string}} options
 */
export function fixedOrder(items, { look, label }) {
  const rows = items.map(({ says, mark, isWrong }) =>
    html`<li class="${isWrong && "off"}" data-outcome="${isWrong && "wrong"}"><span>${says}</span>${mark}</li>`
  );
  return html`<ol class="${classes("order fixed", look)}" aria-label="${label}">${rows}</ol>`;
}

/**
 * @param {Ordering} ordering
 * @param {string} id
 * @param {number} at
 */
function drawItem(ordering, id, at) {
  const { order, mayMove } = ordering;
  const says = ordering.says(id);
  const move = (/** @type {number} */ to, /** @type {string} */ button) =>
    ordering.change(moved(order, id, to), `[data-item="${CSS.escape(id)}"] .${button}`, id);
  const button = (/** @type {"up"|"down"} */ way, /** @type {number} */ to) =>
    html`
      <button
        type="button"
        class="mv ${way}"
        ?disabled="${!mayMove}"
        aria-disabled="${(to < 0 || to >= order.length) && "true"}"
        aria-label="${way === "up" ? t("Move up: {says}", { says }) : t("Move down: {says}", { says })}"
        @click="${() => move(to, way)}"
      >
        ${icon("chevd")}
      </button>
    `;
  /** @param {KeyboardEvent} event */
  function moveByKey(event) {
    const by = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    if (!event.altKey || by === undefined || !mayMove) return;
    event.preventDefault();
    event.stopPropagation();
    move(at + by, by < 0 ? "up" : "down");
  }
  /** @param {DragEvent & {currentTarget: Element}} event */
  function drag(event) {
    const { type, dataTransfer, currentTarget: { classList } } = event;
    classList.toggle("over", type === "dragover");
    if (type === "dragstart" || type === "dragend") classList.toggle("dragged", type === "dragstart");
    if (type === "dragstart") dataTransfer?.setData("text/plain", id);
    if (type === "dragover" || type === "drop") event.preventDefault();
    if (type !== "drop") return;
    event.stopPropagation();
    const dragged = dataTransfer?.getData("text/plain") ?? "";
    if (order.includes(dragged) && dragged !== id) ordering.change(moved(order, dragged, at));
  }
  return html`
    <li data-item="${id}" draggable="${mayMove && "true"}" @keydown="${moveByKey}" @dragstart="${drag}"
      @dragend="${drag}" @dragover="${drag}" @dragleave="${drag}" @drop="${drag}">
      <span>${says}</span>
      ${button("up", at - 1)}
      ${button("down", at + 1)}
    </li>
  `;
}
