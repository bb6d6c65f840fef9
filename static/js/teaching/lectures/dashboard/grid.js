// The table of students and goals.

/** @import { Ask, Dash, DashView, GoalMark, Student, Verdict } from "./view_types.js" */

import { iconButton } from "../../../page/buttons.js";
import { classes, html, icon, render, repeat } from "../../../page/html.js";
import { clauses } from "../../../words/punctuation.js";
import { t, tc } from "../../../words/translate.js";
import { openMemberMenu } from "./member_menu.js";

const VERDICT_LABELS = {
  right: t("right"),
  wrong: t("wrong"),
  open: tc("verdict open", "open"),
  locked: t("locked in"),
  skipped: t("skipped"),
  away: t("away"),
  late: t("came later"),
  silent: tc("verdict silent", "no answer"),
};

const PLACE_LABELS = { following: t("follows"), exploring: t("alone"), away: t("away") };

/** With more columns than this, headings are vertical and answers are shown as marks. */
const ROOMY = 8;
/**
 * CSS classes by verdict. An unanswered question looks different from one that is waiting for its result.
 * @type {Record<Verdict, string>}
 */
const MARKS = {
  right: "r",
  wrong: "w",
  locked: "n l",
  skipped: "n s",
  open: "n",
  away: "n m",
  late: "n m",
  silent: "n m",
};
const COUNTED = /** @type {Verdict[]} */ (["right", "wrong"]);

/**
 * @param {GoalMark|undefined} mark
 * @param {boolean} isNew whether the previous update showed the goal as unmet
 */
function goalCell(mark, isNew) {
  const cell = (/** @type {string} */ look, /** @type {unknown} */ box) =>
    html`<td class="${look}">${box}<span class="vh">${mark?.says || t("open")}</span></td>`;
  switch (mark?.state) {
    case "met":
      return cell("g y", html`<span class="${classes("gb", isNew && "tick")}">${icon("check")}</span>`);
    case "given":
      return cell("g", html`<span class="gb e given">${icon("check")}</span>`);
    case "skipped":
      return cell("g", html`<span class="gb e given" title="${mark.says}">${icon("chevr")}</span>`);
    case "partial":
      return cell("g h", html`<span class="gb p" .style="--p: ${mark.part ?? 0}"></span>`);
    default:
      return cell("g", html`<span class="gb e"></span>`);
  }
}

/**
 * @param {Verdict|undefined} verdict
 * @param {Verdict} [counted] the verdict of an earlier answer that is graded instead
 */
function answerCell(verdict = "open", counted) {
  const says = VERDICT_LABELS[verdict];
  const graded = counted && t("graded: {verdict}", { verdict: VERDICT_LABELS[counted] });
  const earlier = counted && html`<span class="pd counted ${MARKS[counted]}" title="${graded}">${graded}</span>`;
  return html`<td class="g"><span class="pd ${MARKS[verdict]}" title="${says}">${says}</span>${earlier}</td>`;
}

/** @param {Student} student */
function statusOf({ control, presents, earlier, place }) {
  if (control) return t("has control");
  if (presents) return t("presents");
  if (earlier) return t("earlier run");
  return place === "following" ? "" : PLACE_LABELS[place];
}

/**
 * @param {Student} student
 * @param {Dash} dash
 * @param {Ask} ask
 */
function menuButton(student, dash, ask) {
  const label = t("Actions for {name}", { name: student.name });
  const open = (/** @type {{currentTarget: HTMLElement}} */ event) =>
    openMemberMenu(event.currentTarget, student, dash, ask);
  return iconButton("dots", label, open, { "aria-haspopup": "menu" });
}

/**
 * @param {Student} student
 * @param {Student|undefined} before the student in the previous update
 * @param {Dash} dash
 * @param {Ask} ask
 */
