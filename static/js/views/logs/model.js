// The data of the log matrix, derived from the cluster state.

import { FULL_COMMANDS, SHORT_COMMANDS, SPOKEN_COMMANDS } from "../../raft/commands.js";
import { clauses } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { committedEntry, committedIn } from "../../raft/committed.js";
import { keptEntries } from "../../state/store.js";
import { termClass } from "../../page/term_hues.js";

/**
 * @import { Configuration, Command, Entry, Server, State, Step } from "../../generated/state.js"
 */

/**
 * The columns of the matrix: one per index from `base + 1`. Entries that every server has compacted share a single
 * column before them.
 * @typedef {object} Columns
 * @property {number} base
 * @property {number} last the highest index of any log
 * @property {number} count the number of columns, including a spare one after the last entry
 * @property {string|null} leader the server that marks and conflicts are relative to
 * @property {number} [voters] the number of columns of voters, which come before the entries
 * @property {boolean} [asked] whether a question is open; conflicts are then hidden, because they would give away the
 *   answer
 */

/**
 * @param {Server} server
 */
export function lastIndex(server) {
  return server.log.snapshot.index + server.log.entries.length;
}

/**
 * Return the index of the first entry that a server still has, which may lie behind its snapshot.
 * @param {Server} server
 */
export function firstIndex({ log }) {
  return log.snapshot.index + 1 - keptEntries(log).length;
}

/**
 * @param {Server} server
 * @param {number} index
 * @returns {Entry|undefined}
 */
export function entryAt(server, index) {
  return server.log.entries[index - server.log.snapshot.index - 1];
}

/**
 * Return the entry at an index, including one that is kept behind the snapshot.
 * @param {Server} server
 * @param {number} index
 */
export const heldEntry = (server, index) =>
  entryAt(server, index) ?? keptEntries(server.log)[index - firstIndex(server)];

/**
 * Compare the term and the content, because a broken rule can give two entries the same term.
 * @param {Entry} one
 * @param {Entry} other
 */
export const isSameEntry = (one, other) =>
  one.term === other.term && one.kind === other.kind && JSON.stringify(one.data) === JSON.stringify(other.data);

/**
 * Return a server's commitIndex. A server that is down has none, and knows only its snapshot.
 * @param {Server} server
 */
export const knownCommit = (server) => server.up ? server.commit_index : server.log.snapshot.index;

/**
 * Return the term at an index, including the snapshot's last index, or null if it is unknown.
 * @param {Server} server
 * @param {number} index
 */
export function termAt(server, index) {
  const { snapshot } = server.log;
  if (index === snapshot.index) return snapshot.term;
  return entryAt(server, index)?.term ?? null;
}

/**
 * Return the running leader with the highest term, or null.
 * @param {State} state
 * @returns {string|null}
 */
export function currentLeader(state) {
  let leader = null;
  let term = -1;
  for (const [id, server] of Object.entries(state.servers)) {
    if (server.up && server.role === "leader" && server.term > term) {
      leader = id;
      term = server.term;
    }
  }
  return leader;
}

/**
 * @param {State} state
 * @param {boolean} [asked]
 * @returns {Columns}
 */
export function columnsOf(state, asked = false) {
  const servers = Object.values(state.servers);
  let base = Infinity;
  let last = 0;
  const leader = currentLeader(state);
  for (const server of servers) {
    base = Math.min(base, firstIndex(server) - 1);
    last = Math.max(last, lastIndex(server));
  }
  if (!Number.isFinite(base)) base = 0;
  return { base, last, count: last - base + 1, leader, asked };
}

/**
 * Return whether an entry conflicts with the leader's log. An entry past the leader's end conflicts if the one at the
 * leader's last index does, because a log is truncated from its first conflict.
 * @param {Server} server
 * @param {Server} leader
 * @param {number} index
 */
export function isConflicting(server, leader, index) {
  // A leader cannot overwrite a log that a later leader has written.
  if (server === leader || (termAt(server, lastIndex(server)) ?? 0) > leader.term) return false;
  const compared = Math.min(index, lastIndex(leader));
  const theirs = termAt(leader, compared);
  const own = termAt(server, compared);
  return theirs !== null && own !== null && compared > 0 && theirs !== own;
}

/**
 * @typedef {object} Cell
 * @property {Entry} entry
 * @property {string} look the class names
 * @property {"applied"|"committed"|"stored"} stage
 * @property {boolean} writing whether its disk write is still pending
 * @property {boolean} conflict
 * @property {boolean} isKept whether the snapshot covers it
 */

/**
 * Return the cell for an entry.
 * @param {Server} server
 * @param {Server|null} leader
 * @param {number} index
 * @param {number} [committed] the last index up to which this log is committed in fact
 * @returns {Cell|null}
 */
export function cellAt(server, leader, index, committed = 0) {
  const isKept = index <= server.log.snapshot.index;
  const entry = heldEntry(server, index);
  if (!entry) return null;
  const isApplied = isKept || (server.up && index <= server.last_applied);
  const stage = isApplied ? "applied" : index <= knownCommit(server) ? "committed" : "stored";
  const writing = index > server.durable_index;
  const conflict = leader !== null && isConflicting(server, leader, index);
  const fill = stage === "stored" && index <= committed ? "committed" : stage;
  let look = `cell ${!writing ? fill : fill === "stored" ? "writing" : `${fill} writing`} ${termClass(entry.term)}`;
  if (isKept) look += " kept";
  if (conflict) look += " conflict";
  if (entry.kind === "configuration") look += " cfg";
  if (entry.kind === "noop") look += " noop";
  return { entry, look, stage, writing, conflict, isKept };
}

