// The files that may or may not be one student's, and the menus that join or separate them.

/** @import { AmbiguousFiles, FileBundle } from "../../generated/uploads.js" */
/** @import { Choices } from "./choices.js" */

import { html } from "../../page/html.js";
import { enumeration } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { control } from "../shared/fields.js";

/** The number of earlier bundles in a menu. Similar names are neighbors, and a class can have hundreds of bundles. */
const MAX_OFFERED = 20;

/**
 * @param {AmbiguousFiles[]} ambiguities
 * @param {Choices} choices
 * @param {() => unknown} onChoice
 */
export function ambiguityChoices(ambiguities, choices, onChoice) {
  /**
   * @param {FileBundle} bundle
   * @param {FileBundle[]} earlier
   */
  function menu({ number, joins, files }, earlier) {
    const state = { joins: choices.joins[number] ?? String(joins) };
    return control(state, "joins", {
      id: null,
      "aria-label": t("Whose file is {file}?", { file: files[0] }),
      choices: [
        [String(number), t("A different student")],
        ...earlier.map((each) => [String(each.number), t("The same student as {file}", { file: each.files[0] })]),
      ],
      onInput() {
        choices.joins[number] = state.joins;
        onChoice();
      },
    });
  }

  /** @param {AmbiguousFiles} ambiguity */
  function item({ says, bundles }) {
    const rows = bundles.map((bundle, index) =>
      html`
        <div>
          <b>${enumeration(bundle.files)}</b>
          <span class="muted">${t("Counts for {student}", { student: bundle.student })}</span>
          ${index > 0 && menu(bundle, bundles.slice(Math.max(0, index - MAX_OFFERED), index))}
        </div>
      `
    );
    return html`<li><p>${says}</p>${rows}</li>`;
  }

  return ambiguities.length > 0 && html`
    <section class="ambiguities">
      <h2>${t("Whose files are these?")}</h2>
      <ul class="card course-list">${ambiguities.map(item)}</ul>
    </section>
  `;
}
