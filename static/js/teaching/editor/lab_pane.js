// The lab beside the form. The author plays the situation in one room, and previews the lesson in another.

/** @import { Draft, Recording } from "../../generated/material.js" */
/** @import { Autosave } from "./autosave.js" */
/** @import { Editing } from "./fields.js" */

import { ApiError } from "../../api/client.js";
import { button } from "../../page/buttons.js";
import { html, mount, render } from "../../page/html.js";
import { api, reporting, say } from "../courses/page.js";
import { at } from "../../page/base.js";
import { DEFAULT_LESSON_EDITION } from "../../raft/editions.js";
import { NoRoom, openRoom } from "../../room/session.js";
import { t } from "../../words/translate.js";
import { confirmAction } from "../shared/dialog.js";
import { control } from "../shared/fields.js";
import { muted } from "../shared/templates.js";
import { addNoteAt, nameOf, selectedTarget } from "./figure_form.js";
import { LabFrame } from "./lab_frame.js";
import { MAX_STEPS, withRun } from "./steps.js";

const REPLACE_DIALOG = {
  title: t("Replace the buttons?"),
  text: t(
    "This run isn't a continuation of the earlier one. Its notes replace the figures and questions of your steps. Check that your other texts are still accurate.",
  ),
  submit: t("Replace"),
};

/** @param {string} script */
const openScript = (script) =>
  openRoom({ script, edition: DEFAULT_LESSON_EDITION }).catch((error) => {
    throw error instanceof NoRoom ? new ApiError("no_room", error.message) : error;
  });

export class LabPane {
  node = mount(html`<section class="editor-lab" aria-label="${t("What the lab shows")}"></section>`);
  /**
   * The index of the step whose figure the author is editing. The preview opens there, or else at the start.
   * @type {number|null}
   */
  figureStep = null;
  #path;
  #autosave;
  #editing;
  /** @type {Draft|null} */
  #draft;
  /** @type {() => Promise<void>} */
  #startOver = reporting(() => {
    this.figureStep = null;
    return this.#isPlaying ? this.#openPlay(this.#draft?.setup ?? "") : this.#openPreview();
  });
  #play = new LabFrame(t("Play the situation"), this.#startOver);
  #preview = new LabFrame(t("Preview"), this.#startOver, () => this.#draw());
  #isPlaying;
  /** The script of the draft's run, from the latest review. */
  #script = "";
  /** The scenarios of an uploaded lesson, and the one in the preview. */
  #scenarios;

  /**
   * @param {string} path of the material's route
   * @param {Autosave} autosave
   * @param {Editing} editing
   */
  constructor(path, autosave, editing) {
    const { content } = autosave;
    this.#path = path;
    this.#autosave = autosave;
    this.#editing = editing;
    this.#draft = "steps" in content ? content : null;
    this.#isPlaying = this.#draft !== null && !this.#hasButtons;
    const scenarios = Object.keys("files" in content ? content.files : {}).sort().flatMap((name) =>
      /^\d+-(.+)\/scenario\.md$/.exec(name)?.[1] ?? []
    );
    this.#scenarios = { choices: scenarios.map((id) => [id, id]), chosen: scenarios.at(0) };
    this.#draw();
  }

  /** The preview's view model, or null if it is hidden. */
  get previewed() {
    return this.#isPlaying ? null : this.#preview.vm;
  }

  get #hasButtons() {
    return this.#draft?.steps.some(({ buttons }) => buttons.length > 0) ?? false;
  }

  /**
   * Follow the saved material. A run that is being played is left alone.
   * @param {string} script of the draft's run
   */
  async update(script) {
    this.#script = script || (this.#draft?.setup ?? "");
    if (this.#isPlaying && this.#play.source === null) await this.#openPlay(this.#script);
    if (!this.#isPlaying && this.#preview.source !== this.#autosave.version) await this.#openPreview();
  }

  #draw() {
    const isPlaying = this.#isPlaying;
    const mode = (/** @type {string} */ label, /** @type {boolean} */ plays) =>
      button(label, () => this.#switchTo(plays), { class: null, "aria-pressed": String(isPlaying === plays) });
    const picker = this.#draft
      ? html`<div class="seg">${mode(t("Play the situation"), true)}${mode(t("Preview"), false)}</div>`
      : control(this.#scenarios, "chosen", {
        choices: this.#scenarios.choices,
        "aria-label": t("Scenario"),
        onChange: reporting(() => this.#openPreview()),
      });
    const [draft, vm] = [this.#draft, this.previewed];
    const target = selectedTarget(vm);
    const addNote = draft && vm && target &&
      button(t("Add a note to {target}", { target: nameOf(target) }), () => addNoteAt(this.#editing, draft, vm), {
        look: "primary",
      });
    const hint = isPlaying
      ? t("Each note that you add here becomes a step.")
      : draft
      ? t("Students see this. To add a note, pause and select a server or an entry.")
      : t("This is what students see. It updates as you edit.");
    const content = html`
      <div class="editor-tools">
        ${picker}${!addNote && muted(hint)}${button(t("Start over"), this.#startOver)}${addNote}
        ${isPlaying && button(t("Use this run"), reporting(() => this.#record()), { look: "primary" })}
      </div>
      ${this.#play.node}${this.#preview.node}
    `;
    render(content, this.node);
    this.#play.node.hidden = !isPlaying;
    this.#preview.node.hidden = isPlaying;
  }

  /** @param {boolean} isPlaying */
  #switchTo(isPlaying) {
    this.#isPlaying = isPlaying;
    this.#draw();
    if (this.#play.source !== this.#script) this.#play.source = null;
    if (this.#script) reporting(() => this.update(this.#script))();
  }

  /** @param {string} script */
  #openPlay(script) {
    return this.#play.show(this.#script, () => openScript(script));
  }

  #openPreview() {
    const played = this.figureStep === null ? 0 : this.figureStep + 1;
    const query = new URLSearchParams({ scenario: this.#scenarios.chosen ?? "", played: String(played) });
    const open = () => api("POST", `${this.#path}/preview?${query}`);
    return this.#preview.show(this.#autosave.version, open, played > 0 ? `step-${played}` : undefined);
  }

  /** Turn the run into steps. The browser passes it on, because the room may be on another server than the course. */
  async #record() {
    const [draft, seat] = [this.#draft, this.#play.seat];
    if (!draft || !seat) return;
    const response = await fetch(
      at(`/api/rooms/${encodeURIComponent(seat.room)}/script?${new URLSearchParams({ key: seat.key })}`),
    ).catch(() => null);
    if (!response?.ok) {
      return say(
        response
          ? t("The server answered {status}.", { status: response.status })
          : t("The server can't be reached. Try again in a moment."),
      );
    }
    await this.#autosave.flush();
    const { draft: recorded, continues } =
      /** @type {Recording} */ (await api("POST", `${this.#path}/recording`, { script: await response.text() }));
    const apply = () => {
      const steps = continues ? [...draft.steps, ...recorded.steps] : withRun(draft.steps, recorded.steps);
      if (steps.length > MAX_STEPS) return say(t("A lesson can have at most {n} steps.", { n: MAX_STEPS }));
      Object.assign(draft, { title: draft.title || recorded.title, setup: recorded.setup, steps });
      this.#isPlaying = false;
      this.figureStep = null;
      this.#play.close();
      this.#draw();
      this.#editing.structureChanged();
    };
    if (continues || !this.#hasButtons) apply();
    else confirmAction(REPLACE_DIALOG, () => Promise.resolve(), apply);
  }
}