/**
 * Return whether an entry was given only by its term, so that its command is made up (`raft_core/sim/setup.py`).
 * @param {Entry} entry
 */
const isPlaceholder = ({ index, term, data }) =>
  data !== null && "key" in data && data.key === `e${index}` && data.value === `t${term}`;

/**
 * Return the short label of an entry.
 * @param {Entry} entry
 */
export function shortText(entry) {
  if (isPlaceholder(entry)) return "";
  if (entry.kind === "noop") return t("no-op");
  if (entry.kind === "configuration") return t("config");
  const command = /** @type {Command} */ (entry.data);
  if (!command) return "";
  // A student's program logs a write as a text, such as "c1/2 put x 1".
  return command.text?.replace(/^c\d+\/\d+ put (\S+) (\S+)$/, "$1=$2") ?? SHORT_COMMANDS[command.op](command);
}

/**
 * @param {Entry} entry
 */
export function fullText(entry) {
  if (isPlaceholder(entry)) return t("entry {index}", { index: entry.index });
  if (entry.kind === "configuration") return /** @type {Configuration} */ (entry.data).voters.join(" ");
  if (entry.kind === "noop") return t("no-op");
  const command = /** @type {Command} */ (entry.data);
  return command ? command.text ?? FULL_COMMANDS[command.op](command) : "";
}

/**
 * @param {"applied"|"committed"|"stored"} stage
 * @param {boolean} writing
 */
function stageLabels(stage, writing) {
  const labels = {
    applied: [t("applied")],
    committed: [t("committed"), t("not applied")],
    stored: writing ? [] : [t("stored")],
  }[stage];
  return writing ? [...labels, t("being written")] : labels;
}

/**
 * Return the accessible label of a cell. It contains the cell's visible text, by which voice control finds the cell
 * (WCAG 2.5.3), and spells out a command that this text abbreviates.
 * @param {Cell} cell
 * @param {string|null} leader
 * @param {{text: string, detail: string, meaning: string}} caption
 */
export function cellLabel(cell, leader, { text, detail, meaning }) {
  const { entry } = cell;
  const asked = entry.kind === "command" ? /** @type {Command} */ (entry.data) : null;
  const command = asked && !asked.text ? SPOKEN_COMMANDS[asked.op](asked) : fullText(entry);
  const isClear = text === command || (asked?.op === "put" && text.replace(" = ", "=") === fullText(entry));
  const parts = [
    t("index {index}, term {term}", { index: entry.index, term: entry.term }),
    `${text} ${detail}`.trim(),
    isClear ? "" : command,
    ...stageLabels(cell.stage, cell.writing),
    meaning,
  ].filter(Boolean);
  if (cell.isKept) parts.push(t("kept behind the snapshot"));
  if (cell.conflict && leader) parts.push(t("conflicts with {leader}", { leader }));
  return clauses(parts);
}

/**
 * Return the servers whose log contains an entry with the same index and term.
 * @param {State} state
 * @param {Entry} entry
 */
export function holders(state, entry) {
  return Object.entries(state.servers)
    .filter(([, server]) => entryAt(server, entry.index)?.term === entry.term)
    .map(([id]) => id);
}

/**
 * @param {State} state
 * @param {Entry} entry
 */
export function isCommitted(state, entry) {
  const committed = committedIn(state);
  const known = committed && committedEntry(committed, entry.index);
  if (known) return isSameEntry(entry, known);
  return Object.values(state.servers).some((server) =>
    server.commit_index >= entry.index && entryAt(server, entry.index)?.term === entry.term
  );
}

/**
 * Return the position of the step in which a server last wrote the entry at an index.
 * @param {Step[]} steps
 * @param {string} server
 * @param {number} index
 * @param {number} position the latest position to search
 * @returns {number|null}
 */
export function writtenAt(steps, server, index, position) {
  for (let i = steps.length - 1; i >= 0; i--) {
    if (steps[i].position > position) continue;
    for (const event of steps[i].events) {
      if (event.kind !== "EntriesAppended" || event.server !== server) continue;
      if (event.first_index <= index && index <= event.last_index) return steps[i].position;
    }
  }
  return null;
}

/**
 * Return the first step in which any server committed an index.
 * @param {Step[]} steps
 * @param {number} index
 * @param {number} position the latest position to search
 * @returns {Step|null}
 */
export function committedAt(steps, index, position) {
  for (const step of steps) {
    if (step.position > position) return null;
    for (const event of step.events) {
      if (event.kind === "CommitAdvanced" && event.old < index && index <= event.new) return step;
    }
  }
  return null;
}

/**
 * Return the runs of equal term in a log. Terms never decrease, so binary search finds the end of each run in a few
 * dozen comparisons even with 10,000 entries.
 * @param {Server["log"]} log
 * @returns {{from: number, to: number, term: number}[]}
 */
export function termRuns(log) {
  const runs = [];
  const { entries } = log;
  for (let start = 0; start < entries.length;) {
    const { term } = entries[start];
    let low = start + 1;
    let high = entries.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (entries[middle].term === term) low = middle + 1;
      else high = middle;
    }
    runs.push({ from: log.snapshot.index + start + 1, to: log.snapshot.index + low, term });
    start = low;
  }
  return runs;
}
