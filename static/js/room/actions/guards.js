// Checks before a request, and the notices shown when it cannot be made.

/** @import { Lab } from "../../lab.js" */

import { ask } from "../../lab.js";
import { openQuestion } from "../../state/view_model.js";
import { toast as words } from "../../words/en.js";

/**
 * Return whether the user has control, and show a notice if not.
 * @param {Lab} lab
 * @returns {boolean}
 */
export function mayAct(lab) {
  if (lab.desk.role === "control") return true;
  lab.notify({ says: lab.desk.recorded ? words.recorded : lab.desk.inClass?.whyNot || words.watching });
  return false;
}

/** Return whether the run can advance beyond its edge, and show a notice if not. @param {Lab} lab */
export function mayGoOn(lab) {
  const { desk, playhead } = lab;
  if (desk.recorded) lab.notify({ says: words.recordedEnd });
  if (desk.recorded || !mayAct(lab)) return false;
  const asked = openQuestion(desk, playhead.branch);
  if (asked) lab.notify({ says: words.held });
  return !asked;
}

/** @param {Lab} lab */
export const sayUnasked = (lab) => lab.notify({ says: lab.desk.recorded ? words.recorded : words.offline });

/** @param {Lab} lab @param {Parameters<typeof ask>[1]} frame */
export function askOrSay(lab, frame) {
  if (!ask(lab, frame)) sayUnasked(lab);
}
