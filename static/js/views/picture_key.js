// The legend for the stage and the logs. Its samples use the same shapes and styles as the real elements.

/** @import { Server } from "../types/state.js" */

import { t } from "../words/translate.js";
import { html } from "../page/html.js";
import { logCell, roleGlyph } from "../page/symbols.js";
import { voterMark } from "./logs/voter_marks.js";

export const MEANINGS = {
  servers: {
    follower: t("a follower: it copies the leader's log"),
    candidate: t("a candidate: it wants to lead"),
    leader: t("the leader"),
    down: t("a server that is down"),
    ring: t(
      "the ring around a server: how long it still waits. A follower whose ring runs out asks for votes; a leader sends a sign of life.",
    ),
    heartbeat: t("a sign of life from the leader"),
  },
  logs: {
    band: t(
      "the band: committed, even if a server has not heard of it or has forgotten it. An entry of the leader's term is committed once a majority has stored it, with all before it. The band grows when the leader learns that.",
    ),
    writing: t("dashed: not on disk yet"),
    stored: t("white: on disk, but not committed"),
    committed: t("filled: committed, whether or not this server knows it"),
    conflict: t("hatched: differs from the leader's log, or from a committed entry"),
    doomed: t("committed, yet it differs from the leader's log: a broken promise"),
    overwritten: t("has replaced a committed entry: a broken promise"),
    configuration: t("a configuration: it adds or removes servers"),
    repeat: t("repeat: a client sent its request again, and it is not applied again"),
    snapshot: t("snapshot: it has replaced the entries up to an index"),
    noop: t("no-op: an empty entry. A new leader may begin with one."),
    term: t("the number in a box: the term in which the entry was written"),
    frontier: t("the black bar, or commit index: this server knows that the entries up to here are committed"),
    earlier: t("older entries are out of view. Scroll to see them."),
    counted: t("a voter whose vote or copy the leader or candidate has counted"),
    waiting: t("a voter that has not been counted yet. A server without a box is no voter in that column."),
    refused: t("a voter that has refused its vote"),
    voter: t("a voter in a configuration for which nobody is counting"),
    learner: t("a learner: it gets the log, but its vote and its copies do not count"),
  },
};

/** The term whose colour the samples use. */
const TERM = 3;

/**
 * @param {string} role
 * @param {boolean} [up]
 */
const server = (role, up = true) =>
  roleGlyph(/** @type {Server} */ (/** @type {unknown} */ ({ role, up, term: TERM })));

/** @param {string} look */
const box = (look) => logCell(TERM, `mini ${look}`, null);

const heartbeat = () =>
  html`
    <svg class="keymsg msg tk${TERM}" viewBox="-20 -20 40 40">
      <circle class="shape" r="6" />
    </svg>
  `;

/** Create an election timer ring with three quarters remaining. */
const ring = () =>
  html`
    <svg class="keymsg" viewBox="-20 -20 40 40">
      <circle class="timer-track" r="16" />
      <path class="timer" d="M0,-16A16,16 0 1 1 -16,0" />
    </svg>
  `;

/** @returns {Record<keyof typeof MEANINGS.servers, unknown>} */
const servers = () => ({
  follower: server("follower"),
  candidate: server("candidate"),
  leader: server("leader"),
  down: server("follower", false),
  ring: ring(),
  heartbeat: heartbeat(),
});

/** @returns {Record<keyof typeof MEANINGS.logs, unknown>} */
const logs = () => ({
  band: html`<span class="bandkey"></span>`,
  writing: box("writing"),
  stored: box("stored"),
  committed: box("committed"),
  conflict: box("stored conflict"),
  doomed: box("committed doomed"),
  overwritten: box("committed overwritten"),
  configuration: box("committed cfg"),
  repeat: box("committed repeat"),
  snapshot: html`<span class="snap mini"></span>`,
  noop: box("committed noop"),
  term: html`<b class="num">${TERM}</b>`,
  frontier: html`<span class="frontkey"></span>`,
  earlier: html`<b>…</b>`,
  counted: voterMark("counted", TERM),
  waiting: voterMark("waiting", TERM),
  refused: voterMark("refused", TERM),
  voter: voterMark("voter", TERM),
  learner: voterMark("learner", TERM),
});

/**
 * @param {Record<string, unknown>} samples
 * @param {Record<string, string>} says
 */
function list(samples, says) {
  const rows = Object.entries(says).map(([name, text]) =>
    html`
      <div data-sign="${name}">
        <dt aria-hidden="true">${samples[name]}</dt>
        <dd>${text}</dd>
      </div>
    `
  );
  return html`<dl class="picturekey">${rows}</dl>`;
}

/** Create the legend for log entries. */
export const logKey = () => list(logs(), MEANINGS.logs);

/** Create all sections of the legend. */
export const pictureKey = () => [
  { title: t("Servers"), content: list(servers(), MEANINGS.servers) },
  { title: t("Logs"), content: logKey() },
];
