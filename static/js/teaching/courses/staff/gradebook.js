// The gradebook: all students by all assignments.

/** @import { AssignmentSummary } from "../../../generated/assignments.js" */
/** @import { Cell, Gradebook, Row } from "../../../generated/grades.js" */
/** @import { Column, Filters } from "./student_table.js" */
/** @import { Context } from "./view.js" */

import { button, linkButton } from "../../../page/buttons.js";
import { html } from "../../../page/html.js";
import { GRADE_STATUSES } from "../labels.js";
import { shownPoints } from "../../../words/numbers.js";
import { t, tc } from "../../../words/translate.js";
import { explainNoPoints, remarksOn } from "../grade_card.js";
import { api } from "../page.js";
import { emptyList } from "../templates.js";
import { openExport } from "./export.js";
import { createStudentTable } from "./student_table.js";
import { detailButtons, matchButton } from "./single_assignment.js";
import { viewHead } from "./view.js";

/**
 * @param {string} label
 * @param {(cell: Cell) => boolean} matches
 */
const withAnyCell = (label, matches) => ({
  label,
  matches: (/** @type {Row} */ row) => !row.dropped && row.cells.some(matches),
});

/** @type {Filters} */
const FILTERS = {
  all: { label: t("All students"), matches: ({ dropped }) => !dropped },
  missing: withAnyCell(t("With missing work"), ({ status }) => status === "missing"),
  idle: {
    label: t("With no work at all"),
    matches: ({ dropped, cells }) =>
      !dropped && cells.every(({ status }) => ["none", "missing", "excused"].includes(status)),
  },
  late: withAnyCell(t("With late work"), ({ late }) => late > 0),
  changed: withAnyCell(
    t("With an extension, correction or excuse"),
    ({ extended, corrected, status }) => extended || corrected || status === "excused",
  ),
  unmarked: withAnyCell(t("With an explanation to mark"), ({ marking }) => Boolean(marking) && marking !== "marked"),
  dropped: { label: t("Dropped"), matches: ({ dropped }) => dropped },
};

const table = createStudentTable(t("Gradebook"), FILTERS, t("Mean"));

/**
 * @param {Row} row
 * @param {AssignmentSummary} assignment
 * @param {Cell} cell
 */
function gradeCell(row, assignment, cell) {
  const { status, points } = cell;
  const value = points !== null
    ? html`<span class="num">${shownPoints(points)}</span>`
    : html`<span class="${status === "none" ? "vh" : `status-${status}`}">${GRADE_STATUSES[status]}</span>`;
  const remarks = remarksOn(cell, assignment.possible).map((remark) => html`<small>${remark}</small>`);
  // The student's name leads to the same page, so the cells need no tab stops.
  return html`
    <td class="numeric cell-${status}">
      <a href="#students/${row.id}/${assignment.id}" tabindex="-1">${value}${remarks}</a>
    </td>
  `;
}

/**
 * Return "Project 1" for "Project 1: Elect a leader", unless another assignment begins in the same way.
 * @param {string} title
 * @param {AssignmentSummary[]} assignments
 */
function shorten(title, assignments) {
  const labelOf = (/** @type {string} */ text) => text.split(/: |：/)[0] || text;
  return assignments.filter((each) => labelOf(each.title) === labelOf(title)).length > 1 ? title : labelOf(title);
}

/**
 * @param {Gradebook} gradebook
 * @returns {Column[]}
 */
function columnsOf({ assignments, students, possible }) {
  const totals = students.filter(({ dropped }) => !dropped).map(({ total }) => total);
  /** @type {Column} */
  const total = {
    title: t("Total of all assignments"),
    subtitle: t("out of {points}", { points: shownPoints(possible) }),
    numeric: true,
    cell: (row) =>
      html`
        <td class="numeric num total">
          ${shownPoints(row.total)}
          ${row.possible !== possible &&
            html`<small>${t("out of {points}", { points: shownPoints(row.possible) })}</small>`}
        </td>
      `,
    sortKey: (row) => row.total,
    footer: totals.length > 0 && shownPoints(totals.reduce((sum, each) => sum + each) / totals.length),
  };
  return [
    total,
    ...assignments.map((assignment, i) => ({
      title: assignment.title,
      shortTitle: shorten(assignment.title, assignments),
      subtitle: t("out of {points}", { points: shownPoints(assignment.possible) }),
      numeric: true,
      cell: (/** @type {Row} */ row) => gradeCell(row, assignment, row.cells[i]),
      sortKey: (/** @type {Row} */ row) => row.cells[i].points ?? -1,
      footer: assignment.mean !== null && shownPoints(assignment.mean),
    })),
  ];
}

/** @param {AssignmentSummary} assignment */
function noPointsNote(assignment) {
  const reason = assignment.graded > 0 && assignment.grading === 0 && explainNoPoints(assignment);
  return reason && html`<p class="view-lead"><b>${assignment.title}:</b> ${reason}</p>`;
}

/** @param {AssignmentSummary} assignment */
const markingNote = ({ id, kind, title, handed_in: n }) =>
  kind === "puzzle" && n > 0 &&
  html`
    <p class="strip">
      <span>${t("{title}: {n:explanation is|explanations are} waiting to be marked.", { title, n })}</span>
      ${linkButton(tc("marking", "Mark"), `#marking/${id}`, { subject: title })}
    </p>
  `;

/** @param {Context} context */
export async function gradebookView(context) {
  const { course, refreshSoon } = context;
  const gradebook = /** @type {Gradebook} */ (await api("GET", "/gradebook"));
  if (gradebook.students.length === 0) {
    const text = t("There are no students yet. Upload a roster under Students, or share the link.");
    return html`${viewHead(t("Gradebook"))}${emptyList(text)}`;
  }
  if (gradebook.assignments.some(({ grading }) => grading > 0)) refreshSoon();
  const exportButton = button(t("Export"), () => openExport(gradebook.assignments), { look: "primary" });
  const [total, ...columns] = columnsOf(gradebook);
  const more = course.is_implicit && html`${await matchButton(context)}${detailButtons(course)}`;
  return html`
    ${viewHead(t("Gradebook"), course.assignments.length > 0 && html`${more}${exportButton}`)}
    ${gradebook.assignments.map(noPointsNote)}
    ${gradebook.assignments.map(markingNote)}
    ${table(gradebook.students, course.is_implicit ? columns : [total, ...columns])}
  `;
}
