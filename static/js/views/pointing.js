// Points at the things that a lesson's text talks about. docs/reference/lesson-format.md lists the targets.

/** @import { State } from "../generated/state.js" */
/** @import { ViewModel } from "../types/view.js" */

import { entriesOf } from "../raft/entry_targets.js";
import { currentLeader } from "./logs/model.js";

/** @type {Record<string, string>} */
const NAMED = {
  commit: ".front",
  leadership: ".lane.ll",
  majority: '[data-target="majority"], .voter-count[data-replaces-meter]',
};
/** If a text names more servers than this, pointing at them would single out none. */
const MAX_NAMED = 2;

/**
 * Return the servers that a text names, unless there are too many to point at.
 * @param {string} text
 */
export function serversNamedIn(text) {
  const names = new Set(text.match(/\bS\d+\b/g));
  return names.size <= MAX_NAMED ? [...names] : [];
}

/**
 * @param {string} target
 * @param {State|null} state
 * @returns {string[]}
 */
export function selectorsOf(target, state) {
  const name = target === "leader" ? state && currentLeader(state) : target;
  if (!name || entriesOf(name)) return [];
  if (/^S\d+$/.test(name)) return [`:is(.node, .mx-g, .sname)[data-server="${name}"]`];
  if (/^S\d+-S\d+$/.test(name)) return [name, name.split("-").reverse().join("-")].map((id) => `[data-link="${id}"]`);
  if (/^S\d+\.meter$/.test(name)) return [`.voter-count[data-replaces-meter][data-owner="${name.split(".")[0]}"]`];
  return [NAMED[name] ?? `[data-target="${name}"]`];
}

/**
 * The roots that have marked elements.
 * @type {WeakSet<Element>}
 */
const marked = new WeakSet();

/**
 * Give the attribute `data-pointed` to the targets inside `root`, and remove it from all other elements.
 * @param {Element} root
 * @param {ViewModel} vm
 */
export function markTargets(root, { targets = [], state }) {
  const selector = targets.flatMap((target) => selectorsOf(target, state)).join();
  if (!selector && !marked.delete(root)) return;
  const wanted = new Set(selector ? root.querySelectorAll(selector) : []);
  for (const node of root.querySelectorAll("[data-pointed]")) {
    if (!wanted.delete(node)) node.removeAttribute("data-pointed");
  }
  for (const node of wanted) node.setAttribute("data-pointed", "");
  if (selector) marked.add(root);
}

/**
 * Return the ranges of a server's log that the targets point at.
 * @param {readonly string[]} targets
 * @param {string} server
 * @param {string|null} leader
 * @returns {[first: number, last: number][]}
 */
export function pointedEntries(targets, server, leader) {
  return targets.flatMap((target) => {
    const { owner, first = 0, last = 0 } = entriesOf(target) ?? {};
    return owner === "all" || (owner === "leader" ? leader : owner) === server ? [[first, last]] : [];
  });
}
