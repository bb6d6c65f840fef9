// The text of a server's tag: its role, and what else matters about it now.

/** @import { Server, Settings, State } from "../../types/state.js" */
/** @import { ViewModel } from "../../types/view.js" */
/** @import { Membership } from "../../raft/members.js" */
/** @import { Circle } from "../../raft/quorum.js" */
/** @import { Audience, Size } from "./sizes.js" */

import { changeInProgress, isRemoved, MANUAL_FAILOVER, membershipStatus } from "../../raft/members.js";
import { shortReach } from "../../raft/partitions.js";
import { election } from "../../raft/quorum.js";
import { isUnknown } from "../../raft/unknown.js";
import { ROLE_LABELS } from "../../raft/roles.js";
import { t } from "../../words/translate.js";
import { lasting } from "../../words/numbers.js";
import { describeHeard } from "../viewpoint/knowledge.js";
import { textWidth } from "./measure.js";
import { refusedBy } from "./refusals.js";

/** @typedef {{look: "fault"|"note"|"name", text: string}|{look: "tally", circles: Circle[]}} Line */

/** `lines` has the most important one first, because a small stage shows only some. @typedef {{role: string, lines: Line[]}} Tag */

/** @param {ViewModel} vm @returns {Audience} */
export const audienceOf = (vm) => vm.projector ? "projector" : isBeginner(vm) ? "beginner" : "normal";

/** Return whether the lesson has not introduced the lab's tools yet. @param {ViewModel} vm */
export const isBeginner = ({ shown }) => Boolean(shown && !shown.has("tools"));

/** Return whether the stage must not say who has a majority, because a lesson may be asking just that. @param {ViewModel} vm */
export const hidesMajority = (vm) => Boolean(vm.held || vm.awaitsAnswer);

/** Return the number of lines that a tag needs below the role. @param {ViewModel} vm */
export const linesNeeded = (vm) => isBeginner(vm) || vm.projector ? 1 : vm.full ? 3 : 2;

/** @param {"fault"|"note"|"name"} look @param {string|false|null|undefined} text @returns {Line[]} */
const line = (look, text) => text ? [{ look, text }] : [];

/** Describe a server's membership, unless it is an ordinary voter. @param {Membership} membership */
export const describeStanding = (membership) =>
  ({
    voter: "",
    learner: t("no vote"),
    joining: t("new only"),
    leaving: t("old only"),
    outside: t("not a member"),
  })[membership];

/** Describe a leadership transfer, a snapshot download or a lease. @param {Server} server @param {number} time_us */
function activityOf({ transfer, lease_until_us, receiving }, time_us) {
  if (transfer) return t("hands over to {id}", { id: transfer.target });
  if (receiving) return t("receives snapshot {index}", { index: receiving.index });
  if (lease_until_us === null || lease_until_us <= time_us) return null;
  // Round to tens of milliseconds, so that the text does not flicker.
  return t("lease {duration}", { duration: lasting(Math.max(1, Math.round((lease_until_us - time_us) / 1e4)) * 1e4) });
}

/** Describe clock drift, and a slow, hanging, full or lost disk. @param {Server} server @param {Settings} settings */
function hardwareFaults(server, settings) {
  const faults = [];
  if (!server.up && server.wiped) faults.push(t("lost its disk"));
  if (server.clock_rate_percent !== 100) {
    faults.push(t("clock ×{percent}", { percent: Number((server.clock_rate_percent / 100).toFixed(2)) }));
  }
  if (server.disk === "hangs") faults.push(t("disk hangs"));
  if (server.disk === "full") faults.push(t("disk full"));
  const [usual, own] = [settings.fsync, server.fsync_us];
  if (own && (own[0] !== usual[0] || own[1] !== usual[1])) {
    faults.push(t("disk {duration}", { duration: lasting(own[1]) }));
  }
  return faults.join(" ");
}

/** Describe a count of voters, in one group or in the old and the new one. @param {{present: number, voters: number}[]} counts */
export function describeCounts([first, second]) {
  const short = (/** @type {typeof first} */ { present, voters }) => `${present}/${voters}`;
  return second
    ? t("old {first}, new {second}", { first: short(first), second: short(second) })
    : t("{yes} of {voters}", { yes: first.present, voters: first.voters });
}

/** Return the tally of a candidate, or of a leader that has not committed anything in its term yet. @param {string} id @param {ViewModel} vm @param {State} state @returns {Line[]} */
function tallyLines(id, vm, state) {
  const server = state.servers[id];
  const isNew = server.role === "leader" && server.votes.granted.length > 1 && server.log.snapshot.term < server.term &&
    server.log.entries.some(({ index, term }) => term === server.term && index > server.commit_index) &&
    !server.log.entries.some(({ index, term }) => term === server.term && index <= server.commit_index);
  if (!server.up || isUnknown(server, "quorum") || !(isNew || server.role.endsWith("candidate"))) return [];
  const { circles } = election(state, id);
  const count = describeCounts(circles.map(({ yes, stands }) => ({ present: yes, voters: stands.size })));
  const text = circles.length > 1 || hidesMajority(vm)
    ? count
    : t("{count}, needs {needed}", { count, needed: circles[0].needed });
  return [{ look: "tally", circles }, ...line("note", !isNew && text)];
}

