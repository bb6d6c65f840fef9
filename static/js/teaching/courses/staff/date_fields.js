// The dates of an assignment and its rule for late work, as form fields.

/** @import { AssignmentDocument } from "../../../generated/assignments.js" */
/** @import { Options } from "../../shared/fields.js" */

import { html } from "../../../page/html.js";
import { field, fieldId, fieldRow, fieldset } from "../../shared/fields.js";
import { hint } from "../../shared/templates.js";
import { dateIn, typedDate, zoneName } from "../../../words/dates.js";
import { changedValues, FieldError } from "../../shared/form.js";
import { t } from "../../../words/translate.js";

const SUGGESTED_PENALTY = 10;
const LATE_RULES = {
  refused: t("Late work isn't accepted"),
  penalty: t("Late work loses points"),
  full: t("Late work gets full points"),
};

/** @typedef {Pick<AssignmentDocument, "kind"|"opens"|"due"|"closes"|"late_per_day">} Dates */

/**
 * @param {Dates} dates
 * @returns {"refused"|"penalty"|"full"}
 */
function lateRule({ due, closes, late_per_day }) {
  if (due !== null && closes === due) return "refused";
  return late_per_day > 0 ? "penalty" : due === null && closes === null ? "refused" : "full";
}

/**
 * Parse a date field. It drops the seconds, which must not count as a change.
 * @param {string} typed
 * @param {number|null} saved
 */
export const editedDate = (typed, saved) => (typed === typedDate(saved) ? saved : dateIn(typed));

/**
 * Return a field for a date and a time, whose label names the zone in which they are read.
 * @template {object} S
 * @param {string} label
 * @param {S} state
 * @param {keyof S} key
 * @param {Options} options
 */
export const dateField = (label, state, key, options) =>
  field(t("{label} ({zone})", { label, zone: zoneName() }), state, key, { type: "datetime-local", ...options });

/**
 * @param {Dates} dates
 * @param {boolean} isNew whether the assignment is still to be added
 */
export function dateFields(dates, isNew) {
  const savedRule = lateRule(dates);
  // A quiz accepts no late work, because its feedback appears when it is due.
  const isQuiz = dates.kind === "quiz" && savedRule === "refused";
  const savedCloses = savedRule === "refused" ? null : dates.closes;
  const [opens, due, closes] = [dates.opens, dates.due, savedCloses].map((date) => typedDate(date));
  const state = { opens, due, closes, rule: savedRule, penalty: dates.late_per_day || SUGGESTED_PENALTY };
  const hasRule = (/** @type {string} */ rule) => state.due !== "" && state.rule === rule;

  function values() {
    const dueAt = editedDate(state.due, dates.due);
    const closesAt = hasRule("refused") ? null : editedDate(state.closes, savedCloses);
    // An assignment that was closed before its due date must stay editable.
    const isChanged = dueAt !== dates.due || closesAt !== dates.closes;
    if (isChanged && dueAt !== null && closesAt !== null && closesAt <= dueAt) {
      throw new FieldError(
        fieldId(state, "closes"),
        t("To accept late work, the assignment must close after it is due."),
      );
    }
    // Work that was late before the assignment closed keeps its penalty.
    const keptPenalty = state.rule === "full" ? 0 : dates.late_per_day;
    return {
      opens: editedDate(state.opens, dates.opens),
      due: dueAt,
      closes: closesAt,
      accept_late: !hasRule("refused"),
      late_per_day: hasRule("penalty") ? Number(state.penalty) : keptPenalty,
    };
  }

  function dueField() {
    const dueAt = editedDate(state.due, dates.due);
    const passed = dueAt !== null && dueAt * 1000 < Date.now() && (isNew || dueAt !== dates.due) &&
      t("This date has passed. Students with no work will immediately be marked missing, and any new work will be late.");
    return dateField(t("Due"), state, "due", {
      required: isQuiz,
      hint: isQuiz ? t("The quiz closes at that time and shows its feedback.") : t("If empty, work is never late."),
      after: html`<p class="field-h field-warning" role="status">${passed}</p>`,
    });
  }

  const more = () =>
    fieldset(
      t("Dates"),
      fieldRow(
        dateField(t("Opens"), state, "opens", {
          hint: t("Until then, students see only its title and dates. If empty, it opens now."),
        }),
        !isQuiz && state.due &&
          field(t("After the due date"), state, "rule", {
            choices: LATE_RULES,
            hint: t("An extension moves the date for one student."),
          }),
      ),
      !isQuiz && !hasRule("refused") && fieldRow(
        hasRule("penalty") &&
          field(t("Late penalty, % per day"), state, "penalty", {
            type: "number",
            min: 0.01,
            max: 100,
            required: true,
          }),
        dateField(t("Closes"), state, "closes", {
          hint: t("No work is accepted after this time. Leave it empty to keep the assignment open."),
        }),
      ),
      dates.kind === "project" &&
        hint(t("Scores from Gradescope are imported even if they are late, and any late penalty applies.")),
      !isNew && hasRule("refused") && hint(
        dates.kind === "project"
          ? t("If you move the due date earlier than a hand-in, that hand-in earns no points.")
          : t("If you move the due date earlier, work already done after the new date still counts."),
      ),
    );
  const initial = values();

  /** Return the changed values. Those that make up the rule for late work have a meaning only together. */
  function changes() {
    const { opens, due, ...rule } = values();
    const hasNewRule = Object.keys(changedValues(initial, rule)).length > 0 || (initial.due === null && due !== null);
    return { ...changedValues(initial, { opens, due }), ...(hasNewRule && rule) };
  }
  return { dueField, more, values, changes };
}
