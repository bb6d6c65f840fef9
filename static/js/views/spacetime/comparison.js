// Builds the history of the compared branch, and combines both branches into one scene.

/** @import { ViewModel } from "../../types/view.js" */
/** @import { CompareFrame } from "./compare_frame.js" */
/** @import { History } from "./history.js" */
/** @import { Part, Scene } from "./scene.js" */
/** @import { TimeScale } from "./time_scale.js" */

import { firstDifference, sharedSteps } from "../../state/comparison.js";
import { createFold } from "../fold.js";
import { emptyHistory, takeStep } from "./history.js";
import { STEP_US } from "./order.js";
import { mergeScenes, sceneOf } from "./scene.js";

/**
 * Two histories on one axis.
 * @typedef {object} Pair
 * @property {History[]} histories of the two branches, the upper one first
 * @property {number} fork_us
 * @property {{position: number, time_us: number}[]} differs the first differing step of each branch
 */

/** @typedef {Pair & {names: string[], current: number, shared: number}} Compared */

/** Tracks the branch that the current one is compared with. */
export class Comparison {
  /** @type {ViewModel|null} */
  #vm = null;
  #fold = createFold(() => emptyHistory(this.#vm?.origin ?? null), takeStep);
  #known = "";
  /** @type {Pair["differs"]} */
  #differs = [];

  /**
   * @param {ViewModel} vm
   * @param {History} history of the current branch
   * @param {ViewModel} timed the run with its real times. It is `vm` unless the drawing is by order
   * @returns {Compared|null}
   */
  update(vm, history, timed) {
    this.#vm = vm;
    const { compare } = vm;
    if (!compare || compare.steps.length === 0 || vm.steps.length === 0) return null;
    const other = this.#fold.sync(`${compare.branch} ${vm.origin?.position}`, compare.steps);
    const shared = sharedSteps(vm.steps, compare.steps);
    const order = vm.branches.map(({ id }) => id);
    const current = order.indexOf(vm.branch) < order.indexOf(compare.branch) ? 0 : 1;
    const key = `${vm.branch} ${compare.branch} ${vm.steps.length} ${compare.steps.length}`;
    if (key !== this.#known) this.#differs = firstDifference(timed.steps, timed.compare?.steps ?? [], shared);
    this.#known = key;
    /**
     * @template T
     * @param {T} mine
     * @param {T} theirs
     * @returns {T[]}
     */
    const inOrder = (mine, theirs) => (current === 0 ? [mine, theirs] : [theirs, mine]);
    const fork_us = vm.steps[shared - 1]?.time_us ?? history.from_us;
    return {
      histories: inOrder(history, other),
      names: inOrder(vm.branch, compare.branch),
      current,
      shared,
      fork_us,
      differs: vm === timed
        ? this.#differs
        : this.#differs.map(({ position }) => ({ position, time_us: position * STEP_US })),
    };
  }
}

/**
 * Return one scene with the shared history, followed by each branch in its own panel.
 * @param {Compared} compared
 * @param {TimeScale} scale
 * @param {CompareFrame} frame
 * @param {Part} part of the current branch
 * @returns {Scene}
 */
export function sceneOfBoth({ histories, current }, scale, frame, part) {
  const { from, to } = frame.gap;
  const before = sceneOf(histories[current], scale, {
    ...part,
    lanes: frame.lanes,
    to: Math.min(part.to, from),
    ends: from,
    name: "shared ",
  });
  const after = histories.map((history, i) => {
    const foreign = i !== current;
    const until_us = foreign ? history.to_us : part.until_us;
    const { lanes } = frame.panels[i];
    return sceneOf(history, scale, {
      ...part,
      lanes,
      from: Math.max(part.from, to),
      begins: to,
      ends: scale.at(until_us),
      until_us,
      name: `${i} `,
      foreign,
      cone: foreign ? null : part.cone,
      selected: foreign ? null : part.selected,
    });
  });
  return mergeScenes([before, ...after]);
}

/**
 * Return the sorted times of the fork and of the interesting events in either branch.
 * @param {History[]} histories
 * @param {number} fork_us
 */
export function interestingIn(histories, fork_us) {
  const times = histories.flatMap(({ interesting }) => interesting.map(({ time_us }) => time_us));
  return [...times, fork_us].sort((one, two) => one - two).map((time_us) => ({ time_us }));
}
