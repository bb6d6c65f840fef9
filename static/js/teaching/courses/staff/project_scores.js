// The dialogs that give a project its scores: from Gradescope, or by testing what students handed in.

/** @import { AssignmentSummary } from "../../../generated/assignments.js" */
/** @import { HandIns, UntestableHandIn } from "../../../generated/grades.js" */
/** @import { Context } from "./view.js" */

import { linkButton } from "../../../page/buttons.js";
import { html } from "../../../page/html.js";
import { shownDate } from "../../../words/dates.js";
import { openDialog } from "../../shared/dialog.js";
import { checkbox, field } from "../../shared/fields.js";
import { muted } from "../../shared/templates.js";
import { at } from "../../../page/base.js";
import { clauses, list, withSemicolons } from "../../../words/punctuation.js";
import { t } from "../../../words/translate.js";
import { readTable, TABLE_TYPES } from "../../shared/table_files.js";
import { api, coursePath, say } from "../page.js";
import { sendWithPreview } from "./effects.js";

/**
 * @param {number} n
 * @param {string[]} unknown
 */
const describeImport = (n, unknown) =>
  unknown.length > 0
    ? t("{n:score|scores} imported. Not on the roster: {names}.", { n, names: list(unknown) })
    : t("{n:score|scores} imported.", { n });

/** @param {string[]} names */
const describeCorrected = (names) =>
  t("For these students, your correction overrides the new score until you remove the correction: {names}.", {
    names: withSemicolons(names),
  });

/**
 * @param {Context} context
 * @param {AssignmentSummary} assignment
 * @param {string} label
 * @param {() => unknown} [steps]
 */
function openImport({ refresh }, { id, title }, label, steps) {
  const state = { file: /** @type {File|null} */ (null) };
  openDialog(title, {
    fields: () => [steps?.(), field(label, state, "file", { type: "file", accept: TABLE_TYPES, required: true })],
    submit: t("Import scores"),
    async onSubmit() {
      const text = await readTable(/** @type {File} */ (state.file));
      const result = await sendWithPreview("POST", `/assignments/${id}/scores`, { text });
      if (!result) return false;
      const imported = describeImport(result.imported, result.unknown);
      say(result.corrected ? `${imported} ${describeCorrected(result.corrected)}` : imported);
    },
    onDone: refresh,
  });
}

/**
 * @param {Context} context
 * @param {AssignmentSummary} assignment
 */
export const importScores = (context, assignment) =>
  openImport(context, assignment, t("Scores exported from Gradescope (CSV)"));

/** @param {UntestableHandIn} handIn */
const failure = ({ name, at, says }) =>
  html`
    <details>
      <summary>${clauses([name, shownDate(at)])}</summary>
      <samp>${says}</samp>
    </details>
  `;

/**
 * Return what staff should look at.
 * @param {HandIns} handIns
 */
function findings({ untestable, without_source, same_source, same_report }) {
  const notes = [
    ...same_source.map((names) => t("Identical source code: {names}", { names: withSemicolons(names) })),
    ...same_report.map((names) => t("The same report: {names}", { names: withSemicolons(names) })),
    ...without_source.length > 0
      ? [t("No source code to test: {names}", { names: withSemicolons(without_source) })]
      : [],
  ];
  const heading = t("These couldn't be tested, but no score was lowered. Test them again or enter a score.");
  return [
    untestable.length > 0 && html`<div class="course-notes"><b>${heading}</b>${untestable.map(failure)}</div>`,
    notes.length > 0 && html`
      <div class="course-notes">
        <ul>${notes.map((note) => html`<li>${note}</li>`)}</ul>
      </div>
    `,
  ];
}

/**
 * @param {Context} context
 * @param {AssignmentSummary} assignment
 */
export async function checkScores(context, assignment) {
  const path = `/assignments/${assignment.id}/submissions`;
  const handIns = /** @type {HandIns} */ (await api("GET", path));
  if (handIns.count === 0) return say(t("Nobody has handed in this project yet."));
  const state = { all: false };
  // A browser renames a second download of the same name, and the command would then test the first.
  const stamp = new Date().toISOString().replace(/\D/g, "").slice(4, 14);

  function steps() {
    const [n, name] = state.all ? [handIns.count, `all-hand-ins-${stamp}`] : [handIns.untested, `hand-ins-${stamp}`];
    const href = at(`/api${coursePath}${path}/archive?untested=${!state.all}&name=${name}`);
    // sudo does not search the user's PATH.
    const command = `sudo "$(command -v orbital-raft)" grade-projects ${name}.zip`;
    return [
      findings(handIns),
      checkbox(t("Also retest students who already have a tested score"), state, "all"),
      n === 0 ? muted(t("There is nothing new to test.")) : [
        html`<p>${linkButton(t("Download {n:hand-in|hand-ins}", { n }), href, { download: true })}</p>`,
        muted(t("Test them on a Linux machine with no private data on it, such as a new virtual machine:")),
        html`<code class="course-command">${command}</code>`,
      ],
    ];
  }

  async function refresh() {
    await context.refresh();
    const { untestable } = /** @type {HandIns} */ (await api("GET", path));
    if (untestable.length > 0) await checkScores(context, assignment);
  }
  openImport({ ...context, refresh }, assignment, t("The scores.csv file created by the command"), steps);
}
