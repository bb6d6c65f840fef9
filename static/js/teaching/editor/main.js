// Entry point of the editor. Each change is saved, then reviewed by the server, then previewed.

/** @import { MaterialDocument, MaterialSummary, Review } from "../../generated/material.js" */
/** @import { Editing } from "./fields.js" */

import { saveFile } from "../../api/client.js";
import { button } from "../../page/buttons.js";
import { assignLinks, stateChip } from "../courses/material_state.js";
import { api, coursePath, draw, drawPage, main, reporting, say, showError } from "../courses/page.js";
import { backLink } from "../courses/templates.js";
import { at } from "../../page/base.js";
import { html, mount, render } from "../../page/html.js";
import { t } from "../../words/translate.js";
import { confirmButton } from "../shared/confirm_button.js";
import { offerSignOut } from "../shared/sign_out.js";
import { Autosave } from "./autosave.js";
import { draftFields, fileFields } from "./draft_form.js";
import { focusFirstProblem, idOf, problemsAt, showProblems } from "./fields.js";
import { LabPane } from "./lab_pane.js";

const path = `/material/${encodeURIComponent(main.dataset.material ?? "")}`;

/**
 * Return whether the author has entered something for a field, or has added the part that it names.
 * @param {string} field
 */
function isFilledIn(field) {
  const control = document.getElementById(idOf(field));
  if (control instanceof HTMLInputElement || control instanceof HTMLTextAreaElement) return control.value !== "";
  return field !== "run";
}

/** @implements {Editing} */
class Editor {
  #autosave;
  #lab;
  #header = mount(html`<header class="editor-head"></header>`);
  #form = mount(html`<div class="course-form"></div>`);
  #saveState = mount(html`<span class="muted editor-saved"></span>`);
  #conflict = mount(html`<div></div>`);
  #status = mount(html`<div class="editor-status"></div>`);
  /** @type {Review} */
  review = { problems: [], warnings: [], conditions: [], steps: [], script: "" };
  #isReviewing = false;
  /** Whether empty fields are marked as problems. In a new draft, they are not until the author tries to publish. */
  #isStrict;

