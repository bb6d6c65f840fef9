// Applies lecture frames to the lecture document: a full document first, then changes. Pure functions.

/** @import { LectureDocument, LectureFrame, LectureLesson } from "../../generated/lecture_frames.js" */

import { t } from "../../words/translate.js";

const PRESENTING = ["owner", "presenter"];

/**
 * Replace items that have the same key, and append new ones.
 * @template Item
 * @param {Item[]} known
 * @param {Item[]|null} changed
 * @param {(item: Item) => string} key
 */
function merged(known, changed, key) {
  if (!changed || changed.length === 0) return known;
  const fresh = new Map(changed.map((item) => [key(item), item]));
  const kept = known.map((item) => {
    const now = fresh.get(key(item));
    fresh.delete(key(item));
    return now ?? item;
  });
  return [...kept, ...fresh.values()];
}

/**
 * @param {LectureDocument|null} known
 * @param {LectureFrame} frame
 * @returns {LectureDocument|null}
 */
export function applyFrame(known, frame) {
  if (frame.type === "class") return frame;
  if (!known) return null;
  if (frame.type === "call") return known;
  if (frame.type === "view") return { ...known, view: frame.view };
  if (frame.type === "over") {
    return { ...known, head: { ...known.head, ended: known.head.ended || frame.code === "class_over" } };
  }
  const gone = new Set(frame.gone ?? []);
  const hidden = new Set(frame.hidden ?? []);
  const rows = merged(known.rows ?? [], frame.rows, ({ id }) => id).filter(({ id }) => !gone.has(id));
  return {
    ...known,
    head: frame.head ?? known.head,
    lesson: frame.lesson ?? known.lesson,
    me: frame.me ?? known.me,
    presence: frame.presence ?? known.presence,
    splits: merged(known.splits, frame.splits, ({ question }) => question).filter(({ question }) =>
      !hidden.has(question)
    ),
    rows: known.rows === null && !frame.rows ? null : rows,
  };
}

/**
 * Return a notice if a vote is still open after a reconnect but has no countdown, which a restart of the server stops.
 * @param {LectureDocument|null} before
 * @param {LectureFrame} frame
 */
export function lostCountdown(before, frame) {
  const question = before?.head.closing?.question;
  if (!question || frame.type !== "class" || frame.head.closing) return "";
  const { voting, asks, problem } = frame.head;
  const isOpen = asks?.question === question ||
    [voting, problem].some((each) => each?.question === question && !each.closed);
  return isOpen ? t("The countdown has stopped, and the vote is still open.") : "";
}

/**
 * Return whether the user is an owner or presenter of the lecture.
 * @param {LectureDocument} known
 */
export const presents = ({ me }) => PRESENTING.includes(me.role);

/**
 * Return the title of the lecture's current scenario, for use in a sentence.
 * @param {LectureLesson} lesson
 */
export const scenarioTitle = ({ lesson, is_puzzle, title }) => (lesson || is_puzzle ? title : t("a sandbox"));

/**
 * Return the index of the step on the presenter's screen, or null if that is not shared. Only presenters get the steps.
 * @param {LectureDocument} known
 */
export function presentedStep({ lesson, view }) {
  const index = lesson.notes.findIndex(({ step }) => step === view?.step);
  return index < 0 ? null : index;
}

/**
 * Return the votes that the class has seen. One that begins with its step opens as soon as the step before has ended.
 * @param {LectureDocument} known
 */
export function reachedSplits(known) {
  const presented = presentedStep(known) ?? Infinity;
  return known.splits.filter(({ step, closed, answered }) => step <= presented || closed || answered > 0);
}
