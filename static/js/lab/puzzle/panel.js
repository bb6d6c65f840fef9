// The panel of a room with a puzzle. A student sees the task, the allowed moves and the verdict. Its author can share it.

/** @import { PuzzleStatus } from "../../generated/frames.js" */
/** @import { MoveKind } from "../../generated/moves.js" */
/** @import { Lab } from "../../room/lab.js" */
/** @import { Seat } from "../../room/session.js" */
/** @import { View, ViewModel } from "../../types/view.js" */

import { KIND_LABELS } from "../../generated/moves.js";
import { button } from "../../page/buttons.js";
import { html, icon, mount, render } from "../../page/html.js";
import { fetchSheet } from "../../page/load_stylesheet.js";
import { goTo } from "../../room/actions/branches.js";
import { startAgain } from "../../room/actions/puzzle.js";
import { findAttempt, openHandout, storeAttempt } from "../../room/puzzle_attempts.js";
import { downloadUrl, enter, NoRoom, openRoom } from "../../room/session.js";
import { mayAnnotate } from "../../state/view_model.js";
import { count } from "../../words/numbers.js";
import { clauses } from "../../words/punctuation.js";
import { t, tc } from "../../words/translate.js";
import { drawNames } from "./names.js";

const STORE_AFTER_MS = 500;
/** The kinds whose menus list the messages of one moment. */
const ON_MESSAGES = ["drop", "delay", "deliver", "duplicate"];

/** @param {PuzzleStatus} puzzle */
function drawTask({ task, goal, meaning, names, points, explain_points }) {
  const worth = points + explain_points > 0 && t("{n:point|points}", { n: points + explain_points });
  return html`
    <span class="eyebrow">${clauses([t("Puzzle"), worth])}</span>
    <h2 class="puzzle-task" tabindex="-1">${task}</h2>
    <details class="puzzle-meaning">
      <summary>${t("What counts, exactly?")}</summary>
      <p>${meaning || html`${t("This condition must become true:")}${" "}<code>${goal}</code>`}</p>
      ${drawNames(names)}
    </details>
  `;
}

/**
 * Return the verdict on the branch on the screen. Playback runs ahead of the screen, so it waits for its event.
 * @param {PuzzleStatus} puzzle
 * @param {ViewModel} vm
 * @returns {{state: "solved"|"close"|"failed"|"open", says: string, position?: number}}
 */
function verdictOf({ branch, solved_at, missing, missing_at, forbidden, is_too_long }, vm) {
  const isShown = (/** @type {number} */ position) => !vm.live || position <= vm.position;
  if (branch !== vm.branch) return { state: "open", says: "" };
  if (solved_at !== null && isShown(solved_at)) {
    return { state: "solved", says: t("Goal reached at event {at}.", { at: count(solved_at) }), position: solved_at };
  }
  if (forbidden) {
    return {
      state: "failed",
      says: t("This run has a move that isn't allowed: {move}. Start again.", { move: forbidden }),
    };
  }
  if (is_too_long) return { state: "failed", says: t("This run is too long to count. Undo or start again.") };
  if (missing_at !== null && isShown(missing_at)) {
    const says = t("Close, at event {at}. {missing}", { at: count(missing_at), missing });
    return { state: "close", says, position: missing_at };
  }
  return { state: "open", says: t("You haven't reached the goal yet.") };
}

class PuzzlePanel {
  #lab;
  #seat;
  #root;
  /** The branch and position of the last goal that was announced. */
  #announced = "";
  /** @type {unknown[]} the values on which the stored attempt depends */
  #stored = [];
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  #timer;
  #attempt;

  /**
   * @param {HTMLElement} lesson the lesson's section
   * @param {Lab} lab
   * @param {Seat} seat
   */
  constructor(lesson, lab, seat) {
    this.#lab = lab;
    this.#seat = seat;
    this.#attempt = findAttempt(seat.room);
    this.#root = mount(html`<div class="demonstration puzzle-panel"></div>`, lesson);
    lesson.ariaLabel = t("Puzzle");
    document.body.dataset.demonstration = "puzzle";
    lab.send({ type: "panel", panel: "lesson" });
  }

