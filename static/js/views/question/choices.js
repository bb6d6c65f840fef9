// Single-choice questions: predictions and design choices.

import { t } from "../../words/translate.js";
import { classes, html, icon } from "../../page/html.js";
import { option } from "../answers/option.js";
import { isJudged, radioFor, shownAnswer } from "./asking.js";
import { drawOptionVotes } from "./split.js";

/** @import { Kind, QuestionContext } from "./asking.js" */

const LETTERS = "abcdef";

/** @type {Omit<Kind, "heading">} */
export const multipleChoice = {
  hasOptions: true,
  drawsVotes: true,
  draw: drawChoices,
  describe: (_, id, nameOption) => nameOption(id),
};

/** @param {QuestionContext} asking */
function drawChoices(asking) {
  const { question, open } = asking;
  const revealed = !open && isJudged(question);
  const split = !isJudged(question) && asking.vm.inAssignment?.splits.get(question.id);
  return question.options.map(({ id, says }, order) => {
    const chosen = shownAnswer(asking) === id;
    // For a design choice, each branch reveals only the result of its own option.
    const right = revealed && !asking.kind.isPerBranch && question.came_true === id;
    const mark = right
      ? html`${icon("check")}<span class="vh">${t("This is what happened")}</span>`
      : revealed && chosen && icon(question.state === "right" ? "check" : "cross");
    const failed = open && question.repair?.failed.includes(id) && html`<span class="failed">${t("broken")}</span>`;
    const letter = (LETTERS[order] ?? "").toUpperCase();
    return option(radioFor(asking, id), says, {
      look: classes("opt", chosen && "on", !open && "fixed", right && "right", split && "counted"),
      title: open && t("Key {letter}", { letter }),
      // The projector and the presenter refer to options by their letters.
      letter: asking.vm.inAssignment?.showsLetters ? letter : null,
      mark: split ? drawOptionVotes(split, id) : failed || mark,
    });
  });
}

/**
 * Return the ID of the option that a letter key selects, or null.
 * @param {QuestionContext} asking
 * @param {string} key
 */
export function optionOf({ question }, key) {
  return key.length === 1 ? question.options[LETTERS.indexOf(key.toLowerCase())]?.id ?? null : null;
}
