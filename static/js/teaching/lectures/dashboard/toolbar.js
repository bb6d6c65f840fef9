// The toolbar above the table of students: search, filters, sorting and the scenario picker.

/** @import { Dash } from "./view_types.js" */
/** @import { Filter, Order } from "./sorting.js" */

import { button } from "../../../page/buttons.js";
import { html, render } from "../../../page/html.js";
import { count } from "../../../words/numbers.js";
import { t } from "../../../words/translate.js";
import { control, numberIn } from "../../shared/fields.js";
import { chosen, counts } from "./sorting.js";

const ORDER_LABELS = {
  first: t("By first name"),
  last: t("By last name"),
  help: t("Who needs help first"),
  few: t("Fewest goals first"),
  many: t("Most goals first"),
};

const FILTER_LABELS = {
  all: (/** @type {number} */ n) => t("All {n}", { n: count(n) }),
  unanswered: (/** @type {number} */ n) => t("Not answered: {n}", { n: count(n) }),
  help: (/** @type {number} */ n) => t("Need a look: {n}", { n: count(n) }),
  hands: (/** @type {number} */ n) => t("Hands up: {n}", { n: count(n) }),
  away: (/** @type {number} */ n) => t("Away: {n}", { n: count(n) }),
};

/** Filters are hidden for classes smaller than this. */
const FEW = 8;

/**
 * Return a function that draws the toolbar, and narrows the dashboard to the students that it selects.
 * @param {HTMLElement} root
 * @param {() => void} changed
 * @param {(round: number|null) => void} look show an earlier scenario, or the current one for null
 * @returns {(dash: Dash) => Dash}
 */
export function createTools(root, changed, look) {
  /** @type {{text: string, filter: Filter, order: Order, round: string}} */
  const state = { text: "", filter: "all", order: "first", round: "" };
  const onRound = () => look(numberIn(state.round));
  const search = { type: "search", placeholder: t("Find a student"), "aria-label": t("Find a student") };

  /**
   * @param {Filter} name
   * @param {number} matches
   * @param {boolean} many
   */
  function filterButton(name, matches, many) {
    const isOn = name === state.filter;
    const isUseful = name === "all" || (matches > 0 && (many || name === "hands"));
    function press() {
      state.filter = name;
      changed();
    }
    return isOn || isUseful
      ? button(FILTER_LABELS[name](matches), press, { look: "sm", "aria-pressed": String(isOn) })
      : null;
  }

  return (dash) => {
    const number = counts(dash);
    const many = dash.students.length >= FEW;
    const hasFilters = many || number.hands > 0;
    const students = chosen(dash, {
      ...state,
      text: many ? state.text : "",
      filter: hasFilters ? state.filter : "all",
    });
    const filters = /** @type {Filter[]} */ (Object.keys(FILTER_LABELS)).map((name) =>
      filterButton(name, number[name], many)
    );
    const rounds = [
      ["", t("Now: {title}", { title: dash.rounds.at(-1) ?? "" })],
      ...dash.rounds.slice(0, -1).map((title, i) => [String(i), t("Earlier: {title}", { title })]),
    ];
    const content = html`
      ${many && control(state, "text", { ...search, onInput: changed })}
      ${hasFilters && html`<div class="tools-f" role="group" aria-label="${t("Who is shown")}">${filters}</div>`}
      ${many && control(state, "order", { choices: ORDER_LABELS, "aria-label": t("Order"), onInput: changed })}
      ${rounds.length > 1 &&
        control(state, "round", { choices: rounds, "aria-label": t("Scenario"), onInput: onRound })}
      <p class="muted" role="status">${students.length === 0 && dash.students.length > 0 &&
        t("No students match.")}</p>
    `;
    root.hidden = dash.students.length === 0 && state.round === "";
    render(content, root);
    return { ...dash, students, everybody: dash.students };
  };
}
