// The moves of a step that is played in turns: a button for each kind, and the list of those that were made.

import { isDirect, MOVE_ICONS, moveItems, waitAction } from "../../input/move_menus.js";
import { button } from "../../page/buttons.js";
import { classes, html, icon } from "../../page/html.js";
import { describeMove, isLedByHand } from "../../raft/move_sentences.js";
import { MOVE_LABELS } from "../../raft/puzzles.js";
import { t, tc } from "../../words/translate.js";

/**
 * @import { Goal, PlannedMove } from "../../generated/frames.js"
 * @import { Gesture, Move, Send, ViewModel } from "../../types/view.js"
 */

/** The moves that need a message in flight, and so are made while a turn runs. */
const ON_MESSAGES = ["drop", "delay"];

/**
 * The verb of Raft script for each move that is not named after it.
 * @type {Partial<Record<Move, string>>}
 */
const VERBS = { write: "client", learner: "add", "new-disk": "disk", oldest: "deliver" };

/**
 * Return what the stage offers beside a step's moves. It has no action that no repair could survive.
 * @param {Move[]} moves
 */
export function gesturesFor(moves) {
  const verbs = moves.map((move) => move.startsWith("read") ? "client" : VERBS[move] ?? move);
  return /** @type {Gesture[]} */ ([...verbs, "partitions", "cut", "heartbeat", ...ON_MESSAGES]);
}

/**
 * Return the steps on screen in which a move was made, after a position.
 * @param {ViewModel} vm
 * @param {number} start
 */
export const movesAfter = ({ steps, position: shown }, start) =>
  steps.filter(({ position, cause }) => position > start && position <= shown && cause.kind === "intervention");

/**
 * Draw the goals of an attack. They are the step's task, so beginners see them too.
 * @param {Goal[]} goals
 */
export const attackGoals = (goals) =>
  goals.map(({ title, met, is_skipped: isSkipped, late, lost }) =>
    html`
      <p class="${classes("attack-goal", met && !isSkipped && "met")}">
        ${icon(met && !isSkipped ? "check" : "flag")}${isSkipped
          ? t("Skipped: ")
          : html`<span class="vh">${met ? t("Met: ") : t("Open: ")}</span>`}${title}
      </p>
      <p class="late" role="status" ?hidden="${!late && !lost}">
        ${late ? t("Too late: {why}.", { why: late }) : t("This was broken.")}${" "}${t("Undo or start again.")}
      </p>
    `
  );

/**
 * @param {Move} move
 * @param {ViewModel} vm
 * @param {Send} send
 */
function moveButton(move, vm, send) {
  const items = moveItems(move, vm);
  const only = isDirect(move) && items.length === 1 ? items[0] : null;
  const isDisabled = ON_MESSAGES.includes(move) ? items.length === 0 : vm.playing || items.length === 0;
  /** @type {import("../../page/buttons.js").Click} */
  const click = ({ currentTarget }) => {
    if (only) return send(only.action ?? { type: "directive", text: only.script ?? "" });
    const { left, top, width, height } = currentTarget.getBoundingClientRect();
    if (vm.playing) send({ type: "pause" });
    const at = { x: left + width / 2, y: top + height / 2, radius: height / 2 };
    send({ type: "menu", target: { kind: "move", id: move }, at });
  };
  const when = ON_MESSAGES.includes(move) && isDisabled && t("Available while a message is in flight");
  const label = move === "timeout" && isLedByHand(vm.state) ? t("Name a leader") : MOVE_LABELS[move];
  // A disabled button would lose the focus during every turn.
  return button(html`<span>${only?.says ?? label}</span>`, isDisabled ? null : click, {
    icon: MOVE_ICONS[move],
    title: when || undefined,
    "data-move": move,
    "aria-disabled": isDisabled && "true",
    "aria-haspopup": !only && "menu",
  });
}

/**
 * Draw the buttons with which the learner makes, undoes and interrupts moves.
 * @param {Move[]} moves
 * @param {{vm: ViewModel, start: number, restart: () => void, send: Send}} run `start` is the position before the first
 *   move
 */
export function moveButtons(moves, { vm, start, restart, send }) {
  const hasMoved = movesAfter(vm, start).length > 0;
  /**
   * @param {string} label
   * @param {string} icon
   * @param {boolean} isEnabled
   * @param {() => void} click
   */
  const control = (label, icon, isEnabled, click) =>
    button(label, isEnabled ? click : null, { icon, look: "sm ghost", "aria-disabled": !isEnabled && "true" });
  // After an undo or a reload, messages can be in flight although no turn is unfinished.
  const isManual = vm.state?.settings.timers === "manual";
  const canResume = !isManual || vm.rests ||
    (vm.state?.settings.network !== "manual" && Boolean(vm.state?.messages.length));
  const resume = () => {
    if (isManual) return send({ type: "act", text: "play until idle", step: "", id: "" });
    // Between two turns, Play would never stop.
    send(vm.rests || !vm.live || !vm.state ? { type: "play" } : waitAction(vm.state));
  };
  return html`
    <div class="moves" role="group" aria-label="${t("Allowed moves")}">
      ${moves.map((move) => moveButton(move, vm, send))}
    </div>
    <div class="move-controls">
      ${control(tc("puzzle", "Undo"), "stepb", hasMoved, () => send({ type: "undo" }))}
      ${control(tc("puzzle", "Start again"), "restart", hasMoved, restart)}
      ${canResume && !vm.playing
        ? control(t("Go on"), "play", true, resume)
        : control(t("Pause"), "pause", vm.playing, () => send({ type: "pause" }))}
    </div>
  `;
}

/**
 * @param {string} says
 * @param {string} [look]
 * @param {boolean} [isCurrent]
 */
const moveItem = (says, look, isCurrent) =>
  html`
    <li class="${classes(look, isCurrent && "current")}">
      <span>${says}</span>${" "}${look === "refused" && html`<b>${t("not possible now")}</b>`}
    </li>
  `;

/**
 * Draw the moves that the learner has made after a position.
 * @param {ViewModel} vm
 * @param {number} start
 */
export function madeMoves(vm, start) {
  const items = movesAfter(vm, start).map((step) => moveItem(describeMove(step.cause.directive ?? "", vm.state)));
  return html`<ol class="move-list" aria-label="${t("Your moves:")}" aria-live="polite">${items}</ol>`;
}

/**
 * Return the moves that the lab makes, with how far it has come.
 * @param {PlannedMove[]} moves
 * @param {ViewModel} vm
 * @param {number} start
 * @param {boolean} isOver
 * @param {number|null} refused_us the time of a refused move that is the current one
 */
export function moveStates(moves, vm, start, isOver, refused_us) {
  const made = movesAfter(vm, start);
  return moves.map(({ directive, time_us, refused }) => {
    const step = made.find((each) => each.time_us === time_us && each.cause.directive === directive);
    const isCurrent = refused_us === null ? Boolean(step) && step === made.at(-1) : time_us === refused_us;
    const isRefused = refused && (isOver || isCurrent || time_us <= vm.time_us);
    return { directive, isCurrent, state: step ? "" : isRefused ? "refused" : "later" };
  });
}

/** @param {ReturnType<typeof moveStates>} moves */
export function plannedMoves(moves) {
  const items = moves.map(({ directive, state, isCurrent }) => moveItem(describeMove(directive), state, isCurrent));
  return html`<ol class="move-list">${items}</ol>`;
}
