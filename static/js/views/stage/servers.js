// The servers. Shape shows the role, fill the term, and the ring the timer. The click target is a separate circle underneath, so that its
// accessible name does not include the visible texts.

/** @import { Server, State } from "../../generated/state.js" */
/** @import { ViewModel } from "../../types/view.js" */
/** @import { Box } from "./geometry.js" */
/** @import { Ring } from "./layout.js" */

import { ringedServers, wrongServers } from "../harm.js";
import { subjectsOf } from "./subjects.js";
import { createJoin } from "../keyed.js";
import { MANUAL_FAILOVER } from "../../raft/members.js";
import { describeVotes, pickLook, votesFor } from "../../raft/picking.js";
import { changeMarker } from "../../state/unchanged.js";
import { timerPart } from "../../raft/timers.js";
import { ROLE_LABELS } from "../../raft/roles.js";
import { hidesAnswer, hidesCounts } from "../../state/view_model.js";
import { clauses } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { setAttribute, setText, svg } from "../../page/elements.js";
import { termClass } from "../../page/term_hues.js";
import { drawTag } from "./tag_drawing.js";
import { countWordings, subjectWordings, tallyAt } from "./meter_model.js";
import { describeMembership, standingOf } from "./standing.js";
import { tagOf } from "./tags.js";
import { activeClients } from "./client_model.js";
import { stripColumns } from "./strips.js";
import { newestKey, valueTexts } from "./values.js";
import { describeHeard } from "../viewpoint/knowledge.js";
import { textWidth } from "./measure.js";
import { overlaps, shifted } from "./geometry.js";
import { election } from "../../raft/quorum.js";
import { describeTally } from "../../raft/quorum_sentences.js";
import { isUnknown, termLabel } from "../../raft/unknown.js";

/** The lines of a tag whose facts the accessible label would otherwise lack. */
const SPOKEN_LOOKS = ["figure", "culprit", "fault"];
const LOW = 0.2;
/** An arc is redrawn after moving this many degrees, or a quarter turn with reduced motion. */
const ARC_STEP = 1.5;
/** The number of redraws of time-dependent tags per election timeout. */
const TICKS_PER_TIMEOUT = 40;
const LABEL_EVERY_MS = 1000;

/**
 * @typedef {object} Drawn
 * @property {SVGGElement} node
 * @property {SVGRectElement} body
 * @property {SVGCircleElement} inner
 * @property {SVGCircleElement} halo
 * @property {SVGCircleElement} track
 * @property {SVGCircleElement} hit
 * @property {SVGPathElement} timer
 * @property {SVGGElement} badge
 * @property {SVGGElement} votes
 * @property {SVGTextElement} id
 * @property {SVGTextElement} term
 * @property {SVGGElement} tag
 * @property {Box[]} rows the boxes of its tag's rows, relative to the server
 * @property {Server|null} server
 * @property {Ring|null} ring
 * @property {number} arc degrees last drawn
 * @property {string|null} timerLook
 * @property {string} badgeKind
 */

/** The half side and corner radius of each shape, relative to the body's radius, and its rotation in degrees. */
const OUTLINES = {
  circle: { half: 1, corner: 1, turn: 0 },
  diamond: { half: 0.86, corner: 0.2, turn: 45 },
  square: { half: 0.9, corner: 0.3, turn: 0 },
  small: { half: 0.8, corner: 0.8, turn: 0 },
};

/**
 * @param {Server} server
 * @param {boolean} learner
 */
function outlineOf(server, learner) {
  if (learner) return OUTLINES.small;
  if (!server.up || server.role === "follower") return OUTLINES.circle;
  return server.role === "leader" ? OUTLINES.square : OUTLINES.diamond;
}

/**
 * @param {string} id
 * @returns {Drawn}
 */
