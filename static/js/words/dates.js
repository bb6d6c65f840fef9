// Formats and parses dates in the time zone of the page's course, or else in the browser's.
//
// A *time* is a Unix time in seconds. A *wall time* is what a clock in some zone shows, counted as if that zone were
// UTC. Each of its days has 24 hours, so a wall time keeps its hour when it is moved across a change of the clocks.

import { language, t } from "./translate.js";

export const DAY_S = 86_400;

const HOUR = /** @type {const} */ ({ hour: "2-digit", minute: "2-digit" });
const DAY = /** @type {const} */ ({ day: "numeric", month: "short" });
const OFFSET = /([+-])(\d+):(\d+)/;

let pageZone = "";

/**
 * Show and read the page's dates in a course's time zone.
 * @param {string} zone an IANA name, or "" for the browser's zone
 */
export function setTimeZone(zone) {
  pageZone = zone;
}

/**
 * The formats that have been used. Creating one takes much longer than using it.
 * @type {Map<string, Intl.DateTimeFormat>}
 */
const formats = new Map();

/**
 * Return a format for a zone. The browser's own zone replaces one that the browser does not know.
 * @param {string} zone
 * @param {Intl.DateTimeFormatOptions} options
 */
function formatIn(zone, options, locale = language) {
  const key = JSON.stringify([zone, options, locale]);
  let format = formats.get(key);
  try {
    format ??= new Intl.DateTimeFormat(locale, { ...options, timeZone: zone || undefined });
  } catch {
    format = new Intl.DateTimeFormat(locale, options);
  }
  formats.set(key, format);
  return format;
}

/**
 * @param {number} time
 * @param {Intl.DateTimeFormatOptions} options
 * @param {string} zone
 */
const withZoneName = (time, options, zone) => formatIn(zone, { ...options, timeZoneName: "short" }).format(time * 1000);

/** Return the IANA name of the zone in which dates are shown and read. */
export const zoneName = (zone = pageZone) => formatIn(zone, {}).resolvedOptions().timeZone;

/**
 * Return how many seconds a zone's clocks are ahead of UTC.
 * @param {number} time
 * @param {string} zone
 */
function offsetAt(time, zone) {
  const text = formatIn(zone, { timeZoneName: "longOffset" }, "en-US").format(time * 1000);
  const [, sign, hours = 0, minutes = 0] = OFFSET.exec(text) ?? [];
  return (sign === "-" ? -60 : 60) * (Number(hours) * 60 + Number(minutes));
}

/** @param {number} time */
export const toWallTime = (time, zone = pageZone) => time + offsetAt(time, zone);

/**
 * Return the time at which a zone's clocks show a wall time. If they show it twice, return the first. If they skip it,
 * move it on by as much as they skip.
 * @param {number} wall
 */
export function fromWallTime(wall, zone = pageZone) {
  const candidates = [wall - DAY_S, wall + DAY_S].map((near) => wall - offsetAt(near, zone));
  return candidates.find((time) => toWallTime(time, zone) === wall) ?? candidates[0];
}

/** @param {number} time */
export const shownDate = (time, zone = pageZone) => withZoneName(time, { weekday: "short", ...DAY, ...HOUR }, zone);

/**
 * Format a date that a student must not miss. If their own clocks show another time then, add that.
 * @param {number} time
 */
export function shownDeadline(time) {
  if (toWallTime(time) === toWallTime(time, "")) return shownDate(time);
  const own = formatIn("", { weekday: "short", ...HOUR }).format(time * 1000);
  return t("{date} ({own} your time)", { date: shownDate(time), own });
}

/** @param {number} time */
export const shownDay = (time, zone = pageZone) => withZoneName(time, { year: "numeric", ...DAY }, zone);

/** @param {number} time */
export const shownTimestamp = (time) => withZoneName(time, { year: "numeric", ...DAY, ...HOUR }, pageZone);

/** @param {number} wall */
export const shownWeekday = (wall) => formatIn("UTC", { weekday: "short" }).format(wall * 1000);

/**
 * Format a wall time for a `datetime-local` field.
 * @param {number|null} wall
 */
export const typedWallTime = (wall) => (wall === null ? "" : new Date(wall * 1000).toISOString().slice(0, 16));

/**
 * Parse the value of a `datetime-local` field as a wall time. Returns null if it is empty or invalid.
 * @param {string} typed
 */
export function wallTimeIn(typed) {
  const wall = Date.parse(`${typed}Z`) / 1000;
  return Number.isNaN(wall) ? null : wall;
}

/**
 * Format a time for a `datetime-local` field.
 * @param {number|null} time
 */
export const typedDate = (time) => (time === null ? "" : typedWallTime(toWallTime(time)));

/**
 * Parse the value of a `datetime-local` field as a time. Returns null if it is empty or invalid.
 * @param {string} typed
 */
export function dateIn(typed, zone = pageZone) {
  const wall = wallTimeIn(typed);
  return wall === null ? null : fromWallTime(wall, zone);
}

/** @param {number} wall */
export const startOfDay = (wall) => Math.floor(wall / DAY_S) * DAY_S;

/**
 * Return the last minute of the day one week from now.
 * @param {number} now_ms
 */
export const inAWeek = (now_ms) => fromWallTime(startOfDay(toWallTime(now_ms / 1000)) + 8 * DAY_S - 60);

/**
 * Return the time for which a lecture is announced, or null.
 * @param {Record<string, unknown>} options of an assignment
 */
export const lectureDate = ({ starts }) => (typeof starts === "number" ? starts : null);