/** Describe how few voters a leader reaches or hears, if they are not enough. @param {string} id @param {State} state */
function describeReach(id, state) {
  const short = shortReach(state, id);
  const [quorum, joint] = state.servers[id].quorums;
  if (!short || !quorum || joint) return null;
  const present = quorum.voters.filter((voter) => short.ids.includes(voter)).length;
  const count = describeCounts([{ present, voters: quorum.voters.length }]);
  return short.lacks === "replies" ? t("hears {count}", { count }) : t("reaches {count}", { count });
}

/** Describe a server's vote in its term, or else whom it has refused. @param {string} id @param {Server} server @param {ViewModel} vm */
function describeVote(id, { voted_for, term }, vm) {
  if (voted_for) return t("voted for {who}", { who: voted_for });
  const refused = refusedBy(vm, id, term);
  return refused.length > 0 ? t("refused {who}", { who: refused.join(", ") }) : null;
}

/** Return the tag for beginners: the role, and a candidate's votes. @param {string} id @param {ViewModel} vm @param {State} state @returns {Tag} */
function beginnerTag(id, vm, state) {
  const server = state.servers[id];
  const isNamed = server.role === "candidate" && state.settings.variant.includes(MANUAL_FAILOVER);
  const role = !server.up ? t("Down") : isNamed ? t("Named to lead") : ROLE_LABELS[server.role];
  return { role, lines: server.role === "candidate" && !isNamed ? tallyLines(id, vm, state) : [] };
}

/** Return the tag of a server as another one sees it. @param {string} id @param {ViewModel} vm @param {State} state @returns {Tag} */
function imaginedTag(id, vm, state) {
  const heard = line("note", describeHeard(vm.heard?.[id], vm.time_us));
  const standing = line("note", describeStanding(membershipStatus(state, id)));
  return { role: state.servers[id].role === "leader" ? t("Leader") : "", lines: [...heard, ...standing] };
}

/** @param {string} id @param {ViewModel} vm @param {State} state @returns {Tag} */
export function tagOf(id, vm, state) {
  if (vm.viewpoint && vm.viewpoint !== id) return imaginedTag(id, vm, state);
  if (isBeginner(vm)) return beginnerTag(id, vm, state);
  const server = state.servers[id];
  const name = line("name", vm.names[id]);
  if (isUnknown(server, "role")) return { role: "?", lines: [...line("note", t("not in the log")), ...name] };
  if (server.role !== "leader" && !isUnknown(server, "members") && isRemoved(state, id)) {
    const stands = server.up && server.role !== "follower";
    const status = server.up ? line("note", t("still running")) : line("note", t("down"));
    return { role: t("Removed"), lines: [...stands ? line("fault", t("still asks for votes")) : status, ...name] };
  }
  const standing = membershipStatus(state, id);
  const change = changeInProgress(state, vm.origin);
  const isLeading = server.up && server.role === "leader";
  const tally = tallyLines(id, vm, state);
  // In the sandbox, a vote is news only until the election is decided.
  const vote = describeVote(id, server, vm);
  const showsVote = !isUnknown(server, "vote") && tally.length === 0 &&
    (vm.full || (vm.lesson !== null && server.term > 0) || (server.up && !server.leader_id && vote !== null));
  const progress = server.up
    ? t("commit {commit} · applied {applied}", { commit: server.commit_index, applied: server.last_applied })
    : server.durable_index
    ? t("on disk to index {index}", { index: server.durable_index })
    : t("nothing on disk");
  const membership = standing === "joining" || standing === "leaving"
    ? describeStanding(standing)
    : change?.added.includes(id)
    ? t("being added")
    : change?.removed.includes(id)
    ? t("being removed")
    : describeStanding(standing);
  return {
    role: !server.up ? t("Down") : standing === "learner" ? t("Learner") : ROLE_LABELS[server.role],
    lines: [
      ...line("fault", isLeading && !hidesMajority(vm) && !isUnknown(server, "quorum") && describeReach(id, state)),
      ...tally,
      ...line("note", membership),
      ...line("note", server.up && activityOf(server, vm.time_us)),
      ...line("fault", hardwareFaults(server, state.settings)),
      ...name,
      ...line("note", showsVote && !isLeading && (vote ?? t("has not voted"))),
      ...line("note", vm.full && !isUnknown(server, server.up ? "commit" : "log") && progress),
    ],
  };
}

/**
 * Return the width to reserve for a tag in any state, so that the servers do not move when their texts change.
 * @param {Size} size @param {ViewModel} vm
 */
export function widestTag({ fonts, lines }, vm) {
  const { pre_vote, variant = [] } = vm.state?.settings ?? {};
  const role = variant.includes(MANUAL_FAILOVER) ? t("Named to lead") : pre_vote ? t("Pre-candidate") : t("Candidate");
  const widths = [textWidth(role, fonts.role, 680)];
  if (lines > 0 && isBeginner(vm)) widths.push(textWidth(t("not heard from"), fonts.line, 560));
  else if (lines > 0) {
    const texts = [
      t("{count}, needs {needed}", { count: t("{yes} of {voters}", { yes: 4, voters: 8 }), needed: 5 }),
      t("old {first}, new {second}", { first: "4/4", second: "4/4" }),
      vm.full ? t("commit {commit} · applied {applied}", { commit: 99, applied: 99 }) : "",
      ...Object.values(vm.names),
    ];
    widths.push(...texts.map((text) => textWidth(text, fonts.line, 560)));
  }
  return Math.ceil(Math.max(...widths)) + 2;
}
