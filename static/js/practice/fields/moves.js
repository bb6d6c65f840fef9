// The moves of a puzzle. The student makes them in the lab, which opens in a frame over the page.

import { at } from "../../page/base.js";
import { html, render } from "../../page/html.js";
import { button } from "../../page/buttons.js";
import { showDialog } from "../../page/dialog.js";
import { errorLine, Task } from "../task.js";
import { openRoom, releaseRoom } from "../../room/session.js";
import { DEFAULT_LESSON_EDITION } from "../../raft/editions.js";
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

/**
 * Return the lines that are moves, without those that let time pass.
 * @param {string[]} lines
 */
const movesIn = (lines) => lines.filter((line) => !/^(run|step|settle)\b/.test(line));

/**
 * Show the lab in a dialog that fills the window. Return a function that removes it and releases its room.
 * @param {PuzzleHost} host
 */
function showLab(host) {
  const title = t("The puzzle in the lab");
  // The lab covers the button once it has loaded. If it never does, the student can still leave.
  const view = (/** @type {boolean} */ isLoaded) =>
    html`
      ${button(t("Back to the problem"), host.close, { hidden: isLoaded })}
      <iframe src="${at("/puzzle")}" title="${title}" .puzzle="${host}" @load="${onLoad}"></iframe>
    `;
  /** @param {{target: HTMLIFrameElement}} event */
  function onLoad({ target }) {
    const isLoaded = Boolean(target.contentDocument?.querySelector("#bar h1"));
    render(view(isLoaded), dialog);
    if (isLoaded) target.contentWindow?.focus();
  }
  const dialog = showDialog("puzzle-dialog", view(false));
  dialog.ariaLabel = title;
  dialog.addEventListener("close", host.close);
  addEventListener("pagehide", host.close);
  return () => {
    removeEventListener("pagehide", host.close);
    dialog.remove();
    releaseRoom(host.seat);
  };
}

/**
 * Ask whether to submit a run that has not reached the goal.
 * @returns {Promise<boolean>}
 */
function askAboutUnsolved() {
  /**
   * @param {string} value
   * @param {string} label
   */
  const choice = (value, label, isDefault = false) =>
    button(label, null, {
      type: "submit",
      look: isDefault && "primary",
      value,
      "data-does": value,
      autofocus: isDefault,
    });
  const content = html`
    <h2>${t("This run has not reached the goal")}</h2>
    <p>${t("If you submit it, it is your final answer to this puzzle. Trying things in the lab costs nothing.")}</p>
    <form method="dialog">
      ${choice("submit-anyway", t("Submit it anyway"))}${choice("keep-trying", t("Keep trying"), true)}
    </form>
  `;
  const dialog = showDialog("puzzle-confirm", content);
  return new Promise((resolve) =>
    dialog.addEventListener("close", () => resolve(dialog.returnValue === "submit-anyway"))
  );
}

/** @param {MovesField} field */
const hasTimers = ({ verbs }) => verbs.includes("delay");

/**
 * @param {MovesField} field
 * @param {WidgetContext} context
 * @returns {Widget}
 */
export function drawMoves(field, context) {
  const { id, value, disabled } = context;
  const { task, open, confirm, destroy } = context.remember(() => createPuzzle(field, context));
  const moves = movesIn(value ?? []).map((line) => html`<li class="mono">${line}</li>`);
  const made = moves.length > 0
    ? html`<span>${t("Your moves:")}</span><ol>${moves}</ol>`
    : disabled && value && t("You made no move.");
  const play = button(value?.length ? t("Continue in the lab") : t("Solve it in the lab"), open, {
    id,
    look: "primary",
    icon: "play",
    "data-does": "play-puzzle",
    "aria-haspopup": "dialog",
    ...task.buttonState,
  });
  const view = html`
    <div class="puzzle-field">
      <p class="muted">${describeTimerRule(hasTimers(field))}</p>
      <div class="puzzle-made">${made}</div>
      ${!disabled && [play, errorLine(task.error)]}
    </div>
  `;
  return { view, confirm, destroy };
}

/**
 * Create the connection between the field and its lab.
 * @param {MovesField} field
 * @param {WidgetContext} context
 */
function createPuzzle(field, { id, part, value, change, redraw, preview, hints, submit }) {
  const { script, start } = /** @type {Picture & {script: string, start: number}} */ (part.picture);
  const task = new Task(redraw);
  /** @type {string[]} */
  let lines = value ?? [];
  /** @type {(() => void)|null} */
  let removeLab = null;
  let destroyed = false;
  let isChecking = false;
  /**
   * The run that was confirmed in the lab, so that submitting it does not ask again.
   * @type {string[]|null}
   */
  let confirmed = null;

  /** @param {string[]} run */
  function report(run) {
    lines = [...run];
    change(lines.length > 0 ? lines : undefined);
  }

  function close() {
    removeLab?.();
    removeLab = null;
    document.getElementById(id)?.focus();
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

  const open = () =>
    task.run(async () => {
      const seat = await openRoom({ script: script + lines.join("\n"), edition: DEFAULT_LESSON_EDITION });
      if (destroyed) return releaseRoom(seat);
      const previewRun = preview && ((/** @type {string[]} */ run) => preview({ [field.name]: run }));
      removeLab = showLab({
        seat,
        goal: part.question,
        start,
        field,
        hasTimers: hasTimers(field),
        preview: previewRun,
        hints,
        report,
        check,
        close,
        reopen,
      });
    });

  return {
    task,
    open,
    confirm: async () => lines === confirmed || await confirmRun(lines),
    destroy() {
      destroyed = true;
      removeLab?.();
      removeLab = null;
    },
  };
}
