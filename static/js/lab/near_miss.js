// Asks the room whether a failed attempt at a challenge would have reached the goal with a fault at another moment.

/** @import { Lab } from "../room/lab.js" */
/** @import { NearMiss } from "../state/timing.js" */
/** @import { View, ViewModel } from "../types/view.js" */

import { lastIntervention } from "../room/actions/branches.js";

/**
 * @param {() => Lab} getLab
 * @returns {View}
 */
export function createNearMissFinder(getLab) {
  /**
   * The attempt on the screen, which is named by its branch and its last action.
   * @type {{name: string, request: number, occasion: number, isJudged: boolean, found: NearMiss|null}}
   */
  let attempt = { name: "", request: 0, occasion: -1, isJudged: false, found: null };

  /** @param {Lab} lab */
  function takeReply({ uiState: { nearMissReply: reply }, store, playhead }) {
    if (!attempt.request || reply?.request !== attempt.request) return;
    const { is_over, is_complete, action, subject, time_us } = reply;
    const step = action ? store.stepAt(playhead.branch, action) : null;
    const found = step && subject && time_us !== null
      ? { action: step.position, subject, kind: step.action?.kind, isEarlier: time_us < step.time_us }
      : null;
    // An incomplete search goes on only when it is asked for again.
    const occasion = is_complete ? attempt.occasion : -1;
    attempt = { ...attempt, request: 0, occasion, isJudged: is_over && is_complete, found };
  }

  /**
   * Ask about the attempt once per heartbeat until it is over, and at every stop.
   * @param {Lab} lab
   * @param {ViewModel} vm
   */
  function ask(lab, { branch, challenge, playing, state, time_us }) {
    const occasion = playing ? Math.floor(time_us / (state?.settings.heartbeat ?? 1)) : time_us;
    if (attempt.request || attempt.isJudged || occasion === attempt.occasion) return;
    const request = lab.source.send({ type: "find_near_miss", branch, variant: challenge?.variant ?? "" }) ?? 0;
    attempt = { ...attempt, request, occasion };
  }

  return {
    update(vm) {
      const [lab, { challenge, branch }] = [getLab(), vm];
      const isFailing = challenge && !challenge.success && vm.connection.state === "open";
      const last = isFailing && lastIntervention(lab.store, branch);
      const name = last ? `${branch} ${last}` : "";
      if (name !== attempt.name) attempt = { name, request: 0, occasion: -1, isJudged: false, found: null };
      takeReply(lab);
      const isAtEnd = vm.live && !vm.isLoading && !vm.timing;
      if (name && isAtEnd) ask(lab, vm);
      const shown = isAtEnd ? attempt.found : null;
      if (shown === (lab.uiState.nearMiss ?? null)) return;
      lab.uiState.nearMiss = shown;
      lab.changed();
    },
  };
}
