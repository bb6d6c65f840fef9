// Outlines the voters if they are a subject. The general picture instead outlines a majority of each configuration while
// servers disagree about the membership, because majorities that do not overlap can each elect a leader.

/** @import { State } from "../../types/state.js" */
/** @import { ViewModel } from "../../types/view.js" */
/** @import { Box, Point } from "./geometry.js" */
/** @import { Ring } from "./layout.js" */

import { el, setHidden, svg } from "../../page/elements.js";
import { anythingToHeal } from "../../raft/links.js";
import { rivalConfigurations } from "../../raft/members.js";
import { reachOf } from "../../raft/partitions.js";
import { changeMarker } from "../../state/unchanged.js";
import { list } from "../../words/punctuation.js";
import { hidesCounts, isAsking, isInventing } from "../../state/view_model.js";
import { t } from "../../words/translate.js";
import { isStepFigure } from "../figure/contents.js";
import { distanceToHull, hull } from "./geometry.js";
import { followsRun, subjectsOf } from "./subjects.js";
import { placeLabel, voterGroups } from "./voter_groups.js";

/** The maximum number of outlines. There are only two line styles. */
const MAX_OUTLINES = 2;
const MASK_ID = "rival-gaps";

/**
 * Return a smallest majority for each of the rival configurations. It consists of the servers that its owner reaches,
 * if they are enough. Otherwise it avoids those with the other configuration, to show whether two majorities could
 * exist side by side.
 * @param {State} state
 * @returns {{owner: string, ids: string[], isReached: boolean, says: string, brief: string}[]}
 */
export function rivalMajorities(state) {
  const isLed = (/** @type {{informed: string}} */ { informed }) => Number(state.servers[informed].role === "leader");
  const rivals = rivalConfigurations(state).toSorted((one, two) => isLed(two) - isLed(one)).slice(0, MAX_OUTLINES);
  return rivals.map(({ informed: owner }, i) => {
    const reach = reachOf(state, owner).filter((id) => state.servers[id].up);
    const { quorums } = state.servers[owner];
    const rank = (/** @type {string} */ id) =>
      16 * Number(reach.includes(id)) + 8 * Number(quorums.every(({ voters }) => voters.includes(id))) +
      4 * Number(!rivals[1 - i].holders.includes(id)) + 2 * Number(id === owner) + Number(state.servers[id]?.up);
    const chosen = quorums.flatMap(({ voters, needed }) =>
      voters.toSorted((one, two) => rank(two) - rank(one)).slice(0, needed)
    );
    const ids = [...new Set(chosen)].sort();
    const [{ voters, needed }, joint] = quorums;
    const values = { id: owner, ids: list(ids), needed, n: voters.length };
    const need = joint
      ? t("{id} needs old and new voters, such as {ids}.", values)
      : t("{id} needs {needed} of its {n:voter|voters}, such as {ids}.", values);
    const missing = ids.filter((id) => !reach.includes(id));
    const isHeard = state.links.some(({ from, to, up }) =>
      up && from === owner && missing.includes(to) && state.servers[to].up
    );
    const obstacle = isHeard
      ? t("It gets no replies from {ids}.", { ids: list(missing) })
      : t("It cannot reach {ids}.", { ids: list(missing) });
    return {
      owner,
      ids,
      isReached: missing.length === 0,
      says: missing.length > 0 ? `${need} ${obstacle}` : need,
      brief: joint ? t("{id} needs two majorities", values) : t("{id} needs {needed} of {n}", values),
    };
  });
}

/**
 * Return the groups for the subject "members". Two rival lists of voters overlap even if their majorities do not, so
 * such majorities replace them. Otherwise a figure or a round outlines only the leader's list, unless that is joint.
 * @param {ViewModel} vm
 * @param {State} state
 * @param {boolean} isAsked
 * @returns {import("./voter_groups.js").VoterGroup[]}
 */