function draw(id) {
  const parts = {
    hit: svg("circle", { class: "hit", role: "button", tabindex: -1 }),
    halo: svg("circle", { class: "halo" }),
    track: svg("circle", { class: "timer-track" }),
    timer: svg("path", { class: "timer" }),
    body: svg("rect", { class: "body" }),
    inner: svg("circle", { class: "inner" }),
    badge: svg("g", { class: "badge" }),
    votes: svg("g", { class: "pickvotes", "aria-hidden": "true" }),
    id: svg("text", { class: "sid", "aria-hidden": "true" }, id),
    term: svg("text", { class: "sterm", "aria-hidden": "true" }),
    tag: svg("g", { class: "tag", "aria-hidden": "true" }),
  };
  const { hit, halo, track, timer, body, inner, badge, term, tag } = parts;
  const node = svg("g", { class: "node", "data-server": id });
  node.append(hit, halo, track, timer, body, inner, parts.id, term, badge, tag, parts.votes);
  return { node, ...parts, rows: [], server: null, ring: null, arc: NaN, timerLook: null, badgeKind: "" };
}

/**
 * The badge's offset up and to the right, relative to the timer's radius. It keeps the ID visible even on a small body.
 */
const BADGE = 0.68;
const MIN_BADGE_PX = 12;

/**
 * Return whether a body has room for its term.
 * @param {Pick<Ring, "body"|"fonts">} ring
 */
const showsTerm = ({ body, fonts }) => body >= 1.38 * fonts.term;

/**
 * Return how far the name moves up, so that the term stays inside a small body.
 * @param {Ring} ring
 */
const lift = ({ body, fonts }) => body < 1.9 * fonts.term ? 0.1 * fonts.term : 0;

/**
 * @param {Drawn} drawn
 * @param {Ring} ring
 */
function resize(drawn, ring) {
  const { body, timer, fonts } = ring;
  setAttribute(drawn.hit, "r", String(timer + 4));
  setAttribute(drawn.halo, "r", String(timer + 5));
  setAttribute(drawn.track, "r", String(timer));
  setAttribute(drawn.id, "y", (showsTerm(ring) ? -lift(ring) : 0.36 * fonts.id).toFixed(1));
  setAttribute(drawn.term, "y", (1.2 * fonts.term - 2.5 * lift(ring)).toFixed(1));
  const [offset, scale] = [Math.max(MIN_BADGE_PX, BADGE * timer), Math.max(Math.min(1, body / 13), body / 30)];
  setAttribute(drawn.badge, "transform", `translate(${offset},${-offset}) scale(${scale.toFixed(2)})`);
  drawn.arc = NaN;
}

/**
 * Return the text below a server's name: "term 2" if it fits, or else "T2".
 * @param {Server} server
 * @param {Ring} ring
 */
function termText(server, { body, fonts }) {
  if (!showsTerm({ body, fonts })) return "";
  if (isUnknown(server, "term") && isUnknown(server, "role")) return "?";
  if (!server.up && server.wiped) return t("empty");
  const long = t("term {term}", { term: server.term });
  // The body is narrower at the text's baseline than in its middle, and all digits are drawn as wide as a zero.
  const baseline = 1.2 * fonts.term;
  const isDiamond = outlineOf(server, false) === OUTLINES.diamond;
  const half = isDiamond
    ? Math.SQRT2 * OUTLINES.diamond.half * body - baseline
    : Math.sqrt(body ** 2 - baseline ** 2) - 2;
  const fits = textWidth(long.replaceAll(/\d/g, "0"), fonts.term, 600) < Math.min(1.5 * body, 2 * half);
  return fits && !isUnknown(server, "term") ? long : termLabel(server);
}

/**
 * Set the body's shape. It is a single rectangle with varying corners and rotation, so that role changes can be
 * animated.
 * @param {Drawn} drawn
 * @param {Ring} ring
 * @param {Server} server
 * @param {boolean} learner
 */
function shape({ body, inner }, ring, server, learner) {
  const { half, corner, turn } = outlineOf(server, learner);
  const side = half * ring.body;
  const { style } = body;
  const x = `${(-side).toFixed(1)}px`;
  if (style.getPropertyValue("x") === x && style.rotate === `${turn}deg`) return;
  style.setProperty("x", x);
  style.setProperty("y", x);
  style.setProperty("width", `${(2 * side).toFixed(1)}px`);
  style.setProperty("height", `${(2 * side).toFixed(1)}px`);
  style.setProperty("rx", `${(corner * ring.body).toFixed(1)}px`);
  style.rotate = `${turn}deg`;
  setAttribute(inner, "r", learner ? String(0.62 * ring.body) : "0");
}

