// The shapes of messages. One with words is a pill that points at its receiver, and any other is a dot. The colour shows the term, and
// replies are outlined.

/** @import { Message } from "../../generated/state.js" */
/** @import { Size } from "./sizes.js" */
/** @import { Way } from "./ways.js" */

import { svg } from "../../page/elements.js";
import { t, tc } from "../../words/translate.js";
import { textWidth } from "./measure.js";
import { isHeartbeat, isReply } from "./motion.js";

const DOT_RADIUS = 4;

/**
 * Return whether a reply is positive, or null for a request.
 * @param {Message} message
 */
export function answerOf(message) {
  if (!isReply(message)) return null;
  return message.vote_granted ?? message.success ?? message.installed ?? true;
}

/**
 * The kinds of request, for the drawings and their legends. `look` is the CSS class, and `words` an example of the text
 * on the ring. `answers` ends the classes of the replies.
 * @type {{type: string, look: string, words: string, answers: string[], says: string}[]}
 */
export const MESSAGE_KINDS = [
  ["RequestVote", "rv", t("Vote?"), t("RequestVote: a candidate asks for a vote")],
  ["AppendEntries", "ae", "x = 1", t("AppendEntries: the leader sends entries")],
  ["heartbeat", "hb", "", t("heartbeat: an AppendEntries without entries")],
  ["InstallSnapshot", "is", tc("message", "Snapshot"), t("InstallSnapshot: the leader sends its snapshot")],
  ["PreVote", "pv", t("Pre-vote?"), t("PreVote: a server asks whether it could win")],
  ["TimeoutNow", "tn", t("Your turn"), t("TimeoutNow: the leader hands over")],
  ["ReadIndex", "ri", t("Index?"), t("ReadIndex: a follower asks what is committed")],
  ["other", "other", "…", t("a message of another kind")],
].map(([type, look, words, says]) => {
  // A heartbeat gets the reply of any AppendEntries.
  return { type, look, words, says, answers: ["hb", "tn", "other"].includes(look) ? [] : ["ok", "no"] };
});

const LOOKS = new Map(MESSAGE_KINDS.map(({ type, look }) => [type, look]));

/**
 * Return the classes of a kind of request and of its replies.
 * @param {typeof MESSAGE_KINDS[number]} kind
 */
export const looksOf = ({ look, answers }) => [look, ...answers.map((answer) => `${look}-${answer}`)];

/** @param {Message} message */
export function classOf(message) {
  const look = LOOKS.get(isHeartbeat(message) ? "heartbeat" : message.type.replace(/Reply$/, "")) ?? "other";
  const answer = answerOf(message);
  return answer === null || look === "other" ? look : `${look}-${answer ? "ok" : "no"}`;
}

/**
 * Return the long and the short wording of a reply to InstallSnapshot. They say what the follower has or needs, and not
 * what it did: the reply is the same whether it installed the snapshot or was ahead of it, and whether it stored a
 * chunk or expected another.
 * @param {Message} reply
 */
export function snapshotReplyWordings(reply) {
  const { last_included_index: index, next_offset: offset } = reply;
  if (answerOf(reply)) {
    return index ? [t("I have up to {index}", { index }), t("Up to {index}", { index })] : [tc("message", "OK")];
  }
  return offset
    ? [t("Send from pair {pair}", { pair: offset + 1 }), t("Not yet")]
    : [t("Not installed"), tc("message", "No")];
}

/**
 * Describe a message, for its label and for screen readers.
 * @param {Message} message
 */
export function describeMessage(message) {
  const { type, entries = [], last_included_index: index, offset = 0, done } = message;
  // It is not known yet whether a request that waits has entries.
  if (type === "AppendEntries" && message.id < 0) return t("waiting for the disk");
  if (isHeartbeat(message)) return t("heartbeat");
  if (type === "InstallSnapshotReply") return snapshotReplyWordings(message)[0];
  if (type === "InstallSnapshot" && index !== undefined) {
    return done
      ? t("snapshot to index {index}, from pair {pair}, the last chunk", { index, pair: offset + 1 })
      : t("snapshot to index {index}, from pair {pair}", { index, pair: offset + 1 });
  }
  if (type === "AppendEntries") {
    const [first, n] = [entries[0].index, entries.length];
    return n === 1 ? t("sends index {first}", { first }) : t("sends {n} entries from index {first}", { n, first });
  }
  const yes = answerOf(message);
  return {
    PreVote: t("asks for a pre-vote"),
    PreVoteReply: yes ? t("pre-vote granted") : t("pre-vote refused"),
    RequestVote: t("asks for a vote"),
    RequestVoteReply: yes ? t("vote granted") : t("vote refused"),
    AppendEntriesReply: yes ? t("append accepted") : t("append rejected"),
    InstallSnapshot: t("sends its snapshot"),
    TimeoutNow: t("start an election now"),
    ReadIndex: t("asks for the read index"),
    ReadIndexReply: yes ? t("may answer the read") : t("isn't the leader"),
  }[type] ?? type;
}

/**
 * Return half the width and height of a message with a text, or of a dot for "".
 * @param {string} text
 * @param {Size} size
 */
export function halfSizeOf(text, { fonts: { label }, scale }) {
  if (!text) return { x: DOT_RADIUS * scale, y: DOT_RADIUS * scale };
  return { x: textWidth(text, label, 620) / 2 + 0.55 * label, y: 0.82 * label };
}

/**
 * Create the arrow in front of a pill, which shows the direction of travel in a still picture.
 * @param {{x: number, y: number}} half
 * @param {Way} way
 */
function tip({ x, y }, { ux, uy, degrees }) {
  const straight = x - y;
  const leavesSide = Math.abs(ux) * y <= Math.abs(uy) * straight;
  const edge = leavesSide ? y / Math.abs(uy) : straight * Math.abs(ux) + Math.sqrt(y ** 2 - (straight * uy) ** 2);
  const d = `M${edge},0h${1.15 * y}m${-0.4 * y},${-0.36 * y}l${0.4 * y},${0.36 * y}l${-0.4 * y},${0.36 * y}`;
  return svg("path", { class: "tip", d, transform: `rotate(${degrees.toFixed(1)})` });
}

/**
 * @param {string} text
 * @param {Way} way
 * @param {Size} size
 */
export function shapeParts(text, way, size) {
  const half = halfSizeOf(text, size);
  if (!text) return [svg("circle", { class: "shape", r: half.x })];
  return [
    tip(half, way),
    svg("rect", { class: "shape", x: -half.x, y: -half.y, width: 2 * half.x, height: 2 * half.y, rx: half.y }),
    svg("text", { class: "words", "aria-hidden": "true", y: 0.36 * size.fonts.label }, text),
  ];
}