  /** @param {MaterialDocument} stored */
  constructor(stored) {
    this.#isStrict = stored.version !== stored.summary.id || !("steps" in stored.content);
    this.#autosave = new Autosave(path, stored, {
      saved: (summary) => {
        if (!this.#autosave.isDirty) render(t("Saved."), this.#saveState);
        this.#drawHeader(summary);
        this.#refresh();
      },
      failed: (error) => {
        render(html`<b role="alert">${t("Not saved")}: ${error.fullMessage}</b>`, this.#saveState);
        this.#drawConflict();
      },
    });
    this.#lab = new LabPane(path, this.#autosave, this);
    this.#form.addEventListener("focusin", ({ target }) => {
      const step = /** @type {Element} */ (target).closest("[data-figure-of]")?.getAttribute("data-figure-of");
      this.#lab.figureStep = step ? Number(step) : null;
    });
    this.#drawHeader(stored.summary);
    this.#drawStatus(t("Checking…"));
    this.drawForm();
    this.#drawConflict();
    void offerSignOut();
    drawPage(
      html`${this.#header}<div class="editor-form">${this.#status}${this.#conflict}${this.#form}</div>${this.#lab.node}`,
    );
    addEventListener("beforeunload", (event) => this.#autosave.isDirty && event.preventDefault());
    this.#refresh();
  }

  /** @returns {Editing["previewed"]} */
  get previewed() {
    return this.#lab.previewed;
  }

  changed() {
    render(t("Saving…"), this.#saveState);
    this.#autosave.changed();
  }

  /** @param {string} [focus] */
  structureChanged(focus) {
    this.changed();
    // Problems are addressed by position, which may have changed.
    this.review = { ...this.review, problems: [] };
    showProblems(this.#form, []);
    this.drawForm(focus);
  }

  /** @param {string} [focus] */
  drawForm(focus) {
    const { content } = this.#autosave;
    draw([problemsAt(""), "steps" in content ? draftFields(this, content) : fileFields(this, content)], this.#form);
    if (focus) document.getElementById(idOf(focus))?.focus();
  }

  /** Offer to keep the changes that conflict with another window's. */
  #drawConflict() {
    const saveCopy = reporting(async () => {
      const { id } = await api("POST", "/material");
      await api("PUT", `/material/${id}`, { base: id, version: `${id}-copy`, content: this.#autosave.rejected });
      this.#autosave.discardRejected();
      location.assign(at(`${coursePath}/material/${id}`));
    });
    const discard = confirmButton(t("Discard them"), t("Click again to discard them"), () => {
      this.#autosave.discardRejected();
      location.reload();
    });
    const offer = html`
      <p class="strip editor-conflict">
        <span>${t("Some of your changes weren't saved, because the lesson was changed in another window.")}</span>
        ${button(t("Save them as a new lesson"), saveCopy)}${discard}
      </p>
    `;
    render(this.#autosave.rejected && offer, this.#conflict);
  }

  /** @param {MaterialSummary} summary */
  #drawHeader(summary) {
    const title = summary.title || t("Untitled");
    const download = reporting(async () => {
      await this.#autosave.flush();
      saveFile(await api("GET", `${path}/archive`));
    });
    const publish = button(t("Publish"), reporting(() => this.#publish()), { look: "primary" });
    const header = html`
      ${backLink(at(`${coursePath}#material`), t("Lessons"))}
      <h1 tabindex="-1">${title}</h1>
      ${stateChip(summary)}
      ${this.#saveState}
      <div class="course-actions">
        ${button(t("Download"), download)}
        ${summary.has_changes && publish}
        ${assignLinks(summary)}
      </div>
    `;
    draw(header, this.#header);
    document.title = `${title} | ${t("Write a lesson")} | Orbital Raft`;
  }

  /**
   * @param {string} verdict
   * @param {""|"problems"|"ready"} [state]
   */
  #drawStatus(verdict, state = "") {
    const goToProblem = state === "problems" && button(t("Go to the first"), () => focusFirstProblem(this.#form));
    render(html`<span role="status">${verdict}</span>${goToProblem}`, this.#status);
    this.#status.dataset.state = state;
  }

  /** Review the saved material and update the preview, again if it has changed meanwhile. */
  #refresh = reporting(async () => {
    if (this.#isReviewing) return;
    this.#isReviewing = true;
    try {
      for (let reviewed = ""; reviewed !== this.#autosave.version;) {
        reviewed = this.#autosave.version;
        const review = /** @type {Review} */ (await api("GET", `${path}/review`));
        if (this.#autosave.isDirty || reviewed !== this.#autosave.version) continue;
        this.#showReview(review);
        await this.#lab.update(review.script);
      }
    } finally {
      this.#isReviewing = false;
    }
  });

  /** @param {Review} review */
  #showReview(review) {
    const open = review.problems;
    const problems = this.#isStrict ? open : open.filter(({ field }) => isFilledIn(field));
    const n = problems.length;
    this.review = review;
    this.drawForm();
    showProblems(this.#form, problems, review.warnings);
    if (n > 0) this.#drawStatus(t("{n:problem|problems} to fix before you publish", { n }), "problems");
    else if (open.length > 0) this.#drawStatus(t("Fill in the form, then publish it."));
    else this.#drawStatus(t("No problems found."), "ready");
  }

  /** @returns {Promise<void>} */
  async #publish() {
    await this.#autosave.flush();
    // The last review may be older than the last change.
    this.review = /** @type {Review} */ (await api("GET", `${path}/review`));
    try {
      this.#drawHeader(await api("POST", `${path}/publish`, { version: this.#autosave.version }));
    } catch (error) {
      this.#isStrict = true;
      this.#showReview(this.review);
      focusFirstProblem(this.#form);
      throw error;
    }
    say(t("Published. Existing assignments keep their original version."));
  }
}

// The rooms were released when the page was left.
addEventListener("pageshow", ({ persisted }) => persisted && location.reload());
await api("GET", path).then((stored) => new Editor(stored), showError);
