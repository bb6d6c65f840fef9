// The dialog that makes a puzzle of the run on the screen, and then shares it.

/** @import { MadePuzzle, PuzzleOffer, ReadyPuzzle } from "../../generated/puzzles.js" */
/** @import { Lab } from "../../room/lab.js" */
/** @import { Moment, PuzzleDraft } from "./form.js" */

import { ask, onRejection } from "../../api/client.js";
import { DEFAULT_POINTS, GUARDED_KINDS } from "../../generated/moves.js";
import { at, staticSite } from "../../page/base.js";
import { button, iconButton, linkButton } from "../../page/buttons.js";
import { showDialog } from "../../page/dialog.js";
import { saveFile } from "../../page/download.js";
import { html, render } from "../../page/html.js";
import { fetchSheet } from "../../page/load_stylesheet.js";
import { finishWriting } from "../../room/actions/puzzle.js";
import { fragmentOf, MAX_LINK_LENGTH } from "../../room/share.js";
import { open, scriptOf } from "../../room/sharing.js";
import { viewModel } from "../../state/view_model.js";
import { tellAction } from "../../views/headline/news.js";
import { count, seconds } from "../../words/numbers.js";
import { t, tc } from "../../words/translate.js";
import { drawFields } from "./form.js";

/** @typedef {{says: string, does: (text: string) => Promise<unknown>}} PuzzleUse a further thing to do with the author's file */

/**
 * Return an event's number and its time on the timeline.
 * @param {readonly {position: number, time_us: number}[]} steps
 * @param {number} position
 */
const placeOf = (steps, position) => ({
  at: count(position),
  seconds: seconds(steps.findLast((step) => step.position <= position)?.time_us ?? 0),
});

/**
 * Return the moments at which students may start: before each action, and the given positions.
 * @param {Lab} lab
 * @param {number[]} positions
 * @returns {Moment[]}
 */
function listMoments({ store, playhead, uiState }, positions) {
  const vm = viewModel(store, playhead, uiState, performance.now());
  const moments = new Map(positions.map((position) => [
    position,
    position === 0 ? t("At the beginning") : t("At {seconds} s, after event {at}", placeOf(vm.steps, position)),
  ]));
  for (const step of vm.steps) {
    const { first } = step.action ?? {};
    if (first) {
      const values = { ...placeOf(vm.steps, first), action: tellAction(step, vm) };
      moments.set(first - 1, t("At {seconds} s, before event {at}: {action}", values));
    }
  }
  return [...moments].sort(([one], [other]) => one - other).map(([position, says]) => ({ position, says }));
}

/**
 * Download a puzzle's script. An author's file has its own ending, so that it isn't handed out by mistake.
 * @param {string} title
 * @param {string} text
 * @param {boolean} hasSolution
 */
function download(title, text, hasSolution) {
  const stem = title.toLowerCase().match(/[\p{L}\p{N}]+/gu)?.join("-").slice(0, 60) ?? "orbital-raft";
  saveFile(hasSolution ? `${stem}.puzzle.raft` : `${stem}.raft`, new Blob([text], { type: "text/plain" }));
}

class PuzzleDialog {
  #lab;
  #script;
  #uses;
  /** @type {PuzzleDraft} */
  #draft;
  /** The fields that the author has filled in, which no longer follow the goal and the start. */
  #edited = new Set();
  /** @type {PuzzleOffer|null} */
  #offer = null;
  /** @type {Moment[]} */
  #moments = [];
  /** @type {ReadyPuzzle[]} */
  #ready = [];
  /** @type {MadePuzzle & {link: string}|null} */
  #made = null;
  #status = "";
  #problem = "";
  /** The number of the latest request. The replies to earlier ones are outdated. */
  #request = 0;
  #dialog;

  /**
   * @param {Lab} lab
   * @param {string} script
   * @param {PuzzleUse[]} uses
   */
  constructor(lab, script, uses) {
    this.#lab = lab;
    this.#script = script;
    this.#uses = uses;
    const { puzzle, notebook } = lab.uiState;
    const isNamed = Boolean(puzzle?.meaning);
    this.#draft = {
      start: Math.min(puzzle?.start ?? 0, lab.playhead.edge.position),
      goal: puzzle && isNamed ? puzzle.goal : "",
      condition: puzzle && !isNamed ? puzzle.goal : "",
      title: notebook?.title ?? "",
      task: puzzle?.task ?? "",
      moves: puzzle?.moves ?? [],
      asks: Boolean(puzzle?.explain),
      explain: puzzle?.explain || t("Why does this happen in your run?"),
      points: puzzle?.points ?? DEFAULT_POINTS,
      explain_points: puzzle?.explain ? puzzle.explain_points : DEFAULT_POINTS,
    };
    if (puzzle) this.#edited = new Set(["goal", "task", "moves"]);
    if (notebook?.title) this.#edited.add("title");
    this.#dialog = showDialog("saved-work make-puzzle", this.#content());
    if (!this.#isEmpty) void this.#fetchOffer(puzzle ? this.#draft.start : null);
    void onRejection(async () => {
      this.#ready = await ask("GET", "/puzzles/ready");
      this.#draw();
    }, () => {});
  }

