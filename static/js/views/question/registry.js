// The kinds of question. app/learning/lessons/questions/registry.py lists the same ones.

import { t } from "../../words/translate.js";
import { design } from "./kinds/design.js";
import { form } from "./kinds/form.js";
import { number } from "./kinds/number.js";
import { order } from "./kinds/order.js";
import { pick } from "./kinds/pick.js";
import { predict } from "./kinds/predict.js";
import { repair } from "./kinds/repair.js";

/** @import { Question } from "../../generated/frames.js" */
/** @import { Kind, KindTraits } from "./asking.js" */

/** @type {Record<string, Kind>} */
const KINDS = { predict, pick, order, number, design, repair, form };

/** @type {KindTraits} */
const DEFAULTS = {
  hasOptions: false,
  drawsVotes: false,
  isPerBranch: false,
  maySkip: true,
  submit: t("Lock in answer"),
  retry: null,
  firstDraft: () => null,
  announce({ prompt, options, candidates }) {
    const answers = options.length || candidates.length;
    return answers > 0
      ? t("Paused until you answer. Question: {prompt} {answers:answer|answers}.", { prompt, answers })
      : t("Paused until you answer. Question: {prompt}", { prompt });
  },
  compare: () => 0,
  recap: () => null,
  drawBox: () => null,
};

/** @param {Pick<Question, "kind">} question */
export function kindOf({ kind: name }) {
  if (!KINDS[name]) throw new Error(`The kind of question "${name}" is missing from views/question/registry.js`);
  return { ...DEFAULTS, ...KINDS[name], name };
}

/** @param {Question|null|undefined} question */
export const isPerBranch = (question) => Boolean(question && kindOf(question).isPerBranch);

/**
 * Put an answer or an outcome into words.
 * @param {Question} question
 * @param {string} answer
 * @param {(index: number) => string} [nameOption] by default, an option is named by its text
 */
export const describeAnswer = (question, answer, nameOption = (index) => question.options[index]?.says) =>
  kindOf(question).describe(
    question,
    answer,
    (option) => nameOption(question.options.findIndex(({ id }) => id === option)),
  );
