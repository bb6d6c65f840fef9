// Describes the messages and timers that explain a server's state in a figure. They are over by the time of
// the figure, so a server's label reports them if the figure names it.

/** @import { Event, State, Step } from "../../generated/state.js" */
/** @import { ViewModel } from "../../types/view.js" */

import { ONE_BY_ONE } from "../../raft/whiteboard.js";
import { seconds } from "../../words/numbers.js";
import { enumeration } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { entryAt, shortText } from "../logs/model.js";
import { stepsOfFigure, targetsOf } from "./contents.js";

const MAX_HINTS = 2;

/**
 * A server's event, with the step in which it happened.
 * @typedef {Event & {step: Step}} OwnEvent
 * @typedef {Pick<ViewModel, "figure"|"steps"|"position"|"stateAt">} Run
 */

/**
 * @template {Event["kind"]} K
 * @param {OwnEvent[]} events
 * @param {K} kind
 */
const ofKind = (
  events,
  kind,
) => /** @type {(Extract<Event, {kind: K}> & {step: Step})[]} */ (events.filter((event) => event.kind === kind));

/**
 * Describe the leaderCommit that has set a follower's commitIndex.
 * @param {OwnEvent[]} events
 * @param {State["servers"][string]} server
 */
function describeCommit(events, { role, leader_id: leader, commit_index: index }) {
  if (role !== "follower" || !leader || !ofKind(events, "CommitAdvanced").some((each) => each.new === index)) return [];
  return [[t("{leader} sent leaderCommit {index}", { leader, index }), `leaderCommit ${index}`]];
}

/**
 * Describe a server's election timer at its latest election or vote.
 * @param {string} id
 * @param {OwnEvent[]} events
 * @param {Run} vm
 */
function describeTimer(id, events, vm) {
  const event = events.findLast(({ kind }) => kind === "ElectionStarted" || kind === "VoteGranted");
  if (!event) return [];
  const { cause, position, time_us } = event.step;
  if (cause.message?.type === "TimeoutNow") {
    return [[t("{from} said: start an election now", cause.message), t("told by {from} to start", cause.message)]];
  }
  const timer = vm.stateAt?.(position - 1)?.servers[id]?.timer;
  if (event.kind === "ElectionStarted") {
    const waited = cause.kind === "timer" && timer && seconds(time_us - timer.armed_at_us, 1);
    return [[...waited ? [t("timed out after {seconds} s", { seconds: waited })] : [], t("timed out")]];
  }
  if (timer?.kind !== "election" || timer.fires_at_us === null) return [];
  const left = { seconds: seconds(timer.fires_at_us - time_us, 1) };
  return [[t("its timer had {seconds} s left", left), t("{seconds} s were left", left)]];
}

/**
 * Describe what a follower's latest rejections have told the leader about its log.
 * @param {string} id
 * @param {Step[]} steps
 */
function describeHints(id, steps) {
  // Skip the replies from before the disk was wiped, because they describe the old log.
  const wiped = steps.findLastIndex(({ events }) =>
    events.some((one) => one.kind === "DiskWiped" && one.server === id)
  );
  const hints = steps.slice(wiped + 1).flatMap(({ delta }) => delta.messages?.add ?? [])
    .filter(({ type, from, success }) => type === "AppendEntriesReply" && from === id && !success)
    .map(({ conflict_term: term = 0, conflict_index: index = 1 }) =>
      term
        ? [
          t("replied: term {term} from index {index}", { term, index }),
          t("term {term} from {index}", { term, index }),
        ]
        : [
          t("replied: my log ends at {index}", { index: index - 1 }),
          t("log ends at {index}", { index: index - 1 }),
        ]
    );
  return [...new Map(hints.map((wordings) => [wordings[0], wordings])).values()].slice(-MAX_HINTS);
}

/**
 * Describe the entries that a server has rejected.
 * @param {string} id
 * @param {OwnEvent[]} events
 * @param {Step[]} steps
 * @param {State} state
 */
