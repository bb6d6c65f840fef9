// The fields that describe a course, for creating one and for its settings.

/** @import { Course } from "../../generated/course.js" */

import { dateIn, typedDate, zoneName } from "../../words/dates.js";
import { field, fieldRow } from "../shared/fields.js";
import { IDENTITY_OPTIONS } from "./labels.js";
import { t } from "../../words/translate.js";

/** The default length of a new course. */
export const TERM_S = 120 * 86_400;

/** @typedef {{title: string, ends: string, asks: string, time_zone: string}} CourseState */

/**
 * @param {Pick<Course, "title"|"ends"|"asks"|"time_zone">} course
 * @returns {CourseState}
 */
export const courseState = ({ title, ends, asks, time_zone }) => ({
  title,
  ends: typedDate(ends).slice(0, 10),
  asks,
  time_zone,
});

/**
 * Return the values to send to the server.
 * @param {CourseState} state
 */
export const courseValues = ({ title, ends, asks, time_zone }) => ({
  title,
  ends: dateIn(`${ends}T23:59`, time_zone),
  asks,
  time_zone,
});

/**
 * Return the menu's entries for the browser's zones, and for a course's own, which the browser may call differently.
 * @param {string} current
 */
function zoneChoices(current) {
  const names = new Set([...Intl.supportedValuesOf("timeZone"), "UTC", zoneName(""), current]);
  return [...names].sort().map((name) => [name, name.replaceAll("_", " ") || t("None: use each browser's own")]);
}

/** @param {CourseState} state */
export const titleField = (state) =>
  field(t("Title of the course"), state, "title", {
    required: true,
    maxlength: 80,
    placeholder: t("Distributed Systems, spring term"),
  });

/**
 * Return the fields that have defaults.
 * @param {CourseState} state
 * @param {{zoneHint: string, mayChangeEnd?: boolean, onZoneChange?: () => unknown}} options
 */
export function settingFields(state, { zoneHint, mayChangeEnd = true, onZoneChange }) {
  const hint = t("Grades are kept for a while after this date.");
  return fieldRow(
    mayChangeEnd && field(t("Last day"), state, "ends", { type: "date", required: true, hint }),
    field(t("Time zone"), state, "time_zone", {
      choices: zoneChoices(state.time_zone),
      hint: zoneHint,
      onInput: onZoneChange,
    }),
    field(t("Students identify themselves by"), state, "asks", { choices: IDENTITY_OPTIONS }),
  );
}
