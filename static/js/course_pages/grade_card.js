// One student's grade for an assignment, as both the student and staff see it.

/** @import { Assignment, Cell, Grade, GradeDetails, Reason } from "../course/documents.js" */
/** @import { Child } from "../page/elements.js" */

import { shownDate } from "../course/dates.js";
import { el } from "../page/elements.js";
import { common, grade as words } from "../words/en_courses.js";
import { api, pageLink, reporting } from "./page.js";

/**
 * @typedef {object} Extras
 * @property {boolean} [open] whether the explanation is open at first
 * @property {(path: string) => Promise<Node[]>} [loadMore] return more content for the explanation
 */

/** The paths of the grades whose details are open, so that they stay open when the page is redrawn. @type {Set<string>} */
const expanded = new Set();

/** Return what sets a grade apart, such as being late or corrected. @param {Cell} cell */
export const remarksOn = ({ late, extended, corrected, self_reported }) =>
  [late > 0 && words.late(late), extended && words.extended, corrected && words.corrected, self_reported && words.selfReported].flatMap((remark) => remark || []);

/** Describe where an assignment's points come from. @param {Assignment} assignment */
export function describeWeights({ kind, weights, late_per_day }) {
  const source = kind === "homework" ? words.problemShare(weights.problems ?? 0) : kind === "lecture" && !weights.asked_only ? words.wholeLesson : words.sources[kind];
  const each = Object.entries(words.weights).filter(([name]) => weights[name] > 0).map(([name, describe]) => describe(weights[name]));
  return [source, ...each, late_per_day > 0 && words.latePenalty(late_per_day)].filter(Boolean).join(" ");
}

/** @param {Reason[]} reasons */
function reasonsTable(reasons) {
  const groups = [...Map.groupBy(reasons, ({ group }) => group)].map(([group, lines]) =>
    el(
      "tbody",
      {},
      group && el("tr", { class: "reason-group" }, el("th", { scope: "rowgroup", colspan: 2 }, group)),
      ...lines.map(({ title, says, points, possible }) =>
        el("tr", {}, el("th", { scope: "row" }, title, says && el("span", { class: "muted" }, says)), el("td", { class: points < possible ? "num lost" : "num" }, common.outOf(points, possible)))
      ),
    )
  );
  return el("table", { class: "reasons", "aria-label": words.reasons }, ...groups);
}

/** Create the explanation of a grade, which is fetched when it is opened. @param {Grade} grade @param {string} path @param {Extras} extras */
function explanation({ assignment }, path, { open, loadMore }) {
  const content = el("div");
  const summary = el("summary", { "aria-label": `${words.details}: ${assignment.title}` }, words.details);
  const node = el("details", { open: open || expanded.has(path) }, summary, el("p", { class: "muted" }, describeWeights(assignment)), content);
  node.addEventListener("toggle", reporting(async () => {
    if (!node.open) return expanded.delete(path);
    expanded.add(path);
    /** @type {[GradeDetails, Node[]|undefined]} */
    const [{ reasons, notes }, more = []] = await Promise.all([api("GET", path), loadMore?.(path)]);
    content.replaceChildren(...notes.map((note) => el("p", { class: "strip err" }, note)), ...more, more.length > 0 && reasons.length > 0 ? el("h4", {}, words.reasons) : "", reasons.length > 0 ? reasonsTable(reasons) : "");
  }));
  return node;
}

/** @param {Grade} grade */
function score({ points, possible, status, withheld }) {
  // Only staff get the points while they are withheld.
  const heldBack = points === null ? words.withheld : words.hiddenFromStudent;
  const label = status === "graded" ? withheld && heldBack : status !== "none" && words.status[status];
  return el(
    "p",
    { class: "grade-score" },
    label && el("span", { class: status === "missing" || status === "failed" ? "chip fault" : "chip" }, label),
    points !== null ? el("b", { class: "num" }, common.outOf(points, possible)) : possible > 0 && el("span", { class: "faint" }, common.points(possible)),
  );
}

/** @param {Grade} grade */
function facts(grade) {
  const { assignment, due, state, submitted_at } = grade;
  return [
    common.kinds[assignment.kind],
    state === "scheduled" && assignment.opens !== null && common.opens(shownDate(assignment.opens)),
    due !== null && common.due(shownDate(due)),
    submitted_at !== null && assignment.kind !== "lecture" && words.submitted(shownDate(submitted_at)),
    ...remarksOn(grade),
  ].filter(Boolean).join(" · ");
}

/** Create the notes that staff have added to a grade. @param {Grade} grade */
function staffNotes({ extension, correction, computed }) {
  const note = (/** @type {string} */ heading, /** @type {string} */ text) => el("p", { class: "grade-note" }, el("b", {}, heading), text && el("span", {}, text));
  const corrected = correction && (correction.points === null ? words.commentBy(correction.by) : computed === null ? words.scoredBy(correction.by) : words.correctedBy(correction.by, computed));
  return [extension && note(words.extendedBy(extension.by, shownDate(extension.due)), extension.reason), corrected && note(corrected, correction.comment)];
}

/**
 * @param {Grade} grade
 * @param {string} path the grade's route within the course
 * @param {Child[]} actions
 * @param {Extras} [extras]
 */
export function gradeCard(grade, path, actions, extras = {}) {
  const { title } = grade.assignment;
  return el(
    "li",
    { class: "grade-card" },
    el("div", { class: "course-title" }, el("h3", {}, title), el("p", { class: "muted" }, facts(grade))),
    el("div", { class: "course-actions" }, grade.has_report && pageLink(`${path}/report`, words.report, title), ...actions),
    score(grade),
    ...staffNotes(grade),
    explanation(grade, path, extras),
  );
}
