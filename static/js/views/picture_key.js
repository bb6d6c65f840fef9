// The legend for the stage and the logs. Its samples use the same shapes and styles as the real elements.

/** @import { Server } from "../generated/state.js" */

import { t, tc } from "../words/translate.js";
import { classes, html, icon, svg } from "../page/html.js";
import { logCell, roleGlyph } from "../page/symbols.js";
import { voterMark } from "./logs/voter_marks.js";
import { MESSAGE_KINDS } from "./stage/shapes.js";

export const MEANINGS = {
  servers: {
    follower: t("a follower: it copies the leader's log"),
    candidate: t("a candidate: it wants to be the leader"),
    leader: t("the leader"),
    down: t("a server that is down"),
    ring: t(
      "the ring around a server: the time left on its timer. When it expires, a follower asks for votes, and a leader signals that it's still alive.",
    ),
    beat: t("the ticked ring: the time until the leader's next heartbeat"),
    learner: t("a learner: it copies the log but can't vote"),
    precandidate: t("a pre-candidate: it asks whether it could win"),
    paused: t("pale: paused"),
    outside: t("faint and dotted: not a member"),
    culprit: t("the red ring: this server caused the harm"),
    meter: t("the meter: one slot per voter, filled when that voter agrees. The line marks a majority."),
    refused: t("a server that has refused"),
    blocked: t("enough copies, but the entry is from an older term, so it has to wait"),
    disk: t("the disk: what a crash would keep"),
    memory: t("only in memory: a crash would lose this"),
    clock: t("the server's clock, and how much of its lease or promise is left by that clock"),
  },
  network: {
    wire: t("the client's latest request, or its answer"),
    cut: t("a cut link: messages don't get through"),
    lossy: t("a link that loses some messages"),
    region: t("servers that can reach each other but no one else"),
    loss: t("messages that were lost here a moment ago"),
  },
  messages: {
    request: t("a request, in the color of its term"),
    reply: t("a reply, in the color of its term"),
    unsent: t("a reply that is sent once the disk write finishes"),
    dot: t("a message whose label doesn't fit, or a reply to a heartbeat"),
  },
  logs: {
    band: t(
      "the band: committed entries, even if a server doesn't know that yet or has forgotten. An entry from the leader's term is committed once a majority has stored it, and so is everything before it. The band grows when the leader finds out.",
    ),
    writing: t("dashed: not on disk yet"),
    stored: t("white: on disk, but not committed"),
    committed: t("filled: committed, whether or not this server knows it"),
    conflict: t("hatched: differs from the leader's log, or from a committed entry"),
    doomed: t("committed, yet it differs from the leader's log: a safety violation"),
    overwritten: t("replaced a committed entry: a safety violation"),
    configuration: t("a configuration: it adds or removes servers"),
    repeat: t("repeat: a client resent its request, which isn't applied again"),
    snapshot: t("snapshot: it replaces the entries up to an index"),
    noop: t("no-op: an empty entry. A new leader may begin with one."),
    term: t("the number in a box: the term when the entry was created"),
    frontier: t("the black bar, or commit index: this server knows that the entries up to here are committed"),
    earlier: t("older entries are out of view. Scroll to see them."),
    used: t("the configuration that this server uses: the latest one in its log"),
    counted: t("a voter whose vote or copy the leader or candidate has counted"),
    waiting: t("a voter that hasn't been counted yet. A server without a box isn't a voter in that column."),
    refused: t("a voter that refused to grant its vote"),
    voter: t("a voter in a configuration where no votes or copies are being counted"),
    learner: t("a learner: it gets the log, but its vote and copies don't count"),
  },
};

/** The term whose colour the samples use. */
const TERM = 3;
const CROSS = "M-4,-4L4,4M4,-4L-4,4";

/**
 * @param {string} role
 * @param {boolean} [up]
 */
const server = (role, up = true) =>
  roleGlyph(/** @type {Server} */ (/** @type {unknown} */ ({ role, up, term: TERM })));

/** @param {string} look */
const box = (look) => logCell(TERM, `mini ${look}`, null);

/**
 * Wrap shapes that the stage's style sheet styles.
 * @param {string|null} look
 * @param {unknown} shapes
 */
