// Draws the lanes of the timeline. The number of elements is bounded by the width in pixels, not by the number of events.

import { createJoin } from "../keyed.js";
import { FULL_COMMANDS, spellWrite } from "../../raft/commands.js";
import { runSeconds } from "../../raft/times.js";
import { t, tc } from "../../words/translate.js";
import { el, setAttribute, setText, svg } from "../../page/elements.js";
import { termClass } from "../../page/term_hues.js";
import { countUpTo } from "../fold.js";
import { textWidth } from "../stage/measure.js";
import { rulerStep, rulerText } from "./axis.js";
import { electionLabels, latestGap } from "./figure_lanes.js";
import { FutureCover } from "./future.js";

/**
 * @import { Axis } from "./axis.js"
 * @import { Call, Lanes, Mark, Slice } from "./lane_model.js"
 * @import { Fault } from "./lane_faults.js"
 */

/** @import { Asked } from "../../raft/commands.js" */

const MARK_GAP = 6; // marks closer than this are merged
const TICK_GAP = 2;
const RULER_PX = 110; // spacing of ruler labels; the next value applies to narrow screens
const RULER_NARROW_PX = 54;
const RULER_EDGE_PX = 26; // minimum space for a label before the right edge
const FAULT_ROWS = 3;
const LABEL_PADDING_PX = 9;

/**
 * Returns the width that a bar needs for a label.
 * @typedef {(label: string) => number} Measure
 */

/**
 * A mark or bar on a lane. `key` is unique among pieces of the same kind.
 * @typedef {object} Piece
 * @property {string} key
 * @property {number} x
 * @property {number|null} end null if it extends to the live edge
 * @property {string} look
 * @property {string} title
 * @property {number|null} position the event it selects
 * @property {string} strong
 * @property {string} text
 * @property {number} [labelEnd] where its label ends. The label is hidden until the live edge has passed that
 * @property {number} [part] its row, if the lane is split
 * @property {number} [parts]
 */

/**
 * Create a renderer that draws each piece as an absolutely positioned element.
 * @param {Element} parent
 */
function pieces(parent) {
  /** @type {{node: HTMLElement, x: number, width: number}[]} */
  const open = [];
  /** @type {{node: HTMLElement, end: number}[]} */
  const labels = [];
  const join = createJoin(parent, {
    key: (/** @type {Piece} */ piece) => piece.key,
    enter: () => {
      const node = el("span", {}, el("b"));
      node.append(document.createTextNode(""));
      return node;
    },
    update(node, piece) {
      setAttribute(node, "class", piece.look);
      setAttribute(node, "title", piece.title || null);
      setAttribute(node, "data-position", piece.position === null ? null : String(piece.position));
      node.style.left = `${piece.x.toFixed(1)}px`;
      setText(/** @type {Element} */ (node.firstChild), piece.strong);
      const text = /** @type {Text} */ (node.lastChild);
      if (text.data !== piece.text) text.data = piece.text;
      if (piece.labelEnd) labels.push({ node, end: piece.labelEnd });
      if (piece.parts) {
        node.style.top = `${(100 * (piece.part ?? 0)) / piece.parts}%`;
        node.style.height = `${100 / piece.parts}%`;
      }
      if (piece.end === null) open.push({ node, x: piece.x, width: -1 });
      else if (!Number.isNaN(piece.end)) node.style.width = `${Math.max(2, piece.end - piece.x).toFixed(1)}px`;
    },
  });
  return {
    /** @param {Piece[]} list */
    draw(list) {
      open.length = labels.length = 0;
      join(list);
    },
    /**
     * Extend unfinished pieces to `x`.
     * @param {number} x
     * @param {number} edge the live edge
     */
    stretch(x, edge) {
      for (const { node, end } of labels) node.classList.toggle("unlabelled", end > edge);
      for (const each of open) {
        const width = Math.max(2, Math.round(x - each.x)); // rounded, so that most frames change nothing
        if (width === each.width) continue;
        each.width = width;
        each.node.style.width = `${width}px`;
      }
    },
  };
}

/**
 * @param {string} name
 * @param {string} look
 */
function createLane(name, look) {
  const track = el("div", { class: "tr" });
  const label = el("span", { class: "lg" }, name);
  return { node: el("div", { class: `lane ${look}` }, label, track), track, label };
}

