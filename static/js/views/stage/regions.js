// The sides of a partition. Each has a caption that says whether it has a majority, and all but the largest have an outline.

/** @import { Side, State } from "../../generated/state.js" */
/** @import { ViewModel } from "../../types/view.js" */
/** @import { Box } from "./geometry.js" */
/** @import { Ring } from "./layout.js" */

import { breaksRule } from "../../raft/whiteboard.js";
import { setAttribute, svg } from "../../page/elements.js";
import { groupsOf } from "../../raft/links.js";
import { MANUAL_FAILOVER, rivalConfigurations } from "../../raft/members.js";
import { quorumsOfSide } from "../../raft/partitions.js";
import { isWorking, statusOf } from "../../raft/status.js";
import { isUnknown } from "../../raft/unknown.js";
import { hidesCounts } from "../../state/view_model.js";
import { t, tc } from "../../words/translate.js";
import { createJoin } from "../keyed.js";
import { frameOf, placeEdgeCaption, placeMainCaption } from "./frames.js";
import { clamp, shifted } from "./geometry.js";
import { longestFitting, textWidth } from "./measure.js";
import { isMainSide, sideKey } from "./places.js";
import { BASELINE, captionLines, captionWidth, LEADING } from "./sizes.js";
import { describeCounts } from "./tags.js";

/**
 * @typedef {{key: string, look: string, isMain: boolean, outline: Box, caption: Box, lines: string[][],
 *   ring: Ring}} Region
 */

/**
 * Return the wordings of a side's verdict. While the servers disagree about the membership, they name the server whose
 * configuration counts.
 * @param {Side} side
 */
function describeVerdict({ verdict, informed: id }) {
  if (id) {
    const whose = t("{id}'s side", { id });
    if (verdict === "majority") return [t("Majority for {id}", { id }), whose];
    return [verdict === "enough" ? t("Enough for {id}", { id }) : t("No majority for {id}", { id }), whose];
  }
  if (verdict === "majority") return [t("Majority side"), t("Majority")];
  if (verdict === "enough") return [t("Enough by this rule"), tc("region", "Enough")];
  return [verdict === "not_enough" ? t("Not enough") : t("No majority")];
}

/**
 * Count a side that a gesture only previews, and that the room hasn't judged yet. A changed rule and rival
 * configurations need its verdict.
 * @param {string[]} ids
 * @param {State} state
 * @returns {Side|null}
 */
function previewSide(ids, state) {
  if (!state.status || breaksRule(state.settings) || rivalConfigurations(state).length > 0) return null;
  const counts = quorumsOfSide(state, ids).map(({ voters, needed }) => {
    const present = voters.filter((id) => ids.includes(id) && isWorking(state, id)).length;
    return { present, voters: voters.length, isEnough: present >= needed };
  });
  const verdict = counts.every(({ isEnough }) => isEnough) ? "majority" : "minority";
  return { servers: ids, verdict, counts, informed: "" };
}

/**
 * Return a side's caption.
 * @param {string[]} ids
 * @param {boolean} isMain
 * @param {ViewModel} vm
 * @param {State} state
 */
export function describeSide(ids, isMain, vm, state) {
  const side = statusOf(state).sides.find(({ servers }) => `${servers}` === `${ids.toSorted()}`) ??
    previewSide(ids, state);
  if (!side?.verdict || hidesCounts(vm) || ids.some((id) => isUnknown(state.servers[id], "quorum"))) {
    return { look: "minority", lines: isMain ? [] : [[tc("region", "Cut off")]] };
  }
  const { verdict, counts, informed } = side;
  const share = describeCounts(counts);
  // A server that is down looks absent, but a paused one seems to count.
  const hasIdle = ids.some((id) => state.servers[id].up && !isWorking(state, id));
  const count = counts.length > 1
    ? [share]
    : informed
    ? [t("{present} of its {voters} voters", { ...counts[0] }), share]
    : state.settings.variant.includes(MANUAL_FAILOVER)
    ? [t("{share} servers", { share })]
    : [...hasIdle ? [t("{count} voters working", { count: share })] : [], t("{count} voters", { count: share })];
  const look = verdict === "majority" || verdict === "enough" ? "majority" : "minority";
  return { look, lines: [describeVerdict(side), count] };
}

/**
 * Put the shortest wording of each outline's verdict on its edge, where that is free.
 * @param {Region[]} regions
 * @param {Box} area
 * @param {Ring} ring
 * @returns {Region[]}
 */
