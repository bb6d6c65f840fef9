// Whether material is published, and the links that assign it. The list and the editor both show them.

/** @import { MaterialSummary } from "../course/material_types.js" */

import { at } from "../page/base.js";
import { el } from "../page/elements.js";
import { material as words } from "../words/en_editor.js";
import { coursePath } from "./page.js";

/** @param {MaterialSummary} summary */
export const stateChip = ({ lesson, has_changes }) => el("span", { class: has_changes ? "chip" : "chip ok" }, !lesson ? words.draft : has_changes ? words.changed : words.published);

/** Create the links to the forms for new assignments, if the material is published as it is. @param {MaterialSummary} summary */
export function assignLinks({ lesson, has_changes }) {
  if (!lesson || has_changes) return [];
  const kinds = Object.entries({ homework: words.asHomework, lecture: words.asLecture });
  return kinds.map(([kind, label]) => el("a", { class: "btn", href: at(`${coursePath}#assignments/new/${kind}/${lesson.id}`), "aria-label": `${label}: ${lesson.title}` }, label));
}
