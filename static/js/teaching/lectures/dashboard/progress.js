// The class's progress: a pile of initials for each lesson step, with the presenter's step marked.

/** @import { Dash, DashView, Student } from "./view_types.js" */

import { windowIs } from "../../../page/window.js";
import { classes, html, mount, render } from "../../../page/html.js";
import { count } from "../../../words/numbers.js";
import { clauses, list } from "../../../words/punctuation.js";
import { t } from "../../../words/translate.js";
import { initials } from "../initials.js";

/** The height of a pile, and the size of one item including its gap, in pixels. */
const HEIGHT = 118;
const [WIDE, NARROW] = [29, 23];

/**
 * Return how many initials fit in one pile.
 * @param {number} width of all of them
 * @param {number} steps
 */
function fitting(width, steps) {
  const each = windowIs("narrow") ? NARROW : WIDE;
  const across = Math.max(1, Math.floor((width / steps - 8 + 3) / each));
  return across * Math.floor((HEIGHT - 5) / each);
}

/** @param {Student} student */
function mark({ name, needs, place }) {
  const look = classes(needs.length > 0 && "fl", place === "away" && "off");
  return html`<i class="${look}" title="${clauses([name, ...needs])}">${initials(name)}</i>`;
}

/**
 * @param {number} at
 * @param {string[]} names
 */
const stepLabel = (at, names) =>
  names.length > 0 ? t("Step {at}: {names}", { at, names: list(names) }) : t("Step {at}: nobody", { at });

/**
 * @param {number} at
 * @param {Student[]} here
 * @param {boolean} you
 * @param {number} most
 */
function column(at, here, you, most) {
  // Students who need help come first, so that they stay visible in a full pile.
  const first = [...here].sort((a, b) => Number(b.needs.length > 0) - Number(a.needs.length > 0));
  const shown = here.length > most ? first.slice(0, Math.max(1, most - 2)) : here;
  const rest = here.length - shown.length;
  const more = rest > 0 && html`<i class="more">${`+${count(rest)}`}</i>`;
  return html`
    <li class="${you && "you"}">
      <div class="pile" aria-hidden="true">${shown.map(mark)}${more}</div>
      <span class="num">${at}${you && html`<small>${" "}${t("you")}</small>`}</span>
      <span class="vh">${stepLabel(at, here.map(({ name }) => name))}</span>
    </li>
  `;
}

/**
 * @param {HTMLElement} root
 * @returns {DashView}
 */
export function createPace(root) {
  const list = mount(html`<ol></ol>`);
  return {
    update({ steps, step, students }) {
      const length = t("{of:step|steps}", { of: steps });
      render(html`<h2>${t("Where the class is")}${" "}<span class="faint">${length}</span></h2>${list}`, root);
      list.style.setProperty("--steps", String(steps));
      const most = fitting(list.clientWidth, steps);
      const studentsAt = (/** @type {number} */ at) =>
        students.filter((one) => !one.earlier && Math.max(1, one.step) === at);
      render(Array.from({ length: steps }, (_, i) => column(i + 1, studentsAt(i + 1), step === i + 1, most)), list);
    },
  };
}
