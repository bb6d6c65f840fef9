// The columns of configurations in the table of logs: who uses each one, who votes in it, and who has been counted.
// The engine supplies each server's voters and quorum sizes (`raft_core/trace/quorums.py`).

/** @import { Circle, Question } from "../../raft/quorum.js" */
/** @import { Configuration, Entry, Server, State } from "../../generated/state.js" */
/** @import { ViewModel } from "../../types/view.js" */

import { committedIn } from "../../raft/committed.js";
import { changeInProgress, hasOneMajority, informedOf, MANUAL_FAILOVER } from "../../raft/members.js";
import { election, holding } from "../../raft/quorum.js";
import { isRemoved, statusOf } from "../../raft/status.js";
import { isUnknown } from "../../raft/unknown.js";
import { hidesAnswer, hidesCounts, isAsking, usesPlainWords } from "../../state/view_model.js";
import { list } from "../../words/punctuation.js";
import { t, tc } from "../../words/translate.js";
import { tallyAt } from "../stage/meter_model.js";
import { subjectsOf } from "../stage/subjects.js";
import { describeChange } from "./captions.js";
import { lastIndex } from "./model.js";

/**
 * A server's mark in a column. `voter` is for a column in which nobody is counting.
 * @typedef {"counted"|"refused"|"waiting"|"voter"|"learner"} Mark
 */

/**
 * The voters of which a decision needs a majority.
 * @typedef {object} VoterGroup
 * @property {string} label "old" or "new" in a joint configuration, and otherwise ""
 * @property {Record<string, Mark>} marks
 * @property {string} count such as "2 of 5"
 * @property {string} verdict such as "1 short", or ""
 * @property {"enough"|"short"|"open"} outcome
 */

/**
 * @typedef {object} VoterColumn
 * @property {string} name the text of the configuration's entry in the logs, such as "C-new"
 * @property {{index: number, term: number}|null} entry null for a configuration that has no known entry
 * @property {string[]} users the servers that use it, or none if there is no need to say so
 * @property {string} owner the leader or candidate that counts, or else one of the users
 * @property {number} term the owner's term
 * @property {VoterGroup[]} groups one, or the old and the new voters
 * @property {boolean} replacesMeter whether the owner has no meter on the ring
 */

/**
 * @typedef {object} VoterTable
 * @property {VoterColumn[]} columns the oldest configuration first
 * @property {{term: number, text: string}[]} headings what each leader or candidate is counting
 * @property {string[]} notes which voters are out of reach
 */

/** More groups would leave a phone no room for entries. */
const MAX_GROUPS = 5;

/** @type {VoterTable} */
export const NO_VOTERS = { columns: [], headings: [], notes: [] };

/** @param {Configuration} configuration */
const keyOf = ({ voters, outgoing_voters, learners }) => [voters, outgoing_voters, learners].join(" ");

/** @param {Server} server */
const isCounting = ({ up, role }) => up && role !== "follower";

/** @param {Server} server */
const knowsVoters = (server) => !isUnknown(server, "members") && server.quorums.some(({ voters }) => voters.length > 0);

/** @param {Question} tally */
const isEnough = ({ circles }) => circles.every(({ yes, needed }) => yes >= needed);

/**
 * Return the name and the entry of a server's configuration. The committed entries stand in for those in its snapshot.
 * @param {Server} server
 * @param {State} state
 * @returns {Pick<VoterColumn, "name"|"entry">}
 */
function originOf({ log, configuration }, state) {
  const committed = committedIn(state);
  const compacted = committed?.entries.filter(({ index }) => index <= log.snapshot.index) ?? [];
  const changes = [...compacted, ...log.entries].filter(({ kind }) => kind === "configuration");
  const dataOf = (/** @type {Entry} */ { data }) => /** @type {Configuration} */ (data);
  const at = changes.findLastIndex((entry) => keyOf(dataOf(entry)) === keyOf(configuration));
  if (at < 0) {
    const isInitial = log.snapshot.index === 0 || committed?.base === 0;
    return { name: isInitial ? tc("column", "Initial") : tc("column", "Earlier"), entry: null };
  }
  const before = at > 0 ? dataOf(changes[at - 1]) : committed?.configuration ?? null;
  const { index, term } = changes[at];
  return { name: describeChange(before, configuration).text, entry: { index, term } };
}