function describeRejections(id, events, steps, { settings }) {
  const rejections = ofKind(events, "EntriesRejected");
  const outdated = rejections.findLast(({ detail }) => detail?.key === "objections.old_term")?.step.cause.message;
  if (outdated) return [[t("refused {from}'s entries from term {term}", outdated), t("refused term {term}", outdated)]];
  if (rejections.length === 0) return [];
  const hints = settings.variant.includes(ONE_BY_ONE) ? [] : describeHints(id, steps);
  const indices = enumeration([...new Set(rejections.map((each) => String(each.prev_log_index)))]);
  return hints.length > 0
    ? hints
    : [[t("rejected: no match at index {indices}", { indices }), t("no match at {indices}", { indices })]];
}

/**
 * Describe the entries that a server has received.
 * @param {OwnEvent[]} events
 * @param {State["servers"][string]} server
 */
function describeEntries(events, server) {
  const received = ofKind(events, "EntriesAppended").filter(({ step }) => step.cause.message?.type === "AppendEntries");
  const from = received.at(-1)?.step.cause.message?.from;
  const own = received.filter(({ step }) => step.cause.message?.from === from);
  if (!from) return [];
  const [first, last] = [Math.min(...own.map((each) => each.first_index)), own[own.length - 1].last_index];
  const entry = first === last && entryAt(server, last);
  const command = entry && shortText(entry);
  const values = { from, entries: command || [...new Set([first, last])].join("–") };
  const short = [t("got {entries} from {from}", values), t("got {entries}", values)];
  return [
    command ? short : [t("got entries {entries} from {from}", values), t("got entries {entries}", values), short[1]],
  ];
}

/**
 * Describe a leader's own decision to step down or to end a transfer.
 * @param {OwnEvent[]} events
 */
function describeGivingUp(events) {
  const last = events.findLast(({ kind }) => ["SteppedDown", "TransferEnded", "BecameLeader"].includes(kind));
  if (last?.kind === "SteppedDown" && last.said?.key === "because.no_quorum_heard") {
    return [[t("stepped down: heard no majority"), t("heard no majority")]];
  }
  return last?.kind === "TransferEnded" && last.said?.key === "because.transfer_timed_out"
    ? [[t("gave up handing over to {target}", last), t("gave up on {target}", last)]]
    : [];
}

/**
 * Describe the message that explains a server's state best.
 * @param {string} id
 * @param {OwnEvent[]} events
 * @param {Step[]} steps
 * @param {State} state
 */
function describeMessage(id, events, steps, state) {
  const read = ofKind(events, "ReadServed").findLast(({ how }) => how === "follower");
  if (read) return [[t("got read index {index} from the leader", read), t("read index {index}", read)]];
  const ignored = ofKind(events, "CandidateIgnored").at(-1);
  if (ignored) return [[t("ignored {candidate} in term {term}", ignored), t("ignored {candidate}", ignored)]];
  return describeRejections(id, events, steps, state);
}

/**
 * Describe the causes of a server's state, if the figure names the server or its parts. Each text has its
 * wordings, the longest first.
 * @param {string} id
 * @param {Run} vm
 * @param {State} state
 * @returns {string[][]}
 */
export function describeCauses(id, vm, state) {
  const parts = (vm.figure ? targetsOf(vm.figure) : []).filter((target) => target.split(".")[0] === id);
  if (parts.length === 0 || !state.servers[id].up) return [];
  const steps = stepsOfFigure(vm);
  const events = steps.flatMap((step) =>
    step.events.flatMap((event) => "server" in event && event.server === id ? { ...event, step } : [])
  );
  const names = (/** @type {string} */ part) => parts.includes(`${id}.${part}`);
  return [
    ...describeGivingUp(events),
    ...names("timer") ? describeTimer(id, events, vm) : [],
    ...names("received") ? describeEntries(events, state.servers[id]) : [],
    ...names("commit") ? describeCommit(events, state.servers[id]) : [],
    ...names("label") ? describeMessage(id, events, steps, state) : [],
  ];
}