function groupsToOutline(vm, state, isAsked) {
  const rivals = isAsked ? [] : rivalMajorities(state);
  const all = rivals.flatMap(({ ids }) => ids);
  const isStaged = isStepFigure(vm) || isInventing(vm);
  if (rivals.length > 1 && new Set(all).size === all.length && (isStaged || rivals.every((one) => one.isReached))) {
    return rivals.map(({ owner, ids }) => {
      const values = { id: owner, needed: ids.length, n: state.servers[owner].quorums[0].voters.length };
      return { ids, wordings: [t("{id}’s majority: {needed} of {n}", values), t("{needed} of {n}", values)] };
    });
  }
  const lists = voterGroups(state, isAsked);
  if (lists.length < 2 || !isStaged) return lists;
  return Object.values(state.servers).some(({ role, quorums }) => role === "leader" && quorums.length > 1)
    ? []
    : [lists[0]];
}

/**
 * Return the path that keeps a distance around some points.
 * @param {Point[]} points
 * @param {number} radius
 */
function outlinePath(points, radius) {
  const corners = hull(points.length === 1 ? [points[0], { x: points[0].x + 0.1, y: points[0].y }] : points);
  const edges = corners.map((from, i) => {
    const to = corners[(i + 1) % corners.length];
    const scale = radius / Math.hypot(to.x - from.x, to.y - from.y);
    const outside = (/** @type {Point} */ { x, y }) =>
      `${(x + (to.y - from.y) * scale).toFixed(1)},${(y - (to.x - from.x) * scale).toFixed(1)}`;
    return [outside(from), outside(to)];
  });
  const parts = edges.map(([, end], i) => `L${end}A${radius},${radius} 0 0 1 ${edges[(i + 1) % edges.length][0]}`);
  return `M${edges[0][0]}${parts.join("")}Z`;
}

/**
 * Return an outline's distance from its servers. The second lies outside the first, so that a shared server shows both.
 * @param {Ring} ring
 * @param {number} rank
 */
const radiusOf = (ring, rank) => ring.timer + 0.2 * ring.body * (rank + 1);

/**
 * @param {string[]} ids
 * @param {Ring} ring
 * @param {number} rank
 */
function drawOutline(ids, ring, rank) {
  const [spots, radius] = [[...ring.spots.values()], radiusOf(ring, rank)];
  const members = spots.filter(({ id }) => ids.includes(id));
  if (members.length === 0) return svg("g", { class: "rival" });
  // In a partition, a non-member can lie inside the outline.
  const holes = spots.filter((spot) =>
    members.length > 1 && !members.includes(spot) && distanceToHull(spot, members) < ring.body / 2
  );
  const d = [outlinePath(members, radius), ...holes.map((spot) => outlinePath([spot], radius))].join("");
  const edge = svg("path", { class: "rival-edge", d, mask: `url(#${MASK_ID})` });
  return svg("g", { class: "rival" }, svg("path", { class: "rival-area", d }), edge);
}

export class Configurations {
  /** The key to the outlines, for a corner of the stage. */
  key = el("ul", { class: "majority-key", hidden: true });
  #layer;
  /** Interrupts the outlines where they would cross a label. */
  #mask = svg("mask", { id: MASK_ID, maskUnits: "userSpaceOnUse" });
  #gaps = "";
  /** @type {unknown[]} */
  #shown = [];

  #labelLayer;
  /** @type {import("./voter_groups.js").VoterGroup[]} */
  #groups = [];
  /**
   * The boxes of the groups' labels, and the values from which they were computed.
   * @type {{key: string, boxes: Box[]}|null}
   */
  #placed = null;

  /**
   * @param {SVGGElement} layer
   * @param {SVGGElement} labelLayer
   */
  constructor(layer, labelLayer) {
    this.#layer = layer;
    this.#labelLayer = labelLayer;
  }