/**
 * Return one server for each configuration that is in use, the most important first.
 * @param {ViewModel} vm
 * @param {State} state
 */
function ownersOf(vm, state) {
  const [{ viewpoint, targets = [] }, { servers }] = [vm, state];
  const ids = viewpoint ? [viewpoint] : Object.keys(servers);
  const isLeader = (/** @type {string} */ id) => servers[id].role === "leader";
  const isPointedAt = (/** @type {string} */ id) => targets.includes(`${id}.meter`);
  const rank = (/** @type {string} */ id) => 2 * Number(isPointedAt(id)) + Number(isLeader(id));
  const counters = ids.filter((id) => isCounting(servers[id]))
    .sort((one, two) => rank(two) - rank(one) || servers[two].term - servers[one].term);
  // A removed server is never told, so it keeps asking for votes under an outdated configuration.
  const isMember = (/** @type {string} */ id) => rank(id) > 0 || !isRemoved(state, id);
  const main = counters.find(isMember) ?? informedOf(state, ids);
  // A question may be about what a removed server still believes.
  const others = [...counters, ...ids.filter((id) => servers[id].up)].filter((id) => isMember(id) || !isAsking(vm));
  const keys = (/** @type {string} */ id) => keyOf(servers[id].configuration);
  return [main, ...others].filter((id) => knowsVoters(servers[id]))
    .filter((id, at, all) => all.map(keys).indexOf(keys(id)) === at);
}

/**
 * Return what a server is counting. Unlike a meter, a column keeps a leader's last count after it is decided.
 * @param {string} id
 * @param {ViewModel} vm
 * @param {State} state
 */
function tallyOf(id, vm, state) {
  const server = state.servers[id];
  const tally = tallyAt(id, vm, state);
  if (tally || !server.up || server.role !== "leader" || hidesAnswer(vm) || vm.awaitsAnswer) return tally;
  if (isUnknown(server, "log") || isUnknown(server, "quorum")) return null;
  return lastIndex(server) > 0 ? holding(state, id, lastIndex(server)) : election(state, id);
}

/**
 * Return each server's mark. A voter that is down or cut off is merely waited for, because the owner knows no more.
 * @param {Server} owner
 * @param {number} at the place of the group among the owner's quorums
 * @param {Question|null} tally
 * @returns {Record<string, Mark>}
 */
function marksOf({ configuration, quorums }, at, tally) {
  const markOf = (/** @type {string} */ id) => {
    const stand = tally?.circles[at].stands.get(id);
    return !stand ? "voter" : stand === "yes" ? "counted" : stand === "no" ? "refused" : "waiting";
  };
  return Object.fromEntries([
    ...configuration.learners.map((id) => [id, "learner"]),
    ...quorums[at].voters.map((id) => [id, markOf(id)]),
  ]);
}

/**
 * Say whether a group's count is enough. A count that did not or cannot settle the matter gets no verdict.
 * @param {Question} tally
 * @param {Circle} circle
 * @returns {Pick<VoterGroup, "verdict"|"outcome">}
 */
function verdictOf(tally, { yes, needed }) {
  if (tally.blocked) return { verdict: isEnough(tally) ? t("old term") : "", outcome: "open" };
  if (isEnough(tally) !== tally.decided) return { verdict: "", outcome: "open" };
  if (yes >= needed) return { verdict: tc("column", "enough"), outcome: "enough" };
  return { verdict: t("{missing} short", { missing: needed - yes }), outcome: "short" };
}

/**
 * @param {Server} owner
 * @param {number} at
 * @param {Question|null} tally
 * @param {ViewModel} vm
 * @returns {Pick<VoterGroup, "count"|"verdict"|"outcome">}
 */
function footOf(owner, at, tally, vm) {
  const { voters, needed } = owner.quorums[at];
  if (!tally) {
    const count = t("{count:voter|voters}", { count: voters.length });
    return { count, verdict: hidesCounts(vm) ? "" : t("needs {needed}", { needed }), outcome: "open" };
  }
  const count = t("{yes} of {voters}", { yes: tally.circles[at].yes, voters: voters.length });
  if (hidesCounts(vm) || usesPlainWords(vm)) return { count, verdict: "", outcome: "open" };
  return { count, ...verdictOf(tally, tally.circles[at]) };
}

/**
 * @param {Question} tally
 * @param {boolean} hasRival whether another server counts too, which may have another entry at the same index
 */
