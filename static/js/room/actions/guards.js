// Checks before a request, and the notices shown when it cannot be made.

/** @import { Lab } from "../lab.js" */

import { ask } from "../lab.js";
import { openQuestion } from "../../state/view_model.js";
import { t } from "../../words/translate.js";

/**
 * Return whether the user has control, and show a notice if not.
 * @param {Lab} lab
 * @param {import("../../types/view.js").Anchor} [at] the place for the notice
 * @returns {boolean}
 */
export function mayAct(lab, at) {
  if (lab.uiState.role === "control") return true;
  lab.notify({
    says: lab.uiState.recorded
      ? t("This is a trace of a run. You can explore it but not change it.")
      : lab.uiState.inAssignment?.whyNot || t("You're watching this room. Only its owner can make changes."),
    ...(at && { at }),
  });
  return false;
}

/**
 * Return whether the run can advance beyond its edge, and show a notice if not.
 * @param {Lab} lab
 */
export function mayAdvance(lab) {
  const { uiState, playhead } = lab;
  if (uiState.recorded) lab.notify({ says: t("The trace ends here.") });
  if (uiState.recorded || !mayAct(lab)) return false;
  const asked = openQuestion(uiState, playhead.branch);
  if (asked) lab.notify({ says: t("Answer the question first, or skip it. Then the run continues.") });
  return !asked;
}

/** @param {Lab} lab */
export const notifyUnavailable = (lab) =>
  lab.notify({
    says: lab.uiState.recorded
      ? t("This is a trace of a run. You can explore it but not change it.")
      : t("You're offline. This needs a connection."),
  });

/**
 * @param {Lab} lab
 * @param {Parameters<typeof ask>[1]} frame
 */
export function sendOrNotify(lab, frame) {
  if (!ask(lab, frame)) notifyUnavailable(lab);
}
