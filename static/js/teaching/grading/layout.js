// The layout of an upload, which says whose each file is: the question about it, and the menu that changes it.

/** @import { UploadGrades } from "../../generated/uploads.js" */
/** @import { Choices } from "./choices.js" */

import { button } from "../../page/buttons.js";
import { html } from "../../page/html.js";
import { t } from "../../words/translate.js";
import { field, fieldRow } from "../shared/fields.js";
import { muted } from "../shared/templates.js";
import { reasonsFor } from "./choices.js";

/** Return the name and the description of each layout. */
const layouts = () => ({
  files: [t("Loose files"), t("Each file is from a different student, unless they share a name and a run or browser.")],
  folders: [t("A folder for each student"), t("Each folder or archive is one student's. Other files are loose.")],
  canvas: [t("Canvas's download"), t("The name and number in front of each file say whose it is.")],
  moodle: [t("Moodle's download"), t("The name in front of each folder or file says whose it is.")],
  gradescope: [t("Gradescope's export"), t("The export's list of submissions says whose each folder is.")],
});

/**
 * @param {Choices} choices
 * @param {string} layout
 * @param {() => unknown} onChoice
 */
function choose(choices, layout, onChoice) {
  // The numbers of the bundles depend on the layout.
  Object.assign(choices, { layout, joins: {} });
  onChoice();
}

/**
 * Ask for the layout, if the server can't tell it.
 * @param {UploadGrades} grades
 * @param {Choices} choices
 * @param {() => unknown} onChoice
 */
export function layoutQuestion(grades, choices, onChoice) {
  const reasons = reasonsFor(grades, "layout");
  const options = Object.entries(layouts()).map(([layout, [name, says]]) =>
    html`<li>${button(name, () => choose(choices, layout, onChoice))}${muted(says)}</li>`
  );
  return reasons.length > 0 && html`
    <section class="open-choice layout-question card">
      <h2>${t("How are these files arranged?")}</h2>
      ${reasons.map((says) => html`<p>${says}</p>`)}
      <ul>${options}</ul>
      ${muted(t("You can change this afterward, and join or separate the files that are unclear."))}
    </section>
  `;
}

/**
 * @param {UploadGrades} grades
 * @param {Choices} choices
 * @param {() => unknown} onChoice
 */
export function layoutMenu({ layout }, choices, onChoice) {
  if (!layout) return null;
  const state = { layout: choices.layout || layout };
  return fieldRow(field(t("The files are arranged as"), state, "layout", {
    id: "layout",
    choices: Object.entries(layouts()).map(([each, [name]]) => [each, name]),
    hint: layouts()[layout][1],
    onInput: () => choose(choices, state.layout, onChoice),
  }));
}