  /**
   * @param {ViewModel} vm
   * @param {State} state
   * @param {Ring} ring
   */
  update(vm, state, ring) {
    const isHidden = hidesCounts(vm) || Boolean(vm.recorded?.imported);
    const subjects = subjectsOf(vm);
    const now = [
      ring,
      changeMarker(state.servers),
      state.links,
      isHidden,
      isAsking(vm),
      isInventing(vm),
      isStepFigure(vm),
      String(subjects),
    ];
    if (now.every((one, i) => one === this.#shown[i])) return;
    const groups = subjects?.includes("members") ? groupsToOutline(vm, state, isHidden) : [];
    // Many questions ask which of two configurations counts.
    this.#groups = groups.length > 1 && isAsking(vm) ? [] : groups;
    if (this.#placed && (ring !== this.#shown[0] || this.#groups.length === 0)) {
      this.#placed = null;
      this.#labelLayer.replaceChildren();
    }
    this.#shown = now;
    if (this.#groups.length === 0) {
      return this.#drawMajorities(vm, state, ring, isHidden || (subjects !== null && !followsRun(vm)));
    }
    setHidden(this.key, true);
    this.#layer.replaceChildren(...this.#groups.map(({ ids }, i) => drawOutline(ids, ring, i)), this.#mask);
  }

  /**
   * Label the groups of voters, and return the labels' boxes.
   * @param {Box[]} taken
   * @param {Ring} ring
   */
  label(taken, ring) {
    if (this.#groups.length === 0) return [];
    const key = JSON.stringify([this.#groups, taken]);
    if (key === this.#placed?.key) return this.#placed.boxes;
    /** @type {Box[]} */
    const boxes = [];
    this.#labelLayer.replaceChildren(...this.#groups.map((group, i) => {
      const place = placeLabel(group, radiusOf(ring, i), [...taken, ...boxes], ring, this.#groups[1 - i]?.ids);
      if (!place) return svg("g", {});
      boxes.push(place.box);
      const { left, right, top, bottom } = place.box;
      return svg(
        "g",
        { class: "group-label", "aria-hidden": "true" },
        svg("rect", { x: left, y: top, width: right - left, height: bottom - top, rx: (bottom - top) / 2 }),
        svg("text", { x: (left + right) / 2, y: (top + bottom) / 2 + 0.36 * ring.fonts.line }, place.text),
      );
    }));
    this.#placed = { key, boxes };
    return boxes;
  }

  /** Describe the groups of voters for screen readers. */
  describe() {
    return this.#groups.map(({ ids, wordings }) => `${wordings[0]} (${list(ids)}).`).join(" ");
  }

  /**
   * @param {ViewModel} vm
   * @param {State} state
   * @param {Ring} ring
   * @param {boolean} isHidden
   */
  #drawMajorities(vm, state, ring, isHidden) {
    const rivals = isHidden ? [] : rivalMajorities(state);
    // Every change makes the servers disagree for a moment. Outside a lesson, that is worth showing only if the cluster is split.
    const majorities = vm.lesson || anythingToHeal(state) ? rivals : [];
    if (majorities.length === 0 && this.#layer.childElementCount <= 1) return;
    setHidden(this.key, majorities.length === 0);
    // A majority that cannot communicate is outlined only to show that the two have no server in common.
    const all = majorities.flatMap(({ ids }) => ids);
    const isDrawn = majorities.map(({ isReached }) => isReached || new Set(all).size === all.length);
    const lines = majorities.map(({ says, brief }) => isInventing(vm) ? brief : says);
    this.key.replaceChildren(...lines.map((says, i) => el("li", { class: isDrawn[i] ? "" : "plain" }, says)));
    const outlines = majorities.map(({ ids }, i) => drawOutline(isDrawn[i] ? ids : [], ring, i));
    this.#layer.replaceChildren(...outlines, this.#mask);
  }

  /**
   * Keep the outlines out of some labels.
   * @param {Box[]} labels
   * @param {Ring} ring
   */
  avoid(labels, { width, height }) {
    if (this.key.hidden && this.#groups.length === 0) return;
    const gaps = JSON.stringify([labels, width, height]);
    if (gaps === this.#gaps) return;
    this.#gaps = gaps;
    const holes = labels.map(({ left, right, top, bottom }) =>
      svg("rect", { x: left - 2, y: top, width: right - left + 4, height: bottom - top, fill: "black" })
    );
    this.#mask.replaceChildren(svg("rect", { width, height, fill: "white" }), ...holes);
  }
}
