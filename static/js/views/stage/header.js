// The corner of the stage that describes the cluster: its settings, the rules that are changed, "Undo" and "Heal all".

/** @import { State, Step } from "../../generated/state.js" */
/** @import { Send, ViewModel } from "../../types/view.js" */

import { canSend } from "../../input/gestures.js";
import { button } from "../../page/buttons.js";
import { classes, html, icon, mount, render } from "../../page/html.js";
import { isSettingUp } from "../../raft/challenges.js";
import { healAllScript } from "../../raft/healing.js";
import { MANUAL_FAILOVER } from "../../raft/members.js";
import { knownVariant, rulebook } from "../../raft/rulebook.js";
import { t } from "../../words/translate.js";
import { isAsking } from "../../state/view_model.js";
import { isStepFigure } from "../figure/contents.js";
import { describeChangedSettings, describeTiming } from "../figure/earlier.js";
import { createFold } from "../fold.js";
import { tellAction } from "../headline/news.js";
import { isBeginner } from "./tags.js";

/** @param {string} name */
const ruleChanged = (name) => t("Rule changed: {name}", { name: name.replaceAll("_", " ") });

/**
 * Return the chip of an active variant, with its title once the rulebook has loaded.
 * @param {string} name
 * @param {ViewModel} vm
 * @param {Send} send
 */
function ruleChip(name, vm, send) {
  const variant = knownVariant(name);
  // A variant that violates nothing, such as the paper's slow repair of logs, is no broken rule.
  const isHarmless = variant?.violates.length === 0;
  const look = classes("chip", !isHarmless && "fault");
  const content = html`${isHarmless ? null : icon("scissors")}<span>${variant?.title ?? ruleChanged(name)}</span>`;
  if (vm.recorded || isBeginner(vm) || vm.puzzle?.moves.includes("variant") === false) {
    return html`<li class="${look}">${content}</li>`;
  }
  return html`
    <li>
      <button class="${look}" type="button" @click="${() => send({ type: "side", side: "rules" })}">${content}</button>
    </li>
  `;
}

/**
 * Return the chips of the changed rules. A beginner has them only in a figure, and there in the lesson's words, because
 * the titles of a round's variants would give its repair away.
 * @param {ViewModel} vm
 * @param {string[]} variants
 * @param {Send} send
 */
function ruleChips(vm, variants, send) {
  // The title of a harmless variant says how Raft works here, which a lesson may not have taught yet, or may ask.
  const hidesHarmless = isAsking(vm) || (vm.lesson !== null && !vm.full);
  const isShown = (/** @type {string} */ name) => !hidesHarmless || knownVariant(name)?.violates.length !== 0;
  if (!isBeginner(vm)) return variants.filter(isShown).map((name) => ruleChip(name, vm, send));
  if (!isStepFigure(vm)) return [];
  if (vm.rule) return [html`<li class="chip fault">${icon("scissors")}<span>${vm.rule}</span></li>`];
  return variants.filter((name) => name === MANUAL_FAILOVER).map((name) => ruleChip(name, vm, send));
}

/**
 * Return the settings to list, each with its explanation. Only the full view lists options that are off.
 * @param {State["settings"]} settings
 * @param {boolean} isFull
 * @param {boolean} isGuided whether a lesson's buttons deliver the messages and fire the timers
 * @param {State["settings"]} [first] the settings at the start of the run
 */
function optionsOf({ pre_vote, check_quorum, network, timers }, isFull, isGuided, first) {
  const said = [];
  // A lesson that starts with PreVote only keeps returning servers quiet with it, and may not have taught it yet.
  const isBackground = isGuided && first?.pre_vote;
  if ((pre_vote && !isBackground) || (isFull && pre_vote !== undefined)) {
    said.push([
      pre_vote ? t("PreVote on") : t("PreVote off"),
      t("With PreVote, a server first asks whether it would get the votes. It starts a new term only if the answer is yes."),
    ]);
  }
  if (check_quorum || (isFull && check_quorum !== undefined)) {
    said.push([
      check_quorum ? t("CheckQuorum on") : t("CheckQuorum off"),
      t("With CheckQuorum, a leader that no longer hears from a majority steps down."),
    ]);
  }
  if (isGuided && !isFull) return said;
  if (network === "manual") said.push([t("Messages move by hand")]);
  if (timers === "manual") said.push([t("Timers fire by hand")]);
  return said;
}