/** @param {{client: string, operation: Asked|null, from_us: number}} values */
const describeCall = ({ client, operation, from_us }) =>
  operation
    ? t("{client}: {operation}, since {seconds} s", {
      client,
      operation: spellWrite(FULL_COMMANDS[operation.op](operation)),
      seconds: runSeconds(from_us),
    })
    : t("{client}, since {seconds} s", { client, seconds: runSeconds(from_us) });

export class LaneDrawing {
  ruler = createLane("", "ruler");
  leader = createLane(t("Leader"), "ll");
  candidates = createLane(t("Candidates"), "le");
  faults = createLane(t("Faults"), "lf");
  commits = createLane(tc("lanes commits", "Commits"), "lc");
  clients = createLane(t("Clients"), "lo");
  future = new FutureCover();
  #numbers = pieces(this.ruler.track);
  #stars = pieces(this.ruler.track);
  #flags = pieces(this.ruler.track);
  #bands = pieces(this.leader.track);
  #candidacies = pieces(this.leader.track);
  #elections = pieces(this.candidates.track);
  #unread = el("span", { class: "unread", title: t("These events load when you jump to them") }, t("not loaded yet"));
  #gap = el("span", { class: "gap" });
  #bars = pieces(this.faults.track);
  #calls = pieces(this.clients.track);
  #commitTicks = svg("path", { class: "ctick" });
  #done = svg("path", { class: "opdone" });
  #unknown = svg("path", { class: "opunk" });

