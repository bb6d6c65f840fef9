// Cancels the analyses that the page no longer shows, so that the room stops working on them.

/** @import { Lab } from "../room/lab.js" */
/** @import { View, ViewModel } from "../types/view.js" */

import { cancelRequest } from "../room/actions/requests.js";
import { mayDiagnose } from "../state/diagnosis.js";

/**
 * Return whether the diagnosis that was asked for is still about the moment on the screen.
 * @param {ViewModel} vm
 */
function showsAskedDiagnosis(vm) {
  const isSame = vm.askedDiagnosis?.branch === vm.branch && vm.askedDiagnosis.position === vm.position;
  return isSame && vm.isDiagnosing && !vm.playing && vm.connection.state === "open" && mayDiagnose(vm);
}

/**
 * @param {Lab} lab
 * @returns {View}
 */
export function createRequestCanceller(lab) {
  /** @type {(number|undefined)[]} */
  let before = [];
  return {
    update(vm) {
      if (vm.askedDiagnosis && !showsAskedDiagnosis(vm)) {
        lab.uiState.askedDiagnosis = null;
        lab.changed();
      }
      const { timing, otherRun, askedDiagnosis } = lab.uiState;
      // A move that is kept becomes a branch, even if its strip has been closed.
      const ofStrip = timing?.pending?.keeps ? undefined : timing?.pending?.request;
      const wanted = [ofStrip, otherRun?.request, askedDiagnosis?.request];
      for (const request of before) if (!wanted.includes(request)) cancelRequest(lab, request);
      before = wanted;
    },
  };
}
