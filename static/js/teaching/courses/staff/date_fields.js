// The dates of an assignment and its rule for late work, as form fields.

/** @import { Assignment } from "../../shared/documents.js" */

import { dateIn, typedDate } from "../../../words/dates.js";
import { changedValues, FieldError } from "../../shared/form.js";
import { t } from "../../../words/translate.js";
import { field, fieldRow, fieldset, numberInput, select, textInput } from "../forms.js";
import { hint } from "../../shared/parts.js";

const SUGGESTED_PENALTY = 10;

/** @typedef {Pick<Assignment, "kind"|"opens"|"due"|"closes"|"late_per_day">} Dates */

/** @param {Dates} dates @returns {"refused"|"penalty"|"full"} */
function lateRule({ due, closes, late_per_day }) {
  if (due !== null && closes === due) return "refused";
  return late_per_day > 0 ? "penalty" : due === null && closes === null ? "refused" : "full";
}

/** @param {number|null} saved */
export function dateInput(saved) {
  const input = textInput({ type: "datetime-local", value: typedDate(saved), max: "2999-12-31T23:59" });
  // The field drops the seconds, which must not count as a change.
  return { input, value: () => (input.value === typedDate(saved) ? saved : dateIn(input.value)) };
}

/** @param {Dates} dates @param {boolean} isNew whether the assignment is still to be added */
export function dateFields(dates, isNew) {
  const savedRule = lateRule(dates);
  // A quiz accepts no late work, because its feedback appears when it is due.
  const isQuiz = dates.kind === "quiz" && savedRule === "refused";
  const [opens, due, closes] = [dates.opens, dates.due, savedRule === "refused" ? null : dates.closes].map(dateInput);
  const rule = select({
    refused: t("Late work is not accepted"),
    penalty: t("Late work loses points"),
    full: t("Late work gets full points"),
  }, savedRule);
  const penalty = numberInput(dates.late_per_day || SUGGESTED_PENALTY, { min: 0.01, max: 100 });
  const ruleField = field(t("After the due date"), rule, t("An extension moves the date for one student."));
  const penaltyField = field(t("Late penalty, % per day"), penalty);
  const closesField = field(
    t("Closes"),
    closes.input,
    t("No work is accepted after this. If empty, it stays open."),
  );
  const passed = hint("", { role: "status", class: "field-h field-warning" });
  const refusesLateWork = () => due.input.value !== "" && rule.value === "refused";

  function update() {
    ruleField.hidden = isQuiz || due.input.value === "";
    penaltyField.hidden = ruleField.hidden || rule.value !== "penalty";
    penalty.required = !penaltyField.hidden;
    penalty.disabled = penaltyField.hidden;
    closesField.hidden = isQuiz || refusesLateWork();
    const dueAt = due.value();
    passed.textContent = dueAt !== null && dueAt * 1000 < Date.now() && (isNew || dueAt !== dates.due)
      ? t("This date has passed. Students without work will be missing at once, and later work will be late.")
      : "";
  }

  function values() {
    const [dueAt, closesAt] = [due.value(), refusesLateWork() ? null : closes.value()];
    // An assignment that was closed before its due date must stay editable.
    const isChanged = dueAt !== dates.due || closesAt !== dates.closes;
    if (isChanged && dueAt !== null && closesAt !== null && closesAt <= dueAt) {
      throw new FieldError(closes.input.id, t("To accept late work, the assignment must close after it is due."));
    }
    // Work that was late before the assignment closed keeps its penalty.
    const keptPenalty = rule.value === "full" ? 0 : dates.late_per_day;
    return {
      opens: opens.value(),
      due: dueAt,
      closes: closesAt,
      accept_late: !refusesLateWork(),
      late_per_day: penaltyField.hidden ? keptPenalty : penalty.valueAsNumber,
    };
  }

  due.input.required = isQuiz;
  const dueHint = isQuiz ? t("The quiz closes then, and shows its feedback.") : t("If empty, no work is late.");
  const dueField = field(t("Due"), due.input, dueHint);
  const more = fieldset(
    t("Dates"),
    fieldRow(field(t("Opens"), opens.input, t("If empty, it opens now.")), !isQuiz && ruleField),
    !isQuiz && fieldRow(penaltyField, closesField),
    dates.kind === "project" &&
      hint(t("Scores from Gradescope are imported even if they are late, with the penalty if there is one.")),
  );
  for (const node of [dueField, more]) node.addEventListener("input", update);
  dueField.append(passed);
  update();
  const initial = values();

  /** Return the changed values. Those that make up the rule for late work have a meaning only together. */
  function changes() {
    const { opens, due, ...rule } = values();
    const hasNewRule = Object.keys(changedValues(initial, rule)).length > 0 || (initial.due === null && due !== null);
    return { ...changedValues(initial, { opens, due }), ...(hasNewRule && rule) };
  }
  return { dueField, more, values, changes };
}