/** @param {Server} server */
function badgeOf(server) {
  if (!server.up) return server.wiped ? "disk" : "down";
  return server.paused ? "pause" : "";
}

/**
 * @param {Drawn} drawn
 * @param {string} kind
 */
function setBadge(drawn, kind) {
  if (drawn.badgeKind === kind) return;
  drawn.badgeKind = kind;
  const inside = {
    "": [],
    down: [svg("circle", { r: 9.5 }), svg("path", { d: "M-3.2,-3.2L3.2,3.2M3.2,-3.2L-3.2,3.2" })],
    pause: [svg("circle", { r: 9 }), svg("path", { d: "M-2.6,-3.6v7.2M2.6,-3.6v7.2" })],
    disk: [svg("circle", { r: 11.5 }), svg("use", { href: "#i-disk", width: 13, height: 13, x: -6.5, y: -6.5 })],
  }[kind] ?? [];
  drawn.badge.replaceChildren(...inside);
}

/**
 * Show how many in the class picked a server, at a corner that its tag leaves free.
 * @param {Drawn} drawn
 * @param {Ring} ring
 * @param {number} count
 */
function setVotes({ votes, rows }, { timer, fonts }, count) {
  if (count === 0) return votes.replaceChildren();
  const width = 30 + 9 * String(count).length;
  const scale = Math.max(1, fonts.term / 14);
  const box = { left: -scale * width / 2, right: scale * width / 2, top: -11 * scale, bottom: 11 * scale };
  const corners = [[-1, -1], [1, -1], [-1, 1], [1, 1]].map(([x, y]) => ({
    x: x * (0.45 * timer + box.right),
    y: y * 0.7 * timer,
  }));
  const { x, y } = corners.find((at) => !rows.some((row) => overlaps(row, shifted(box, at)))) ?? corners[0];
  setAttribute(votes, "transform", `translate(${x + box.left},${y}) scale(${scale})`);
  votes.replaceChildren(
    svg("rect", { y: -11, width, height: 22, rx: 11 }),
    svg("use", { href: "#i-users", x: 6, y: -7, width: 14, height: 14 }),
    svg("text", { x: 23, y: 5 }, String(count)),
  );
}

/**
 * @param {number} degrees
 * @param {number} r
 */
function arcPath(degrees, r) {
  if (degrees <= 0.01) return "";
  if (degrees >= 359.9) return `M0,${-r}A${r},${r} 0 1 1 0,${r}A${r},${r} 0 1 1 0,${-r}`;
  const angle = (degrees * Math.PI) / 180;
  return `M0,${-r}A${r},${r} 0 ${degrees > 180 ? 1 : 0} 1 ${(r * Math.sin(angle)).toFixed(1)},${
    (-r * Math.cos(angle)).toFixed(1)
  }`;
}

/**
 * Round a fraction to the tenths used in the accessible label.
 * @param {number|null} part
 */
const tenth = (part) => Math.round((part ?? -1) * 10);

/** @param {string|null} who */
const voteLabel = (who) => who ? t("voted {who}", { who }) : t("has not voted");

/**
 * @param {string} id
 * @param {Server} server
 * @param {State} state
 * @param {ViewModel} vm
 */