  #draw() {
    render(this.#content(), this.#dialog);
  }

  /**
   * Send a request, and show its progress and its refusal. Return null if it is refused or outdated.
   * @param {string} status
   * @param {string} path
   * @param {Record<string, unknown>} fields
   */
  async #post(status, path, fields) {
    const request = ++this.#request;
    let [reply, problem] = [/** @type {any} */ (null), ""];
    [this.#status, this.#problem] = [status, ""];
    this.#draw();
    await onRejection(
      async () => reply = await ask("POST", path, { script: this.#script, ...fields }),
      (error) => problem = error.fullMessage,
    );
    if (request !== this.#request) return null;
    [this.#status, this.#problem] = ["", problem];
    this.#draw();
    if (problem) this.#dialog.querySelector("footer")?.scrollIntoView({ block: "nearest" });
    return reply;
  }

  /** @param {number|null} start null for the suggested one */
  async #fetchOffer(start) {
    /** @type {PuzzleOffer|null} */
    const offer = await this.#post(t("Looking for goals in your run…"), "/puzzles/offer", { start });
    if (!offer) return;
    const [draft, { position, edge }] = [this.#draft, this.#lab.playhead];
    const isKept = this.#edited.has("goal") && (!draft.goal || offer.goals.some(({ name }) => name === draft.goal));
    const known = this.#moments.map((each) => each.position);
    this.#offer = { ...offer, moves: [...offer.moves, ...this.#edited.has("moves") ? draft.moves : []] };
    this.#moments = listMoments(this.#lab, [0, offer.start, ...known, ...position < edge.position ? [position] : []]);
    draft.start = offer.start;
    if (!isKept) draft.goal = offer.goals[0]?.name ?? "";
    if (!this.#edited.has("moves")) draft.moves = offer.moves.filter((kind) => !GUARDED_KINDS.has(kind));
    this.#followGoal();
    this.#draw();
  }

  /** Give the puzzle its goal's title and task, unless the author has written their own. */
  #followGoal() {
    const { goal: name, condition } = this.#draft;
    const goal = name
      ? this.#offer?.goals.find((each) => each.name === name)
      : this.#offer?.conditions.find((each) => each.name === condition);
    if (!this.#edited.has("title")) this.#draft.title = goal?.title ?? "";
    if (!this.#edited.has("task")) this.#draft.task = goal?.task ?? "";
  }

  /** @param {Partial<PuzzleDraft>} changes */
  #change(changes) {
    Object.assign(this.#draft, changes);
    for (const name of Object.keys(changes)) this.#edited.add(name);
    this.#followGoal();
    if (changes.start !== undefined) void this.#fetchOffer(changes.start);
    this.#draw();
  }

  /** @param {SubmitEvent} event */
  async #make(event) {
    event.preventDefault();
    if (this.#status) return;
    const lab = this.#lab;
    const { asks, condition, goal, explain, explain_points, ...others } = this.#draft;
    const fields = { ...others, goal: goal || condition, ...asks && { explain, explain_points } };
    /** @type {MadePuzzle|null} */
    const made = await this.#post(t("Checking your solution with other server names…"), "/puzzles", fields);
    if (!made) return;
    // From now on, the room warns that its run is a solution.
    lab.send({ type: "rename_run", title: others.title });
    lab.source.send({ type: "intervene", directive: made.line, branch: lab.playhead.branch, position: others.start });
    const fragment = await fragmentOf(made.handout, lab.uiState.edition.own, null);
    this.#made = { ...made, link: location.origin + at("/lab") + fragment };
    this.#draw();
    /** @type {HTMLElement|null} */ (this.#dialog.querySelector(".primary"))?.focus();
  }

  #drawReady() {
    /** @param {string} says */
    const failed = (says) => {
      this.#problem = says;
      this.#draw();
    };
    const items = this.#ready.map(({ title, meaning, text }) =>
      html`
        <li><button type="button" @click="${() => open({ script: text }, failed)}">
          <b>${title}</b><span class="muted">${meaning}</span>
        </button></li>
      `
    );
    return html`
      <details class="puzzle-ready" ?open="${this.#isEmpty}" ?hidden="${items.length === 0}">
        <summary>${t("Or open a ready puzzle, to use or change")}</summary>
        <ul>${items}</ul>
      </details>
    `;
  }

  /** Whether there is no run that could be a solution. */
  get #isEmpty() {
    return this.#lab.playhead.edge.position === 0;
  }

  #drawForm() {
    const offer = this.#offer;
    const how = this.#isEmpty
      ? t(
        "In a puzzle, students have to make something happen, such as two leaders at once. Make it happen in the sandbox first, then come back here.",
      )
      : t("Students have to make something happen. Your run proves that it can be done.");
    return html`
      <p>${how}</p>
      ${this.#drawReady()}
      ${offer && drawFields(this.#draft, offer, this.#moments, (changes) => this.#change(changes))}
      <footer role="none">
        ${offer &&
          button(t("Make the puzzle"), null, {
            type: "submit",
            look: "primary",
            "aria-disabled": Boolean(this.#status) && "true",
          })}
        ${this.#drawMessages()}
      </footer>
    `;
  }

  #drawMessages() {
    return html`
      <p class="muted" role="status">${this.#status}</p>
      <p role="alert">${this.#problem}</p>
    `;
  }

  /** @param {string} link */
  async #copy(link) {
    const field = /** @type {HTMLInputElement} */ (this.#dialog.querySelector(".puzzle-link input"));
    field.select();
    this.#status = await (navigator.clipboard?.writeText(link) ?? Promise.reject()).then(
      () => t("Link copied."),
      () => t("The browser won't let this page use the clipboard."),
    );
    this.#draw();
  }

  /** @param {MadePuzzle & {link: string}} made */
  #drawResult({ text, handout, link, variations }) {
    const { title } = this.#draft;
    const back = () => {
      [this.#made, this.#status] = [null, ""];
      this.#draw();
      this.#dialog.querySelector("select")?.focus();
    };
    /** @param {PuzzleUse} use */
    const drawUse = ({ says, does }) =>
      button(says, () =>
        onRejection(() => does(text), (error) => {
          this.#problem = error.fullMessage;
          this.#draw();
        }));
    const forStudents = link.length > MAX_LINK_LENGTH
      ? html`
        <p>${t("The start is too long for a link. Give students this file, which they drop on the lab.")}</p>
        <div class="ways">${button(t("Download the students' file"), () => download(title, handout, false), {
          look: "primary",
        })}</div>
      `
      : html`
        <div class="ways puzzle-link">
          <input class="input mono" readonly aria-label="${t("Link for students")}" .value="${link}">
          ${button(t("Copy"), () => this.#copy(link), { look: "primary", icon: "link" })}
          ${linkButton(t("Try it as a student"), link, { target: "_blank", rel: "noopener" })}
        </div>
      `;
    const proved = t(
      "Your solution works in {n:variation|variations} with other server names. Each student gets one.",
      { n: variations },
    );
    return html`
      <p>${proved}</p>
      ${this.#uses.length > 0 && html`
        <section>
          <h3>${t("With a class")}</h3>
          <div class="ways">${this.#uses.map(drawUse)}</div>
        </section>
      `}
      <section>
        <h3>${t("Link for students")}</h3>
        <p class="muted">${t(
          "It doesn't contain your solution or your notes. Students solve the puzzle and hand in a file.",
        )}</p>
        ${forStudents}
      </section>
      <section>
        <h3>${t("Your file")}</h3>
        <p class="muted">${t(
          "Keep it: you need it to grade the students' files, and to change the puzzle. It contains your solution.",
        )}</p>
        <p class="muted">${staticSite()
          ? t("This site can't grade. Install Orbital Raft on your own computer, and choose Teach, Grade traces there.")
          : t("To grade, choose Teach, Grade traces.")}</p>
        <div class="ways">${button(t("Download my file"), () => download(title, text, true), {
          icon: "download",
        })}</div>
      </section>
      <footer role="none">${button(t("Change the puzzle"), back, { look: "ghost", icon: "chevl" })}${this
        .#drawMessages()}</footer>
    `;
  }

  #content() {
    const heading = this.#made ? t("“{title}” is ready", { title: this.#draft.title.trim() }) : t("Make a puzzle");
    return html`
      <form @submit="${(/** @type {SubmitEvent} */ event) => this.#made ? event.preventDefault() : this.#make(event)}">
        <header role="none"><h2>${heading}</h2>${iconButton(
          "cross",
          tc("embed", "Close"),
          () => this.#dialog.close(),
        )}</header>
        ${this.#made ? this.#drawResult(this.#made) : this.#drawForm()}
      </form>
    `;
  }
}

/**
 * @param {Lab} lab
 * @param {PuzzleUse[]} uses
 */
export async function showPuzzleDialog(lab, uses) {
  // The dialog counts events, so the run must not move on.
  if (lab.uiState.pace.playing) lab.send({ type: "pause" });
  await Promise.all([finishWriting(lab), ...["saved_work", "puzzle"].map(fetchSheet)]);
  const script = await scriptOf(lab);
  if (script !== null && !document.querySelector(".make-puzzle")) new PuzzleDialog(lab, script, uses);
}
