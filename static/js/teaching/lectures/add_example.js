// The dialog that adds the run on screen to a lecture, and then offers to present it.

/** @import { AddedExample, OpenLecture } from "../../generated/material.js" */
/** @import { Lab } from "../../room/lab.js" */

import { ApiError, ask, KEY_HINT } from "../../api/client.js";
import { at } from "../../page/base.js";
import { button } from "../../page/buttons.js";
import { showDialog } from "../../page/dialog.js";
import { html } from "../../page/html.js";
import { fetchSheet } from "../../page/load_stylesheet.js";
import { readText, writeText } from "../../page/storage.js";
import { scriptOf } from "../../room/sharing.js";
import { clauses } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { labOf, lecturePath } from "../shared/addresses.js";
import { dialogField } from "../shared/dialog.js";
import { checkbox, parts } from "../shared/fields.js";
import { createLiveForm } from "../shared/form.js";
import { authenticate } from "../shared/instructor.js";
import { muted } from "../shared/templates.js";

const LAST_CHOSEN = "example-lecture";
const NEW = "";
/** The lecture that this page presents, if any. */
const presented = new URLSearchParams(location.search).get("class");

/**
 * Return the client's lectures with the likeliest first: the one on this page, the last one chosen, the running ones,
 * and then the planned ones by date.
 * @returns {Promise<OpenLecture[]>}
 */
async function fetchLectures() {
  const last = readText(LAST_CHOSEN);
  /** @param {OpenLecture} lecture */
  const rank = ({ running, assignment }) =>
    running && running === presented ? 0 : assignment === last ? 1 : running ? 2 : 3;
  /** @param {OpenLecture} lecture */
  const time = ({ running, starts }) => running ? -(starts ?? 0) : starts ?? Number.MAX_SAFE_INTEGER;
  const lectures = /** @type {OpenLecture[]} */ (await ask("GET", "/lectures"));
  return lectures.sort((a, b) => rank(a) - rank(b) || time(a) - time(b));
}

/** @returns {Promise<OpenLecture>} */
async function createLecture() {
  const date = new Date().toLocaleDateString(document.documentElement.lang, { month: "long", day: "numeric" });
  const opened = await ask("POST", "/classes", { title: t("Lecture on {date}", { date }), name: t("Instructor") });
  return /** @type {OpenLecture} */ ((await fetchLectures()).find(({ running }) => running === opened.class));
}

/** @param {OpenLecture} lecture */
const pathOf = ({ course, assignment }) => `/courses/${course}/assignments/${assignment}`;

/**
 * Start the lecture if it is only planned, take its class to the example, and show the projector.
 * @param {OpenLecture} lecture
 * @param {AddedExample} example
 */
async function present(lecture, { lesson, scenario }) {
  const id = lecture.running ?? (await ask("POST", `${pathOf(lecture)}/open`, {})).path.split("#")[1];
  const known = await ask("GET", lecturePath(id)).catch(async (error) => {
    if (!(error instanceof ApiError) || error.code !== "not_a_member") throw error;
    // The lecture was started in another browser.
    await ask("POST", lecturePath(id, "/owner"), {});
  });
  if (known?.lesson.lesson !== lesson) await ask("POST", lecturePath(id, "/room"), { lesson, scenario });
  if (id !== presented) location.assign(labOf(id, { mode: "projector" }));
}

/** @param {Lab} lab */
export async function addToLecture(lab) {
  const script = await scriptOf(lab);
  if (script === null) return;
  let [lectures, { known }] = await Promise.all([
    fetchLectures(),
    ask("GET", "/instructor"),
    fetchSheet("lecture_move"),
  ]);
  if (document.querySelector(".movec")) return;
  const ownTitle = lab.uiState.notebook?.title ?? "";
  const state = { lecture: lectures[0]?.assignment ?? NEW, title: ownTitle, key: "", replaces: true, discards: false };
  /** @type {{lecture: OpenLecture, example: AddedExample}|null} */
  let added = null;
  const chosen = () => lectures.find(({ assignment }) => assignment === state.lecture);
  const needsKey = () => !known && !chosen();
  const title = () => state.title.trim().replaceAll(/\s+/g, " ");
  const hasTwin = () => chosen()?.replaceable.includes(title()) ?? false;
  const isTwinEdited = () => chosen()?.edited.includes(title()) ?? false;

  async function add() {
    if (needsKey()) {
      await authenticate(state.key);
      known = true;
      const count = lectures.length;
      lectures = await fetchLectures();
      // The key has revealed lectures, so the instructor chooses first.
      if (lectures.length > count) return void (state.lecture = lectures[0].assignment);
    }
    const lecture = chosen() ?? await createLecture();
    // After a refusal, the next attempt must not create another lecture.
    if (!chosen()) lectures.unshift(lecture);
    state.lecture = lecture.assignment;
    const replaces = isTwinEdited() ? state.discards : hasTwin() && state.replaces;
    const body = { script, title: state.title, replaces, discards_edits: isTwinEdited() && state.discards };
    added = { lecture, example: await ask("POST", `${pathOf(lecture)}/examples`, body) };
    writeText(LAST_CHOSEN, lecture.assignment);
    const { role, lesson, recorded } = lab.uiState;
    const isOwnSandbox = role === "control" && !lesson && !recorded && !presented;
    if (!ownTitle && isOwnSandbox) lab.send({ type: "rename_run", title: title() });
  }

  function choices() {
    const entries = lectures.map(({ assignment, title, course_title, running }) => [
      assignment,
      clauses([title, course_title, running ? t("running") : t("planned")]),
    ]);
    const replace = isTwinEdited()
      ? t("Replace the earlier example with this title, and discard its changes from the lesson editor")
      : t("Replace the earlier example with this title");
    const required = { required: true, autofocus: true };
    return [
      html`<h2>${t("Add to a lecture")}</h2>`,
      muted(t("Each note becomes a step, and each question becomes a vote.")),
      !ownTitle && dialogField(t("Title"), state, "title", { maxlength: 100, ...required }),
      dialogField(t("Lecture"), state, "lecture", { choices: [...entries, [NEW, t("A new lecture")]] }),
      needsKey() && dialogField(t("Instructor key"), state, "key", { type: "password", hint: KEY_HINT, ...required }),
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
    ];
  }

  const close = () => dialog.close();
  function content() {
    const isReady = added || (ownTitle && !needsKey());
    const submit = { look: "primary", type: /** @type {const} */ ("submit"), autofocus: Boolean(isReady) };
    return html`
      ${parts(added ? result(added) : choices())}
      <p class="move-t" role="alert"></p>
      <div class="ways">
        ${button(added ? t("Close") : t("Cancel"), close)}
        ${button(added ? t("Present it now") : t("Add"), null, submit)}
      </div>
    `;
  }
  const submit = () => added ? present(added.lecture, added.example).then(close) : add();
  const dialog = showDialog("movec add-example", createLiveForm("", content, submit).node);
}
