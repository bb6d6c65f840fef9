// The moves of a puzzle. The student makes them in the lab, which opens in a frame over the page.

import { at } from "../../page/base.js";
import { el, icon } from "../../page/elements.js";
import { NoRoom, openRoom, releaseRoom } from "../../room/session.js";
import { describeTimerRule } from "../../raft/puzzles.js";
import { t } from "../../words/translate.js";

/**
 * @import { Seat } from "../../room/session.js"
 * @import { Move } from "../../types/view.js"
 * @import { Picture, Widget, WidgetContext } from "../types.js"
 */

/** @typedef {{name: string, verbs: Move[], par: number, limit: number}} MovesField */
/** @typedef {{moves: number, solved: boolean, lost: boolean}} Preview */

/**
 * The interface for the lab in the frame, which finds it as the property `puzzle` of its frame element.
 * @typedef {object} PuzzleHost
 * @property {Seat} seat
 * @property {string} goal
 * @property {number} start the position after the set-up
 * @property {MovesField} field
 * @property {boolean} hasTimers whether timers fire by themselves
 * @property {((lines: string[]) => Promise<Preview>)|undefined} preview
 * @property {WidgetContext["hints"]} hints
 * @property {(lines: string[]) => void} report keep the run so far
 * @property {(lines: string[]) => void} check submit a run and close the lab, unless the student decides to go on
 * @property {() => void} close
 * @property {() => void} reopen continue the run in a new room
 */

/** Return the lines that are moves, without those that let time pass. @param {string[]} lines */
const movesIn = (lines) => lines.filter((line) => !/^(run|step|settle)\b/.test(line));

/**
 * Show the lab in a dialog that fills the window. Return a function that removes it and releases its room.
 * @param {PuzzleHost} host
 */
function showLab(host) {
  const frame = Object.assign(el("iframe", { src: at("/puzzle"), title: t("The puzzle in the lab") }), {
    puzzle: host,
  });
  // The lab covers this button once it has loaded. If it never does, the student can still leave.
  const leave = el("button", { class: "btn", type: "button", on: { click: host.close } }, t("Back to the problem"));
  const dialog = el(
    "dialog",
    { class: "puzzle-dialog", "aria-label": t("The puzzle in the lab"), on: { close: host.close } },
    leave,
    frame,
  );
  frame.addEventListener("load", () => {
    leave.hidden = Boolean(frame.contentDocument?.querySelector("#bar h1"));
    if (leave.hidden) frame.contentWindow?.focus();
  });
  document.body.append(dialog);
  dialog.showModal();
  addEventListener("pagehide", host.close);
  return () => {
    removeEventListener("pagehide", host.close);
    dialog.remove();
    releaseRoom(host.seat);
  };
}

/** Ask whether to submit a run that has not reached the goal. @returns {Promise<boolean>} */
function askAboutUnsolved() {
  const choice = (/** @type {string} */ value, /** @type {string} */ label, isDefault = false) =>
    el("button", { class: isDefault ? "btn primary" : "btn", value, "data-does": value, autofocus: isDefault }, label);
  const dialog = el(
    "dialog",
    { class: "puzzle-confirm", "aria-labelledby": "puzzle-confirm-title" },
    el("h2", { id: "puzzle-confirm-title" }, t("This run has not reached the goal")),
    el("p", {}, t("If you submit it, it is your final answer to this puzzle. Trying things in the lab costs nothing.")),
    el(
      "form",
      { method: "dialog" },
      choice("submit-anyway", t("Submit it anyway")),
      choice("keep-trying", t("Keep trying"), true),
    ),
  );
  document.body.append(dialog);
  dialog.showModal();
  return new Promise((resolve) =>
    dialog.addEventListener("close", () => {
      dialog.remove();
      resolve(dialog.returnValue === "submit-anyway");
    })
  );
}

/** @param {MovesField} field @param {WidgetContext} context @returns {Widget} */
export function createMoves(field, { part, value, disabled, change, preview, hints, submit }) {
  const { script, start } = /** @type {Picture & {script: string, start: number}} */ (part.picture);
  const hasTimers = field.verbs.includes("delay");
  const made = el("div", { class: "puzzle-made" });
  const error = el("p", { class: "problem-error", role: "alert" });
  const button = el("button", {
    class: "btn primary",
    type: "button",
    "data-does": "play-puzzle",
    "aria-haspopup": "dialog",
    on: { click: open },
  });
  const node = el(
    "div",
    { class: "puzzle-field" },
    el("p", { class: "muted" }, describeTimerRule(hasTimers)),
    made,
    !disabled && button,
    !disabled && error,
  );
  /** @type {string[]} */
  let lines = value ?? [];
  /** @type {(() => void)|null} */
  let removeLab = null;
  let destroyed = false;
  let isChecking = false;
  /** The run that was confirmed in the lab, so that submitting it does not ask again. @type {string[]|null} */
  let confirmed = null;

  function draw() {
    const moves = movesIn(lines).map((line) => el("li", { class: "mono" }, line));
    made.replaceChildren(
      ...(moves.length > 0
        ? [el("span", {}, t("Your moves:")), el("ol", {}, ...moves)]
        : disabled && value
        ? [t("You made no move.")]
        : []),
    );
    button.replaceChildren(icon("play"), lines.length > 0 ? t("Continue in the lab") : t("Solve it in the lab"));
  }

  /** @param {string[]} run */
  function report(run) {
    lines = [...run];
    change(lines.length > 0 ? lines : undefined);
    draw();
  }

  function close() {
    removeLab?.();
    removeLab = null;
    button.focus();
  }

  /** @param {string[]} run */
  async function confirmRun(run) {
    /** @type {Preview|undefined} */
    const outcome = await preview?.({ [field.name]: run }).catch(() => undefined);
    return outcome?.solved || await askAboutUnsolved();
  }

  /** @param {string[]} run */
  async function check(run) {
    if (isChecking) return;
    isChecking = true;
    const isSure = await confirmRun(run);
    isChecking = false;
    if (!isSure || destroyed) return;
    report(run);
    confirmed = lines;
    // An empty run is an answer too: the student gives up.
    change(lines);
    close();
    submit();
  }

  function reopen() {
    close();
    open();
  }

  async function open() {
    if (button.ariaDisabled) return;
    button.ariaDisabled = "true";
    error.replaceChildren();
    try {
      const seat = await openRoom({ script: script + lines.join("\n") });
      if (destroyed) return releaseRoom(seat);
      const previewRun = preview && ((/** @type {string[]} */ run) => preview({ [field.name]: run }));
      removeLab = showLab({
        seat,
        goal: part.question,
        start,
        field,
        hasTimers,
        preview: previewRun,
        hints,
        report,
        check,
        close,
        reopen,
      });
    } catch (failure) {
      if (!(failure instanceof NoRoom)) throw failure;
      error.textContent = failure.message;
    } finally {
      button.ariaDisabled = null;
    }
  }

  draw();
  return {
    node,
    confirm: async () => lines === confirmed || await confirmRun(lines),
    destroy() {
      destroyed = true;
      removeLab?.();
      removeLab = null;
    },
  };
}