  /** @param {ViewModel} vm */
  update(vm) {
    const { puzzle } = this.#lab.uiState;
    if (!puzzle) return;
    render(puzzle.student ? this.#drawForStudent(puzzle, vm) : this.#drawForAuthor(puzzle, vm), this.#root);
    if (puzzle.student) this.#storeSoon(puzzle, vm);
  }

  /**
   * @param {PuzzleStatus} puzzle
   * @param {ViewModel} vm
   */
  #drawForAuthor(puzzle, { role }) {
    const { send } = this.#lab;
    const labels = puzzle.moves.map((kind) => KIND_LABELS[/** @type {MoveKind} */ (kind)]);
    return html`
      ${drawTask(puzzle)}
      <p class="puzzle-verdict" data-state="close">
        ${t("This run is the solution. Don't give students this page's address or its files.")}
      </p>
      <div class="puzzle-buttons">
        ${role === "control" &&
          button(t("Share or change it…"), () => send({ type: "make_puzzle" }), { look: "primary" })}
        ${button(t("Go to the students' start"), () => send({ type: "seek", position: puzzle.start }))}
      </div>
      <section>
        <h3>${t("Allowed moves")}</h3>
        <ul>${labels.map((label) => html`<li>${label}</li>`)}</ul>
      </section>
      ${puzzle.explain && html`
        <section>
          <h3>${t("Explain")}</h3>
          <p>${puzzle.explain}</p>
        </section>
      `}
    `;
  }

