// Predictions: one of the options comes true.

import { t } from "../../../words/translate.js";
import { multipleChoice } from "../choices.js";

/** @type {import("../asking.js").Kind} */
export const predict = {
  ...multipleChoice,
  heading: t("Predict before you see it"),
  recap: ({ options }, right) => ({ right, wrong: options.map(({ id }) => id).filter((id) => id !== right) }),
};
