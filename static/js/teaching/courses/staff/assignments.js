// The list of a course's assignments.

/** @import { AssignmentSummary } from "../../../generated/assignments.js" */
/** @import { Context } from "./view.js" */

import { button, linkButton } from "../../../page/buttons.js";
import { lectureDate, shownDate } from "../../../words/dates.js";
import { html, icon, repeat } from "../../../page/html.js";
import { KIND_LABELS, KIND_SUMMARIES } from "../labels.js";
import { count, shownPoints } from "../../../words/numbers.js";
import { t, tc } from "../../../words/translate.js";
import { follow, reporting } from "../page.js";
import { byDate } from "../calendar.js";
import { emptyList, factLine, rowTitle } from "../templates.js";
import { firstSteps } from "./first_steps.js";
import { checkScores, importScores } from "./project_scores.js";
import { courseNote } from "./single_assignment.js";
import { meter, viewHead } from "./view.js";

const LECTURE_STATES = { scheduled: t("Not started"), open: t("Live"), closed: tc("lecture", "Ended") };

const ASSIGNMENT_STATES = { scheduled: t("Scheduled"), open: tc("assignment", "Open"), closed: t("Closed") };

/**
 * Return the button for an assignment's main action, if its kind has one.
 * @param {Context} context
 * @param {AssignmentSummary} assignment
 */
function mainButton(context, assignment) {
  const { id, kind, title, state, options } = assignment;
  const create = (/** @type {string} */ label, /** @type {() => unknown} */ click, isPrimary = false) =>
    button(label, click, { look: isPrimary && "primary", subject: title });
  const open = reporting(() => follow(`/assignments/${id}/open`));
  if (kind === "lecture") {
    return create(state === "scheduled" ? t("Start lecture") : t("Dashboard"), open, state !== "closed");
  }
  if (kind === "homework") return create(t("Progress"), open);
  if (kind === "puzzle") {
    const label = options.explain ? tc("marking", "Mark") : t("Hand-ins");
    return linkButton(label, `#marking/${id}`, { look: assignment.handed_in > 0 && "primary", subject: title });
  }
  if (kind !== "project") return false;
  return options.source === "gradescope"
    ? create(t("Import scores"), () => importScores(context, assignment))
    : create(t("Check scores"), reporting(() => checkScores(context, assignment)), assignment.handed_in > 0);
}

/**
 * @param {Context} context
 * @param {AssignmentSummary} assignment
 */
function assignmentRow(context, assignment) {
  const { id, kind, title, state, opens, due, possible, graded, handed_in, missing, excused, mean, options } =
    assignment;
  const starts = lectureDate(options);
  const { students } = context.course;
  const facts = [
    KIND_LABELS[kind],
    possible > 0 && t("{n:point|points}", { n: Math.round(possible * 100) / 100 }),
    state === "scheduled" && opens !== null && t("Opens {date}", { date: shownDate(opens) }),
    starts !== null && shownDate(starts),
    due !== null && t("Due {date}", { date: shownDate(due) }),
  ];
  const counts = [
    t("{n} of {all} graded", { n: count(graded), all: count(students) }),
    handed_in > 0 &&
    (kind === "puzzle"
      ? t("{n} waiting to be marked", { n: count(handed_in) })
      : t("{n} handed in and waiting to be checked", { n: count(handed_in) })),
    missing > 0 && t("{n} missing", { n: count(missing) }),
    excused > 0 && t("{n} excused", { n: count(excused) }),
    mean !== null && t("mean {points}", { points: shownPoints(mean) }),
  ];
  const stateLabel = (kind === "lecture" ? LECTURE_STATES : ASSIGNMENT_STATES)[state];
  return html`
    <li class="assignment-row">
      ${rowTitle(title, facts)}
      <span class="${state === "open" ? "chip ok" : "chip"}">${stateLabel}</span>
      <p class="assignment-progress muted">${meter(graded, students)}${factLine(counts)}</p>
      <div class="course-actions">
        ${mainButton(context, assignment)}
        ${button(t("View as a student"), reporting(() => follow(`/assignments/${id}/preview`)), { subject: title })}
        ${linkButton(t("Edit"), `#assignments/${id}`, { subject: title })}
      </div>
    </li>
  `;
}

/** @param {Context} context */
export function assignmentsView(context) {
  const assignments = context.course.assignments.toSorted(byDate);
  if (assignments.some(({ grading }) => grading > 0)) context.refreshSoon();
  const kinds = Object.entries(KIND_LABELS).map(([kind, label]) =>
    html`
      <li>
        <a class="card" href="#assignments/new/${kind}">
          <b>${icon("plus")}${label}</b>
          <span class="muted">${KIND_SUMMARIES[kind]}</span>
        </a>
      </li>
    `
  );
  const rows = repeat(assignments, ({ id }) => id, (assignment) => assignmentRow(context, assignment));
  return html`
    ${viewHead(t("Assignments"))}
    ${firstSteps(context)}
    ${assignments.length > 0
      ? html`<ul class="card course-list">${rows}</ul>`
      : emptyList(t("This course has no assignments yet. Add one below, then give your students the link."))}
    <section aria-labelledby="add-assignment">
      <h3 id="add-assignment">${t("Add an assignment")}</h3>
      ${context.course.is_implicit && courseNote()}
      <ul class="course-links kinds">${kinds}</ul>
    </section>
  `;
}
