// The controls of a puzzle in the lab: a bar with the goal and the score, and a bar with the allowed moves.

import { MOVE_ICONS } from "../input/move_menus.js";
import { el, icon, setAttribute, setText } from "../page/elements.js";
import { createHints } from "../practice/hints.js";
import { describeTimerRule, MOVE_LABELS } from "../raft/puzzles.js";
import { t, tc } from "../words/translate.js";

/**
 * @import { PuzzleHost } from "../practice/fields/moves.js"
 * @import { Send } from "../types/view.js"
 */

/**
 * @typedef {object} Situation
 * @property {number} moves the number of moves made
 * @property {number} inFlight the number of messages in flight
 * @property {"solved"|"lost"|"running"|"waiting"|"spent"|"idle"} state
 * @property {boolean} canUndo
 * @property {boolean} hasBegun whether the run has left the starting position
 */

/** @typedef {{moves: number, inFlight: number, hasTimers: boolean}} Counts */

const STATUS_TEXTS = {
  solved: (/** @type {Counts} */ { moves }) =>
    t("Goal reached in {moves:move|moves}. Now submit your answer.", { moves }),
  lost: () => t("An election succeeded. Step back, undo or start again."),
  running: () => t("Time is running."),
  waiting: (/** @type {Counts} */ { inFlight }) =>
    t("Paused, with {inFlight:message|messages} in flight.", { inFlight }),
  spent: () => t("No moves are left. Undo one, or start again."),
  idle: (/** @type {Counts} */ { hasTimers }) =>
    hasTimers ? t("Paused. No message is in flight.") : t("Nothing happens until you make a move."),
};

/** @param {string} does @param {string} symbol @param {string} label @param {() => void} click */
function button(does, symbol, label, click) {
  const node = el("button", { class: "btn", type: "button", "data-does": does }, icon(symbol), el("span", {}, label));
  node.addEventListener("click", () => node.ariaDisabled || click());
  return node;
}

/** @param {HTMLElement} node @param {boolean} disabled */
const setDisabled = (node, disabled) => setAttribute(node, "aria-disabled", disabled ? "true" : null);

/**
 * @param {{bar: HTMLElement, moves: HTMLElement}} roots
 * @param {PuzzleHost} host
 * @param {Send} send
 * @param {() => void} check
 */
export function createPuzzleBar(roots, { goal, field: { verbs, par, limit }, hasTimers, hints, close }, send, check) {
  const title = el("h1", { tabindex: -1 }, goal);
  const used = el("b", { class: "num" });
  const status = el("p", { class: "puzzle-status", role: "status" });
  const undoButton = button("undo", "stepb", tc("puzzle", "Undo"), () => send({ type: "undo" }));
  const againButton = button("again", "restart", tc("puzzle", "Start again"), () => send({ type: "begin_anew" }));
  const checkButton = button("check", "check", t("Submit my answer"), check);
  const closeButton = el("button", {
    class: "btn ghost icon",
    type: "button",
    "data-does": "close",
    "aria-label": t("Back to the problem"),
    title: t("Back to the problem"),
    on: { click: close },
  }, icon("cross"));
  const error = el("p", { class: "puzzle-error", role: "alert" });
  const help = hints && createHints(hints, error, false);
  roots.bar.append(
    el(
      "div",
      { class: "puzzle-goal" },
      title,
      el("p", { class: "muted" }, describeTimerRule(hasTimers)),
      help?.list,
      help && error,
    ),
    el(
      "div",
      { class: "puzzle-tools" },
      el("p", { class: "puzzle-score" }, used, " ", el("span", { class: "muted" }, t("par {par}", { par }))),
      undoButton,
      againButton,
      help?.button,
      checkButton,
    ),
    closeButton,
  );

  const moveButtons = verbs.map((id) => {
    const node = button(id, MOVE_ICONS[id], MOVE_LABELS[id], () => {
      const { left, bottom } = node.getBoundingClientRect();
      // The menu lists the messages of this moment.
      if (["drop", "delay", "deliver", "duplicate"].includes(id)) send({ type: "pause" });
      send({ type: "menu", target: { kind: "move", id }, at: { x: left, y: bottom + 4 } });
    });
    node.ariaHasPopup = "menu";
    return node;
  });
  const timeButton = hasTimers
    ? button("run", "stepf", tc("puzzle", "Next event"), () => send({ type: "step", by: 1 }))
    : button("run", "play", t("Let messages arrive"), () => send({ type: "play" }));
  roots.moves.ariaLabel = t("Allowed moves");
  roots.moves.append(...moveButtons, timeButton, status);

  return {
    focus: () => title.focus(),
    /** @param {Situation} situation */
    update({ moves, inFlight, state, hasBegun, canUndo }) {
      const isOver = state === "solved" || state === "lost";
      setText(used, t("{used} of {limit:move|moves}", { used: moves, limit }));
      setText(status, STATUS_TEXTS[state]({ moves, inFlight, hasTimers }));
      setAttribute(document.body, "data-puzzle", state);
      for (const node of moveButtons) setDisabled(node, isOver || moves >= limit);
      setDisabled(timeButton, isOver || (!hasTimers && state !== "waiting"));
      setDisabled(undoButton, !canUndo);
      setDisabled(againButton, !hasBegun);
      timeButton.classList.toggle("primary", state === "waiting");
      checkButton.classList.toggle("primary", state === "solved");
    },
  };
}
