// Copies text to the clipboard.

/** @import { Lab } from "../room/lab.js" */

import { t } from "../words/translate.js";

/**
 * @param {Lab} lab
 * @param {string} text
 * @param {string} says the notice to show on success
 */
export async function copy(lab, text, says) {
  try {
    await navigator.clipboard.writeText(text);
    lab.notify({ says });
  } catch {
    lab.notify({ says: t("The browser won't let this page use the clipboard.") });
  }
}
