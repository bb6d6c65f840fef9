// Computes the dashboard's view model from the lecture document. Pure functions.

/**
 * @import {
 *   Cell, LectureDocument, LectureLesson, Given, Head, Look, Row, Split
 * } from "../../../generated/lecture_frames.js"
 */
/** @import { Dash, GoalMark, Poll, Student, Verdict } from "./view_types.js" */

import { at } from "../../../page/base.js";
import { count } from "../../../words/numbers.js";
import { clauses } from "../../../words/punctuation.js";
import { t } from "../../../words/translate.js";
import { presentedStep, reachedSplits } from "../document.js";

const GOAL_LABELS = {
  met: t("met"),
  partial: (/** @type {number} */ percent) => (percent > 0 ? t("partly, {percent}%", { percent }) : t("partly")),
  given: t("the class had already met it"),
  skipped: t("skipped"),
  lost: t("was met but no longer holds"),
  open: t("open"),
};

/**
 * @param {Cell|undefined} cell
 * @returns {GoalMark}
 */
function markOf(cell) {
  if (!cell) return { state: "open", part: 0, says: t("open") };
  const { state, part } = cell;
  if (state === "partial") return { state, part, says: GOAL_LABELS.partial(Math.round(part * 100)) };
  return { state, part, says: GOAL_LABELS[state] };
}

/**
 * @param {Given} given
 * @returns {Verdict}
 */
function verdictOf({ choice, right }) {
  if (choice === null) return "skipped";
  if (right === null) return "locked";
  return right ? "right" : "wrong";
}

/**
 * Return whether a student's grade has another answer to a question than the one in this round.
 * @param {Row} row
 * @param {string} id
 */
const countsAnother = ({ answers, counted }, id) =>
  id in counted && (counted[id].choice !== answers[id]?.choice || counted[id].right !== answers[id]?.right);

/**
 * @param {Look} look
 * @param {number} step
 */
function needOf({ reason, value }, step) {
  if (reason === "idle") return t("idle {minutes} min", { minutes: value });
  if (reason === "slow_step") return t("{minutes} min on step {step}", { minutes: value, step });
  return reason === "wrong_predictions"
    ? t("{n} wrong answers", { n: value })
    : t("{n} forks, same spot", { n: value });
}

/**
 * @param {Row} row
 * @param {LectureLesson} lesson
 * @param {number|null} presented the index of the step on the presenter's screen
 * @param {string} lecture its ID
 * @returns {Student}
 */
function studentOf(row, lesson, presented, lecture) {
  // The run is in the next step already while the class looks at a figure.
  const index = row.where === "following" ? presented ?? row.step : row.step;
  const step = row.earlier ? 0 : Math.min(index + 1, lesson.steps);
  return {
    id: row.id,
    name: row.name,
    place: row.where,
    control: row.control,
    earlier: row.earlier,
    presents: row.role === "presenter",
    step,
    goals: Object.fromEntries(lesson.goals.map(({ id }, i) => [id, markOf(row.goals[i])])),
    answers: {
      ...row.missed,
      ...Object.fromEntries(Object.entries(row.answers).map(([id, given]) => [id, verdictOf(given)])),
    },
    counted: Object.fromEntries(
      Object.entries(row.counted).filter(([id]) => countsAnother(row, id)).map(([id, given]) => [id, verdictOf(given)]),
    ),
    at: row.done
      ? t("at the end")
      : row.time_us === null
      ? ""
      : t("{seconds} s", { seconds: (row.time_us / 1e6).toFixed(2) }),
    look: row.seat && at(`/lab?${new URLSearchParams({ watch: `${lecture}.${row.seat.room}` })}`),
    needs: row.needs.map((look) => needOf(look, step)),
    hand: row.hand !== null,
  };
}

/** @param {Partial<Record<"away"|"late"|"silent", number>>} values */
const describeMissed = ({ away = 0, late = 0, silent = 0 }) =>
  clauses([
    silent > 0 && t("{silent} didn't answer", { silent: count(silent) }),
    away > 0 && t("{away:was|were} away", { away }),
    late > 0 && t("{late} came later", { late: count(late) }),
  ]);

