// One student's grade for an assignment, as both the student and staff see it.

/**
 * @import { Announcement, AssignmentDocument } from "../../generated/assignments.js"
 * @import { Answered, Cell, Grade, GradeDetails, Reason } from "../../generated/grades.js"
 */

import { lectureDate, shownDate, shownDeadline } from "../../words/dates.js";
import { classes, html } from "../../page/html.js";
import { assignedReading } from "../../page/reading.js";
import { commentHeading } from "../shared/comments.js";
import { GRADE_STATUSES, KIND_LABELS } from "./labels.js";
import { count, shownPoints } from "../../words/numbers.js";
import { t } from "../../words/translate.js";
import { api, draw, pageLink, reporting } from "./page.js";
import { rowTitle } from "./templates.js";

/**
 * @typedef {object} Extras
 * @property {boolean} [isCurrent] whether the card is highlighted, and its explanation open at first
 * @property {(path: string) => Promise<unknown[]>} [loadMore] return more content for the explanation
 */

/**
 * The source of each kind's points, unless the weights determine it.
 * @type {Record<string, string>}
 */
export const SOURCES = {
  lecture: t("The points come from the questions and the graded problems that were asked."),
  practice: t("The points come from mastering each level, with as many tries as needed."),
  puzzle: t("The points come from reaching the goal, and from the explanation if the puzzle asks for one."),
  quiz: t("Each problem has one attempt. Scores and feedback appear when the quiz closes."),
  project: t("The points come from the test stages that the program passes."),
};

/**
 * The paths of the grades whose explanations are open. They stay open when a card moves to another list.
 * @type {Set<string>}
 */
const expanded = new Set();

/** @param {Answered} answered */
const describeAnswered = ({ done, of }) => t("{done} of {all} answered", { done: count(done), all: count(of) });

/**
 * Return whether a quiz has problems that the student has not answered.
 * @param {Cell} cell
 */
export const isUnfinished = ({ answered }) => answered !== null && answered.done < answered.of;

/**
 * Return what sets a grade apart, such as being late or corrected.
 * @param {Cell} cell
 * @param {number} possible
 */
export const remarksOn = (cell, possible) =>
  [
    cell.answered && isUnfinished(cell) && describeAnswered(cell.answered),
    cell.late > 0 && t("{days:day|days} late", { days: cell.late }),
    cell.extended && t("extended"),
    cell.corrected && t("corrected"),
    cell.corrected && (cell.points ?? 0) > possible && t("above the maximum"),
    cell.status === "handed_in" && !cell.marking && t("not tested yet"),
    cell.marking === "waiting" && t("waiting to be marked"),
    cell.marking === "again" && t("needs marking again"),
    cell.self_reported && t("unchecked"),
  ].flatMap((remark) => remark || []);

/**
 * Describe what happens to work that arrives after the due date.
 * @param {Pick<AssignmentDocument, "due"|"closes"|"late_per_day">} assignment
 */
export function describeLateWork({ due, closes, late_per_day }) {
  if (due === null) return "";
  if (closes !== null && closes <= due) return t("Late work isn't accepted.");
  const points = late_per_day > 0
    ? t("Late work loses {percent}% of its points per day.", { percent: count(late_per_day) })
    : t("Late work gets full points.");
  return closes === null
    ? points
    : `${points} ${t("Nothing is accepted after {date}.", { date: shownDeadline(closes) })}`;
}

/**
 * Return why a lecture that was held has no points, or "" if it has some.
 * @param {AssignmentDocument} assignment
 */
export function explainNoPoints({ kind, state, possible, weights }) {
  if (kind !== "lecture" || state === "scheduled" || possible > 0) return "";
  return weights.questions === 0 ? t("This lecture has no points because its questions have a weight of 0.") : t(
    "This lecture has no points so far. Points come from graded problems and from lesson questions, once the class has voted and the run has shown the answer. Votes on a rule or design don't earn points, and neither do the presenter's own questions.",
  );
}

/** @param {AssignmentDocument} assignment */
function describeSource({ kind, weights, problem_share: percent }) {
  if (kind === "lecture" && weights.questions === 0) return t("Right answers don't earn points.");
  if (kind === "lecture" && !weights.asked_only) {
    return t("The points come from all the questions in the scenarios that were opened.");
  }
  if (kind !== "homework") return SOURCES[kind];
  if (!percent) return t("The points come from the lesson's scenarios.");
  if (percent === 100) return t("The points come from generated problems.");
  return t("Generated problems make up {percent}% of the points, and the lesson's scenarios make up the rest.", {
    percent: count(percent),
  });
}

