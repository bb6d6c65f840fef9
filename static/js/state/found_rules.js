// The repairs that the learner has found, which fill a lesson's sheet of rules. They are kept in the browser, also in a class or homework.

import { loadPreference, save } from "../page/shell.js";
import { enumeration } from "../words/punctuation.js";

/**
 * @import { SheetLine } from "../views/rule_sheet.js"
 * @import { SheetRound } from "../generated/frames.js"
 */

const KEY = "found-rules";

/**
 * Return the ID of the option that the learner has chosen, by `lesson/scenario/question`.
 * @returns {Record<string, string>}
 */
function readChoices() {
  try {
    return { ...JSON.parse(loadPreference(KEY) ?? "{}") };
  } catch {
    return {};
  }
}

/**
 * @param {string} lesson
 * @param {{scenario: string, question: string}} round
 */
const keyOf = (lesson, { scenario, question }) => `${lesson}/${scenario}/${question}`;

/**
 * Remember a repair that has held.
 * @param {string} lesson
 * @param {{scenario: string, question: string}} round
 * @param {string} option
 */
export function saveFoundRule(lesson, round, option) {
  save(KEY, JSON.stringify({ ...readChoices(), [keyOf(lesson, round)]: option }));
}

/**
 * Return the ID of the repair that the learner has found in a round, or undefined.
 * @param {string} lesson
 * @param {SheetRound} round
 */
export function foundRule(lesson, round) {
  const option = readChoices()[keyOf(lesson, round)];
  return Object.hasOwn(round.rules, option) ? option : undefined;
}

/**
 * Return a round's line on the sheet: the rule of an option, or else the question.
 * @param {SheetRound} round
 * @param {string} [option]
 * @returns {SheetLine}
 */
export function sheetLine({ scenario: id, asks, sources, rules }, option) {
  if (option === undefined) return { id, says: asks, state: "open" };
  return { id, ...rules[option], source: enumeration(sources), state: "holds" };
}