const headingOf = ({ kind, asker: id, index }, hasRival) =>
  ({
    vote: t("Votes counted by {id}", { id }),
    prevote: t("Pre-votes counted by {id}", { id }),
    index: hasRival
      ? t("Copies of {id}'s entry {index} counted by {id}", { id, index })
      : t("Copies of entry {index} counted by {id}", { id, index }),
    read: t("Replies for a read counted by {id}", { id }),
  })[kind];

/**
 * Name the running voters that a leader or candidate cannot reach, if it lacks a majority. The rows say who is down.
 * @param {string} id
 * @param {State} state
 */
function describeObstacle(id, state) {
  const missing = statusOf(state).unreached[id];
  if (!missing) return [];
  const values = { id, ids: list(missing) };
  const isHeard = state.links.some(({ from, to, up }) => up && from === id && missing.includes(to));
  return [isHeard ? t("{id} isn't getting replies from {ids}.", values) : t("{id} can't reach {ids}.", values)];
}

/**
 * @param {{owner: string, tally: Question|null}} counter
 * @param {boolean} hasRival whether other configurations have columns too
 * @param {ViewModel} vm
 * @param {State} state
 * @returns {VoterColumn}
 */
function columnOf({ owner, tally }, hasRival, vm, state) {
  const server = state.servers[owner];
  const { name, entry } = originOf(server, state);
  const usesIt = (/** @type {string} */ id) =>
    knowsVoters(state.servers[id]) && keyOf(state.servers[id].configuration) === keyOf(server.configuration);
  const labels = server.quorums.length > 1 ? [tc("voters", "old"), tc("voters", "new")] : [""];
  return {
    name: entry || hasRival ? name : tc("column", "Voters"),
    entry,
    users: hasRival && !isAsking(vm) ? Object.keys(state.servers).filter(usesIt) : [],
    owner,
    term: server.term,
    groups: labels.map((label, at) => ({ label, marks: marksOf(server, at, tally), ...footOf(server, at, tally, vm) })),
    replacesMeter: !hasOneMajority(state, owner),
  };
}

/**
 * Return whether the table has columns. It has none while all servers use one committed configuration without learners,
 * unless the members are a subject. A lesson also leaves out the configuration of a removed server.
 * @param {string[]} owners
 * @param {ViewModel} vm
 * @param {State} state
 */
function needsColumns(owners, vm, state) {
  if (state.settings.variant.includes(MANUAL_FAILOVER)) return false;
  if (changeInProgress(state) || subjectsOf(vm)?.includes("members") || (owners.length > 1 && !vm.lesson)) return true;
  return owners.some((id) => !hasOneMajority(state, id) || state.servers[id].configuration.learners.length > 0);
}

/**
 * Return a column for each configuration that a running server uses.
 * @param {ViewModel} vm
 * @param {State} state
 * @returns {VoterTable}
 */
export function voterTable(vm, state) {
  const owners = ownersOf(vm, state);
  if (!needsColumns(owners, vm, state)) return NO_VOTERS;
  const groupsUpTo = (/** @type {number} */ at) => owners.slice(0, at + 1).flatMap((id) => state.servers[id].quorums);
  const shown = owners.filter((_, at) => groupsUpTo(at).length <= MAX_GROUPS)
    .map((owner) => ({ owner, tally: tallyOf(owner, vm, state) }))
    // Many questions ask which of two configurations counts.
    .filter(({ tally }) => tally || groupsUpTo(owners.length).length === 1 || !isAsking(vm));
  const columns = shown.map((counter) => columnOf(counter, owners.length > 1, vm, state))
    .sort(({ entry: one }, { entry: two }) =>
      (one?.index ?? 0) - (two?.index ?? 0) || (one?.term ?? 0) - (two?.term ?? 0)
    );
  const tallies = columns.flatMap(({ owner }) => shown.find((counter) => counter.owner === owner)?.tally ?? []);
  const headings = tallies.map((tally) => ({
    term: state.servers[tally.asker].term,
    text: headingOf(tally, tallies.length > 1),
  }));
  const showsObstacles = columns.length > 1 && !isAsking(vm) && !hidesCounts(vm) && !vm.recorded?.imported;
  const notes = showsObstacles ? columns.flatMap(({ owner }) => describeObstacle(owner, state)) : [];
  return { columns, headings, notes };
}