const sample = (look, shapes) =>
  html`
    <svg class="keymsg" viewBox="-32 -20 64 40">
      <g class="${look} tk${TERM}">${shapes}</g>
    </svg>
  `;

/**
 * Create a timer with three quarters remaining.
 * @param {string} look
 */
const ring = (look) =>
  sample(
    look,
    svg`
      <circle class="timer-track" r="16" />
      <path class="timer" d="M0,-16A16,16 0 1 1 -16,0" />
    `,
  );

/** @param {string} look */
const node = (look) =>
  sample(
    `node ${look}`,
    svg`
      <circle class="halo" r="17" />
      <circle class="body" r="12" />
    `,
  );

/**
 * @param {string[]} stands
 * @param {boolean} [isBlocked]
 */
function meter(stands, isBlocked) {
  const slots = stands.map((stand, i) =>
    svg`<g class="meter-slot" data-stand="${stand}" transform="translate(${20 * i - 20})">
      <rect x="-8" y="-8" width="16" height="16" rx="3" />${stand === "no" && svg`<path d="${CROSS}" />`}
    </g>`
  );
  return sample(
    "",
    svg`<g class="meter" ?data-blocked="${isBlocked}">${slots}<path class="meter-mark" d="M10,-13V13" /></g>`,
  );
}

/**
 * Create a message: a pill with words, or else a dot.
 * @param {string} words
 */
function message(words, look = "") {
  const shapes = words
    ? svg`
      <rect class="shape" x="-35" y="-10" width="70" height="20" rx="10" />
      <text class="words" y="4">${words}</text>
    `
    : svg`<circle class="shape" r="4" />`;
  return html`
    <svg class="keymsg pill" viewBox="-36 -12 72 24">
      <g class="${classes("msg", look)} tk${TERM}">${shapes}</g>
    </svg>
  `;
}

/** @returns {Record<keyof typeof MEANINGS.servers, unknown>} */
const servers = () => ({
  follower: server("follower"),
  candidate: server("candidate"),
  leader: server("leader"),
  down: server("follower", false),
  ring: ring(""),
  beat: ring("leader"),
  learner: node("learner"),
  precandidate: sample("node precandidate", svg`<path class="body" d="M0,-15L15,0L0,15L-15,0Z" />`),
  paused: node("paused"),
  outside: node("outside"),
  culprit: node("culprit"),
  meter: meter(["yes", "", ""]),
  refused: meter(["yes", "no", ""]),
  blocked: meter(["yes", "yes", ""], true),
  disk: icon("drive"),
  memory: sample("memory", svg`<rect x="-24" y="-10" width="48" height="20" rx="4" />`),
  clock: icon("clock"),
});

/** @returns {Record<keyof typeof MEANINGS.network, unknown>} */
const network = () => ({
  wire: sample(
    "client-wire",
    svg`
      <path class="wire" d="M-28,0H18" />
      <path d="M28,0L18,-5V5Z" />
    `,
  ),
  cut: sample(
    "link cut",
    svg`
      <path class="ln" d="M-30,0H30" />
      <path class="xmark" d="${CROSS}" />
    `,
  ),
  lossy: sample("link lossy", svg`<path class="ln" d="M-30,0H30" />`),
  region: sample("region", svg`<ellipse class="region-edge" rx="28" ry="16" />`),
  loss: sample(
    "loss",
    svg`
      <path d="${CROSS}" transform="translate(-8)" />
      <text x="2" y="4">2</text>
    `,
  ),
});

/** @returns {Record<keyof typeof MEANINGS.messages, unknown>} */
const messages = () => ({
  request: message(t("Vote?")),
  reply: message(tc("message", "Yes"), "reply"),
  unsent: message(tc("message", "Yes"), "unsent"),
  dot: message("", "reply"),
});

/** Create the legend for the kinds of request. */
const requests = () =>
  list(
    Object.fromEntries(MESSAGE_KINDS.map(({ look, words }) => [look, message(words)])),
    Object.fromEntries(MESSAGE_KINDS.map(({ look, says }) => [look, says])),
  );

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
  used: html`<span class="voter-mark" data-used></span>`,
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
  { title: t("Messages"), content: [list(messages(), MEANINGS.messages), requests()] },
  { title: t("Network"), content: list(network(), MEANINGS.network) },
  { title: t("Logs"), content: logKey() },
];
