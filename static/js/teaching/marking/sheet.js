// One student's work in the marking view: the verdict, their notes, and the fields of their mark.

/** @import { MarkingSheet } from "../../generated/marking.js" */
/** @import { Moment } from "./runs.js" */

import { button } from "../../page/buttons.js";
import { classes, html, icon } from "../../page/html.js";
import { shownPoints } from "../../words/numbers.js";
import { enumeration } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { field } from "../shared/fields.js";
import { muted } from "../shared/templates.js";

/** @typedef {{points: string, comment: string}} TypedMark */

export const POINTS_FIELD = "marking-points";
/** From app/common/wire/marking.py. */
const MAX_COMMENT = 2_000;
const MAX_NAMES = 5;

/**
 * Return the typed points, null if there are none, or NaN if they aren't valid.
 * @param {TypedMark} typed
 * @param {number} maximum
 */
export function pointsIn({ points }, maximum) {
  const text = points.normalize("NFKC").trim().replace(",", ".");
  if (text === "") return null;
  return /^(\d+\.?\d*|\.\d+)$/.test(text) && Number(text) <= maximum ? Number(text) : NaN;
}

/** @param {string[]} students */
function sameRuns(students) {
  const [names, count] = [enumeration(students.slice(0, MAX_NAMES)), students.length - MAX_NAMES];
  const says = count > 0
    ? t("Same run, apart from names: {names}, and {count} more", { names, count })
    : t("Same run, apart from names: {names}", { names });
  return html`<p class="marking-same">${says}</p>`;
}

/**
 * @param {MarkingSheet} sheet
 * @param {(moment: Moment) => void} goTo
 */
export function workView(sheet, goTo) {
  const { task, prompt, is_solved, says, solved_at, same_run, recording } = sheet;
  const points = { points: shownPoints(sheet.goal_points), possible: shownPoints(sheet.goal_maximum) };
  const notes = sheet.notes.map(({ id, position, says }) =>
    html`
      <li>
        <button type="button" @click="${() => goTo({ position, note: id })}">
          <span class="faint num">${t("Event {position}", { position })}</span><span>${says}</span>
        </button>
      </li>
    `
  );
  return html`
    <p class="marking-task">${task}</p>
    <div class="${classes("marking-verdict", is_solved && "solved")}">
      <b>${icon(is_solved ? "check" : "cross")}${t("Goal: {points} of {possible} points", points)}</b>
      <p>${says}</p>
      ${recording && solved_at !== null &&
        button(t("Show the goal"), () => goTo({ position: solved_at }), { look: "sm" })}
    </div>
    ${!recording && muted(t("This run can't be shown."))}
    <h3>${prompt || t("The student's notes")}</h3>
    ${notes.length > 0
      ? html`<ol class="marking-notes">${notes}</ol>`
      : muted(t("The student didn't write any notes."))}
    ${same_run.length > 0 && sameRuns(same_run)}
  `;
}

/**
 * @param {MarkingSheet} sheet
 * @param {TypedMark} typed
 * @param {() => unknown} onInput
 */
export function markFields({ maximum, may_mark }, typed, onInput) {
  const isInvalid = Number.isNaN(pointsIn(typed, maximum));
  const values = { maximum: shownPoints(maximum) };
  const error = html`<p class="field-h status-failed" role="alert">${t("Enter 0 to {maximum} points.", values)}</p>`;
  return html`
    ${maximum > 0 && may_mark &&
      field(t("Points for the explanation, out of {maximum}", values), typed, "points", {
        id: POINTS_FIELD,
        fieldClass: "field marking-points",
        inputmode: "decimal",
        enterkeyhint: "next",
        "aria-invalid": isInvalid && "true",
        after: isInvalid && error,
        onInput,
      })}
    ${maximum > 0 && !may_mark && muted(t("This run can't earn points for its explanation."))}
    ${field(t("Comment for the student"), typed, "comment", {
      id: "marking-comment",
      rows: 2,
      maxlength: MAX_COMMENT,
      onInput,
    })}
  `;
}
