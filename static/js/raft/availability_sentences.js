// The steady line under the headline, which says whether writes can commit, and why not.

/** @import { Availability, Quorum, State } from "../generated/state.js" */

import { list } from "../words/punctuation.js";
import { t } from "../words/translate.js";
import { leadersOf, MANUAL_FAILOVER, rivalConfigurations } from "./members.js";
import { quorumsOf } from "./quorum.js";
import { describeQuorums } from "./quorum_sentences.js";
import { isWorking, shortReach, statusOf } from "./status.js";
import { isUnknown } from "./unknown.js";

/**
 * Give a number of each quorum's voters, such as "4 of 5".
 * @param {Quorum[]} quorums
 * @param {(quorum: Quorum) => number} count
 */
function outOfVoters(quorums, count) {
  const [first, second] = quorums.map((one) => t("{yes} of {voters}", { yes: count(one), voters: one.voters.length }));
  return second ? t("{first} old and {second} new voters", { first, second }) : first;
}

/**
 * Say how many of the voters some servers are.
 * @param {Quorum[]} quorums
 * @param {string[]} ids
 */
const share = (quorums, ids) => outOfVoters(quorums, ({ voters }) => voters.filter((id) => ids.includes(id)).length);

/** @param {Quorum[]} quorums */
function needed([first, second]) {
  return second
    ? t("{first} old and {second} new", { first: first.needed, second: second.needed })
    : String(first.needed);
}

/**
 * Give the number of voters that some servers are, and the number needed. In a joint configuration, leave out the old
 * or the new voters if there are enough of them.
 * @param {Quorum[]} quorums
 * @param {string[]} ids
 */
function shortfall(quorums, ids) {
  const present = (/** @type {Quorum} */ { voters }) => voters.filter((id) => ids.includes(id)).length;
  const short = quorums.filter((one) => present(one) < one.needed);
  const isOne = short.length === 1 && present(short[0]) === 1;
  if (quorums.length === 1 || short.length !== 1) return { isOne, share: share(quorums, ids), needed: needed(quorums) };
  const count = share(short, ids);
  const named = short[0] === quorums[0] ? t("{count} old voters", { count }) : t("{count} new voters", { count });
  return { isOne, share: named, needed: needed(short) };
}

/**
 * @param {State} state
 * @param {Availability} availability
 */
function describeStuck(state, { informed, obstacle, may_have_leader }) {
  const [{ servers }, { working }] = [state, statusOf(state)];
  const [up, { quorums }] = [Object.keys(servers).filter((id) => servers[id].up), servers[informed]];
  if (up.length === 0) return t("Every server is down.");
  const { isOne, ...few } = shortfall(quorums, obstacle === "down" ? up : working);
  const majority = { share: outOfVoters(quorums, (one) => one.needed) };
  const sizes = new Set(up.map((id) => servers[id].configuration.voters.length).filter(Boolean));
  const reason = {
    down: isOne
      ? t("Only {share} is up, and a majority is {needed}.", few)
      : t("Only {share} are up, and a majority is {needed}.", few),
    disks: t("Only {share} can store entries, and a majority is {needed}.", few),
    links: working.length < up.length
      ? t("No server can reach {share} that can store entries.", majority)
      : sizes.size > 1 && quorums.length === 1
      ? t("No server can reach a majority of its own voters.")
      : t("No server can reach a majority ({share}).", majority),
    logs: t("No server that can reach a majority can get enough votes."),
  }[obstacle ?? "links"];
  return `${reason} ${may_have_leader ? t("No write can commit.") : t("No leader can be elected.")}`;
}

/**
 * Say what is certain if the verdict is not.
 * @param {State} state
 * @param {Availability} availability
 */
