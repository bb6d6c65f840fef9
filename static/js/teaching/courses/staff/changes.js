// The record of who changed what, for the course (#changes) or one student (#changes/ID).

/** @import { Change, History } from "../../../generated/course_changes.js" */
/** @import { Context } from "./view.js" */

import { button } from "../../../page/buttons.js";
import { shownTimestamp } from "../../../words/dates.js";
import { html, mount } from "../../../page/html.js";
import { IDENTIFIER_LABELS, IDENTITY_OPTIONS, KIND_LABELS, STAFF_ROLES } from "../labels.js";
import { shownPoints } from "../../../words/numbers.js";
import { clauses, withSemicolons } from "../../../words/punctuation.js";
import { t, tc } from "../../../words/translate.js";
import { api, draw, reporting } from "../page.js";
import { backLink, emptyList, factLine } from "../templates.js";
import { effectTable } from "./effects.js";
import { simpleTable, viewHead } from "./view.js";

const DATE_LABELS = { opens: t("Opens"), due: t("Due"), closes: t("Closes") };

/** @type {Record<string, string>} */
const ACTIONS = {
  course_created: t("Created the course"),
  course_changed: t("Changed the course"),
  staff_invited: t("Invited a staff member"),
  staff_changed: t("Changed a staff member"),
  staff_revoked: t("Removed a staff member"),
  roster_updated: t("Updated the roster"),
  student_added: t("Added a student"),
  student_changed: t("Changed a student"),
  student_released: t("Freed a name"),
  student_deleted: t("Erased a student"),
  link_issued: t("Created a personal link"),
  work_deleted: t("Deleted work"),
  deletion_requested: t("Asked to delete their work"),
  release_requested: t("Asked to release a name on the roster"),
  request_declined: t("Declined a request"),
  request_withdrawn: t("Withdrew a request"),
  assignment_added: t("Added an assignment"),
  assignment_changed: t("Changed an assignment"),
  assignment_deleted: t("Deleted an assignment"),
  extended: t("Changed an extension"),
  corrected: t("Corrected or commented"),
  excused: t("Excused a student"),
  excuse_removed: t("Removed an excuse"),
  scores_imported: t("Imported scores"),
  students_merged: t("Merged two students"),
  work_linked: t("Matched a name"),
};
/** @type {Record<string, string>} */
const FIELDS = {
  ...DATE_LABELS,
  ...IDENTIFIER_LABELS,
  title: t("Title"),
  name: tc("person", "Name"),
  role: t("Role"),
  ends: t("Last day"),
  time_zone: t("Time zone"),
  asks: t("Students identify themselves by"),
  self_enrol: t("Open to students who aren't on the roster"),
  dropped: t("Dropped"),
  late_per_day: t("Late penalty, % per day"),
  kind: t("Kind"),
  added: t("Added"),
  changed: t("Changed"),
  students: t("Students"),
  weights: t("Weights"),
  options: t("Content"),
  points: tc("assignment", "Points"),
  comment: t("Comment"),
  reason: t("Reason"),
};
const DATES = new Set(["opens", "due", "closes", "ends", "starts"]);
/** @type {Record<string, Record<string, string>>} */
const NAMED_VALUES = { kind: KIND_LABELS, role: STAFF_ROLES, asks: IDENTITY_OPTIONS };

/**
 * @param {string} name
 * @param {unknown} value
 * @returns {string}
 */
function formatValue(name, value) {
  if (value === null || value === undefined || value === "") return "";
  if (typeof value === "boolean") return value ? t("yes") : t("no");
  if (typeof value === "number") return DATES.has(name) ? shownTimestamp(value) : shownPoints(value);
  if (Array.isArray(value)) return withSemicolons(value.map((item) => formatValue(name, item)));
  if (typeof value === "object") {
    // A puzzle's script is too long for a line, and its task is listed.
    const entries = Object.entries(value).filter(([key]) => key !== "puzzle");
    return clauses(entries.map(([key, item]) => `${key} ${formatValue(key, item)}`));
  }
  return String(NAMED_VALUES[name]?.[String(value)] ?? value);
}

/**
 * @param {string} name
 * @param {string} value
 */
const detail = (name, value) => html`<li><span class="muted">${`${name}: `}</span>${value}</li>`;

/** @param {{title: string, points: number|null, possible: number}} score */
const deletedScore = ({ title, points, possible }) =>
  detail(
    title,
    points === null
      ? t("had no score yet")
      : t("had {score}", { score: `${shownPoints(points)} / ${shownPoints(possible)}` }),
  );

/** @param {Change["effects"]} effects */
const effectDetails = (effects) =>
  html`
    <details>
      <summary>${t("Old values of {n:student|students}", { n: effects.length })}</summary>
      ${effectTable(effects)}
    </details>
  `;

/** @param {Change} change */
function changeRow({ at, by, action, student, assignment, before, after, effects }) {
  const { scores: kept = [], ...fields } = { ...before, ...after };
  const scores = /** @type {Parameters<typeof deletedScore>[0][]} */ (kept);
  const values = Object.keys(fields).flatMap((name) => {
    const [old, current] = [before[name], after[name]].map((value) => formatValue(name, value));
    return old === current ? [] : detail(FIELDS[name] ?? name, old ? `${old} → ${current || "–"}` : current);
  });
  const subject = factLine([student, assignment]);
  return html`
    <tr>
      <td>${shownTimestamp(at)}</td>
      <td>${by || t("Instructor key")}</td>
      <td class="wraps"><b>${ACTIONS[action]}</b>${subject && html`<p>${subject}</p>`}</td>
      <td class="wraps">
        <ul>${values}${scores.map(deletedScore)}</ul>
        ${effects.length > 0 && effectDetails(effects)}
      </td>
    </tr>
  `;
}

/** @param {Context} context */
export async function changesView({ args: [student] }) {
  const list = mount(html`<div class="course-changes"></div>`);
  /**
   * Fetch the changes that precede those that are shown, and show all of them.
   * @param {Change[]} shown
   */
  async function showMore(shown) {
    const query = new URLSearchParams({ offset: String(shown.length), ...(student && { student }) });
    const { changes, total } = /** @type {History} */ (await api("GET", `/history?${query}`));
    const all = [...shown, ...changes];
    const headings = [t("When"), t("Who"), t("What"), t("Details")];
    const content = html`
      ${total > 0
        ? simpleTable(t("Record of changes"), headings, all.map(changeRow))
        : emptyList(t("Nothing has been changed."))}
      ${all.length < total && button(t("Show older changes"), reporting(() => showMore(all)))}
    `;
    draw(content, list);
  }
  await showMore([]);
  return html`
    ${student && backLink(`#students/${student}`, t("Back to the student"))}
    ${viewHead(t("Record of changes"))}
    ${list}
  `;
}
