// Loads the challenge for which the cluster was set up, and asks the room whether its goal is reached.

/** @import { Challenge } from "../raft/challenges.js" */
/** @import { Lab } from "../room/lab.js" */
/** @import { State } from "../generated/state.js" */
/** @import { View, ViewModel } from "../types/view.js" */

import { readFromTab, saveInTab } from "../page/tab_storage.js";
import { isSetUp } from "../raft/challenges.js";
import { isUnsafe } from "../raft/properties.js";
import { rulebook } from "../raft/rulebook.js";
import { statusOf } from "../raft/status.js";
import { fetchDemonstration } from "../room/session.js";
import { isFreePlay } from "../state/view_model.js";

/** As in `raft_core/analysis/why/harms.py`, a request has waited long after this many of the longest election timeouts. */
const LONG_WAIT_TIMEOUTS = 3;
/** The goals that no finding and no wrong answer announces. */
const SILENT_GOALS = ["no_harm", "lost_leader"];

/**
 * Return how often the longest wait of a request has doubled since it became long, counting from 1, or else 0.
 * @param {State} state
 * @param {number} time_us
 */
function gradeWait({ clients, settings }, time_us) {
  const waits = Object.values(clients).map(({ operation }) =>
    operation?.outcome === "pending" ? time_us - operation.invoked_at_us : 0
  );
  const timeouts = Math.max(0, ...waits) / settings.election_timeout[1];
  return timeouts < LONG_WAIT_TIMEOUTS ? 0 : 1 + Math.floor(Math.log2(timeouts / LONG_WAIT_TIMEOUTS));
}

/**
 * Return a text that changes whenever the room's verdict may have changed, or "" if the goal cannot be reached yet.
 * A verdict repeats parts of the run, so it is asked for sparingly during playback.
 * @param {Challenge} challenge
 * @param {ViewModel} vm
 * @param {State} state
 */
function describeOccasion({ variant, goal }, vm, state) {
  const { harms } = statusOf(state);
  const signs = [
    harms.map(({ position }) => position).join(),
    state.violations.filter(isUnsafe).length,
    gradeWait(state, vm.time_us),
  ];
  const isSilent = SILENT_GOALS.includes(goal);
  if (!isSilent && !signs.some(Boolean)) return "";
  const progress = isSilent || signs[1] ? Math.floor(vm.time_us / state.settings.heartbeat) : 0;
  return JSON.stringify([variant, vm.branch, signs, vm.playing ? progress : vm.position]);
}

/**
 * @param {() => Lab} getLab
 * @returns {View}
 */
export function createChallengeJudge(getLab) {
  /** @type {Challenge|null} */
  let loaded = null;
  let wanted = "";
  let asked = "";
  let request = 0;

  /**
   * @param {string} variant
   * @param {State} start
   */
  async function load(variant, start) {
    // The choices of Invent Raft have no demonstration, and so no challenge.
    const isListed = (await rulebook().catch(() => null))?.variants[variant];
    const challenge = isListed && (await fetchDemonstration(variant).catch(() => null))?.challenge;
    if (variant !== wanted || !challenge || !isSetUp(challenge, start)) return;
    loaded = { ...challenge, variant, success: null };
    getLab().changed();
    if (readFromTab("opens challenge")) getLab().send({ type: "side", side: "rules" });
    saveInTab("opens challenge", false);
  }

  /**
   * Keep the best verdict for as long as its run is on the screen.
   * @param {Challenge} challenge
   * @param {ViewModel} vm
   */
  function withVerdict(challenge, { branch, position }) {
    const { goalVerdict } = getLab().uiState;
    const success =
      [goalVerdict, challenge.success].find((verdict) =>
        verdict?.harm && verdict.variant === challenge.variant && verdict.branch === branch &&
        verdict.position <= position
      ) ?? null;
    return success === challenge.success ? challenge : { ...challenge, success };
  }

  return {
    update(vm) {
      const [lab, { state, origin }] = [getLab(), vm];
      const [first = ""] = isFreePlay(vm) && !vm.inAssignment && !vm.played && !vm.puzzle
        ? origin?.settings.variant ?? []
        : [];
      const variant = state?.settings.variant.includes(first) ? first : "";
      if (variant !== wanted) {
        [wanted, loaded] = [variant, null];
        if (variant && origin) void load(variant, origin);
      }
      loaded &&= withVerdict(loaded, vm);
      if (loaded !== (lab.uiState.challenge ?? null)) {
        lab.uiState.challenge = loaded;
        lab.changed();
      }
      if (vm.connection.state !== "open") [asked, request] = ["", 0];
      const isWaiting = request > (lab.uiState.goalVerdict?.request ?? 0);
      if (!loaded || !state || isWaiting || loaded.success?.harm === loaded.goal || !vm.live || vm.isLoading) return;
      const occasion = describeOccasion(loaded, vm, state);
      if (!occasion || occasion === asked || vm.position === 0) return;
      asked = occasion;
      request = lab.source.send({ type: "judge_goal", branch: vm.branch, position: vm.position, variant }) ?? 0;
    },
  };
}
