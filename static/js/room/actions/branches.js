// Actions across branches: undo, compare and jump.

/** @import { Lab } from "../lab.js" */

import { isSettingUp } from "../../raft/challenges.js";
import { ask } from "../lab.js";
import { firstDifference, sharedSteps } from "../../state/comparison.js";
import { limitsOf } from "../../state/view_model.js";
import { t } from "../../words/translate.js";
import { mayAct } from "./guards.js";
import { openPanel, openTab } from "./layout.js";
import { pause, seek } from "./playback.js";
import { fork, switchBranch } from "./requests.js";

/**
 * Return the last step of the last action on a branch.
 * @param {import("../../state/store.js").Store} store
 * @param {string} branch
 */
const lastAction = (store, branch) => store.stepsOf(branch).findLast(({ action }) => action);

/**
 * Return the position at which the last action on a branch ended.
 * @param {import("../../state/store.js").Store} store
 * @param {string} branch
 */
export const lastIntervention = (store, branch) => lastAction(store, branch)?.position;

/**
 * Undo the last action, even if time has passed since. Its results remain on the old branch.
 * @param {Lab} lab
 */
export function undo(lab) {
  const { playhead, store, uiState } = lab;
  const { branch } = playhead;
  const step = lastAction(store, branch);
  const { position: last = 0, action: { first = 0 } = {} } = step ?? {};
  // In a lesson with turns, the earlier steps are not the learner's moves, and the learner sees no branches.
  const hasTurns = uiState.needs?.hasTurns;
  const { setUpEnd = 0 } = uiState.puzzle ? limitsOf(uiState) : {};
  if (last <= setUpEnd || isSettingUp(uiState.challenge, step) || (hasTurns && last <= (uiState.began.at(-1) ?? 0))) {
    return lab.notify({ says: t("Nothing to undo yet.") });
  }
  if (!mayAct(lab)) return;
  if (uiState.pace.playing) pause(lab);
  // Undo all lines of a lesson action together, and let its button be pressed again.
  const act = lab.acceptedActions.get(`${branch} ${last}`);
  if (act) uiState.acted = new Set([...uiState.acted].filter((id) => id !== act.id));
  const before = act ? last - act.lines : Math.max(setUpEnd, first - 1);
  lab.undoing = true;
  const here = store.branchesSeenFrom(branch).find(({ id }) => id === branch);
  if (here?.parent && before === here.fork_position && !hasTurns) goTo(lab, here.parent, before);
  else fork(lab, before);
}

/**
 * Compare the current branch with another one, or with its parent for "previous". Null ends the comparison.
 * @param {Lab} lab
 * @param {string|"previous"|null} branch
 */
export function compare(lab, branch) {
  const { uiState, playhead, store } = lab;
  const branches = store.branchesSeenFrom(playhead.branch);
  const here = branches.find(({ id }) => id === playhead.branch);
  const before = here?.parent ?? branches.findLast(({ id }) => id !== playhead.branch)?.id;
  const ends = branch === null || (branch === "previous" && uiState.compared.includes(playhead.branch));
  const other = ends ? null : branch === "previous" ? before : branch;
  if (!ends && !other) {
    return lab.notify({ says: t("There is only one branch. To create another, rewind and do something different.") });
  }
  uiState.compared = other ? [playhead.branch, other] : [];
  if (!other) {
    if (uiState.tab === "compare") uiState.tab = "state";
    return;
  }
  openTab(lab, "compare");
  openPanel(lab, "stage");
  uiState.view = "spacetime";
  // Viewers who joined later have only received the current branch.
  const known = store.edge(other).position;
  const last = branches.find(({ id }) => id === other)?.last_position ?? 0;
  if (known < last) ask(lab, { type: "resume", branch: other, position: known });
}

/**
 * Go to the moment at which the compared branches first differ, and scroll the drawing there.
 * @param {Lab} lab
 */
export function showDifference(lab) {
  const { uiState, store } = lab;
  const [one, other] = uiState.compared.map((branch) => store.stepsOf(branch));
  const [first] = one ? firstDifference(one, other, sharedSteps(one, other)) : [];
  if (first) seek(lab, store.positionAt(lab.playhead.branch, first.time_us));
  uiState.differenceRequests = (uiState.differenceRequests ?? 0) + 1;
}

/**
 * Switch to a branch and seek to a position.
 * @param {Lab} lab
 * @param {string} branch
 * @param {number} position
 */
export function goTo(lab, branch, position) {
  lab.playhead.switchTo(branch);
  switchBranch(lab, branch);
  seek(lab, position);
}