  constructor() {
    this.leader.track.prepend(this.#unread, this.#gap);
    this.commits.track.append(svg("svg", { class: "fillsvg", "aria-hidden": "true" }, this.#commitTicks));
    this.clients.track.append(svg("svg", { class: "fillsvg", "aria-hidden": "true" }, this.#done, this.#unknown));
  }

  get nodes() {
    return [
      this.ruler.node,
      el(
        "div",
        { class: "run" },
        this.leader.node,
        this.candidates.node,
        this.faults.node,
        this.commits.node,
        this.clients.node,
        this.future.node,
      ),
    ];
  }

  /**
   * @param {Axis} axis
   * @param {Lanes} lanes
   * @param {number} textPx the size of the labels
   */
  draw(axis, lanes, textPx) {
    /** @type {Measure} */
    const measure = (label) => textWidth(label, textPx, 700) + LABEL_PADDING_PX;
    const flags = [
      ...marks(axis, lanes.warnings, (mark) => [`w${mark.position}`, "vflag warning", mark.says, mark.position]),
      ...marks(axis, lanes.violations, (mark) => [`v${mark.position}`, "vflag", mark.says, mark.position]),
    ];
    this.#numbers.draw(rulerMarks(axis).filter((number) => !flags.some((flag) => covers(flag, number, measure))));
    this.#stars.draw(marks(axis, lanes.interesting, (mark) => [`s${mark.position}`, "star", "", mark.position]));
    this.#flags.draw(flags);
    this.#unread.style.width = `${Math.max(0, axis.x(lanes.unread_us)).toFixed(1)}px`;
    this.#unread.classList.toggle("unlabelled", axis.x(lanes.unread_us) < measure(t("not loaded yet")));
    this.#bands.draw(bands(axis, lanes.slices, measure));
    this.#candidacies.draw(marks(axis, lanes.candidacies, (mark) => [
      `c${mark.position}${mark.server}`,
      `cand ${termClass(mark.term)}`,
      t("{server} asks for votes in term {term}", { server: mark.server, term: mark.term }),
      mark.position,
    ]));
    this.#bars.draw(faultBars(axis, lanes.faults.bars, measure));
    const rows = lanes.faults.bars.reduce((most, bar) => Math.max(most, bar.row + 1), 0);
    setAttribute(this.faults.node, "data-rows", String(Math.max(1, Math.min(FAULT_ROWS, rows))));
    setText(this.faults.label, t("Faults") + (rows > FAULT_ROWS ? ` +${rows - FAULT_ROWS}` : ""));
    setAttribute(this.#commitTicks, "d", ticks(axis, lanes.commits));
    this.#drawCalls(axis, lanes.calls);
  }

  /**
   * Draw what only a figure shows: the candidates of each term, and the latest time without a leader.
   * @param {Axis} axis
   * @param {Lanes} lanes
   * @param {number} time_us
   * @param {number} textPx the size of the labels
   */
  drawFigure(axis, { slices, candidacies }, time_us, textPx) {
    /** @type {Measure} */
    const measure = (label) => textWidth(label, textPx, 700) + LABEL_PADDING_PX;
    const [from_us, to_us] = latestGap(slices, time_us);
    const left = Math.max(0, axis.x(from_us));
    const width = axis.x(to_us) - left;
    Object.assign(this.#gap.style, { left: `${left}px`, width: `${Math.max(1, width)}px` });
    const length = t("{seconds} s", { seconds: runSeconds(to_us - from_us) });
    setText(this.#gap, measure(length) <= width ? length : "");
    this.#elections.draw(electionLabels(axis, candidacies.filter((each) => each.time_us <= time_us), measure));
  }

  /**
   * @param {number} x the end of unfinished bars
   * @param {number} edge the live edge
   */
  stretch(x, edge) {
    for (const lane of [this.#bands, this.#bars, this.#calls]) lane.stretch(x, edge);
  }

  /**
   * @param {Axis} axis
   * @param {Call[]} calls
   */
  #drawCalls(axis, calls) {
    let done = "";
    let unknown = "";
    let last = -Infinity;
    /** @type {Piece[]} */
    const open = [];
    for (const call of calls) {
      const x = axis.x(call.from_us);
      if (call.to_us === null) {
        open.push({
          key: `${call.client}${call.position}`,
          x,
          end: null,
          look: "op open",
          title: describeCall(call),
          position: call.position,
          strong: "",
          text: "",
        });
        continue;
      }
      const end = Math.max(axis.x(call.to_us), x + 4);
      if (end < 0 || x > axis.width) continue;
      if (call.outcome === "timeout") unknown += `M${x.toFixed(1)},2.6H${end.toFixed(1)}V8.4H${x.toFixed(1)}Z`;
      else if (end - last > 1) {
        done += `M${Math.max(x + 3, Math.min(last, end - 3)).toFixed(1)},5.5H${(end - 3).toFixed(1)}`;
        last = end;
      }
    }
    setAttribute(this.#done, "d", done);
    setAttribute(this.#unknown, "d", unknown);
    this.#calls.draw(open);
  }
}

/**
 * Return the visible marks, skipping those that would overlap.
 * @template {Mark} M
 * @param {Axis} axis
 * @param {M[]} list
 * @param {(mark: M) => [key: string, look: string, title: string, position: number]} describe
 * @returns {Piece[]}
 */
function marks(axis, list, describe) {
  /** @type {Piece[]} */
  const drawn = [];
  let last = -Infinity;
  const first = countUpTo(list, axis.from_us - 1, (mark) => mark.time_us);
  for (let i = first; i < list.length && list[i].time_us <= axis.to_us; i++) {
    const x = axis.x(list[i].time_us);
    if (x - last < MARK_GAP) continue;
    last = x;
    const [key, look, title, position] = describe(list[i]);
    drawn.push({ key, x, end: NaN, look, title, position, strong: "", text: "" });
  }
  return drawn;
}

/**
 * @param {Axis} axis
 * @returns {Piece[]}
 */
function rulerMarks(axis) {
  const step = rulerStep(axis.span_us, axis.width / (axis.width < 500 ? RULER_NARROW_PX : RULER_PX));
  /** @type {Piece[]} */
  const drawn = [];
  const end = axis.time(axis.width - RULER_EDGE_PX);
  for (let time = Math.ceil(axis.from_us / step) * step; time <= end; time += step) {
    drawn.push({
      key: `n${time}/${step}`,
      x: axis.x(time),
      end: NaN,
      look: "tick",
      title: "",
      position: null,
      strong: rulerText(time, step),
      text: "",
    });
  }
  return drawn;
}

const FLAG_PX = 12;

/**
 * Return whether a violation's flag would cover a number of the ruler.
 * @param {Piece} flag
 * @param {Piece} number
 * @param {Measure} measure
 */
const covers = (flag, number, measure) => flag.x + FLAG_PX > number.x && flag.x < number.x + measure(number.strong);

/**
 * Return the leadership bands. If several servers lead at once, the lane is split between them.
 * @param {Axis} axis
 * @param {Slice[]} slices
 * @param {Measure} measure
 * @returns {Piece[]}
 */
export function bands(axis, slices, measure) {
  /** @type {Piece[]} */
  const drawn = [];
  let last = -Infinity;
  /** @type {Set<string>} */
  const labelled = new Set();
  slices.forEach((slice, order) => {
    const end = slice.to_us === null ? null : axis.x(slice.to_us);
    const x = Math.max(axis.x(slice.from_us), -8);
    if ((end !== null && (end < 0 || end - last < 1)) || x > axis.width) return;
    last = end ?? Infinity;
    const after = slices[order + 1]?.from_us === slice.to_us ? slices[order + 1].leaders : [];
    slice.leaders.forEach((leader, part) => {
      const begins = leader.from_us === slice.from_us;
      const continues = after.some((other) => other.server === leader.server && other.term === leader.term);
      // A leadership is labelled once, in its first band that has room. Only its last band may leave out the term.
      const office = `${leader.server} T${leader.term}`;
      const withTerm = [`${leader.server} ${t("term {term}", { term: leader.term })}`, office];
      const wordings = labelled.has(office) || slice.leaders.length > 2
        ? []
        : continues
        ? withTerm
        : [...withTerm, leader.server];
      const label = wordings.find((each) => x + measure(each) <= Math.min(end ?? Infinity, axis.width));
      if (label) labelled.add(office);
      drawn.push({
        key: `${slice.from_us}${office}`,
        x,
        end: end === null ? null : Math.max(end, x + 1),
        look: `band ${termClass(leader.term)}${begins ? "" : " goes"}${continues ? " goes-on" : ""}${
          slice.leaders.length > 1 ? " thin" : ""
        }`,
        title: t("{server} leads term {term}", { server: leader.server, term: leader.term }),
        position: null,
        strong: label ? leader.server : "",
        text: label?.slice(leader.server.length) ?? "",
        labelEnd: x + measure(label ?? ""),
        part,
        parts: slice.leaders.length,
      });
    });
  });
  return drawn;
}

/** @param {{says: string, from_us: number, to_us: number|null}} bar */
const describeFault = (bar) =>
  bar.to_us === null
    ? t("{says}, {from} s to now", { says: bar.says, from: runSeconds(bar.from_us) })
    : t("{says}, {from} s to {to} s", { says: bar.says, from: runSeconds(bar.from_us), to: runSeconds(bar.to_us) });

/**
 * @param {Axis} axis
 * @param {Fault[]} bars
 * @param {Measure} measure
 * @returns {Piece[]}
 */
function faultBars(axis, bars, measure) {
  /** @type {Piece[]} */
  const drawn = [];
  const ends = new Array(FAULT_ROWS).fill(-Infinity);
  for (const bar of bars) {
    if (bar.row >= FAULT_ROWS) continue;
    const end = bar.to_us === null ? null : axis.x(bar.to_us);
    const x = Math.max(axis.x(bar.from_us), -8);
    if (x > axis.width || (end !== null && (end < 0 || end - ends[bar.row] < 1.5))) continue;
    ends[bar.row] = end ?? Infinity;
    const labelEnd = x + measure(bar.says);
    drawn.push({
      key: `${bar.kind}${bar.position}${bar.says}`,
      x,
      end: end === null ? null : Math.max(end, x + 2),
      look: `fbar r${bar.row} ${bar.kind}${end === null ? " open" : ""}`,
      title: describeFault(bar),
      position: bar.position,
      strong: "",
      text: labelEnd <= Math.min(end ?? Infinity, axis.width) ? bar.says : "",
      labelEnd,
    });
  }
  return drawn;
}

/**
 * Return all ticks of a lane as one SVG path.
 * @param {Axis} axis
 * @param {Mark[]} list
 */
function ticks(axis, list) {
  let path = "";
  let last = -Infinity;
  const first = countUpTo(list, axis.from_us - 1, (mark) => mark.time_us);
  for (let i = first; i < list.length && list[i].time_us <= axis.to_us; i++) {
    const x = axis.x(list[i].time_us);
    if (x - last < TICK_GAP) continue;
    last = x;
    path += `M${x.toFixed(1)},0V11`;
  }
  return path;
}
