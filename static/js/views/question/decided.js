// The step that decided a question: what happened in it, and the rule that it rests on, clause by clause.

import { joining } from "../../words/en.js";
import { words } from "../../words/en_panels.js";
import { el } from "../elements.js";
import { ruleItem } from "../inspector/rule_item.js";

/** @import { Question, Verdict } from "../../frames.js" */
/** @import { Send, ViewModel } from "../../view_types.js" */

/**
 * Whether a position of a branch belongs to the past of the branch on show.
 * @param {Pick<ViewModel, "branch"|"branches">} vm
 * @param {string|null} of null: of the one on show
 * @param {number} position
 */
export function isPast({ branch, branches }, of, position) {
  let until = Infinity;
  for (let here = branches.find(({ id }) => id === branch); of !== null && here?.id !== of; here = branches.find(({ id }) => id === here?.parent)) {
    if (!here?.parent) return false;
    until = Math.min(until, here.fork_position);
  }
  return position <= until;
}

/**
 * @param {Question} question
 * @param {Send|null} send null where another branch decided: there is nothing to show here
 * @returns {HTMLElement|null}
 */
export function drawDecided({ decided }, send) {
  if (decided === null) return null;
  const { position, headline, verdict } = decided;
  const show = () => {
    send?.({ type: "seek", position, evidence: true });
    send?.({ type: "select", selection: { kind: "event", id: String(position), position } });
  };
  const link = send ? el("button", { type: "button", class: "evlink", on: { click: show } }, words.lesson.showEvent(position)) : null;
  return el("div", { class: "decided", role: "group", "aria-label": words.lesson.decided }, el("p", {}, joining.next(headline), link), verdict && drawRule(verdict));
}

/** The rule is folded: its ticks and crosses look like marks for the answer, and would push the verdict out of sight. @param {Verdict} verdict */
function drawRule(verdict) {
  if (verdict.clauses.length === 0) return null;
  const clauses = el("ol", { class: "rules" }, ...verdict.clauses.map((clause) => ruleItem(clause, verdict)));
  return el("details", {}, el("summary", {}, words.lesson.ruleBehind), el("p", {}, verdict.title), clauses);
}
