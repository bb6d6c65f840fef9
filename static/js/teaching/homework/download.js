// Saves a student's work on a homework as a file, for an instructor who collects it elsewhere.

/** @import { Own } from "../../generated/homework.js" */
/** @import { SavedWork } from "../../generated/saved_work.js" */

import { ask } from "../../api/client.js";
import { workFileName } from "../../input/work_file.js";
import { saveFile } from "../../page/download.js";
import { t } from "../../words/translate.js";
import { HOMEWORK_ERRORS } from "./errors.js";

/**
 * Download the file, and return a sentence that says so.
 * @param {Own} own
 */
export async function downloadHomework({ homework, you }) {
  /** @type {SavedWork} */
  const { title, scenarios, page } = await ask("GET", `/homework/${homework}/saved-work`, undefined, HOMEWORK_ERRORS);
  const file = workFileName(you, title, scenarios);
  saveFile(file, new Blob([page], { type: "text/html" }));
  return t("“{file}” is saved. It contains all your work on this homework.", { file });
}
