// The dialogs that give a project its scores: from Gradescope, or by testing what students handed in.

/** @import { AssignmentSummary, HandIns } from "../../shared/documents.js" */
/** @import { Context } from "./view.js" */

import { at } from "../../../page/base.js";
import { el } from "../../../page/elements.js";
import { list } from "../../../words/punctuation.js";
import { t } from "../../../words/translate.js";
import { muted } from "../../shared/parts.js";
import { readTable, tableInput } from "../../shared/table_files.js";
import { field, openDialog } from "../forms.js";
import { api, coursePath, say } from "../page.js";

const COMMAND = "sudo orbital-raft grade-projects hand-ins.zip";

/** @param {number} n @param {string[]} unknown */
const describeImport = (n, unknown) =>
  unknown.length > 0
    ? t("{n:score|scores} imported. Not on the roster: {names}.", { n, names: list(unknown) })
    : t("{n:score|scores} imported.", { n });

/** @param {Context} context @param {AssignmentSummary} assignment @param {string} label @param {import("../../../page/elements.js").Child[]} [steps] */
function openImport({ refresh }, { id, title }, label, steps = []) {
  const file = tableInput({ required: true });
  openDialog(title, {
    fields: [...steps, field(label, file)],
    submit: t("Import scores"),
    async onSubmit() {
      const text = await readTable(/** @type {FileList} */ (file.files)[0]);
      const { imported, unknown } = await api("POST", `/assignments/${id}/scores`, { text });
      say(describeImport(imported, unknown));
    },
    onDone: refresh,
  });
}

/** @param {Context} context @param {AssignmentSummary} assignment */
export const importScores = (context, assignment) =>
  openImport(context, assignment, t("Scores that Gradescope exported (CSV)"));

/** @param {Context} context @param {AssignmentSummary} assignment */
export async function checkScores(context, assignment) {
  const path = `/assignments/${assignment.id}/submissions`;
  const { count, without_source, same_source, same_report } = /** @type {HandIns} */ (await api("GET", path));
  if (count === 0) return say(t("Nobody has handed in this project yet."));
  const notes = [
    ...same_source.map((names) => t("The same source code: {names}", { names: names.join("; ") })),
    ...same_report.map((names) => t("The same report: {names}", { names: names.join("; ") })),
    ...without_source.length > 0 ? [t("No source code to test: {names}", { names: without_source.join("; ") })] : [],
  ];
  const download = { class: "btn", href: at(`/api${coursePath}${path}/archive`), download: true };
  openImport(context, assignment, t("The file scores.csv that the command writes"), [
    muted(t("A student can forge a report, so a score is unchecked until you have tested the source code.")),
    notes.length > 0 && el("div", { class: "course-notes" }, el("ul", {}, ...notes.map((note) => el("li", {}, note)))),
    el("p", {}, el("a", download, t("Download {n:hand-in|hand-ins}", { n: count }))),
    muted(t("Test them on a Linux machine that has nothing private, such as a new virtual machine:")),
    el("code", { class: "course-command" }, COMMAND),
  ]);
}
