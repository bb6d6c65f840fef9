// The page of a checked client history. A long history is shown some rows at a time, beginning at its contradiction.

/** @import { Span } from "../views/pictures/time_chart.js" */

import { button } from "../page/buttons.js";
import { html, live, render } from "../page/html.js";
import { historyChart } from "../views/pictures/history_chart.js";
import { placeInSlots } from "../views/pictures/time_chart.js";
import { count } from "../words/numbers.js";
import { t, tc } from "../words/translate.js";

/**
 * Times give only the order, and `to` is null if there is no end. `place` names the events in the file.
 * @typedef {{says: string, result: string, place: string, from: number, to: number|null}} Fault
 * @typedef {Fault & {client: string, key: string, op: "put"|"get", isMarked: boolean, isImpossible: boolean}} Operation
 */

const ROWS = 24;
const MAX_INLINE_LENGTH = 12;
const MAX_RESULT_LENGTH = 36;

/** @type {{operations: Operation[], faults: Fault[], reason: string}} */
const { operations, faults, reason } = JSON.parse(document.getElementById("history")?.textContent ?? "");
const root = /** @type {HTMLElement} */ (document.getElementById("chart"));
const keys = [...new Set(operations.map(({ key }) => key))].sort(new Intl.Collator("en", { numeric: true }).compare);
const contradiction = operations.filter(({ isMarked }) => isMarked);
const focus = contradiction.find(({ isImpossible }) => isImpossible) ?? contradiction.at(-1);

/** The operations that can be paged through, the first one in view, and the chosen key, or -1 for all. */
const view = { listed: operations, first: 0, key: focus ? keys.indexOf(focus.key) : -1 };

/** Return the operations on the chosen key. */
const listOperations = () => operations.filter(({ key }) => view.key < 0 || key === keys[view.key]);

/**
 * Show a list of operations, at the contradiction if it has that.
 * @param {Operation[]} listed
 */
function open(listed) {
  view.listed = listed;
  moveTo(focus ? listed.indexOf(focus) - ROWS * 3 / 4 : 0);
  root.querySelector(".history-mark")?.scrollIntoView({ block: "nearest" });
}

/** @param {number} first */
function moveTo(first) {
  view.first = Math.max(0, Math.min(first, view.listed.length - ROWS));
  const chart = drawChart(view.listed.slice(view.first, view.first + ROWS));
  render(
    html`${drawControls()}<section class="history-rows" tabindex="0" aria-label="${
      t("Operations")
    }">${chart}</section>`,
    root,
  );
  root.lastElementChild?.scrollTo({ top: 0 });
}

function drawControls() {
  const { listed, first } = view;
  const isContradiction = listed === contradiction;
  const chooseKey = (/** @type {{target: HTMLSelectElement}} */ { target }) => {
    view.key = target.selectedIndex - 1;
    open(listOperations());
  };
  const slide = (/** @type {{target: HTMLInputElement}} */ { target }) => moveTo(target.valueAsNumber);
  const last = Math.min(first + ROWS, listed.length);
  const shown = t("{first} to {last} of {total}", {
    first: count(first + 1),
    last: count(last),
    total: count(listed.length),
  });
  return html`
    <div class="history-controls">
      ${focus && html`
        <div class="seg">
          <button type="button" aria-pressed="${String(isContradiction)}" @click="${() => open(contradiction)}">
            ${t("The contradiction")}
          </button>
          <button type="button" aria-pressed="${String(!isContradiction)}" @click="${() => open(listOperations())}">
            ${t("All operations")}
          </button>
        </div>
      `}
      ${keys.length > 1 && !isContradiction && html`
        <select class="input" aria-label="${t("Key")}" @change="${chooseKey}">
          <option>${t("All keys")}</option>
          ${keys.map((key, at) => html`<option ?selected="${at === view.key}">${key}</option>`)}
        </select>
      `}
      ${listed.length > ROWS && html`
        <div class="history-pager">
          ${button(tc("operations", "Earlier"), () => moveTo(first - ROWS), { disabled: first === 0 })}
          <input class="slider" type="range" max="${listed.length - ROWS}" .value="${live(String(first))}"
            aria-label="${t("Position in the history")}" aria-valuetext="${shown}" @input="${slide}">
          ${button(tc("operations", "Later"), () => moveTo(first + ROWS), { disabled: last === listed.length })}
          <output>${shown}</output>
        </div>
      `}
    </div>
  `;
}

/**
 * Draw some operations with the faults of their time. Each fault has a row, and a band behind all rows.
 * @param {Operation[]} shown
 */
function drawChart(shown) {
  const isLast = view.listed !== contradiction && shown.at(-1) === view.listed.at(-1);
  const isFirst = view.listed !== contradiction && view.first === 0;
  const start = isFirst ? 0 : shown[0].from;
  const end = isLast ? Infinity : Math.max(...shown.map(({ from, to }) => to ?? from));
  /** @type {Span[]} */
  const spans = [
    ...faults.filter(({ from, to }) => from <= end && (to ?? Infinity) >= start).map((fault) => ({
      ...label(fault),
      client: t("fault"),
      op: /** @type {const} */ ("wait"),
      from: fault.from,
      to: fault.to ?? Infinity,
      hasBand: true,
    })),
    ...shown.map((each) => ({
      ...each,
      ...label(each),
      client: /^\d+$/.test(each.client) ? t("client {name}", { name: each.client }) : each.client,
      to: each.to ?? each.from + .5,
      isUnknown: each.to === null,
      unknownLabel: t("unknown outcome"),
      mark: each.isImpossible ? reason || t("No ordering of the red operations explains this result.") : undefined,
    })),
  ];
  return historyChart(...placeInSlots(spans.sort((one, other) => one.from - other.from)));
}

/**
 * Return the texts of a row. A long result shows its end, which is where appends differ, and unfolds.
 * @param {Fault|Operation} row
 */
function label(row) {
  const { says, result, place } = row;
  const where = html`<span class="history-place">${place}</span>`;
  if ("client" in row && result && result.length <= MAX_INLINE_LENGTH) {
    return { says: `${says} → ${result}`, result: where };
  }
  const short = "client" in row ? `…${result.slice(-MAX_RESULT_LENGTH)}` : `${result.slice(0, MAX_RESULT_LENGTH)}…`;
  const folded = result.length > MAX_RESULT_LENGTH && html`<details><summary>${short}</summary>${result}</details>`;
  return { says, result: [folded || result, where] };
}

open(focus ? contradiction : operations);