function ariaLabel(id, server, state, vm) {
  const part = timerPart(server.timer, vm.time_us);
  const flying = state.messages.filter(({ from, to }) => from === id || to === id).length;
  const learner = standingOf(id, state) === "learner";
  const [tag, tally] = [tagOf(id, vm, state), tallyAt(id, vm, state)];
  const hasVotes = !state.settings.variant.includes(MANUAL_FAILOVER);
  return clauses([
    vm.names[id] ? `${id} ${vm.names[id]}` : id,
    isUnknown(server, "role")
      ? vm.viewpoint ? t("unknown") : t("not in the log")
      : (!server.up ? t("Down") : learner ? t("Learner") : ROLE_LABELS[server.role]).toLowerCase(),
    !isUnknown(server, "term") && t("term {term}", { term: server.term }),
    tag.isRemoved ? t("not a member") : !(learner && server.up) && describeMembership(id, state, vm.origin),
    hasVotes && !isUnknown(server, "vote") && voteLabel(server.voted_for),
    server.up && !isUnknown(server, "commit") && t("commit {index}", { index: server.commit_index }),
    server.up && !isUnknown(server, "commit") && t("applied {index}", { index: server.last_applied }),
    hasVotes && server.up && server.role.endsWith("candidate") && !isUnknown(server, "quorum") &&
    t("votes: {tally}", { tally: describeTally(election(state, id).circles) }),
    tally && !tally.kind.endsWith("vote") &&
    `${subjectWordings(tally, state)[0]}: ${countWordings(tally, hidesCounts(vm))[0]}`,
    valueTexts(server, newestKey(state))[0],
    vm.viewpoint && vm.viewpoint !== id && describeHeard(vm.heard?.[id], vm.time_us),
    ...tag.lines.map((line) => line.look !== "meter" && SPOKEN_LOOKS.includes(line.look) && line.wordings[0]),
    server.paused && t("paused"),
    server.up && !learner && part !== null && t("timer {percent} percent", { percent: tenth(part) * 10 }),
    flying > 0 && t("{n:message|messages} in flight", { n: flying }),
    {
      picked: t("your pick"),
      pickable: t("may be picked"),
      "": "",
    }[pickLook(vm.picking ?? null, id)],
    describeVotes(votesFor(vm.pickVotes, id)),
  ]);
}

export class Servers {
  /** @type {Map<string, Drawn>} */
  #all = new Map();
  #join;
  /** @type {import("./strips.js").Column[]} */
  #columns = [];
  #lastTick = 0;
  #labelled_ms = 0;
  #labelsStale = false;
  /** @type {{messages: State["messages"]|null, tenths: string}} */
  #labelled = { messages: null, tenths: "" };
  /**
   * The values on which the drawing depends.
   * @type {unknown[]}
   */
  #shown = [];

