// What the menus say and offer when a change removes servers. Raft itself leaves a removed server running.

/** @import { State } from "../generated/state.js" */
/** @import { ViewModel } from "../types/view.js" */
/** @import { Item } from "./menus.js" */

import { breaksRule } from "../raft/whiteboard.js";
import { disruptsIfRemoved } from "../raft/members.js";
import { isFreePlay } from "../state/view_model.js";
import { list } from "../words/punctuation.js";
import { t } from "../words/translate.js";
import { isOffered } from "./gestures.js";

/**
 * Return whether removed servers are shut down by default. The harm of a changed rule often needs them to keep running.
 * @param {State} state
 */
export const shutsDownByDefault = ({ settings }) => !breaksRule(settings);

/** @param {string} script */
export const withShutdown = (script) => `${script} then=shutdown`;

/**
 * Return the removed servers for which to offer a shutdown. A lesson may want the learner to discover the disruption.
 * @param {string[]} removed
 * @param {ViewModel} vm
 * @param {State} state
 */
export const serversToShutDown = (removed, vm, state) =>
  removed.filter((id) => isFreePlay(vm) && isOffered(vm, `crash ${id}`) && state.servers[id].up);

/**
 * Say what to expect if removed servers keep running.
 * @param {string[]} removed
 * @param {State} state
 */
export function describeLeftRunning(removed, state) {
  const unaware = removed.filter((id) => disruptsIfRemoved(state, id));
  if (unaware.length > 0) {
    return t(
      "Nobody tells {ids} about the removal. If left running, a removed server times out and keeps deposing the leader.",
      {
        ids: list(unaware),
      },
    );
  }
  return t("Removal doesn't shut down {ids}. A server that doesn't know it was removed keeps asking for votes.", {
    ids: list(removed),
  });
}

/**
 * Return a menu item's label and its script, or a choice between shutting the servers down and leaving them running.
 * @param {{says: string, title: string, script: string, note: string}} action
 * @param {string[]} running
 * @param {State} state
 * @returns {Pick<Item, "says"|"script"|"prompt">}
 */
export function offerShutdown({ says, title, script, note }, running, state) {
  if (running.length === 0) return { says, script };
  const ids = list(running);
  const presets = [
    { says: t("Shut down {ids} once the change is committed", { ids }), script: withShutdown(script) },
    { says: t("Leave {ids} running", { ids }), script },
  ];
  const prompt = { title, note, presets: shutsDownByDefault(state) ? presets : presets.toReversed() };
  return { says: `${says}…`, prompt };
}
