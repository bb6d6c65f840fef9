// Draws one evaluated clause of a rule: its question, the compared values, and its section in the paper.

import { citation, citationTitle } from "../../raft/citations.js";
import { t } from "../../words/translate.js";
import { el, icon } from "../../page/elements.js";

/**
 * @import { Clause, Verdict } from "../../types/frames.js"
 */

/** @param {boolean} holds @param {string} says */
const describeOmittedRule = (holds, says) =>
  holds
    ? t("This rule is left out here. Raft would agree: {says}", { says })
    : t("This rule is left out here. Raft would refuse: {says}", { says });

/**
 * @param {Clause} clause
 * @param {Verdict} verdict
 */
export function ruleItem(clause, verdict) {
  const cite = clause.section
    ? el("span", { class: "cite", title: citationTitle(clause.section) }, citation(clause.section))
    : null;
  if (clause.left_out) {
    const would = describeOmittedRule(clause.holds, clause.says);
    return el(
      "li",
      { class: "cutrule" },
      icon("scissors"),
      el("span", {}, el("s", {}, clause.question), " ", el("em", {}, would), " ", cite),
    );
  }
  if (verdict.value !== null) {
    return el("li", { class: "choice" }, icon("chevr"), el("span", {}, el("em", {}, clause.says), " ", cite));
  }
  const sign = el("span", { class: "vh" }, clause.holds ? t("Yes: ") : t("No: "));
  return el(
    "li",
    { class: clause.holds ? "pass" : "fail" },
    icon(clause.holds ? "check" : "cross"),
    el("span", {}, sign, clause.question, " ", el("em", {}, clause.says), " ", cite),
  );
}