/**
 * Describe where an assignment's points come from.
 * @param {AssignmentDocument} assignment
 */
export function describeWeights(assignment) {
  const { weights } = assignment;
  const each = assignment.problem_share === 100 || assignment.kind === "puzzle" ? [] : [
    weights.questions > 0 && t("Each right answer has a weight of {n}.", { n: shownPoints(weights.questions) }),
    weights.goals > 0 && t("Each goal has a weight of {n}.", { n: shownPoints(weights.goals) }),
    weights.participation > 0 && t("Participation has a weight of {n}.", { n: shownPoints(weights.participation) }),
  ];
  return [explainNoPoints(assignment) || describeSource(assignment), ...each, describeLateWork(assignment)].filter(
    Boolean,
  ).join(" ");
}

/**
 * @param {Reason} reason
 * @param {boolean} isFinal whether missing points are lost
 */
const reasonRow = ({ title, says, points, possible }, isFinal) =>
  html`
    <tr>
      <th scope="row">${title}${says && html`<span class="muted">${says}</span>`}</th>
      <td class="${classes("num", isFinal && points < possible && "lost")}">${`${shownPoints(points)} / ${
        shownPoints(possible)
      }`}</td>
    </tr>
  `;

/**
 * Return the rows that lead from the points of the parts to the score.
 * @param {GradeDetails} details
 */
function totalRows({ penalty, late, notes, corrected, computed, points, possible }) {
  const row = (/** @type {string} */ title, /** @type {string} */ value) =>
    html`
      <tr>
        <th scope="row">${title}</th>
        <td class="num">${value}</td>
      </tr>
    `;
  const signed = (/** @type {number} */ value) => `${value < 0 ? "−" : "+"}${shownPoints(Math.abs(value))}`;
  const cause = late > 0 && notes.length === 0 ? t("Late penalty") : t("Penalty for late or unsigned work");
  return html`
    ${penalty > 0 && row(cause, signed(-penalty))}
    ${corrected && points !== null && row(t("Correction by staff"), signed(points - (computed ?? 0)))}
    ${points !== null && row(t("Total points"), `${shownPoints(points)} / ${shownPoints(possible)}`)}
  `;
}

/** @param {GradeDetails} details */
function reasonsTable(details) {
  const { reasons, in_progress } = details;
  const groups = [...Map.groupBy(reasons, ({ group }) => group)].map(([group, lines]) =>
    html`
      <tbody>
        ${group && html`
          <tr class="reason-group">
            <th scope="rowgroup" colspan="2">${group}</th>
          </tr>
        `}
        ${lines.map((line) => reasonRow(line, !in_progress))}
      </tbody>
    `
  );
  return html`<table class="reasons" aria-label="${t("Points for each part")}">${groups}<tfoot>${
    totalRows(details)
  }</tfoot></table>`;
}

/**
 * @param {GradeDetails} details
 * @param {unknown[]} more
 */
const feedback = (details, more) =>
  html`
    ${details.notes.map((note) => html`<p class="strip err grade-warning">${note}</p>`)}
    ${more}
    ${more.length > 0 && details.reasons.length > 0 && html`<h4>${t("Points for each part")}</h4>`}
    ${details.reasons.length > 0 && reasonsTable(details)}
  `;

/**
 * Return the explanation of a grade. Its content is fetched while it is open.
 * @param {Grade} grade
 * @param {string} path
 * @param {Extras} extras
 */
function explanation({ assignment }, path, { isCurrent, loadMore }) {
  const id = `feedback${path}`;
  const load = reporting(async () => {
    const [details, more = []] = await Promise.all([api("GET", path), loadMore?.(path)]);
    const place = document.getElementById(id);
    if (place) draw(feedback(details, more), place);
  });
  /** @param {{target: HTMLDetailsElement}} event */
  function toggle({ target }) {
    if (!target.open) expanded.delete(path);
    else if (!expanded.has(path)) {
      expanded.add(path);
      load();
    }
  }
  if (expanded.has(path)) load();
  return html`
    <details ?open="${isCurrent || expanded.has(path)}" @toggle="${toggle}">
      <summary aria-label="${t("Points and feedback")}: ${assignment.title}">${t("Points and feedback")}</summary>
      <p class="muted">${describeWeights(assignment)}</p>
      <div id="${id}"></div>
    </details>
  `;
}