  /** @param {SVGGElement} layer */
  constructor(layer) {
    this.#join = createJoin(layer, {
      key: (/** @type {string} */ id) => id,
      enter: (id) => {
        const drawn = draw(id);
        this.#all.set(id, drawn);
        return drawn.node;
      },
      update: () => {},
      leave: (node, id) => {
        this.#all.delete(id);
        node.remove();
      },
    });
  }

  /**
   * Return the boxes of what the tags show now.
   * @returns {Box[]}
   */
  labels() {
    return [...this.#all].flatMap(([id, { rows, ring }]) => {
      const spot = ring?.spots.get(id);
      return spot ? rows.map((row) => shifted(row, spot)) : [];
    });
  }

  /**
   * @param {ViewModel} vm
   * @param {State} state
   * @param {Ring} ring
   * @param {boolean} hasTable whether the table of logs is on the screen
   */
  update(vm, state, ring, hasTable) {
    const { selection, hover, names, picking, shown, awaitsAnswer } = vm;
    const subjects = subjectsOf(vm);
    /** @type {unknown[]} */
    const now = [changeMarker(state.servers), state.links, state.settings, ring.fonts, selection, hover, hasTable];
    now.push(
      names,
      `${picking?.candidates} ${picking?.chosen}`,
      vm.pickVotes,
      shown,
      awaitsAnswer,
      hidesAnswer(vm),
      `${vm.targets} ${subjects} ${JSON.stringify(wrongServers(vm))} ${ringedServers(vm)}`,
    );
    now.push(state.clients, activeClients(state, state.time_us).length, vm.actedAt, vm.figure, vm.hidesValues);
    now.push(vm.decision);
    const same = now.every((one, i) => one === this.#shown[i]);
    this.#shown = now;
    const tick = Math.floor(TICKS_PER_TIMEOUT * vm.time_us / state.settings.election_timeout[0]);
    const hasTicked = tick !== this.#lastTick || !vm.playing;
    this.#lastTick = tick;
    if (!same) {
      // The first measurement restyles the page. New servers must not exist yet, or they would fade in from black.
      this.#columns = ring.hasStrip && !subjects && !hasTable ? stripColumns(state, ring) : [];
      this.#join(Object.keys(state.servers));
    }
    for (const [id, drawn] of this.#all) {
      const [server, spot] = [state.servers[id], ring.spots.get(id)];
      if (!spot) continue;
      if (drawn.ring?.fonts !== ring.fonts) resize(drawn, ring);
      if (drawn.ring !== ring) {
        setAttribute(drawn.node, "transform", `translate(${spot.x.toFixed(1)},${spot.y.toFixed(1)})`);
      }
      Object.assign(drawn, { server, ring });
      if (!same) this.#updateServer(drawn, id, state, ring, vm);
      // Clocks, leases, disk writes and the time since a message change between steps too.
      const isTimed = subjects
        ? subjects.includes("clocks") || (subjects.includes("disk") && server.writes.length > 0)
        : vm.viewpoint || server.lease_until_us !== null;
      if (!same || (isTimed && hasTicked)) {
        drawn.rows = drawTag(drawn.tag, tagOf(id, vm, state, hasTable), this.#columns, spot, ring);
        setVotes(drawn, ring, votesFor(vm.pickVotes, id));
      }
    }
    const tenths = this.#tick(vm);
    const named = this.#labelled;
    // Catch up on label updates that were throttled during playback, even if nothing else changed.
    if (!same || this.#labelsStale || named.messages !== state.messages || named.tenths !== tenths) {
      this.#updateLabels(vm, state, tenths);
    }
  }

  /**
   * @param {Drawn} drawn
   * @param {string} id
   * @param {State} state
   * @param {Ring} ring
   * @param {ViewModel} vm
   */
  #updateServer(drawn, id, state, ring, vm) {
    const server = state.servers[id];
    const standing = standingOf(id, state);
    const learner = standing === "learner";
    const role = learner ? "learner" : server.role === "pre_candidate" ? "precandidate" : server.role;
    const selected = vm.selection?.kind === "server" && vm.selection.id === id;
    const classes = [
      "node",
      server.up ? role : "follower",
      !server.up ? (server.wiped ? "disklost" : "down") : server.paused ? "paused" : "up",
      standing,
      termClass(server.term),
      selected && "selected",
      ringedServers(vm).includes(id) && "culprit",
      vm.viewpoint && vm.viewpoint !== id && "imagined",
      (vm.hover?.kind === "entry" ? vm.hover.server : vm.hover?.id) === id && "pointed",
      pickLook(vm.picking ?? null, id),
    ];
    setAttribute(drawn.node, "class", classes.filter(Boolean).join(" "));
    setAttribute(drawn.hit, "aria-pressed", String(selected));
    shape(drawn, ring, server, learner);
    setBadge(drawn, badgeOf(server));
    setText(drawn.term, termText(server, ring));
  }

  /**
   * Advance the timer arcs.
   * @param {ViewModel} vm
   * @returns {string} their progress in tenths, to detect stale labels
   */
  #tick(vm) {
    let tenths = "";
    for (const drawn of this.#all.values()) {
      const { server, ring } = drawn;
      if (!server || !ring) continue;
      const part = server.up ? timerPart(server.timer, vm.time_us) : null;
      tenths += `${tenth(part)} `;
      const step = vm.calm ? 90 : ARC_STEP;
      const arc = part === null ? -1 : Math.ceil((part * 360) / step) * step;
      const low = server.timer?.kind === "election" && part !== null && part < LOW;
      if (arc === drawn.arc) continue;
      drawn.arc = arc;
      drawn.timer.setAttribute("d", arcPath(arc, ring.timer));
      const look = part === null ? "none" : low ? "low" : "";
      if (look === drawn.timerLook) continue;
      drawn.timerLook = look;
      setAttribute(drawn.timer, "class", low ? "timer low" : "timer");
      setAttribute(drawn.track, "class", part === null ? "timer-track none" : "timer-track");
    }
    return tenths;
  }

  /**
   * Update the accessible labels: on every step, but at most once a second during playback.
   * @param {ViewModel} vm
   * @param {State} state
   * @param {string} tenths
   */
  #updateLabels(vm, state, tenths) {
    const now_ms = performance.now();
    this.#labelsStale = vm.playing && now_ms - this.#labelled_ms < LABEL_EVERY_MS;
    if (this.#labelsStale) return;
    this.#labelled_ms = now_ms;
    this.#labelled = { messages: state.messages, tenths };
    for (const [id, server] of Object.entries(state.servers)) {
      const drawn = this.#all.get(id);
      if (drawn) setAttribute(drawn.hit, "aria-label", ariaLabel(id, server, state, vm));
    }
  }
}
