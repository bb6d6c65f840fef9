// Describes the earlier events of a figure's step. The state alone does not show that a follower has just stepped
// down or restarted, although that is often the figure's cause.

/** @import { Event, State } from "../../generated/state.js" */
/** @import { ViewModel } from "../../types/view.js" */

import { sentenceOf } from "../../raft/narrate.js";
import { formatDuration } from "../../words/numbers.js";
import { t } from "../../words/translate.js";
import { figureStart, stepsOfFigure, targetsOf } from "./contents.js";

/** The settings that decide how the lab is operated, or that have a chip of their own. */
const NOT_LISTED = ["variant", "network", "timers"];
const TIMING = ["election_timeout", "latency"];
/**
 * The extensions, by the names that the lessons use.
 * @type {Record<string, Record<string, string>>}
 */
const SWITCHES = {
  pre_vote: { on: t("PreVote on"), off: t("PreVote off") },
  check_quorum: { on: t("CheckQuorum on"), off: t("CheckQuorum off") },
};

/** @param {Pick<ViewModel, "figure"|"steps"|"position">} vm */
const eventsOfStep = (vm) => stepsOfFigure(vm).flatMap(({ events }) => events);

/**
 * Describe how a server was different earlier in a figure's step. Each text has its wordings, the longest first.
 * @param {string} id
 * @param {Pick<ViewModel, "figure"|"steps"|"position"|"stateAt">} vm
 * @param {State} state
 * @returns {string[][]}
 */
export function describePast(id, vm, state) {
  const [events, server] = [eventsOfStep(vm), state.servers[id]];
  if (events.length === 0) return [];
  const own = events.filter((event) => "server" in event && event.server === id);
  const has = (/** @type {Event["kind"]} */ kind) => own.some((event) => event.kind === kind);
  const before = figureStart(vm)?.servers[id];
  const won = own.flatMap((event) => event.kind === "BecameLeader" ? event.term : []);
  const term = won.at(-1) ?? (before?.up && before.role === "leader" ? before.term : null);
  const healed = new Set();
  for (const event of events) {
    if (event.kind === "LinkHealed" && event.to === id) healed.add(event.from);
    if (event.kind === "LinkCut" && event.to === id) healed.delete(event.from);
  }
  const texts = [];
  if (term !== null && !(server.up && server.role === "leader")) {
    texts.push([t("was leader in term {term}", { term }), t("led term {term}", { term })]);
  }
  if (!server.up) return texts;
  if (has("DiskWiped")) texts.push([t("restarted with an empty disk"), t("lost its disk")]);
  else if (has("ServerRestarted")) texts.push([t("crashed and restarted"), t("restarted")]);
  else if (has("ServerResumed") && !server.paused) texts.push([t("was paused")]);
  // Below "receiving snapshot 11", the two labels would read as one sentence.
  else if (healed.size > Object.keys(state.servers).length / 2 && !server.receiving) texts.push([t("was cut off")]);
  return texts;
}

/**
 * Describe the settings that a figure's step has changed, each with its latest value.
 * @param {Pick<ViewModel, "figure"|"steps"|"position">} vm
 */
export function describeChangedSettings(vm) {
  const changes = eventsOfStep(vm).flatMap((event) => event.kind === "SettingChanged" ? event : []);
  const omitted = [...NOT_LISTED, ...vm.figure && targetsOf(vm.figure).includes("timing") ? TIMING : []];
  return [...new Map(changes.map((change) => [change.key, change]))]
    .flatMap(([key, change]) => omitted.includes(key) ? [] : SWITCHES[key]?.[change.value] ?? sentenceOf(change));
}

/**
 * Describe the election timeout and the delay of messages, if a figure names `timing`.
 * @param {Pick<ViewModel, "figure">} vm
 * @param {State} state
 */
export function describeTiming({ figure }, { settings }) {
  if (!figure || !targetsOf(figure).includes("timing")) return [];
  const range = (/** @type {number[]} */ times_us) => [...new Set(times_us)].map(formatDuration).join("–");
  return [
    t("Election timeout: {duration}", { duration: range(settings.election_timeout) }),
    t("Each message: {duration}", { duration: range(settings.latency) }),
  ];
}
