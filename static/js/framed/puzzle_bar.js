// The controls of a puzzle in the lab: a bar with the goal and the score, and a bar with the allowed moves.

import { MOVE_ICONS } from "../input/move_menus.js";
import { button, iconButton } from "../page/buttons.js";
import { html, render } from "../page/html.js";
import { setData } from "../page/shell.js";
import { createHints } from "../practice/hints.js";
import { describeTimerRule, MOVE_LABELS } from "../raft/puzzles.js";
import { t, tc } from "../words/translate.js";

/**
 * @import { Click } from "../page/buttons.js"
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
  spent: () => t("No moves left. Undo one or start again."),
  idle: (/** @type {Counts} */ { hasTimers }) =>
    hasTimers ? t("Paused. No messages are in flight.") : t("Nothing happens until you make a move."),
};

/**
 * Return a button that keeps the focus when it is disabled.
 * @param {string} does
 * @param {string} icon
 * @param {string} label
 * @param {Click} click
 */
const control = (does, icon, label, click, { isDisabled = false, isPrimary = false, opensMenu = false }) =>
  button(html`<span>${label}</span>`, isDisabled ? null : click, {
    icon,
    look: isPrimary && "primary",
    "data-does": does,
    "aria-disabled": isDisabled && "true",
    "aria-haspopup": opensMenu && "menu",
  });

/**
 * @param {{bar: HTMLElement, moves: HTMLElement}} roots
 * @param {PuzzleHost} host
 * @param {Send} send
 * @param {() => void} check
 */
export function createPuzzleBar(roots, { goal, field: { verbs, par, limit }, hasTimers, hints, close }, send, check) {
  /** @type {Partial<Situation>} */
  let shown = {};
  const help = hints && createHints(hints, false, () => update(shown));
  const undo = () => send({ type: "undo" });
  const restart = () => send({ type: "begin_anew" });

  /** @param {Partial<Situation>} situation */
  const goalBar = ({ moves = 0, state, hasBegun, canUndo }) =>
    html`
      <div class="puzzle-goal">
        <h1 tabindex="-1">${goal}</h1>
        <p class="muted">${describeTimerRule(hasTimers)}</p>
        ${help && html`${help.list()}<p class="puzzle-error" role="alert">${help.task.error}</p>`}
      </div>
      <div class="puzzle-tools">
        <p class="puzzle-score">
          <b class="num">${state && t("{used} of {limit:move|moves}", { used: moves, limit })}</b>${" "}
          <span class="muted">${t("par {par}", { par })}</span>
        </p>
        ${control("undo", "stepb", tc("puzzle", "Undo"), undo, { isDisabled: !canUndo })}
        ${control("again", "restart", tc("puzzle", "Start again"), restart, { isDisabled: !hasBegun })}
        ${help?.button()}
        ${control("check", "check", t("Submit my answer"), check, { isPrimary: state === "solved" })}
      </div>
      ${iconButton("cross", t("Back to the problem"), close, { "data-does": "close" })}
    `;

  /**
   * @param {typeof verbs[number]} id
   * @returns {Click}
   */
  const openMenu = (id) => ({ currentTarget }) => {
    const { left, top, width, height } = currentTarget.getBoundingClientRect();
    // The menu lists the messages of this moment.
    if (["drop", "delay", "deliver", "duplicate"].includes(id)) send({ type: "pause" });
    send({
      type: "menu",
      target: { kind: "move", id },
      at: { x: left + width / 2, y: top + height / 2, radius: height / 2 },
    });
  };

  /** @param {Partial<Situation>} situation */
  function moveBar({ moves = 0, inFlight = 0, state }) {
    const isOver = state === "solved" || state === "lost";
    const move = { isDisabled: isOver || moves >= limit, opensMenu: true };
    const time = { isDisabled: isOver || (!hasTimers && state !== "waiting"), isPrimary: state === "waiting" };
    const run = hasTimers
      ? control("run", "stepf", tc("puzzle", "Next event"), () => send({ type: "step", by: 1 }), time)
      : control("run", "play", t("Let messages arrive"), () => send({ type: "play" }), time);
    return html`
      ${verbs.map((id) => control(id, MOVE_ICONS[id], MOVE_LABELS[id], openMenu(id), move))}
      ${run}
      <p class="puzzle-status" role="status">${state && STATUS_TEXTS[state]({ moves, inFlight, hasTimers })}</p>
    `;
  }

  /** @param {Partial<Situation>} situation empty until the run has loaded */
  function update(situation) {
    shown = situation;
    setData(document.body, "puzzle", situation.state ?? null);
    render(goalBar(situation), roots.bar);
    render(moveBar(situation), roots.moves);
  }

  roots.moves.ariaLabel = t("Allowed moves");
  update({});
  return { update, focus: () => roots.bar.querySelector("h1")?.focus() };
}
