// A message opened up: its fields under the paper's names and, for AppendEntries, the consistency check in both logs.
// It needs no view model, so any page that loads inspector.css and logs.css can show it.

import { enumeration } from "../../words/punctuation.js";
import { t, tc } from "../../words/translate.js";
import { html, icon } from "../../page/html.js";
import { logCell } from "../../page/symbols.js";
import { drawLogRows } from "./log_rows.js";
import { ruleItem } from "./rule_item.js";

/**
 * @import { Entry, Log, Message } from "../../generated/state.js"
 * @import { Verdict } from "../../generated/frames.js"
 */

/** @typedef {Omit<Message, "id"|"sent_at_us"|"deliver_at_us"|"sent_at_position">} Fields */

/**
 * The fields of each type after `term`, in the order of Figures 2 and 13. Those after "+" are not in the paper's
 * figures.
 * @type {Record<string, string>}
 */
const FIELDS = {
  RequestVote: "candidateId lastLogIndex lastLogTerm + disrupts",
  RequestVoteReply: "voteGranted",
  PreVote: "candidateId lastLogIndex lastLogTerm",
  PreVoteReply: "voteGranted",
  AppendEntries: "leaderId prevLogIndex prevLogTerm entries leaderCommit + round",
  AppendEntriesReply: "success + prevLogIndex matchIndex conflictTerm conflictIndex round",
  InstallSnapshot: "leaderId lastIncludedIndex lastIncludedTerm offset data done + round",
  InstallSnapshotReply: "+ lastIncludedIndex nextOffset covered round",
  ReadIndex: "clientId serialNumber",
  ReadIndexReply: "clientId serialNumber readIndex success",
};

/** The fields that the simulator fills in when it draws a message of another implementation. */
const FILLED_IN = new Set(
  "leaderId candidateId disrupts round conflictTerm conflictIndex offset data done nextOffset covered".split(" "),
);

/**
 * Return whether another implementation's message has a field.
 * @param {Fields} message
 * @param {string} name
 */
function isSent({ type, success }, name) {
  if (type !== "AppendEntriesReply") return !FILLED_IN.has(name);
  return name === "matchIndex" ? Boolean(success) : name === "term" || name === "success";
}

/**
 * @param {number} first
 * @param {number} last
 */
const describeIndices = (first, last) =>
  first === last ? t("index {index}", { index: first }) : t("indices {first} to {last}", { first, last });

/** @param {Entry[]} entries */
const entriesText = (entries) =>
  entries.length === 0 ? t("none (a heartbeat)") : describeIndices(entries[0].index, entries[entries.length - 1].index);

/**
 * Format a field's value, or return null if the message lacks it, as one from an imported log may.
 * @param {Fields} message
 * @param {string} name
 */
function valueOf(message, name) {
  if (name === "leaderId" || name === "candidateId") return message.from;
  if (name === "entries") return message.entries ? entriesText(message.entries) : null;
  // `installed` is also true if the follower was ahead of the snapshot, and ignored it.
  if (name === "covered") return message.installed === undefined ? null : String(message.installed);
  if (name === "data") return message.pairs ? t("{keys:key|keys}", { keys: message.pairs.length }) : null;
  const value =
    /** @type {Record<string, unknown>} */ (message)[name.replace(/[A-Z]/g, (capital) => `_${capital.toLowerCase()}`)];
  return value === undefined ? null : String(value);
}

/**
 * Return a message's fields as pairs of name and value: those of the paper, and those that the simulator adds.
 * @param {Fields} message
 * @param {boolean} [isExternal] whether a student's program or an imported log sent it, which adds no fields
 * @returns {{paper: string[][], added: string[][]}}
 */
export function fieldsOf(message, isExternal = false) {
  const [paper, added = ""] = (FIELDS[message.type] ?? "").split("+");
  const pairs = (/** @type {string} */ names) =>
    names.split(" ").filter(Boolean).flatMap((name) => {
      const value = valueOf(message, name);
      return value === null || (isExternal && !isSent(message, name)) ? [] : [[name, value]];
    });
  return { paper: [...pairs("term"), ...pairs(paper)], added: pairs(added) };
}

