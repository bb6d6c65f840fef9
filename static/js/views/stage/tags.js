// The words beside a server: role and station, vote, progress.

/** @import { Server, Settings } from "../../state_types.js" */
/** @import { ViewModel } from "../../view_types.js" */
/** @import { Ring, Spot, Words } from "./layout.js" */
/** @import { Box, Widths } from "./tag_places.js" */

import { standingOf } from "../../raft/members.js";
import { onPhone } from "../../page/shell.js";
import { roles, server as short, stage as words } from "../../words/en.js";
import { textWidth } from "./measure.js";
import { boxOf, widthOf } from "./tag_places.js";

/** @typedef {{role: string, name: string, vote: string, progress: string}} Tag */

/** In tens of milliseconds, so that it does not flicker. @param {number} us */
const lease = (us) => Math.max(10_000, Math.round(us / 10_000) * 10_000);

/**
 * What a server does that matters more than its vote: it hands over, relies on a lease, receives a snapshot.
 * @param {Server} server
 * @param {number} time_us
 */
function underWay({ transfer, lease_until_us, receiving }, time_us) {
  if (transfer) return words.handsOver(transfer.target);
  if (receiving) return words.receives(receiving.index);
  return lease_until_us !== null && lease_until_us > time_us ? words.lease(lease(lease_until_us - time_us)) : null;
}

/** What is odd about the machine itself: a clock that runs wrong, a slow disk. @param {Server} server @param {Settings} settings */
function oddities(server, settings) {
  const odd = [];
  if (server.clock_rate_percent !== 100) odd.push(words.clock(server.clock_rate_percent));
  if (server.disk === "hangs") odd.push(words.diskHangs);
  if (server.disk === "full") odd.push(words.diskFull);
  const [usual, own] = [settings.fsync, server.fsync_us];
  if (own && (own[0] !== usual[0] || own[1] !== usual[1])) odd.push(words.disk(own[1]));
  return odd;
}

/**
 * A room reads few words: what is odd, else the vote without its term, which stands in the body.
 * @param {Server} server
 * @param {ReturnType<typeof standingOf>} standing
 * @param {string[]} odd
 * @returns {Tag}
 */
function inShort(server, standing, [odd]) {
  const role = server.up ? (standing === "learner" ? roles.learner : roles[server.role]) : roles.down;
  const vote = server.wiped ? words.empty : words.standingShort[standing] || odd || short.vote(server.voted_for);
  return { role, name: "", vote, progress: "" };
}

/** Whether beginners look on, who read less, in larger letters. @param {ViewModel} vm */
export const isPlain = ({ shown }) => shown !== null && shown !== undefined && !shown.has("tools");

/** So many servers have room for their roles on a phone. */
const FEW = 3;

/** The ring leaves room for so many letters of what a beginner's server keeps. */
const KEPT = 15;
/** A phone has one line: so many letters fit beside a role, and so many without one. */
const BESIDE_ROLE = 12;
const ON_PHONE = 20;
/** How wide a letter of a monospaced font is, as a part of its size. */
const MONO = 0.61;

/** All pairs if there is room for them, else the newest. @param {string[]} pairs @param {number} letters */
function fitted(pairs, letters) {
  const text = [pairs.join(", "), pairs.at(-1) ?? ""].find(({ length }) => length <= letters);
  return text ?? `${pairs.at(-1)?.slice(0, letters - 1)}…`;
}

/** Where a person names the leader, nobody is a candidate. */
const BY_HAND = "operator_failover";

/** For a beginner: what it is, and what it keeps. @param {Server} server @param {number} servers @param {Settings} settings @returns {Tag} */
function plainly(server, servers, { variant }) {
  const pairs = Object.entries(server.up ? server.kv : {}).map(([key, value]) => `${key} = ${value}`);
  const named = server.role === "candidate" && variant.includes(BY_HAND);
  const role = !server.up ? roles.down : named ? roles.named : roles[server.role];
  // where a phone has no room for the role, the shape tells it
  const line = servers > FEW ? fitted(pairs, ON_PHONE) : [role, fitted(pairs, BESIDE_ROLE)].filter(Boolean).join(", ");
  return { role: onPhone() ? line : role, name: "", vote: fitted(pairs, KEPT), progress: "" };
}

/**
 * @param {string} id
 * @param {ViewModel} vm
 * @param {Server} server
 * @returns {Tag}
 */
export function tagOf(id, vm, server) {
  const state = /** @type {NonNullable<ViewModel["state"]>} */ (vm.state);
  if (isPlain(vm)) return plainly(server, Object.keys(state.servers).length, state.settings);
  const odd = oddities(server, state.settings);
  // there is room for one of the two, and what is odd about a station says more than its name
  const name = odd.join(" ") || (vm.names[id] ?? "");
  const standing = standingOf(state, id);
  const vote = words.standing[standing] || (server.voted_for ? words.voted(server.voted_for, server.term) : words.noVote(server.term));
  if (vm.projector) return inShort(server, standing, odd);
  if (!server.up) {
    if (server.wiped) return { role: roles.down, name, vote: words.diskLost, progress: "" };
    return { role: roles.down, name, vote, progress: words.onDisk(server.durable_index) };
  }
  return {
    role: standing === "learner" ? roles.learner : roles[server.role],
    name,
    vote: underWay(server, vm.time_us) ?? vote,
    progress: words.progress(server.commit_index, server.last_applied),
  };
}

/**
 * The room to keep for the words of a server, whatever it becomes, so that the ring stays where it is.
 * @param {string} name
 * @param {Words} set
 * @param {ViewModel} vm
 * @returns {Widths}
 */
export function widestTag(name, set, vm) {
  // on a phone, longer words would be cut at the edge
  const longest = onPhone() && vm.state?.settings.pre_vote ? roles.pre_candidate : roles.candidate;
  const role = textWidth(longest, set.role, set.name ? 680 : 620);
  if (isPlain(vm)) {
    const first = onPhone() ? `${roles.leader}, x = 1, y = 2` : roles.named;
    return { role: Math.max(role, textWidth(first, set.role, 680)), name: 0, lines: [KEPT * MONO * set.line] };
  }
  const lines = vm.projector ? [words.disk(999_900)] : [words.receives(99), words.progress(99, 99)];
  return { role, name: name ? textWidth(name, set.name, 450) : 0, lines: lines.map((line) => textWidth(line, set.line)) };
}

/**
 * The box a tag takes, for the outline of a partition; null when there is no room for one.
 * @param {Tag} tag
 * @param {Spot} spot
 * @param {Ring} ring
 * @returns {Box|null}
 */
export function tagBox({ role, name, vote, progress }, spot, { words: set }) {
  const { form } = spot.tag;
  if (!form) return null;
  const lines = [vote, progress].map((text) => textWidth(text, set.line));
  const widths = { role: textWidth(role, set.role, set.name ? 680 : 620), name: name ? textWidth(name, set.name, 450) : 0, lines };
  return boxOf(spot, spot.tag, widthOf(form, widths), set);
}