/** @param {Grade} grade */
function score({ points, possible, status, withheld, excuse, in_progress }) {
  if (in_progress) {
    const all = Math.round(possible * 100) / 100;
    const earned = points
      ? t("{points} of {all:point|points} so far", { points: shownPoints(points), all })
      : t("{n:point|points}", { n: all });
    return html`<p class="grade-score"><span class="chip">${
      t("In progress")
    }</span><span class="faint">${earned}</span></p>`;
  }
  // Only staff get the points while they are withheld.
  const heldBack = points === null ? t("Score after it closes") : t("Hidden until it closes");
  const label = status === "graded" ? withheld && heldBack : status !== "none" && GRADE_STATUSES[status];
  const isFault = status === "missing" || status === "failed";
  return html`
    <p class="grade-score">
      ${label && html`<span class="${classes("chip", isFault && "fault")}">${label}</span>`}
      ${points !== null && html`<b class="num">${`${shownPoints(points)} / ${shownPoints(possible)}`}</b>`}
      ${points === null && possible > 0 && !excuse &&
        html`<span class="faint">${t("{n:point|points}", { n: Math.round(possible * 100) / 100 })}</span>`}
    </p>
  `;
}

/**
 * Say when the student last worked. Problems count one by one, without being submitted.
 * @param {Grade} grade
 */
function lastWork({ assignment: { kind }, submitted_at, awaits_hand_in }) {
  if (awaits_hand_in) return t("has work that hasn't been handed in");
  if (submitted_at === null || kind === "lecture" || kind === "quiz") return null;
  const date = shownDate(submitted_at);
  return kind === "practice" ? t("Last answer {date}", { date }) : t("Submitted {date}", { date });
}

/**
 * Return an assignment's kind and dates.
 * @param {Omit<Announcement, "title">} assignment
 */
export const dateFacts = ({ kind, opens, starts, due }) => [
  KIND_LABELS[kind],
  opens !== null && t("Opens {date}", { date: shownDeadline(opens) }),
  starts !== null && shownDeadline(starts),
  due !== null && t("Due {date}", { date: shownDeadline(due) }),
];

/** @param {Grade} grade */
function facts(grade) {
  const { assignment, due, state, answered, extension } = grade;
  const opens = state === "scheduled" ? assignment.opens : null;
  return [
    ...dateFacts({ kind: assignment.kind, opens, starts: lectureDate(assignment.options), due }),
    state === "open" && due === null && assignment.closes !== null &&
    t("Closes {date}", { date: shownDeadline(Math.max(assignment.closes, extension?.due ?? 0)) }),
    state === "open" && due !== null && assignment.closes === assignment.due && t("no late work"),
    lastWork(grade),
    grade.in_progress && assignment.kind === "practice" && t("keep trying: wrong answers don't cost points"),
    answered && !isUnfinished(grade) && describeAnswered(answered),
    ...remarksOn(grade, grade.possible),
  ];
}

/**
 * Return the notes that staff have added to a grade.
 * @param {Grade} grade
 */
function staffNotes({ extension, correction, excuse, computed, mark, marking }) {
  const note = (/** @type {string} */ heading, /** @type {string} */ text) =>
    html`<p class="grade-note"><b>${heading}</b>${text && html`<span>${text}</span>`}</p>`;
  const corrected = correction &&
    (correction.points === null
      ? t("Comment from {name}", { name: correction.by })
      : computed === null
      ? t("{name} entered this score.", { name: correction.by })
      : t("{name} corrected the score, which was {points}.", { name: correction.by, points: shownPoints(computed) }));
  if (excuse) {
    return note(t("{name} excused this assignment, so it doesn't count.", { name: excuse.by }), excuse.reason);
  }
  const extended = extension &&
    t("{name} extended the due date to {date}.", { name: extension.by, date: shownDeadline(extension.due) });
  return html`
    ${extended && note(extended, extension.reason)}
    ${mark?.comment && note(commentHeading(mark, marking), mark.comment)}
    ${corrected && note(corrected, correction.comment)}
  `;
}

/**
 * @param {Grade} grade
 * @param {string} path the grade's route within the course
 * @param {unknown} actions
 * @param {Extras} [extras]
 */
export function gradeCard(grade, path, actions, extras = {}) {
  const { title } = grade.assignment;
  return html`
    <li class="${classes("grade-card", extras.isCurrent && "current")}">
      ${rowTitle(title, facts(grade))}
      <div class="course-actions">${grade.has_report && pageLink(`${path}/report`, t("Report"), title)}${actions}</div>
      ${score(grade)}
      ${grade.readings.length > 0 && html`<p class="grade-readings">${grade.readings.map(assignedReading)}</p>`}
      ${staffNotes(grade)}
      ${(grade.state !== "scheduled" || grade.status !== "none") && explanation(grade, path, extras)}
    </li>
  `;
}
