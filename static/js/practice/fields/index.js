// The widget for a log index: a line that is moved through the logs. It stands after the entry at that index.

import { el, setProperty } from "../../page/elements.js";
import { OUTCOME_LABELS, outcomeOf } from "./outcome.js";
import { t, tc } from "../../words/translate.js";
import { createChoice } from "./choice.js";

/** @import { Field, Widget, WidgetContext } from "../types.js" */

/**
 * @param {Field & {lowest: number, highest: number, initial: number|null}} field
 * @param {WidgetContext} context
 * @returns {Widget}
 */
export function createIndex({ label, lowest, highest, initial }, context) {
  const { columns } = context.picture;
  if (!columns || columns.count < highest || columns.node.firstChild) {
    const options = Array.from(
      { length: highest - lowest + 1 },
      (_, i) => ({ value: lowest + i, label: String(lowest + i) }),
    );
    return createChoice({ options }, context);
  }
  const track = el("div", { class: "index-track" });
  const status = el("p", { class: "problem-hint", hidden: context.disabled }, t("Click an index, or drag the line."));
  const widget = { node: status, destroy: () => track.remove() };
  columns.node.append(track);
  if (context.disabled) {
    track.append(...fixedLines(context, initial));
    return widget;
  }

  /** @type {number|undefined} */
  let value;
  const line = createLine(lowest, "?", {
    role: "slider",
    tabindex: 0,
    "aria-label": label,
    "aria-valuemin": lowest,
    "aria-valuemax": highest,
    "aria-valuenow": lowest,
    "aria-valuetext": t("not set"),
  });
  track.append(line);
  track.classList.add("movable");

  /** @param {number} index */
  function moveTo(index) {
    value = Math.min(highest, Math.max(lowest, index));
    setProperty(line, "--at", String(value));
    line.setAttribute("aria-valuenow", String(value));
    line.setAttribute("aria-valuetext", t("Index {index}", { index: value }));
    line.children[0].textContent = String(value);
    status.textContent = t("Selected: {names}", { names: t("Index {index}", { index: value }) });
    context.change(value);
  }
  const start = context.value ?? initial;
  if (start !== null) moveTo(start);

  line.addEventListener("keydown", (event) => {
    const now = value ?? lowest;
    const index = {
      ArrowLeft: now - 1,
      ArrowDown: now - 1,
      ArrowRight: now + 1,
      ArrowUp: now + 1,
      Home: lowest,
      End: highest,
    }[event.key];
    if (index === undefined) return;
    event.preventDefault();
    moveTo(index);
  });
  listenToPointer(track, line, (x) => {
    const { left, width } = columns.node.getBoundingClientRect();
    return (x - left) / width * columns.count;
  }, moveTo);
  return { ...widget, focus: () => line.focus() };
}

/**
 * A click on an entry puts the line after it, and a drag puts it on the nearest boundary. A vertical swipe scrolls and changes nothing.
 * @param {HTMLElement} track
 * @param {HTMLElement} line
 * @param {(x: number) => number} toColumns converts a position on the screen to columns from the start of the logs
 * @param {(index: number) => void} moveTo
 */
function listenToPointer(track, line, toColumns, moveTo) {
  const DRAG_PX = 6;
  /** @type {{x: number, dragging: boolean, onHandle: boolean}|null} */
  let press = null;
  track.addEventListener("pointerdown", (event) => {
    if (event.button !== 0) return;
    press = { x: event.clientX, dragging: false, onHandle: event.target === line.children[0] };
    track.setPointerCapture(event.pointerId);
  });
  track.addEventListener("pointermove", ({ clientX }) => {
    if (!press) return;
    press.dragging ||= Math.abs(clientX - press.x) > DRAG_PX;
    if (press.dragging) moveTo(Math.round(toColumns(clientX)));
  });
  track.addEventListener("pointerup", ({ clientX }) => {
    if (!press) return;
    moveTo((press.dragging || press.onHandle ? Math.round : Math.ceil)(toColumns(clientX)));
    line.focus({ preventScroll: true });
    press = null;
  });
  track.addEventListener("pointercancel", () => press = null);
}

/** Return the student's line and the solution's. @param {WidgetContext} context @param {number|null} initial */
function fixedLines(context, initial) {
  const { value, solution, verdict } = context;
  const indices = new Set(verdict ? [value, solution] : [value ?? initial]);
  return [...indices].filter(Number.isInteger).map((index) => {
    const outcome = outcomeOf(context, (other) => other === index);
    const caption = outcome && (outcome === "wrong" ? tc("index line", "you") : OUTCOME_LABELS[outcome]);
    return createLine(index, caption ? `${caption}: ${index}` : String(index), { "data-outcome": outcome });
  });
}

/** @param {number} index @param {string} text @param {import("../../page/elements.js").Attributes} attributes */
function createLine(index, text, attributes) {
  const line = el("div", { class: "index-line", ...attributes }, el("span", { class: "index-handle num" }, text));
  setProperty(line, "--at", String(index));
  return line;
}
