// The challenge of a changed rule, at the top of the "Break a rule" panel: its goal, two hints, and the success.

/** @import { Challenge } from "../../raft/challenges.js" */
/** @import { Send, ViewModel } from "../../types/view.js" */

import { button } from "../../page/buttons.js";
import { html, icon } from "../../page/html.js";
import { readFromTab, saveInTab } from "../../page/tab_storage.js";
import { describeChallengeMove, describeStart, nameGoal, nameHarm } from "../../raft/challenges.js";
import { isUnsafe } from "../../raft/properties.js";
import { describeNearMiss } from "../../raft/timing.js";
import { decisionOf } from "../../state/answers.js";
import { t } from "../../words/translate.js";
import { timingLink } from "../timing/link.js";

/**
 * Create a function that returns the card for the challenge of a view model.
 * @param {Send} send
 * @param {() => void} redraw
 */
export function createChallengeCard(send, redraw) {
  /**
   * The number of hints that are shown for each variant. They stay open when its challenge starts again.
   * @type {Record<string, number>}
   */
  const hints = readFromTab("hints") ?? {};
  /** The number of the move after the one that was pressed last. */
  let nextMove = 0;
  /** The position about which Why was asked, while its run with Raft's rule is still to be opened. */
  let awaited = 0;

  /** @param {string} variant */
  function showHint(variant) {
    hints[variant] = (hints[variant] ?? 0) + 1;
    saveInTab("hints", hints);
    redraw();
  }

  /**
   * @param {Challenge} challenge
   * @param {ViewModel} vm
   */
  function moveList(challenge, { state }) {
    const sentences = challenge.moves.map((move) => describeChallengeMove(move, state));
    const items = sentences.map((says, at) => {
      const accepted = () => {
        nextMove = at + 1;
        redraw();
      };
      const make = () => send({ type: "directive", text: challenge.moves[at], accepted, isWhole: true });
      return html`<li><button type="button" aria-current="${
        at === nextMove && "step"
      }" @click="${make}">${says}</button></li>`;
    });
    return html`
      <p>${describeStart(challenge)}${" "}${t("Make these moves in order, or press each one:")}</p>
      <ol class="challenge-moves">${items}</ol>
    `;
  }

  /**
   * Ask about the harm with which the challenge was won.
   * @param {import("../../generated/frames.js").GoalVerdict} success
   */
  function askWhy({ cause_position: position, client, has_decision }) {
    awaited = has_decision ? position : 0;
    send({ type: "show_inspector" });
    send({ type: "select", selection: { kind: "event", id: String(position), position, client } });
    send({ type: "panel", panel: "why" });
  }

  /**
   * @param {Challenge} challenge
   * @param {ViewModel} vm
   */
  function outcome({ goal, success }, vm) {
    if (vm.nearMiss) {
      const { action, subject } = vm.nearMiss;
      return html`
        <p>${describeNearMiss(vm.nearMiss)}</p>
        <div class="sideacts">${timingLink(send, action, { subject, look: "btn sm primary" })}</div>
      `;
    }
    if (!success) {
      return vm.violations.some(isUnsafe) &&
        html`<p>${
          t("Safety is broken, but you haven't reached the goal yet. Keep going, or rewind and try again.")
        }</p>`;
    }
    const label = success.has_decision ? t("Try the same moves against Raft") : t("See the decision");
    const harm = nameHarm(success.harm ?? null);
    return html`
      <p class="challenge-success">
        ${icon("check")}${!harm
          ? t("Goal reached: {goal}", { goal: nameGoal(goal) })
          : success.harm === goal
          ? t("Goal reached. {harm}.", { harm })
          : t("You found a different kind of harm. {harm}.", { harm })}
      </p>
      <div class="sideacts">${button(label, () => askWhy(success), { look: "sm primary" })}</div>
    `;
  }

  /**
   * Open the run with Raft's rule, once the answer that names the decision has arrived.
   * @param {ViewModel} vm
   */
  function openAwaitedRun({ answer, why }) {
    const decision = awaited && why?.position === awaited && decisionOf(answer ?? null);
    if (!decision) return;
    awaited = 0;
    queueMicrotask(() => send({ type: "other_run", change: { action: decision.position, with_raft: true } }));
  }

  /**
   * @param {Challenge} challenge
   * @param {ViewModel} vm
   */
  return (challenge, vm) => {
    openAwaitedRun(vm);
    const { variant, goal } = challenge;
    const shown = hints[variant] ?? 0;
    const restart = () => send({ type: "start_challenge", variant });
    const back = readFromTab("before challenge");
    const next = shown < 2
      ? button(shown === 0 ? t("Give me a hint") : t("Show the moves"), () => showHint(variant), { look: "sm" })
      : button(t("Watch it"), () => send({ type: "watch_harm", variant }), { look: "sm", icon: "play" });
    return html`
      <h2>${t("Goal: {goal}", { goal: nameGoal(goal) })}</h2>
      <div aria-live="polite">
        ${shown > 0 && html`<p><b>${challenge.idea}</b></p>`}
        ${shown > 1 && moveList(challenge, vm)}
      </div>
      <div class="challenge-outcome" role="status">${outcome(challenge, vm)}</div>
      <div class="sideacts">${next}${button(t("Start again"), restart, { look: "sm" })}</div>
      ${back && html`<p><a href="${back}">${t("Back to your cluster")}</a></p>`}
    `;
  };
}
