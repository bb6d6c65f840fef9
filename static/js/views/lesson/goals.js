// The goal list. A goal is open, partly met, met, skipped, or lost after being met.

import { seconds } from "../../words/numbers.js";
import { t } from "../../words/translate.js";
import { classes, html, icon, repeat } from "../../page/html.js";
import { showEvent } from "../question/decided.js";

/**
 * @import { Goal } from "../../generated/frames.js"
 * @import { Step } from "../../generated/state.js"
 * @import { Send } from "../../types/view.js"
 * @import { StepStatus } from "./status.js"
 */

const STATE_LABELS = { open: t("Open: "), partial: t("Partly met: "), met: t("Met: "), lost: t("Lost: "), skipped: "" };

/** The CSS class of the marker for each state. */
const PIPS = { met: "y", partial: "h", open: null, lost: null, skipped: null };

/**
 * Return the point just before the last intervention up to `position`. Any later point may be too late, because the
 * intervention's messages are already in flight.
 * @param {Step[]} steps
 * @param {number} position
 * @returns {{position: number, time_us: number}|null}
 */
export function beforeIntervention(steps, position) {
  const intervention = steps.findLast((step) => step.position <= position && step.cause.kind === "intervention");
  return intervention ? { position: intervention.position - 1, time_us: intervention.time_us } : null;
}

/**
 * Return the completed fraction of a goal, parsed from text such as "2 of 3".
 * @param {Goal} goal
 * @returns {number|null}
 */
export function partOf(goal) {
  const [, some, all] = /(\d+)\D+(\d+)/.exec(goal.partial ?? "") ?? [];
  return some && Number(all) > 0 ? Math.min(1, Number(some) / Number(all)) : null;
}

/**
 * @param {Goal} goal
 * @param {StepStatus} status initial conditions do not count as progress until the step `hasBegun`
 */
function stateOf(goal, { hasBegun, isSkipped: isStepSkipped }) {
  if (goal.met) return goal.is_skipped && isStepSkipped ? "skipped" : "met";
  if (goal.lost) return "lost";
  return hasBegun && goal.partial && partOf(goal) !== 0 ? "partial" : "open";
}

/**
 * @param {StepStatus} status
 * @param {Set<string>} unmet the IDs of the goals that have been shown as unmet, whose ticks are animated
 * @param {Send} send
 */
export function goalList(status, unmet, send) {
  const { goals, hidesOpenGoals } = status;
  // A goal that can no longer be met has the link that leads back.
  const shown = hidesOpenGoals ? goals.filter((goal) => goal.met || goal.lost || goal.late) : goals;
  const hidesGoals = status.hidesGoals || shown.length === 0;
  const met = goals.filter((goal) => stateOf(goal, status) === "met").length;
  const items = repeat(shown, ({ id }) => id, (goal) => goalItem(goal, status, unmet.has(goal.id), send));
  return html`
    <h2 class="${classes("lh", met === goals.length && "finished")}" ?hidden="${hidesGoals}">
      ${t("Goals")}${" "}
      <span class="num faint">${t("{met} of {all}", { met, all: goals.length })}</span>
    </h2>
    <ul class="goals" ?hidden="${hidesGoals}">${items}</ul>
  `;
}

/**
 * @param {Goal} goal
 * @param {StepStatus} status
 * @param {boolean} wasUnmet
 * @param {Send} send
 */
function goalItem(goal, status, wasUnmet, send) {
  const { vm } = status;
  const state = stateOf(goal, status);
  const look = state === "met"
    ? classes("done", goal.met_at_position === vm.position && "new", wasUnmet && "ticks")
    : state;
  const box = state === "partial"
    ? html`<span class="box half" .style="--p: ${partOf(goal) ?? .5}"></span>`
    : html`<span class="box">${state === "met" && icon("check")}</span>`;
  return html`
    <li class="${look}" data-goal="${goal.id}" data-state="${state}">
      ${box}
      <span class="vh">${STATE_LABELS[state]}</span>
      ${title(goal, send)}
      ${note(goal, state)}
      ${(goal.late || state === "lost") && unreachableNote(goal, vm.steps, send)}
    </li>
  `;
}

/**
 * Return a goal's title. Once the goal is met, it links to the event that met it.
 * @param {Goal} goal
 * @param {Send} send
 */
function title({ title, met_at_position: position }, send) {
  if (position === null) return html`<span class="gt">${title}</span>`;
  const show = () => showEvent(position, send);
  return html`<button type="button" class="gt" title="${
    t("Show the event that met it")
  }" @click="${show}">${title}</button>`;
}

/**
 * Explain why a goal is unreachable on this branch, with a link back to a point where it was still reachable.
 * @param {Goal} goal
 * @param {Step[]} steps
 * @param {Send} send
 */
function unreachableNote({ late, missed_at_position: missed, missed_at_us }, steps, send) {
  if (!missed) return null;
  const { position, time_us } = beforeIntervention(steps, missed) ??
    { position: missed - 1, time_us: missed_at_us ?? 0 };
  const label = t("Go back to {seconds} s", { seconds: seconds(time_us, 1) });
  return html`
    <p class="late">
      ${late ? t("Too late: {why}.", { why: late }) : t("This was broken.")}${" "}
      <button type="button" class="evlink" @click="${() => send({ type: "seek", position })}">${label}</button>
    </p>
  `;
}

/** @param {number|null} met_us */
const describeLost = (met_us) =>
  met_us === null
    ? t("no longer holds")
    : t("was met at {seconds} s but no longer holds", { seconds: seconds(met_us, 1) });

/**
 * @param {Goal} goal
 * @param {ReturnType<typeof stateOf>} state
 */
function note({ met_at_us, partial, required }, state) {
  if (state === "skipped") return html`<em>${t("skipped")}</em>`;
  if (state === "lost") return html`<em class="lostnote">${describeLost(met_at_us)}</em>`;
  return html`<em>${state === "partial" ? partial : state === "open" && !required && t("optional")}</em>`;
}

/**
 * Return the goals as small markers, for layouts without room for the list.
 * @param {StepStatus} status
 */
export function goalPips(status) {
  const { goals, isLast } = status;
  const states = goals.map((goal) => stateOf(goal, status));
  const label = t("Goals: {met} of {all} met", {
    met: states.filter((each) => each === "met").length,
    all: goals.length,
  });
  const pips = states.map((state) => html`<i class="${PIPS[state]}"></i>`);
  return html`
    <span class="${classes("pips", isLast && "away")}" role="img" aria-label="${label}" ?hidden="${goals.length === 0}">
      ${pips}
    </span>
  `;
}