function row(student, before, dash, ask) {
  const status = statusOf(student);
  const needs = clauses(student.needs);
  const wasUnmet = (/** @type {string} */ id) => before !== undefined && before.goals[id]?.state !== "met";
  return html`
    <tr class="${classes(needs && "flag", student.place === "away" && "away")}">
      <th scope="row" title="${student.name}">
        <div class="who">
          <b>${student.name}</b>
          ${student.hand && html`<span class="chip hand">${t("hand up")}</span>`}
          ${status && html`<span class="chip">${status}</span>`}
          ${needs && html`<span class="need" aria-hidden="true">${needs}</span>`}
        </div>
      </th>
      ${dash.steps > 0 && html`<td class="num st">${student.step || ""}</td>`}
      ${dash.goals.map(({ id }) => goalCell(student.goals[id], wasUnmet(id)))}
      ${dash.questions.map(({ id }) => answerCell(student.answers[id], student.counted[id]))}
      <td class="at num">${student.at}</td>
      <td class="note">${needs}</td>
      <td class="act">${!dash.over && menuButton(student, dash, ask)}</td>
    </tr>
  `;
}

/**
 * Return the two header rows: column titles and class totals.
 * @param {Dash} dash
 */
function head({ goals, questions, students: shown, everybody: students = shown, steps }) {
  const titles = [
    ...goals.map(({ title }) => title),
    ...questions.map(({ number }) => t("Question {n}", { n: number })),
  ];
  const met = (/** @type {{id: string}} */ { id }) => students.filter((one) => one.goals[id]?.state === "met").length;
  const right = (/** @type {{id: string}} */ { id }) => {
    const judged = students.filter((one) => COUNTED.includes(one.answers[id]));
    return judged.length === 0 ? "" : `${judged.filter((one) => one.answers[id] === "right").length}/${judged.length}`;
  };
  const flagged = students.filter(({ needs }) => needs.length > 0).length;
  return html`
    <tr>
      <th scope="col">${t("Student")}</th>
      ${steps > 0 && html`<th scope="col" class="c">${t("Step")}</th>`}
      ${titles.map((title) => html`<th scope="col" class="gh" title="${title}"><span>${title}</span></th>`)}
      <th scope="col">${t("Now at")}</th>
      <th scope="col">${t("Needs a look")}</th>
      <th scope="col" class="act"><span class="vh">${t("More")}</span></th>
    </tr>
    <tr class="sum">
      <th scope="row">${t("Class")}</th>
      ${steps > 0 && html`<td></td>`}
      ${[...goals.map(met), ...questions.map(right)].map((total) => html`<td class="g num">${total}</td>`)}
      <td></td>
      <td class="note">${flagged > 0 && t("{n:student|students}", { n: flagged })}</td>
      <td></td>
    </tr>
  `;
}

/**
 * @param {Dash} dash
 * @param {Map<string, Student>} before the students of the previous update
 * @param {Ask} ask
 */
function grid(dash, before, ask) {
  const isEmpty = dash.students.length === 0;
  const isDense = dash.goals.length + dash.questions.length > ROOMY;
  const rows = repeat(dash.students, ({ id }) => id, (student) => row(student, before.get(student.id), dash, ask));
  return html`
    <table class="${classes("sg", isDense && "dense")}" ?hidden="${isEmpty}">
      <thead>${head(dash)}</thead>
      <tbody>${rows}</tbody>
    </table>
    <div class="nobody" ?hidden="${!isEmpty}">
      <b>${t("Nobody has joined yet")}</b>
      <span>${t("Share the code")}</span>
      <span class="code">${dash.code}</span>
    </div>
  `;
}

/**
 * @param {HTMLElement} root
 * @param {Ask} ask
 * @returns {DashView}
 */
export function createGrid(root, ask) {
  let before = new Map();
  return {
    update(dash) {
      root.hidden = dash.students.length === 0 && (dash.everybody?.length ?? 0) > 0;
      render(grid(dash, before, ask), root);
      before = new Map(dash.students.map((student) => [student.id, student]));
    },
  };
}
