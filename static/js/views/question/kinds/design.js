// Designs: the chosen option changes the cluster, which then stands or falls.

import { t } from "../../../words/translate.js";
import { multipleChoice } from "../choices.js";

/** @type {import("../asking.js").Kind} */
export const design = {
  ...multipleChoice,
  heading: t("Choose, and see what happens"),
  isPerBranch: true,
  submit: t("Choose this design"),
  retry: { heading: t("Choose another design"), cancel: t("Keep this one") },
};
