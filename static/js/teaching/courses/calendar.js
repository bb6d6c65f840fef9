// The dates of assignments, and how they move in the calendar. Pure functions of wall times, in no time zone.

/** @import { AssignmentSettings, KindName } from "../../generated/assignments.js" */

import { ASSIGNMENT_DEFAULTS } from "../../generated/assignments.js";
import { DAY_S, lectureDate, startOfDay, wallTimeIn } from "../../words/dates.js";

/** @typedef {AssignmentSettings & {kind: KindName}} Entry */
/**
 * @typedef {Pick<Entry, "kind"|"title"|"late_per_day"|"options"> &
 *   {day: number, opens: number|null, points: number}} Planned
 */

const [SUNDAY, SATURDAY] = [0, 6];

export const weekday = (/** @type {number} */ seconds) => new Date(seconds * 1000).getUTCDay();
export const isWeekend = (/** @type {number} */ seconds) => [SATURDAY, SUNDAY].includes(weekday(seconds));
export const addDays = (/** @type {number} */ seconds, /** @type {number} */ days) => seconds + days * DAY_S;

/**
 * Return the number of calendar days from one date to another.
 * @param {number} from
 * @param {number} to
 */
export const daysBetween = (from, to) => (startOfDay(to) - startOfDay(from)) / DAY_S;

/**
 * Return an assignment with each of its dates converted.
 * @template {Entry} E
 * @param {E} entry
 * @param {(date: number) => number} convert
 * @returns {E}
 */
export function mapDates(entry, convert) {
  const [opens, due, closes, starts] = [entry.opens, entry.due, entry.closes, lectureDate(entry.options)]
    .map((date) => date === null ? null : convert(date));
  const options = entry.kind === "lecture" ? { ...entry.options, starts } : entry.options;
  return { ...entry, opens, due, closes, options };
}

/**
 * Return the dates that an assignment has.
 * @param {Entry} entry
 * @returns {number[]}
 */
export const datesOf = ({ opens, due, closes, options }) =>
  [opens, due, closes, lectureDate(options)].flatMap((date) => date ?? []);

/**
 * Return the date that the schedule shows: a lecture's start, or the due date.
 * @param {Entry} entry
 * @returns {number|null}
 */
export const mainDate = ({ due, options }) => due ?? lectureDate(options);

/**
 * Compare assignments by date. Those without one come first.
 * @param {Entry} a
 * @param {Entry} b
 */
export const byDate = (a, b) => (mainDate(a) ?? 0) - (mainDate(b) ?? 0);

/**
 * Move a time by days that are not on a weekend.
 * @param {number} seconds
 * @param {number} days
 */
function addWorkdays(seconds, days) {
  let found = seconds;
  for (let left = Math.abs(days); left > 0; left--) {
    do found = addDays(found, Math.sign(days)); while (isWeekend(found));
  }
  return found;
}

/**
 * Count the working days from one working day to another.
 * @param {number} from
 * @param {number} to
 */
function workdaysBetween(from, to) {
  const withinWeek = weekday(to) - weekday(from);
  return (daysBetween(from, to) - withinWeek) / 7 * 5 + withinWeek;
}

/**
 * Return a planned assignment with dates.
 * @param {Planned} planned
 * @param {string} firstDay
 * @returns {Entry}
 */
export function datePlanned({ kind, title, day, opens, points, late_per_day, options }, firstDay) {
  /**
   * @param {number} number
   * @param {string} time
   */
  const date = (number, time) => addWorkdays(Number(wallTimeIn(`${firstDay}T${time}`)), number - 1);
  const due = kind === "lecture" ? null : date(day, "23:59");
  return {
    ...ASSIGNMENT_DEFAULTS,
    kind,
    title,
    // A course that begins today has something to do, however early it is created.
    opens: opens === null ? null : date(opens, opens === 1 ? "00:00" : "08:00"),
    due,
    closes: late_per_day > 0 ? null : due,
    late_per_day,
    weights: { total: points },
    options: kind === "lecture" ? { ...options, starts: date(day, "10:00") } : options,
  };
}

/**
 * Return an assignment with its dates moved as far as from one day to another. Weekends are skipped, unless one of
 * these days or dates is on a weekend.
 * @param {Entry} entry
 * @param {number} from
 * @param {number} to
 * @param {number} [earliest] dates before this time stay
 * @returns {Entry}
 */
export function shift(entry, from, to, earliest = -Infinity) {
  const { kind, options } = entry;
  const settings = Object.fromEntries(Object.entries(entry).filter(([name]) => name in ASSIGNMENT_DEFAULTS));
  const usesWeekend = [from, to, ...datesOf(entry)].some(isWeekend);
  /** @param {number} date */
  function move(date) {
    if (date < earliest) return date;
    if (usesWeekend) return addDays(date, daysBetween(from, to));
    const days = workdaysBetween(from, to);
    return addWorkdays(addDays(date, 7 * Math.trunc(days / 5)), days % 5);
  }
  return mapDates({ ...ASSIGNMENT_DEFAULTS, ...settings, kind, options }, move);
}
