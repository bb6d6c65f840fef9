// Describes the earlier events of a figure's step. The state alone does not show that a follower has just stepped
// down or restarted, although that is often the figure's cause.

/** @import { Event, State } from "../../types/state.js" */
/** @import { ViewModel } from "../../types/view.js" */

import { describeSetting } from "../../raft/setting_sentences.js";
import { t } from "../../words/translate.js";
import { countUpTo } from "../fold.js";
import { figureStart, targetsOf } from "./contents.js";

/** The settings that decide how the lab is operated, or that have a chip of their own. */
const NOT_LISTED = ["variant", "network", "timers"];
/**
 * The extensions, by the names that the lessons use.
 * @type {Record<string, Record<string, string>>}
 */
const SWITCHES = {
  pre_vote: { on: t("PreVote on"), off: t("PreVote off") },
  check_quorum: { on: t("CheckQuorum on"), off: t("CheckQuorum off") },
};

/**
 * Return the events from the start of a figure's step up to the shown position, or none if no such figure is shown.
 * @param {Pick<ViewModel, "figure"|"steps"|"position">} vm
 * @returns {Event[]}
 */
function eventsOfStep({ figure, steps, position }) {
  if (figure?.start === undefined) return [];
  const [from, to] = [figure.start, position].map((limit) => countUpTo(steps, limit, (step) => step.position));
  return steps.slice(from, to).flatMap(({ events }) => events);
}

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
  const has = (/** @type {Event["kind"]} */ kind) =>
    events.some((event) => event.kind === kind && "server" in event && event.server === id);
  const before = figureStart(vm)?.servers[id];
  const won = events.flatMap((event) => event.kind === "BecameLeader" && event.server === id ? event.term : []);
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
  else if (healed.size > Object.keys(state.servers).length / 2) texts.push([t("was cut off")]);
  return texts;
}

/**
 * Describe the messages that have decided for a server in a figure's step, if the figure names its label or its bar.
 * @param {string} id
 * @param {Pick<ViewModel, "figure"|"steps"|"position">} vm
 * @param {State} state
 * @returns {string[][]}
 */
export function describeReceived(id, vm, state) {
  const targets = vm.figure ? targetsOf(vm.figure) : [];
  const [namesLabel, namesBar] = [targets.includes(`${id}.label`), targets.includes(`${id}.commit`)];
  const { up, role, leader_id: leader, commit_index: index } = state.servers[id];
  if (!up || role !== "follower" || !(namesLabel || namesBar)) return [];
  const own = eventsOfStep(vm).filter((event) => "server" in event && event.server === id);
  if (namesBar) {
    if (!leader || !own.some((event) => event.kind === "CommitAdvanced" && event.new === index)) return [];
    return [[t("{leader} sent leaderCommit {index}", { leader, index }), `leaderCommit ${index}`]];
  }
  const read = own.flatMap((event) => event.kind === "ReadServed" && event.how === "follower" ? event : []).at(-1);
  if (read) return [[t("got read index {index} from the leader", read), t("read index {index}", read)]];
  const ignored = own.flatMap((event) => event.kind === "CandidateIgnored" ? event : []).at(-1);
  if (ignored) return [[t("ignored {candidate} in term {term}", ignored), t("ignored {candidate}", ignored)]];
  const rejected = new Set(own.flatMap((event) => event.kind === "EntriesRejected" ? event.prev_log_index : []));
  const indices = [...rejected].join(", ");
  return indices
    ? [[t("rejected: no match at index {indices}", { indices }), t("no match at {indices}", { indices })]]
    : [];
}

/**
 * Describe the settings that a figure's step has changed, each with its latest value.
 * @param {Pick<ViewModel, "figure"|"steps"|"position">} vm
 */
export function describeChangedSettings(vm) {
  const changes = eventsOfStep(vm).flatMap((event) => event.kind === "SettingChanged" ? event : []);
  return [...new Map(changes.map(({ key, value }) => [key, value]))]
    .flatMap(([key, value]) => NOT_LISTED.includes(key) ? [] : SWITCHES[key]?.[value] ?? describeSetting(key, value));
}
