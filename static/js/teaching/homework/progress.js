// A student's progress in a scenario, in words.

/** @import { Own, Taken } from "../../generated/homework.js" */

import { count } from "../../words/numbers.js";
import { clauses, list } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";

/**
 * Describe the goals that were met and skipped, or the answers in a scenario without goals.
 * @param {Taken} taken
 * @param {boolean} [isBrief] whether to leave out the word "goals", which a table's heading has
 */
export function describeTaken({ met, skipped, goals, answered, questions }, isBrief = false) {
  if (goals === 0) {
    return questions > 0
      ? t("{done} of {all} answered", { done: count(answered), all: count(questions) })
      : t("started");
  }
  const reached = isBrief
    ? t("{met} of {all}", { met: count(met), all: count(goals) })
    : t("{met} of {all:goal|goals} met", { met: count(met), all: goals });
  return clauses([reached, skipped > 0 && t("{n} skipped", { n: count(skipped) })]);
}

/**
 * Return a warning about the answers that don't have their outcome yet, or "" if there are none.
 * @param {Own} own
 */
export function describeUndecided({ scenarios, taken, open }) {
  const titles = scenarios.filter(({ id }) => taken[id]?.undecided > 0).map(({ title }) => title);
  return open && titles.length > 0
    ? t("An answer earns points only once you finish its step. You still have to do that in: {scenarios}.", {
      scenarios: list(titles),
    })
    : "";
}