  /**
   * @param {PuzzleStatus} puzzle
   * @param {ViewModel} vm
   */
  #drawForStudent(puzzle, vm) {
    const lab = this.#lab;
    const { state, says, position } = verdictOf(puzzle, vm);
    const mayAct = vm.role === "control" && !vm.standing;
    const isSolved = state === "solved";
    if (isSolved) this.#announce(`${vm.branch} ${position}`, says);
    const show = (/** @type {string} */ branch, /** @type {number} */ at) => () => {
      lab.send({ type: "finish_note" });
      if (branch === vm.branch) lab.send({ type: "seek", position: at });
      else goTo(lab, branch, at);
      lab.changed();
    };
    const best = puzzle.branch === vm.branch &&
      vm.branches.find(({ id }) => id === puzzle.best_branch && id !== vm.branch);
    const again = () => startAgain(lab, puzzle.start);
    return html`
      ${drawTask(vm.inAssignment ? { ...puzzle, points: 0, explain_points: 0 } : puzzle)}
      <div class="puzzle-verdict" data-state="${state}">
        <p role="status">${isSolved && icon("check")}${says}</p>
        ${position !== undefined && position !== vm.position && !vm.playing &&
          button(t("Go there"), show(vm.branch, position), { look: "sm" })}
      </div>
      ${best && html`
        <div class="puzzle-verdict">
          <p>${t("Your run on the branch “{name}” is the one that counts.", { name: best.name })}</p>
          ${mayAct && button(t("Show it"), show(best.id, best.last_position), { look: "sm" })}
        </div>
      `}
      ${mayAct && !isSolved && this.#drawMoves(puzzle, vm)}
      ${puzzle.explain && this.#drawExplanation(puzzle, vm, isSolved)}
      <div class="puzzle-buttons">
        ${this.#drawHandIn(puzzle, vm)}
        ${mayAct &&
          button(tc("puzzle", "Start again"), again, { icon: "restart", disabled: vm.edge.position <= puzzle.start })}
      </div>
      ${!vm.inAssignment && !lab.uiState.puzzleControls && this.#drawName(puzzle)}
    `;
  }

  /**
   * Say once that a goal is reached, if another tab hides the panel.
   * @param {string} goal
   * @param {string} says
   */
  #announce(goal, says) {
    if (goal === this.#announced) return;
    this.#announced = goal;
    const action = { says: t("Show the puzzle"), does: () => this.#lab.send({ type: "panel", panel: "lesson" }) };
    if (!this.#root.offsetParent) this.#lab.notify({ says, action, about: "puzzle" });
  }

  /**
   * @param {PuzzleStatus} puzzle
   * @param {ViewModel} vm
   */
  #drawMoves({ moves }, { state, playing }) {
    const { send } = this.#lab;
    /**
     * @param {MoveKind} id
     * @returns {import("../../page/buttons.js").Click}
     */
    const choose = (id) => ({ currentTarget }) => {
      if (id === "variant") return send({ type: "side", side: "rules" });
      if (id === "set") return send({ type: "palette" });
      if (ON_MESSAGES.includes(id) && playing) send({ type: "pause" });
      const { left, top, width, height } = currentTarget.getBoundingClientRect();
      send({
        type: "menu",
        target: { kind: "allowed", id },
        at: { x: left + width / 2, y: top + height / 2, radius: height / 2 },
      });
    };
    const buttons = /** @type {MoveKind[]} */ (moves).map((id) =>
      button(KIND_LABELS[id], choose(id), { look: "sm", "aria-haspopup": "true" })
    );
    const isManual = state?.settings.network === "manual";
    const settle = () => send({ type: "directive", text: "settle" });
    const time = isManual
      ? t("Messages wait until you deliver them.")
      : state?.settings.timers === "manual"
      ? t("Press Play to let messages arrive. Timers don't fire by themselves.")
      : t("Press Play to let time pass.");
    return html`
      <section>
        <h3>${t("Allowed moves")}</h3>
        <div class="puzzle-kinds">${buttons}${isManual &&
          button(t("Let messages arrive"), settle, { look: "sm" })}</div>
        <p class="muted">${time}</p>
      </section>
    `;
  }

  /**
   * @param {PuzzleStatus} puzzle
   * @param {ViewModel} vm
   * @param {boolean} isSolved
   */
  #drawExplanation({ explain }, vm, isSolved) {
    const { send } = this.#lab;
    const { notes = [] } = vm;
    const items = notes.map(({ id, says, targets }) => {
      const open = () => send({ type: mayAnnotate(vm) ? "edit_note" : "show_note", id });
      return html`<li><button type="button" @click="${open}">${says || targets.join(", ")}</button></li>`;
    });
    const label = notes.length > 0 ? t("Add to your answer") : t("Write your answer");
    const look = isSolved && notes.length === 0 ? "primary" : "sm";
    return html`
      <section>
        <h3>${t("Explain")}</h3>
        <p>${explain}</p>
        <ol class="puzzle-notes">${items}</ol>
        ${mayAnnotate(vm) && html`
          ${button(label, () => send({ type: "add_note" }), { look })}
          <p class="muted">${t(
            "Answer in notes on the run that reaches the goal. Each note belongs to the moment on the screen.",
          )}</p>
        `}
      </section>
    `;
  }

  /**
   * @param {PuzzleStatus} puzzle
   * @param {ViewModel} vm
   */
  #drawHandIn({ best_branch, explain }, vm) {
    const { uiState: { puzzleControls }, send } = this.#lab;
    if (puzzleControls || vm.inAssignment || vm.role !== "control") return puzzleControls?.(vm);
    const isReady = best_branch === vm.branch && (!explain || Boolean(vm.notes?.length));
    return button(t("Save my work"), () => send({ type: "save_work" }), {
      look: isReady && "primary",
      icon: "download",
    });
  }

  /** @param {PuzzleStatus} puzzle */
  #drawName({ student }) {
    const handout = this.#attempt?.handout;
    const change = async () => {
      try {
        const seat = handout && await openHandout(handout, openRoom, true);
        if (seat && seat.room !== this.#seat.room) enter(seat);
      } catch (error) {
        if (!(error instanceof NoRoom)) throw error;
        this.#lab.notify({ says: error.message });
      }
    };
    return html`
      <p class="muted puzzle-name">
        <span>${t("This is {name}'s puzzle.", { name: student })}</span>
        ${handout && button(t("Not you?"), change, { look: "sm ghost" })}
      </p>
    `;
  }

  /**
   * Store the run that counts whenever it has come to rest, if this browser has opened it from a handout.
   * @param {PuzzleStatus} puzzle
   * @param {ViewModel} vm
   */
  #storeSoon({ best_branch }, vm) {
    const [attempt, branch] = [this.#attempt, best_branch ?? vm.branch];
    const inputs = [branch, this.#lab.uiState.notebook, vm.playing || vm.edge.position];
    if (!attempt || inputs.every((input, at) => input === this.#stored[at])) return;
    this.#stored = inputs;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(async () => {
      const answer = await fetch(downloadUrl(this.#seat, "script", { branch })).catch(() => null);
      const script = answer?.ok ? await answer.text() : "";
      if (script && this.#stored === inputs) storeAttempt({ ...attempt, script });
    }, STORE_AFTER_MS);
  }
}

/**
 * @param {HTMLElement} lesson the lesson's section
 * @param {Lab} lab
 * @param {Seat} seat
 * @returns {Promise<View>}
 */
export async function createPuzzlePanel(lesson, lab, seat) {
  await Promise.all(["demonstration", "puzzle"].map(fetchSheet));
  return new PuzzlePanel(lesson, lab, seat);
}