/**
 * Return the term at an index, 0 if the snapshot covers it, or null if the log ends before it.
 * @param {Log} log
 * @param {number} index
 */
function termIn({ snapshot, entries }, index) {
  if (index <= snapshot.index) return index === snapshot.index ? snapshot.term : 0;
  return entries.find((entry) => entry.index === index)?.term ?? null;
}

/**
 * @param {Log} log
 * @param {number} marked
 * @returns {(index: number) => unknown}
 */
const cellsOf = (log, marked) => (index) => {
  const term = termIn(log, index);
  const mark = index === marked ? " lastc" : "";
  if (term === null) return mark ? logCell(0, `missing${mark}`) : null;
  return logCell(term, `${term === 0 ? "gone" : "stored"}${mark}`);
};

/**
 * State what the receiver has at prevLogIndex.
 * @param {string} id
 * @param {Log} log
 * @param {number} index
 * @param {number} wanted
 */
function caption(id, log, index, wanted) {
  if (index === 0) return t("prevLogIndex is 0, so no earlier entry has to match.");
  const term = termIn(log, index);
  const has = term === null
    ? t("{id} has no entry there: its last index is {last}.", {
      id,
      last: log.entries.at(-1)?.index ?? log.snapshot.index,
    })
    : term === 0
    ? t("{id}'s snapshot covers that index.", { id })
    : t("{id} has an entry from term {term} there.", { id, term });
  return t("Outlined: prevLogIndex {index}, with prevLogTerm {term}. {has}", { index, term: wanted, has });
}

/**
 * Draw the request between both logs, with prevLogIndex outlined.
 * @param {Fields} message
 * @param {Log} sender
 * @param {Log} receiver
 */
function drawLogs({ from, to, prev_log_index: index, prev_log_term: term, entries }, sender, receiver) {
  if (index === undefined || term === undefined || !entries) return null;
  const carried = (/** @type {number} */ at) => {
    if (at === index) return logCell(term, "missing lastc");
    const entry = entries.find((each) => each.index === at);
    return entry ? logCell(entry.term, "stored") : null;
  };
  const rows = [
    { server: from, does: tc("message row", "sender"), cell: cellsOf(sender, index) },
    { server: "", does: tc("message row", "message"), cell: carried },
    { server: to, does: tc("message row", "receiver"), cell: cellsOf(receiver, index) },
  ];
  return drawLogRows(Math.max(1, index - 1), rows, caption(to, receiver, index, term));
}

/**
 * @param {string} receiver
 * @param {Verdict} check
 */
function drawCheck(receiver, check) {
  const says = check.holds
    ? t("If it arrived now, {id} would accept it.", { id: receiver })
    : t("If it arrived now, {id} would refuse it.", { id: receiver });
  return html`
    <div class="msgcheck">
      <p class="${check.holds ? "pass" : "fail"}">${icon(check.holds ? "check" : "cross")}${says}</p>
      <ol class="rules">${check.clauses.map((clause) => ruleItem(clause, check))}</ol>
    </div>
  `;
}

/**
 * Draw a message.
 * @param {Fields} message
 * @param {Log} sender the sender's log
 * @param {Log} receiver the receiver's log before the message arrives
 * @param {Verdict|null} [check] the engine's verdict of `accepts_entries`, to show whether an AppendEntries would be
 *   accepted
 * @param {boolean} [isExternal] as in `fieldsOf`
 */
export function drawMessage(message, sender, receiver, check = null, isExternal = false) {
  const { paper, added } = fieldsOf(message, isExternal);
  const { type, from, to } = message;
  const rows = paper.map(([name, value]) =>
    html`
      <div>
        <dt>${name}</dt>
        <dd class="num">${value}</dd>
      </div>
    `
  );
  const fields = enumeration(added.map((pair) => pair.join(" ")));
  return html`
    <section class="msgcard" aria-label="${t("{type} from {from} to {to}", { type, from, to })}">
      <dl>${rows}</dl>
      ${type === "AppendEntries" && drawLogs(message, sender, receiver)}
      ${check && drawCheck(to, check)}
      ${fields && html`<p class="faint added">${t("Additional fields: {fields}", { fields })}</p>`}
    </section>
  `;
}
