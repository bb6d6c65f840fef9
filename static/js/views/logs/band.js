// The band behind the logs, which shows the entries that are committed in fact. A server's bar shows how much of that it knows.

/** @import { CommittedLog } from "../../raft/committed.js" */
/** @import { Entry, Server, State } from "../../generated/state.js" */

import { breaksRule } from "../../raft/whiteboard.js";
import { el, setHidden, setProperty, setText } from "../../page/elements.js";
import { isUnknown } from "../../raft/unknown.js";
import { committedEntry, committedIn } from "../../raft/committed.js";
import { t, tc } from "../../words/translate.js";
import { entryAt, firstIndex, heldEntry, isSameEntry, knownCommit, lastIndex } from "./model.js";

/**
 * One row's part of the band.
 * @typedef {object} RowBand
 * @property {number} end the last index in the band; places that the log has not filled yet are included
 * @property {number|null} differsFrom the first index at which the log has another entry than the committed one
 */

/**
 * Return what is committed, or null if an imported log shows too little to tell.
 * @param {State} state
 */
export function bandOf(state) {
  const isPartial = Object.values(state.servers).some((one) => isUnknown(one, "log") || isUnknown(one, "commit"));
  return isPartial ? null : committedIn(state);
}

/**
 * @param {State} state
 * @param {Server} server
 * @param {CommittedLog} committed
 * @returns {RowBand}
 */
export function rowBand(state, server, committed) {
  const differs = (/** @type {number} */ index) => {
    const wanted = committedEntry(committed, index);
    return wanted !== undefined && !isSameEntry(/** @type {Entry} */ (heldEntry(server, index)), wanted);
  };
  const [first, last] = [firstIndex(server), Math.min(lastIndex(server), committed.index)];
  let index = last + 1;
  // By Log Matching, a log agrees up to some index and differs from there on. A broken rule can leave differences anywhere.
  if (state.violations.length === 0) { while (index > first && differs(index - 1)) index--; }
  else for (index = first; index <= last && !differs(index);) index++;
  return index <= last ? { end: index - 1, differsFrom: index } : { end: committed.index, differsFrom: null };
}

/**
 * Return the last index up to which a server's log is committed in fact, or 0 if the picture must not tell: in a puzzle, or
 * from one server's point of view.
 * @param {Pick<import("../../types/view.js").ViewModel, "verbs"|"viewpoint">} vm
 * @param {State} state
 * @param {Server} server
 */
export function committedEnd({ verbs, viewpoint }, state, server) {
  const committed = verbs || viewpoint ? null : bandOf(state);
  if (!committed) return 0;
  const { end, differsFrom } = rowBand(state, server, committed);
  if (differsFrom === null || state.violations.length === 0) return end;
  // After a broken rule, servers keep committing entries that follow another history than the band's.
  const shared = Object.values(state.servers).map((other) => {
    const index = Math.min(knownCommit(other), lastIndex(server));
    const [theirs, own] = [entryAt(other, index), entryAt(server, index)];
    return (theirs && own ? isSameEntry(own, theirs) : theirs === own) ? index : 0;
  });
  return Math.max(end, ...shared);
}

/**
 * Return the first index at which a server has committed another entry than the one that was committed first, or null.
 * @param {State} state
 * @param {CommittedLog} committed
 */
export function firstDoubleCommit(state, committed) {
  // An entry that has overwritten a committed one lies below commitIndex too, but nobody has committed it.
  if (!state.violations.some(({ property }) => property === "state_machine_safety")) return null;
  const indices = Object.values(state.servers).flatMap((server) => {
    const { differsFrom } = rowBand(state, server, committed);
    return differsFrom !== null && differsFrom <= knownCommit(server) ? [differsFrom] : [];
  });
  return indices.length > 0 ? Math.min(...indices) : null;
}

/**
 * Return whether Raft's guarantees hold for a run, as far as the lab knows.
 * @param {State} state
 */
export const isGuaranteed = (state) => state.violations.length === 0 && !breaksRule(state.settings);

/**
 * Return the wordings of the band's label, the longest first.
 * @param {State} state
 * @param {boolean} isPlain
 */
export function bandWordings(state, isPlain) {
  if (isPlain) return [tc("band", "Acknowledged")];
  // Under a broken rule, an entry that a leader has committed may be on a single disk.
  if (state.violations.length > 0) return [t("Counted as committed"), t("Committed")];
  const promises = [t("Committed: every future leader has these"), t("Committed: on all future leaders")];
  return [...isGuaranteed(state) ? promises : [], t("Committed")];
}

/** Create the band's part above the rows, with its label. */
export function createBandHead() {
  const label = el("span");
  const node = el("span", { class: "mx-band mx-band-h", "aria-hidden": "true", hidden: true }, label);
  return {
    node,
    /**
     * @param {number|null} columns the number of columns that the band covers, or null to hide it
     * @param {string[]} wordings the longest first
     * @param {(label: string) => boolean} fits
     */
    update(columns, wordings, fits) {
      setHidden(node, columns === null);
      setProperty(node, "--c", String(columns ?? 0));
      setText(label, wordings.find(fits) ?? "");
    },
  };
}
