// The parts of the page for an implicit course, which has one lecture or homework that students join by name.

/** @import { Course } from "../../../generated/course.js" */
/** @import { Context } from "./view.js" */

import { ask, saveFile } from "../../../api/client.js";
import { at } from "../../../page/base.js";
import { button, linkButton } from "../../../page/buttons.js";
import { html } from "../../../page/html.js";
import { t } from "../../../words/translate.js";
import { dashboardOf } from "../../shared/addresses.js";
import { openDialog } from "../../shared/dialog.js";
import { field } from "../../shared/fields.js";
import { reporting, say } from "../page.js";
import { sendWithPreview } from "./effects.js";

/**
 * @typedef {{students: number, entries: {entry: string, name: string}[],
 *   members: {member: string, name: string, entry: string|null}[]}} RosterDocument
 */

/** @param {Course} course */
const apiPath = ({ assignments: [{ kind, target }] }) => `/${kind === "lecture" ? "classes" : "homework"}/${target}`;

/** @param {Course} course */
export const backButton = ({ assignments: [{ kind, target }] }) =>
  kind === "lecture"
    ? linkButton(t("Dashboard"), dashboardOf(target))
    : linkButton(t("Progress"), at(`/homework/results#${target}`));

export const courseNote = () =>
  html`<p class="view-lead">${
    t("Adding an assignment or staff turns this into a course, and students join it with one link. After that, only staff can see the grades. To move it into an existing course instead, open that course's Settings.")
  }</p>`;

/**
 * Return the buttons that download the replayed work.
 * @param {Course} course
 */
export function detailButtons(course) {
  async function saveReports() {
    say(t("Replaying every run to grade it. This can take a minute."));
    const file = await ask("POST", `${apiPath(course)}/grades`, { form: "reports" });
    saveFile(file);
    say([t("{name} is saved. It contains names.", { name: file.name }), ...file.notes].join(" "));
  }
  const table = linkButton(t("Every goal and question"), at(`/api${apiPath(course)}/gradebook?names=1`), {
    download: true,
    title: t("Every run replayed and graded: one line for each goal and question, with names"),
  });
  const reports = button(t("Reports for students"), reporting(saveReports));
  return html`${reports}${course.assignments[0].kind === "lecture" && table}`;
}

/**
 * Return the button that matches a name to a student, for those who used another name or joined twice.
 * @param {Context} context
 */
export async function matchButton({ course, refresh }) {
  const { students, entries, members } = /** @type {RosterDocument} */ (await ask("GET", `${apiPath(course)}/list`));
  function open() {
    const state = { index: 0, entry: members[0].entry ?? "" };
    const others = () => entries.filter(({ name }) => students > 0 || name !== members[state.index].name);
    openDialog(t("Match a name"), {
      fields: () => [
        field(t("Joined as"), state, "index", {
          choices: Object.entries(members.map(({ name }) => name)),
          onInput: () => state.entry = members[state.index].entry ?? "",
        }),
        field(t("The work counts for"), state, "entry", {
          choices: [["", t("whoever has this name")], ...others().map(({ entry, name }) => [entry, name])],
        }),
      ],
      submit: t("Save"),
      async onSubmit() {
        const path = `${apiPath(course)}/members/${members[state.index].member}/entry`;
        return await sendWithPreview("PUT", path, { entry: state.entry || null }, ask) ?? false;
      },
      onDone: refresh,
    });
  }
  return members.length > 0 ? button(t("Match a name"), open) : null;
}
