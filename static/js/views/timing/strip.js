// The strip *Earlier or later?*, which takes the timeline's place: the outcomes of one action at every moment near it.

/** @import { Timing as Sweep } from "../../generated/frames.js" */
/** @import { Move, Timing } from "../../state/timing.js" */
/** @import { Send, View, ViewModel } from "../../types/view.js" */

import { button, iconButton } from "../../page/buttons.js";
import { html, live, mount, render } from "../../page/html.js";
import { nameAction } from "../../raft/timing.js";
import { isSameMove, ownMove, rowOf } from "../../state/timing.js";
import { isFreePlay } from "../../state/view_model.js";
import { seconds } from "../../words/numbers.js";
import { clauses } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { describeOutcome } from "../headline/timing_lines.js";
import { drawRows, nameRow, percent } from "./bands.js";
import { createGestures } from "./gestures.js";
import { createScale } from "./scale.js";

/**
 * Say how many moments were tried. A sample must not sound as if it covered all of them.
 * @param {Timing & {sweep: Sweep, move: Move}} timing
 */
function describeCoverage({ sweep, move, predicted_us }) {
  const { tried: n, is_sample, bands } = rowOf(sweep, move);
  if (!sweep.is_complete) return t("Trying other moments…");
  if (predicted_us !== undefined && bands.length > 1) {
    const miss_us = Math.min(...bands.slice(1).map(({ start_us }) => Math.abs(start_us - predicted_us)));
    return t("Your guess was {seconds} s from the nearest change.", {
      seconds: seconds(miss_us, 2),
    });
  }
  if (is_sample) return t("Only a sample: {n:moment|moments} tried.", { n });
  return bands.length === 1
    ? t("The outcome is the same at all {n:moment|moments}.", { n })
    : t("Tried {n:moment|moments}, covering every gap between two events.", { n });
}

/**
 * @param {Sweep} sweep
 * @param {Send} send
 */
function drawSubjects({ subjects, subject }, send) {
  const choose = (/** @type {Event} */ { target }) =>
    send({ type: "choose_subject", subject: Number(/** @type {HTMLSelectElement} */ (target).value) });
  const options = subjects.toSorted((one, other) => one.position - other.position).map(({ position, name }) =>
    html`<option value="${position}" .selected="${live(position === subject)}">${
      t("About {subject}", { subject: name })
    }</option>`
  );
  return html`<select class="input" aria-label="${t("Subject")}" @change="${choose}">${options}</select>`;
}

/**
 * Draw the buttons for the run that the handle has chosen.
 * @param {ViewModel} vm
 * @param {Timing & {sweep: Sweep, move: Move}} timing
 * @param {Send} send
 */
function drawButtons(vm, { sweep, move, kept, wantsBranch, isPredicting }, send) {
  if (isPredicting) return button(t("Check"), () => send({ type: "reveal_bands" }), { look: "sm primary" });
  if (isSameMove(move, ownMove(sweep))) return null;
  const [look, isKept] = ["sm ghost", isSameMove(move, kept?.move)];
  const keep = (/** @type {Move} */ chosen) => () => send({ type: "move_action", move: chosen, keeps: true });
  const onward = isKept || wantsBranch
    ? button(t("Play it"), () => send({ type: "play_moved_run" }), { look, disabled: !isKept })
    : button(t("Keep it"), keep(move), { look, title: t("Make this run a branch (Enter)") });
  return [isFreePlay(vm) && onward, button(t("Undo"), keep(ownMove(sweep)), { look })];
}

/**
 * @param {Timing & {sweep: Sweep, move: Move}} timing
 * @param {Send} send
 */
function drawWithout({ asked, sweep, move }, send) {
  const isRemoved = move.time_us === null;
  // Nothing becomes of a request or a change that is never made.
  if (sweep.subject === asked.action && sweep.kind !== "timeout" && !isRemoved) return null;
  const toggle = () =>
    send({ type: "move_action", move: isRemoved ? ownMove(sweep) : { ...move, time_us: null }, keeps: true });
  const label = t("Without the {action}", { action: nameAction(sweep.kind) });
  return button(label, toggle, { look: "sm ghost timing-without", "aria-pressed": String(isRemoved) });
}

/**
 * @param {Timing & {sweep: Sweep, move: Move}} timing
 * @param {ReturnType<typeof createGestures>} gestures
 * @param {Send} send
 * @param {string} [goal]
 */
