// The fields of an export dialog that protect the grades which Canvas or Moodle already has.

import { t } from "../../words/translate.js";
import { checkbox, field } from "./fields.js";
import { readTable, TABLE_TYPES } from "./table_files.js";

/**
 * @typedef {object} PlatformState
 * @property {string} form
 * @property {File|null} gradebook
 * @property {string} higher what happens to a higher grade in the gradebook: "keep" or "replace"
 * @property {boolean} overwrite whether the file may be written without a gradebook
 */

/** @type {Record<string, string>} */
export const PLATFORMS = { "canvas-csv": t("Canvas"), "moodle-csv": t("Moodle") };

/** The choices to start with for each format, because a gradebook or consent applies to only one platform. */
export const SAFE_CHOICES = { gradebook: null, higher: "keep", overwrite: false };

/** @param {PlatformState} state */
function gradebookField(state) {
  const platform = PLATFORMS[state.form];
  return field(t("Gradebook exported from {platform}", { platform }), state, "gradebook", {
    type: "file",
    accept: TABLE_TYPES,
    hint: t("Export it now, so that the file keeps the grades that are already there."),
  });
}

/** @param {PlatformState} state */
export function platformFields(state) {
  const platform = PLATFORMS[state.form];
  return [
    // Each platform has its own input, which forgets its file when the format changes.
    Object.keys(PLATFORMS).map((form) => form === state.form && gradebookField(state)),
    state.gradebook && field(t("A higher grade in {platform}", { platform }), state, "higher", {
      choices: { keep: t("is kept"), replace: t("is replaced by the lower score") },
      hint: t("You'll see the affected students before the download."),
    }),
    platform && !state.gradebook &&
    checkbox(
      t("Export without the gradebook, and overwrite any grades in {platform}", { platform }),
      state,
      "overwrite",
    ),
  ];
}

/**
 * Return the part of a request that these fields decide.
 * @param {PlatformState} state
 */
export const platformOptions = async ({ gradebook, higher, overwrite }) => ({
  gradebook: gradebook && await readTable(gradebook),
  keep_higher: gradebook ? higher === "keep" : !overwrite,
});
