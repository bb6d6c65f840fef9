// The actions of a lesson whose run is fixed. One is done if the branch has followed that run to the action's end.

/** @import { UiState } from "./view_model.js" */

/** @type {ReadonlySet<string>} */
let latest = new Set();

/**
 * Return whether a lesson's run is fixed, as that of an example is.
 * @param {UiState["lesson"]} lesson
 */
export const hasFixedRun = (lesson) =>
  Boolean(/** @type {{steps: {ends?: number[]}[]}|undefined} */ (lesson?.scenario)?.steps.some(({ ends }) => ends));

/**
 * Return the actions that have ended on the branch, with their first and last positions, and the next one.
 * @param {UiState} uiState
 * @param {number} edge the branch's last position
 */
export function fixedActs({ lesson, began = [], leftAt = Infinity }, edge) {
  const steps = /** @type {{steps: {id: string, ends?: number[]}[]}|undefined} */ (lesson?.scenario)?.steps ?? [];
  const all = steps.slice(0, began.length).flatMap(({ id, ends = [] }) =>
    ends.map((to, n) => ({ id: `${id}/${n}`, to }))
  );
  const done = all.map((act, at) => ({ ...act, from: all[at - 1]?.to ?? 0 })).filter(({ to }) =>
    to <= edge && to < leftAt
  );
  return all.length > 0 ? { done, next: all.at(done.length)?.id } : null;
}

/**
 * Return the IDs of the actions that are done or under way. The set keeps its identity until they change.
 * @param {UiState} uiState
 * @param {number} edge
 */
export function actedOf(uiState, edge) {
  const acts = fixedActs(uiState, edge);
  if (!acts) return uiState.acted;
  const ids = [...acts.done.map(({ id }) => id), ...uiState.rests && acts.next ? [acts.next] : []];
  return latest = ids.join() === [...latest].join() ? latest : new Set(ids);
}