function drawTrack(timing, gestures, send, goal) {
  const { move, isPredicting, predicted_us } = timing;
  const sweep = (!isPredicting && gestures.pressedSweep) || timing.sweep;
  const { start_us } = sweep.rows[0].bands[0];
  const { end_us } = sweep.rows[0].bands[sweep.rows[0].bands.length - 1];
  const scale = createScale(sweep.rows);
  const time_us = move.time_us ?? sweep.time_us;
  const at = (/** @type {number} */ each) => `--at: ${percent(scale.placeOf(each))}`;
  const time = t("{seconds} s", { seconds: seconds(time_us) });
  const spoken = [
    time,
    sweep.rows.length > 1 && nameRow(rowOf(sweep, move), sweep),
    isPredicting ? sweep.rows[0].bands[0].says : describeOutcome(timing),
  ];
  return html`
    <div class="timing-track" @pointerdown="${gestures.down}" @pointermove="${gestures.move}"
      @pointerup="${gestures.up}" @pointercancel="${gestures.cancel}">
      ${drawRows(sweep, scale, { move, goal }, send)}
      ${isPredicting && sweep.events.map((each) => html`<i class="timing-event" .style="${at(each.time_us)}"></i>`)}
      <span class="timing-mark" .style="${at(sweep.time_us)}" title="${t("When it happened in your run")}"></span>
      ${predicted_us !== undefined &&
        html`<span class="timing-mark predicted" .style="${at(predicted_us)}"><b>${t("Your guess")}</b></span>`}
      <div class="timing-handle" .style="${at(time_us)}" ?data-removed="${move.time_us === null}">
        <div role="slider" tabindex="0" @keydown="${gestures.key}"
          aria-label="${t("Time of the {action}", { action: nameAction(sweep.kind) })}"
          aria-valuemin="${seconds(start_us)}" aria-valuemax="${seconds(end_us)}" aria-valuenow="${seconds(time_us)}"
          aria-valuetext="${clauses(spoken)}">◂ ${time} ▸</div>
      </div>
    </div>
  `;
}

/**
 * Return a sweep with one band, so that neither the bands nor the scale give a prediction away. That band tells where
 * in the run a moment is.
 * @param {Sweep} sweep
 * @param {number} now_us
 * @returns {Sweep}
 */
function withoutBands(sweep, now_us) {
  const [row] = sweep.rows;
  const event = sweep.events.findLast(({ time_us }) => time_us <= now_us)?.says;
  const says = event
    ? t("The last event before this moment: {event}", { event })
    : t("Drag right to step through the events one by one.");
  const band = {
    ...row.bands[0],
    end_us: row.bands[row.bands.length - 1].end_us,
    says,
    kind: /** @type {const} */ ("other"),
  };
  return { ...sweep, rows: [{ ...row, bands: [band] }] };
}

/**
 * @param {HTMLElement} timeline
 * @param {Send} send
 * @returns {View}
 */
export function createStrip(timeline, send) {
  const root = mount(html`<section class="timing" aria-label="${t("Earlier or later?")}" hidden></section>`);
  timeline.after(root);
  /** @type {Timing|null|undefined} */
  let drawn = null;
  /** @type {Timing|null|undefined} */
  let shown = null;
  /** @type {Element|null} */
  let opener = null;
  const gestures = createGestures(() => shown, send);

  /**
   * @param {ViewModel} vm
   * @param {Timing} timing
   */
  function draw(vm, timing) {
    const { sweep, move, isPredicting } = timing;
    const close = iconButton("cross", t("Close"), () => send({ type: "close_timing" }), { look: "sm timing-close" });
    if (!sweep?.rows[0].bands.length || !move) {
      return html`
        <header><h2>${t("Earlier or later?")}</h2>${close}</header>
        <p>${t("Trying other moments…")}</p>
      `;
    }
    const ready = { ...timing, sweep, move };
    return html`
      <header>
        <h2>${t("{action} Earlier or later?", { action: sweep.says })}</h2>
        ${!isPredicting && [drawSubjects(sweep, send), drawWithout(ready, send)]}
        <small>${!isPredicting && describeCoverage(ready)}<span>${" "}${!isPredicting &&
          t("Drag the handle or press a band.")}</span></small>
        <div class="timing-buttons">${drawButtons(vm, ready, send)}</div>
        ${close}
      </header>
      ${drawTrack(ready, gestures, send, vm.challenge?.goal)}
    `;
  }

  return {
    update(vm) {
      const [before, { timing }] = [drawn, vm];
      if (timing === before) return;
      drawn = timing;
      shown = timing?.sweep && timing.isPredicting
        ? { ...timing, sweep: withoutBands(timing.sweep, timing.move?.time_us ?? 0) }
        : timing;
      if (!before) opener = document.activeElement;
      const hadFocus = root.contains(document.activeElement);
      root.hidden = !timing;
      root.ariaBusy = String(Boolean(timing?.pending || timing?.wantsBranch));
      document.body.toggleAttribute("data-timing", Boolean(timing));
      render(shown ? draw(vm, shown) : null, root);
      if (!timing) gestures.cancel();
      const isNew = timing?.sweep && !before?.sweep && !timing.isFollowed;
      const isLost = hadFocus && !root.contains(document.activeElement);
      const next = timing ? root.querySelector("[role=slider]") : opener;
      if ((isNew || isLost) && next instanceof HTMLElement) next.focus({ preventScroll: true });
    },
  };
}