function describeFacts(state, { informed: id, group, has_quorum, rivals }) {
  const { role, up, quorums, transfer } = state.servers[id];
  if (!up || role !== "leader") {
    if (state.settings.variant.includes(MANUAL_FAILOVER)) return t("There is no leader until someone appoints one.");
    const running = Object.keys(state.servers).filter((one) => state.servers[one].up);
    return t("There is no leader. Servers up: {share}. Votes needed: {needed}.", {
      share: share(quorums, running),
      needed: needed(quorums),
    });
  }
  const short = shortReach(state, id);
  const values = { id, share: share(quorums, short?.ids ?? group), needed: needed(quorums) };
  if (short?.lacks === "replies") {
    return t("{id} is leader but hears from only {share} and needs {needed}.", values);
  }
  if (short) return t("{id} is the leader but reaches only {share} and needs {needed}.", values);
  if (!isWorking(state, id)) return t("{id} is the leader but can't store entries right now.", values);
  if (!has_quorum) return t("{id} is the leader, but only {share} can store its entries. It needs {needed}.", values);
  if (transfer) {
    return t("{id} is the leader but isn't taking writes while it hands over to {to}.", { id, to: transfer.target });
  }
  const { term } = state.servers[id];
  const later = group.filter((one) => state.servers[one].term > term);
  if (later.length > 0) {
    return t("{id} still leads term {term}, but {ids} moved on to a later term.", { id, term, ids: list(later) });
  }
  const sentence = t("{id} is the leader. It reaches {share} and needs {needed}.", values);
  return rivals.length > 0 ? `${sentence} ${t("{ids} may force it to step down.", { ids: list(rivals) })}` : sentence;
}

/**
 * @param {State} state
 * @param {Availability} availability
 */
function describeVerdict(state, availability) {
  const { verdict, informed: id, group } = availability;
  const { quorums } = state.servers[id];
  const values = { id, share: share(quorums, group), needed: needed(quorums) };
  if (verdict === "commits") return t("Writes can commit: {id} reaches {share} and needs {needed}.", values);
  if (verdict === "elects") {
    return t("Writes are waiting for an election: {share} can vote, and a leader needs {needed}.", values);
  }
  return verdict === "stuck" ? describeStuck(state, availability) : describeFacts(state, availability);
}

/**
 * Name the leaders that have a successor or no majority.
 * @param {State} state
 * @param {Availability} availability
 */
function describeOtherLeaders(state, { verdict, informed }) {
  const others = leadersOf(state).map(([id]) => id).filter((id) => verdict === "elects" || id !== informed);
  if (others.length > 1) return t("{ids} each still think they're the leader.", { ids: list(others) });
  if (others.length === 0) return "";
  const [id, { role, term }] = [others[0], state.servers[informed]];
  return id !== informed && role === "leader" && state.servers[id].term === term
    ? t("{id} also leads term {term}.", { id, term })
    : t("{id} still thinks it's the leader.", { id });
}

/**
 * Describe the quorum of an imported log, which does not show which servers are down or cut off.
 * @param {State} state
 */
export function describeImported(state) {
  const isListed = !Object.values(state.servers).some((one) => isUnknown(one, "members"));
  return isListed ? describeQuorums(quorumsOf(state)) : t("The log doesn't list the members");
}

/**
 * Describe whether the cluster can commit writes.
 * @param {State} state
 * @returns {{says: string, brief: string, verdict: Availability["verdict"]}} `brief` is for little space
 */
export function describeAvailability(state) {
  const { availability } = statusOf(state);
  if (!availability || state.servers[availability.informed].quorums.length === 0) {
    return { says: "", brief: "", verdict: "unknown" };
  }
  const disagreement = rivalConfigurations(state).length > 0 ? t("The servers disagree about the membership.") : "";
  const parts = [describeVerdict(state, availability), disagreement || describeOtherLeaders(state, availability)];
  const brief = {
    commits: t("Writes can commit."),
    elects: t("Writes are waiting for an election."),
    stuck: t("No write can commit."),
    unknown: parts[0],
  }[availability.verdict];
  return { says: parts.join(" ").trim(), brief, verdict: availability.verdict };
}
