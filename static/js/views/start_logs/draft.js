// The starting state that a learner is editing, the paper's figures, and the text form of logs. No DOM access.

/** @import { Server } from "./pasted/table.js" */

import { Unreadable } from "./pasted/line.js";
import { keyOf, readTable } from "./pasted/table.js";

/** @typedef {ReturnType<typeof readTable> & {first: number, rows: Row[], logs: number[][], error: null}} Reading */

/**
 * @typedef {object} Row one server's starting state
 * @property {number[]} log the terms of its entries
 * @property {number|null} term null leaves it to the server, because given logs seldom come with terms
 * @property {string|null} voted_for
 * @property {number} commit
 * @property {boolean} up
 * @property {boolean} leads
 * @property {string[]} [commands] those of its entries, if a pasted text had any
 */

/** The limits of app/lab/routes/starting_states.py. */
export const MAX_SERVERS = 9, MAX_ENTRIES = 40, MAX_TERM = 999;
const MAX_TEXT_LENGTH = 10_000;

/** @param {number} place */
export const nameOf = (place) => `S${place + 1}`;

/**
 * @param {number[]} log
 * @param {Partial<Row>} [others]
 * @returns {Row}
 */
export const createRow = (log, others = {}) => ({
  log,
  term: null,
  voted_for: null,
  commit: 0,
  up: true,
  leads: false,
  ...others,
});

/** @param {Row[]} rows */
export const highestTerm = (rows) => Math.max(0, ...rows.flatMap((row) => row.log));

/** Return the logs of Figure 7. S1 is the server that is about to lead term 8, and S2 to S7 are (a) to (f). */
export const figure7 = () =>
  [
    [1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
    [1, 1, 1, 4, 4, 5, 5, 6, 6],
    [1, 1, 1, 4],
    [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
    [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
    [1, 1, 1, 4, 4, 4, 4],
    [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
  ].map((log) => createRow(log));

/** Return the logs of Figure 8 (c), after which either ending is possible. */
export const figure8 = () => [[1, 2, 4], [1, 2], [1, 2], [1], [1, 3]].map((log) => createRow(log, { commit: 1 }));

/**
 * Return the rows for the servers' states, or empty ones if the editor cannot describe them.
 * @param {[string, Row & {has_snapshot?: boolean}][]} servers
 */
export function rowsOf(servers) {
  const fits = servers.every(([id, { log, term, has_snapshot }], place) =>
    id === nameOf(place) && !has_snapshot && log.length <= MAX_ENTRIES && (term ?? 0) <= MAX_TERM
  );
  if (!fits) return servers.map(() => createRow([]));
  const rows = servers.map(([, { has_snapshot: _, ...row }]) => row);
  // A term that may differ from the default stays in its field.
  const highest = highestTerm(rows);
  const isDefault = rows.every(({ leads, term }) => !leads || term === highest);
  return rows.map((row) => isDefault && row.term === highest ? { ...row, term: null } : row);
}
/**
 * Return the rows without the last one, and without votes for it.
 * @param {Row[]} rows
 */
export function withoutLast(rows) {
  const removed = nameOf(rows.length - 1);
  return rows.slice(0, -1).map((row) => row.voted_for === removed ? { ...row, voted_for: null } : row);
}

/**
 * Return the row of a pasted server. A candidate has voted for itself (§5.2), which the server assumes of a leader too.
 * @param {Server} server
 * @param {Server[]} servers
 * @param {number} first the place of the first server in the editor's table
 * @throws {Unreadable}
 */
function rowOf(server, servers, first) {
  const { log, commands, facts: { up = true, term = null, commit = 0, role = "follower", vote } } = server;
  const wrong = log.findIndex((each) => each < 1 || each > MAX_TERM);
  if (wrong >= 0) throw new Unreadable("word", server, String(log[wrong]), wrong + 1);
  if (log.length > MAX_ENTRIES) throw new Unreadable("long", server);
  if (Math.max(term ?? 0, commit) > MAX_TERM) throw new Unreadable("word", server, String(Math.max(term ?? 0, commit)));
  const isForItself = vote ? /^(?:it)?self$/i.test(vote) : role === "candidate";
  const isChosen = (/** @type {Server} */ each, /** @type {number} */ place) =>
    isForItself ? each === server : vote && keyOf(each.name || nameOf(first + place)) === keyOf(vote);
  const chosen = servers.findIndex(isChosen);
  if (vote && chosen < 0) throw new Unreadable("vote", server, vote);
  const voted_for = chosen < 0 ? null : nameOf(first + chosen);
  return createRow(log, {
    up,
    term,
    commit,
    voted_for,
    leads: role === "leader",
    ...commands.some(Boolean) && { commands },
  });
}

/**
 * Return the first two entries that have the same index and term but different commands, or null.
 * @param {Row[]} rows
 */
export function differingCommands(rows) {
  const spelling = (/** @type {string} */ command) => command.replaceAll(/←|<-|:=/g, "=").replaceAll(/\s/g, "");
  const entries = rows.flatMap(({ log, commands = [] }, place) =>
    log.map((term, at) => ({ id: nameOf(place), index: at + 1, term, command: commands[at] ?? "" }))
  ).filter(({ command }) => command).sort((one, two) => one.index - two.index);
  for (const alike of Map.groupBy(entries, ({ index, term }) => `${index} ${term}`).values()) {
    const other = alike.find(({ command }) => spelling(command) !== spelling(alike[0].command));
    if (other) return [alike[0], other];
  }
  return null;
}

/**
 * Read typed or pasted logs. The result has the rows and how they were read, or else the reason why they cannot be.
 * @param {string} text
 * @param {number} [first] the place of the first row in the editor's table
 * @param {boolean} [renumbers] whether to accept logs that begin above index 1, and number them from 1
 * @returns {Reading|{logs: null, error: Unreadable["problem"]}}
 */
export function parseLogs(text, first = 0, renumbers = false) {
  try {
    if (text.length > MAX_TEXT_LENGTH) throw new Unreadable("size", { number: 0 });
    const table = readTable(text);
    const { servers, skipped, headers, firstIndex } = table;
    if (first + servers.length > MAX_SERVERS) throw new Unreadable("many", servers[MAX_SERVERS - first]);
    if (servers.length === 0 && text.trim()) throw new Unreadable("none", { number: skipped[0]?.line ?? 1 });
    for (const { facts } of servers) {
      if (facts.commit && firstIndex > 1) facts.commit = Math.max(0, facts.commit - firstIndex + 1);
    }
    const rows = servers.map((server) => rowOf(server, servers, first));
    if (firstIndex > 1 && !renumbers) throw new Unreadable("excerpt", { number: headers[0] ?? 0 }, String(firstIndex));
    return { ...table, first, rows, logs: rows.map((row) => row.log), error: null };
  } catch (error) {
    if (error instanceof Unreadable) return { logs: null, error: error.problem };
    throw error;
  }
}

/**
 * Format rows as text that `parseLogs` reads back.
 * @param {Row[]} rows
 */
export const formatLogs = (rows) =>
  rows.map(({ log, term, voted_for, commit, up, leads }, place) => {
    const remarks = [
      leads && "leader",
      term !== null && `term=${term}`,
      voted_for && `votedFor=${voted_for}`,
      commit && `commit=${commit}`,
      !up && "down",
    ];
    const stated = remarks.filter(Boolean).join(", ");
    // "12" alone could be the terms 1 and 2.
    const terms = log.length === 1 && log[0] > 9 ? [`t${log[0]}`] : log;
    return [`${nameOf(place)}:`, ...terms, ...stated ? [`(${stated})`] : []].join(" ");
  }).join("\n");
