// The picture of client operations: one row each, with a bar from the request to the response.

import { el, setProperty } from "../../page/elements.js";
import { t, tc } from "../../words/translate.js";

/**
 * @import { Mark, PictureView } from "../types.js"
 * @typedef {{client: string, op: "put"|"get", value: number, start: number, end: number, timeout: number|null}} Operation
 */

/**
 * @param {{operations: Operation[]}} picture
 * @param {{marks: Mark[]}} context
 * @returns {PictureView}
 */
export function drawHistory({ operations }, { marks }) {
  const slots = Math.max(...operations.map(({ end }) => end));
  const rows = operations.map((operation) =>
    drawRow(operation, marks.find(({ server }) => server === operation.client))
  );
  // A line at each response shows which requests came after it.
  const guides = operations.filter(({ timeout, end }) => timeout === null && end < slots).map(({ end }) =>
    span("history-guide", end, end)
  );
  const grid = el(
    "div",
    { class: "history-grid", role: "list" },
    el("div", { class: "history-guides" }, ...guides),
    ...rows.map(({ row }) => row),
  );
  setProperty(grid, "--slots", String(slots));
  return {
    node: el(
      "div",
      { class: "history-picture" },
      grid,
      el(
        "p",
        { class: "history-key" },
        t("Each bar runs from a client's request to its response. Time runs to the right, and is not to scale."),
      ),
    ),
    operations: new Map(
      operations.map(({ client, timeout }, i) => [client, { ...rows[i], slots, isUnknown: timeout !== null }]),
    ),
  };
}

/** @param {Operation} operation @param {Mark|undefined} mark */
function drawRow({ client, op, value, start, end, timeout }, mark) {
  const does = op === "put" ? t("writes {value}", { value }) : t("reads {value}", { value });
  const track = el(
    "div",
    { class: "history-track" },
    el(
      "span",
      { class: "vh" },
      timeout === null
        ? t("from time {start} to time {end}", { start, end })
        : t("from time {start}; timed out at time {end}", { start, end: timeout }),
    ),
    span("history-bar", start, timeout ?? end),
    timeout !== null && span("history-unknown", timeout, end),
  );
  const label = el(
    "span",
    { class: "history-label" },
    el("small", {}, client),
    " ",
    el("b", {}, does),
    timeout !== null && el("i", {}, tc("operation", "timed out")),
  );
  const row = el("div", { class: "history-row", role: "listitem", "data-client": client, "data-op": op }, label, track);
  if (mark) row.append(el("p", { class: "history-mark" }, mark.says));
  return { row, track, name: `${client} ${does}` };
}

/** @param {string} name @param {number} start @param {number} end */
function span(name, start, end) {
  const node = el("span", { class: name });
  setProperty(node, "--start", String(start));
  setProperty(node, "--end", String(end));
  return node;
}