/**
 * Return what a figure says in place of the options, so that it can be read without its lesson.
 * @param {ViewModel} vm
 * @param {State} state
 */
const figureFacts = (vm, state) => [
  ...vm.viewpoint ? [t("Only what {id} knows", { id: vm.viewpoint })] : [],
  ...describeChangedSettings(vm),
  ...describeTiming(vm, state),
];

/** The kinds of action that disturb no lesson, or that are changed back where they were made. */
const HARMLESS = ["request", "delivery", "heartbeat", "setting", "rule"];

/**
 * Return the last step of the action that the stage offers to undo: the user's own, and in a lesson only after a fault.
 * @param {ViewModel} vm
 * @param {Step[]} actions the branch's steps that belong to an action
 */
function findUndoable({ lesson, actedAt, began = [], challenge, setUpEnd = 0 }, actions) {
  const last = actions.at(-1);
  if (last?.cause.who !== "learner" || last.position <= setUpEnd || isSettingUp(challenge, last)) {
    return undefined;
  }
  const fault = lesson && actions.findLast(({ action }) => !HARMLESS.includes(action?.kind ?? ""));
  return !lesson || (fault && fault.position > Math.max(actedAt ?? 0, began.at(-1) ?? 0)) ? last : undefined;
}

/**
 * The buttons keep their places while idle, so that the first cut does not move the servers.
 * @param {ViewModel} vm
 * @param {State} state
 * @param {Step|undefined} undoable
 * @param {Send} send
 */
const mendButtons = (vm, state, undoable, send) => [
  button(t("Heal all"), () => send({ type: "directive", text: healAllScript(vm, state) || "heal" }), {
    look: classes("sm heal", !healAllScript(vm, state) && "idle"),
    icon: "heal",
    hidden: isBeginner(vm) || !canSend(vm, "heal"),
  }),
  button(html`<span>${t("Undo")}</span>`, () => send({ type: "undo" }), {
    look: classes("sm undo", !undoable && "idle"),
    icon: "restart",
    hidden: vm.role !== "control" || vm.projector === true,
    "aria-label": t("Undo"),
    title: undoable ? t("Undo: {script}", { script: tellAction(undoable, vm) }) : null,
  }),
];

/**
 * @param {Send} send
 * @param {() => void} redraw
 */
export function createHeader(send, redraw) {
  const node = mount(html`<div class="stage-h" data-keep-clear></div>`);
  let hasRequestedTitles = false;
  const actions = createFold(() => /** @type {Step[]} */ ([]), (found, step) => step.action && found.push(step));
  return {
    node,
    /**
     * @param {ViewModel} vm
     * @param {State} state
     */
    update(vm, state) {
      const { settings } = state;
      if (settings.variant.length > 0 && !vm.recorded && !hasRequestedTitles) {
        hasRequestedTitles = true;
        rulebook().then(redraw, () => {});
      }
      // Logs imported from other implementations contain no settings.
      const options = vm.recorded?.imported
        ? []
        : optionsOf(settings, vm.full ?? false, vm.lesson !== null, vm.origin?.settings);
      const facts = isStepFigure(vm) ? figureFacts(vm, state).map((text) => [text]) : options;
      const chips = ruleChips(vm, settings.variant, send);
      const content = html`
        <ul class="facts" ?hidden="${isBeginner(vm) && !isStepFigure(vm)}">${facts.map(([text, means]) =>
          html`<li title="${means}">${text}</li>`
        )}</ul>
        <ul class="rulechips" ?hidden="${chips.length === 0}">${chips}</ul>
        <div class="mend">${mendButtons(vm, state, findUndoable(vm, actions.sync(vm.branch, vm.steps)), send)}</div>
      `;
      render(content, node);
    },
  };
}
