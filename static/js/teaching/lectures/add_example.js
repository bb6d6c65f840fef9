// The dialog that adds the run on screen to a lecture, and then offers to present it.

/** @import { AddedExample, OpenLecture } from "../../generated/material.js" */
/** @import { Lab } from "../../room/lab.js" */

import { ask } from "../../api/client.js";
import { at } from "../../page/base.js";
import { button } from "../../page/buttons.js";
import { showDialog } from "../../page/dialog.js";
import { html } from "../../page/html.js";
import { fetchSheet } from "../../page/load_stylesheet.js";
import { scriptOf } from "../../room/sharing.js";
import { t } from "../../words/translate.js";
import { lecturePath } from "../shared/addresses.js";
import { dialogField } from "../shared/dialog.js";
import { checkbox, parts } from "../shared/fields.js";
import { createLiveForm } from "../shared/form.js";
import { muted } from "../shared/templates.js";
import { LectureChoice, pathOf, present, presented } from "./open_lectures.js";

/**
 * @param {OpenLecture} lecture
 * @param {{lesson: string, scenario: string}} example
 */
const presentExample = (lecture, { lesson, scenario }) =>
  present(
    lecture,
    (id, known) => known?.lesson.lesson === lesson || ask("POST", lecturePath(id, "/room"), { lesson, scenario }),
  );

/** @param {Lab} lab */
export async function addToLecture(lab) {
  const script = await scriptOf(lab);
  if (script === null) return;
  const [choice] = await Promise.all([LectureChoice.load(), fetchSheet("lecture_move")]);
  if (document.querySelector(".movec")) return;
  const ownTitle = lab.uiState.notebook?.title ?? "";
  const state = { title: ownTitle, replaces: true, discards: false };
  /** @type {{lecture: OpenLecture, example: AddedExample}|null} */
  let added = null;
  const title = () => state.title.trim().replaceAll(/\s+/g, " ");
  const hasTwin = () => choice.chosen?.replaceable.includes(title()) ?? false;
  const isTwinEdited = () => choice.chosen?.edited.includes(title()) ?? false;

  async function add() {
    const lecture = await choice.take();
    if (!lecture) return;
    const replaces = isTwinEdited() ? state.discards : hasTwin() && state.replaces;
    const body = { script, title: state.title, replaces, discards_edits: isTwinEdited() && state.discards };
    added = { lecture, example: await ask("POST", `${pathOf(lecture)}/examples`, body) };
    const { role, lesson, recorded } = lab.uiState;
    const isOwnSandbox = role === "control" && !lesson && !recorded && !presented;
    if (!ownTitle && isOwnSandbox) lab.send({ type: "rename_run", title: title() });
  }

  function choices() {
    const replace = isTwinEdited()
      ? t("Replace the earlier example with this title, and discard its changes from the lesson editor")
      : t("Replace the earlier example with this title");
    return [
      html`<h2>${t("Add to a lecture")}</h2>`,
      muted(t("Each note becomes a step, and each question becomes a vote.")),
      !ownTitle && dialogField(t("Title"), state, "title", { maxlength: 100, required: true, autofocus: true }),
      ...choice.fields(),
      hasTwin() && checkbox(replace, state, isTwinEdited() ? "discards" : "replaces", { fieldClass: "move-c" }),
    ];
  }

  /** @param {NonNullable<typeof added>} done */
  function result({ lecture, example }) {
    const editor = at(`/courses/${lecture.course}/material/${example.material}`);
    return [
      html`<h2>${t("Added to “{title}”", { title: lecture.title })}</h2>`,
      html`
        <p role="status">
          ${t("“{title}” is ready. The class won't see it until you present it.", { title: state.title.trim() })}${" "}
          <a href="${editor}" target="_blank">${t("Open it in the lesson editor")}</a>
        </p>
      `,
      example.first && muted(t("The first example of this lecture is “{title}”.", { title: example.first.title })),
    ];
  }

  const close = () => dialog.close();
  let skipsEarlier = false;
  function content() {
    const isReady = added || (ownTitle && !choice.needsKey);
    const submit = { look: "primary", type: /** @type {const} */ ("submit"), autofocus: Boolean(isReady) };
    const first = added?.example.first;
    return html`
      ${parts(added ? result(added) : choices())}
      <p class="move-t" role="alert"></p>
      <div class="ways">
        ${button(added ? t("Close") : t("Cancel"), close)}
        ${first && button(t("Present this one now"), presentThisOne)}
        ${button(first ? t("Start with the first") : added ? t("Present it now") : t("Add"), null, submit)}
      </div>
    `;
  }

  function presentThisOne() {
    skipsEarlier = true;
    form.requestSubmit();
    skipsEarlier = false;
  }

  function submit() {
    if (!added) return add();
    const { lecture, example } = added;
    return presentExample(lecture, skipsEarlier ? example : example.first ?? example).then(close);
  }

  const form = createLiveForm("", content, submit).node;
  const dialog = showDialog("movec add-example", form);
}