/**
 * @param {Split} split
 * @param {LectureLesson} lesson
 * @param {Head} head
 * @param {Student[]} students
 * @returns {Poll}
 */
function pollOf(split, lesson, { closing, voting }, students) {
  const { form, graded } = lesson.questions.find(({ id }) => id === split.question) ?? {};
  const rule = split.bars.filter(({ right }) => right).map(({ choice }) => choice?.split("=")[1]).join("+");
  return {
    id: split.question,
    number: 1 + lesson.questions.findIndex(({ id }) => id === split.question),
    step: split.step + 1,
    prompt: split.prompt,
    bars: split.bars.map(({ choice, says, count, first_count, right }) => ({
      says: choice === null ? t("Skipped") : says,
      count,
      first_count,
      right: right === true,
    })),
    answered: split.answered,
    of: split.of,
    judged: split.bars.some(({ right }) => right !== null),
    revealed: split.revealed,
    closed: split.closed,
    own: split.own,
    isHeld: split.closed && voting?.question === split.question,
    firstAnswered: split.first_answered,
    until_ms: closing?.question === split.question ? closing.until_ms : null,
    form: form ? { form, rule: rule || null, votes: split } : undefined,
    earlier: students.filter(({ counted }) => split.question in counted).length,
    isUngraded: graded === false,
    missed: describeMissed(split.missed),
  };
}

/**
 * Return the question that the class is dealing with: that of the presented step, or of the nearest step before it.
 * A question that the presenter has just written goes first, unless it is closed and the step's own vote is open.
 * @param {Poll[]} polls
 * @param {number|null} presented the index of the step on the presenter's screen
 */
function currentPoll(polls, presented) {
  const newest = polls.at(-1);
  if (presented === null) return newest;
  const nearest = polls.filter(({ own, step }) => !own && step <= presented + 1).sort((a, b) => a.step - b.step).at(-1);
  return newest?.own && (!newest.closed || nearest?.closed) ? newest : nearest ?? newest;
}

/**
 * @param {LectureDocument} known
 * @param {"open"|"lost"} line
 * @param {string} origin the base URL for the join link
 * @returns {Dash}
 */
export function dashOf(known, line, origin) {
  const { head, lesson, me, rows } = known;
  const presented = presentedStep(known);
  const reading = presented ?? 0;
  const name = new Intl.Collator(undefined, { numeric: true });
  const students = (rows ?? []).map((row) => studentOf(row, lesson, presented, head.id));
  const polls = reachedSplits(known).map((split) => pollOf(split, lesson, head, students));
  return {
    id: head.id,
    title: lesson.title || head.title,
    place: lesson.lesson && lesson.scenario ? { lesson: lesson.lesson, scenario: lesson.scenario } : null,
    group: lesson.title ? head.title : t("Sandbox"),
    code: head.code,
    link: `${origin}/join#${head.code}`,
    steps: lesson.steps,
    // Any following student is at the presenter's step.
    step: students.find(({ place }) => place === "following")?.step ?? 0,
    // Only students who explore alone can meet goals.
    goals: rows?.some(({ where, goals }) => where === "exploring" || goals.some(({ state }) => state !== "open"))
      ? lesson.goals
      : [],
    questions: lesson.questions.map(({ id }, i) => ({ id, number: i + 1 })),
    follow: head.follow_me,
    frozen: head.frozen,
    locked: head.locked,
    hidden: head.names_hidden,
    over: head.ended,
    course: head.course ?? null,
    owner: me.role === "owner",
    line,
    students: students.sort((a, b) => name.compare(a.name, b.name)),
    polls,
    current: currentPoll(polls, presented),
    notes: lesson.notes[reading]?.html ?? "",
    reading: reading + 1,
    isPuzzle: Boolean(lesson.is_puzzle),
    hands: head.hands,
    refused: head.refused ?? 0,
    lowLimits: Object.entries(head.low_limits ?? {}).map(([name, value]) => `${name} (${value})`),
    rounds: head.rounds,
  };
}
