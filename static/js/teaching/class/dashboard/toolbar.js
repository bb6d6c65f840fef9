// The toolbar above the table of students: search, filters, sorting and the scenario picker.

/** @import { Dash, DashView } from "./view_types.js" */
/** @import { Filter, Order } from "./sorting.js" */

import { el, setText } from "../../../page/elements.js";
import { html, keyed, render } from "../../../page/html.js";
import { count } from "../../../words/numbers.js";
import { t } from "../../../words/translate.js";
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
 * @param {HTMLElement} root
 * @param {() => void} changed
 * @param {(round: number|null) => void} look show an earlier scenario, or the current one for null
 * @returns {DashView & {apply: (dash: Dash) => Dash}}
 */
export function createTools(root, changed, look) {
  const text = el("input", {
    class: "input",
    type: "search",
    placeholder: t("Find a student"),
    "aria-label": t("Find a student"),
    on: { input: changed },
  });
  const order = el(
    "select",
    { class: "input", "aria-label": t("Order"), on: { change: changed } },
    ...Object.entries(ORDER_LABELS).map(([value, says]) => el("option", { value }, says)),
  );
  const rounds = el("select", { class: "input", "aria-label": t("Scenario") });
  /** @type {Filter} */
  let filter = "all";
  const filters = /** @type {Filter[]} */ (Object.keys(FILTER_LABELS)).map((name) => {
    const press = () => {
      filter = name;
      changed();
    };
    return { name, button: el("button", { class: "btn sm", type: "button", on: { click: press } }) };
  });
  const nobody = el("p", { class: "muted", role: "status" });
  rounds.addEventListener("change", () => look(rounds.value === "" ? null : Number(rounds.value)));
  const group = el(
    "div",
    { class: "tools-f", role: "group", "aria-label": t("Who is shown") },
    ...filters.map(({ button }) => button),
  );
  root.append(text, group, order, rounds, nobody);
  return {
    update({ students, rounds: titles }) {
      const many = students.length >= FEW;
      text.hidden = order.hidden = !many;
      rounds.hidden = titles.length < 2;
      root.hidden = students.length === 0;
      const option = (/** @type {number|""} */ value, /** @type {string} */ says) =>
        html`<option value="${value}">${says}</option>`;
      const options = [
        option("", t("Now: {title}", { title: titles.at(-1) ?? "" })),
        ...titles.slice(0, -1).map((title, i) => option(i, t("Earlier: {title}", { title }))),
      ];
      // A new scenario selects "Now" again.
      render(keyed(titles.length, options), rounds);
    },
    apply(dash) {
      const number = counts(dash);
      const many = dash.students.length >= FEW;
      for (const { name, button } of filters) {
        setText(button, FILTER_LABELS[name](number[name]));
        button.setAttribute("aria-pressed", String(name === filter));
        // Hide a filter that matches no students, unless it is active.
        button.hidden = name !== filter && (number[name] === 0 || !many) && !(name === "hands" && number.hands > 0) &&
          name !== "all";
      }
      group.hidden = !many && number.hands === 0;
      const students = chosen(dash, {
        text: many ? text.value : "",
        filter: group.hidden ? "all" : filter,
        order: /** @type {Order} */ (order.value),
      });
      setText(nobody, students.length === 0 && dash.students.length > 0 ? t("No student matches.") : "");
      return { ...dash, students, everybody: dash.students };
    },
  };
}