function withEdgeCaptions(regions, area, ring) {
  const [spots, captions] = [[...ring.spots.values()], /** @type {Box[]} */ ([])];
  return regions.map((region) => {
    const text = region.isMain ? undefined : region.lines[0]?.at(-1);
    const others = regions.flatMap((other) => other === region || other.isMain ? [] : other.outline);
    const stage = { spots, taken: [...ring.obstacles, ...others, ...captions], area };
    const place = text && placeEdgeCaption(region.outline, textWidth(text, ring.fonts.line, 680), stage, ring);
    if (!text || !place) return { ...region, lines: [] };
    captions.push(place);
    // The box fits the letters, without a line's leading above them.
    return { ...region, caption: { ...place, top: place.top - 0.15 * ring.fonts.line }, lines: [[text]] };
  });
}

/**
 * @param {SVGGElement} node
 * @param {Region} region
 */
function draw(node, { key, look, isMain, outline, caption, lines, ring }) {
  const [edge, label] = node.children;
  setAttribute(node, "class", `region ${look}${isMain ? " main" : ""}`);
  setAttribute(node, "data-region", key);
  label.classList.toggle("on-edge", captionLines(ring) === 0);
  const { left, right, top, bottom } = outline;
  const sizes = { x: left, y: top, width: right - left, height: bottom - top, rx: 0.8 * ring.body };
  for (const [name, value] of Object.entries(sizes)) setAttribute(edge, name, value.toFixed(1));
  setAttribute(
    label,
    "transform",
    `translate(${((caption.left + caption.right) / 2).toFixed(1)},${caption.top.toFixed(1)})`,
  );
  const size = ring.fonts.line;
  const text = `${lines} ${size} ${ring.tagWidth}`;
  if (node.dataset.text === text) return;
  node.dataset.text = text;
  label.replaceChildren(...lines.map((wordings, i) => {
    const whole = longestFitting(wordings, captionWidth(ring) + ring.body / 2, size, i === 0 ? 680 : 560);
    return svg(
      "text",
      { class: i === 0 ? "verdict" : "count", y: ((BASELINE + i * LEADING) * size).toFixed(1) },
      whole,
    );
  }));
}

export class Regions {
  /**
   * The outline around each server that has one.
   * @type {Map<string, Box>}
   */
  outlines = new Map();
  /**
   * The boxes of the captions.
   * @type {Box[]}
   */
  labels = [];
  #join;
  /**
   * The place of the main side's caption, which takes a search and so is kept as long as the ring.
   * @type {Box|null}
   */
  #mainCaption = null;
  /** @type {unknown[]} */
  #shown = [];

  /** @param {SVGGElement} layer */
  constructor(layer) {
    this.#join = createJoin(layer, {
      key: (/** @type {Region} */ region) => region.key,
      enter: () => svg("g", {}, svg("rect", { class: "region-edge" }), svg("g", { class: "region-label" })),
      update: draw,
    });
  }

  /**
   * @param {ViewModel} vm
   * @param {State} state
   * @param {Ring} ring
   */
  update(vm, state, ring) {
    const sides = groupsOf(state);
    const now = [sides, ring, sides.length > 1 && state.servers, hidesCounts(vm)];
    if (now.every((one, i) => one === this.#shown[i])) return;
    if (ring !== this.#shown[1]) this.#mainCaption = null;
    this.#shown = now;
    const spotsOf = (/** @type {string[]} */ side) => side.flatMap((id) => ring.spots.get(id) ?? []);
    const area = { left: 0, right: ring.width, top: ring.top, bottom: ring.height };
    const outlines = sides.flatMap((side) => isMainSide(side, sides) ? [] : frameOf(spotsOf(side), ring).outline);
    const captioned = (sides.length > 1 ? sides : []).map((side) => {
      const [isMain, spots] = [isMainSide(side, sides), spotsOf(side)];
      const { outline, caption } = frameOf(spots, ring);
      const { look, lines } = describeSide(side, isMain, vm, state);
      if (isMain) this.#mainCaption ??= placeMainCaption(spots, [...outlines, ...ring.obstacles], area, ring);
      // A server that is being dragged may be at the edge of the stage.
      const inwards = { x: clamp(0, -caption.left, ring.width - caption.right), y: Math.max(0, -caption.top) };
      const place = isMain ? this.#mainCaption : shifted(caption, inwards);
      const shown = place ? lines.slice(0, Math.max(1, captionLines(ring))) : [];
      return { key: sideKey(side), look, isMain, outline, caption: place ?? caption, lines: shown, ring };
    });
    const regions = captionLines(ring) > 0 ? captioned : withEdgeCaptions(captioned, area, ring);
    this.#join(regions);
    this.labels = regions.filter(({ lines }) => lines.length > 0).map(({ caption }) => caption);
    this.outlines = new Map(
      regions.flatMap(({ key, isMain, outline }) => isMain ? [] : key.split(",").map((id) => [id, outline])),
    );
  }
}
