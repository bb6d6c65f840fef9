// The frames around the entries that a lesson points at. A place that a log has not filled yet has a dotted frame, so that it
// does not look like an entry.

import { t } from "../../words/translate.js";
import { el, setProperty } from "../../page/elements.js";
import { targetsOf } from "../figure/contents.js";
import { pointedEntries } from "../pointing.js";
import { isAsking } from "../../state/view_model.js";
import { heldEntry, lastIndex, shortText } from "./model.js";
import { lastRemoved } from "./removed.js";

/**
 * Return the first and the last index that the notes of a figure or a decision point at, or null if there is none.
 * @param {import("../../types/view.js").ViewModel} vm
 * @returns {[number, number]|null}
 */
export function notedRange(vm) {
  const { figure, decision, state } = vm;
  const targets = (decision?.labels ?? figure?.notes ?? []).flatMap((note) => note.targets);
  const indices = Object.keys(state?.servers ?? {}).flatMap((id) => pointedEntries(targets, id, null)).flat();
  const compacted = targets.find((target) => target.endsWith(".snapshot"))?.split(".")[0];
  if (compacted && state?.servers[compacted]) indices.push(state.servers[compacted].log.snapshot.index);
  // At the edge of the panel, a frame would be cut off.
  if (decision && indices.length > 0) indices.push(Math.max(1, Math.min(...indices) - 1));
  if (!decision && targets.some((target) => target.endsWith("removed")) && lastRemoved(vm) > 0) {
    indices.push(lastRemoved(vm));
  }
  return indices.length > 0 ? [Math.min(...indices), Math.max(...indices)] : null;
}

/** More log ends than this don't fit on a phone, even as terms. */
const MAX_END_COLUMNS = 10;

/**
 * Return the range with the last entry of every log during a question about votes, which those entries decide.
 * @param {import("../../types/view.js").ViewModel} vm
 * @returns {[number, number]|null}
 */
export function rangeOfEnds(vm) {
  if (!vm.state || !isAsking(vm) || !vm.subjects?.includes("votes")) return null;
  const ends = Object.values(vm.state.servers).map(lastIndex).filter(Boolean);
  const [first, last] = [Math.min(...ends), Math.max(...ends)];
  return ends.length > 0 && last - first < MAX_END_COLUMNS ? [first, last] : null;
}

/**
 * Return the indices at which the ranges of a figure's focus and notes begin and end.
 * @param {import("../../generated/frames.js").StepFigure} figure
 * @param {import("../../generated/state.js").State} state
 */
const namedIndices = (figure, state) =>
  Object.keys(state.servers).flatMap((id) => pointedEntries(targetsOf(figure), id, null)).flat();

/**
 * Return the range that a figure keeps in view: that of its notes, together with its focus if there is room for both.
 * @param {import("../../types/view.js").ViewModel} vm
 * @param {(range: [number, number]) => boolean} fits
 * @returns {[number, number]|null}
 */
export function evidenceRange(vm, fits) {
  const noted = notedRange(vm);
  if (!noted || !vm.figure || !vm.state) return noted;
  const indices = [...noted, ...namedIndices(vm.figure, vm.state)];
  /** @type {[number, number]} */
  const named = [Math.min(...indices), Math.max(...indices)];
  return fits(named) ? named : noted;
}

/**
 * Return the entry that an imported log's finding at the current position is about, with the one before it.
 * @param {import("../../types/view.js").ViewModel} vm
 * @returns {[number, number]|null}
 */
export function violatedRange({ recorded, position, playing }) {
  const index = !playing && recorded?.imported?.indices?.[position];
  return index ? [Math.max(1, index - 1), index] : null;
}

/**
 * Return the first and the last index that a figure names, or null unless a log has a write or a configuration there.
 * @param {import("../../types/view.js").ViewModel} vm
 * @returns {[number, number]|null}
 */
export function rangeWithCommands({ figure, state }) {
  if (!figure || !state) return null;
  const indices = namedIndices(figure, state);
  const entries = Object.values(state.servers).flatMap((one) =>
    indices.flatMap((index) => heldEntry(one, index) ?? [])
  );
  // The entries of a log that a script has given have only terms.
  const hasCommands = entries.some((entry) => entry.kind !== "noop" && shortText(entry) !== "");
  return hasCommands ? [Math.min(...indices), Math.max(...indices)] : null;
}

/**
 * @param {HTMLElement} row
 * @param {[first: number, last: number][]} ranges
 * @param {number} base the index before the first column
 * @param {number} end the log's last index
 */
export function drawPointed(row, ranges, base, end) {
  const shown = ranges.filter(([, last]) => last > base);
  const key = shown.length > 0 ? `${shown.join(" ")} ${base} ${end}` : "";
  if ((row.dataset.frames ?? "") === key) return;
  row.dataset.frames = key;
  for (const frame of row.querySelectorAll(".pointed")) frame.remove();
  for (const [first, last] of shown) {
    const look = first > end ? "pointed vacant" : "pointed";
    const frame = el("span", { class: look, "aria-hidden": "true", "data-range": `${first} ${last}` });
    setProperty(frame, "--a", String(Math.max(0, first - base - 1)));
    setProperty(frame, "--b", String((first > end ? last : Math.min(last, end)) - base));
    frame.classList.toggle("from-snapshot", first <= base);
    row.append(frame);
  }
}

/**
 * Shade the entries that a decision's request has carried.
 * @param {HTMLElement} row
 * @param {[first: number, last: number]|undefined} range
 * @param {number} base the index before the first column
 */
export function drawSent(row, range, base) {
  const shown = row.querySelector(".sent");
  if (!range || range[1] <= base) return void shown?.remove();
  const band = shown instanceof HTMLElement
    ? shown
    : el("span", { class: "sent", "aria-hidden": "true" }, el("i", {}, t("sent")));
  setProperty(band, "--a", String(Math.max(0, range[0] - base - 1)));
  setProperty(band, "--b", String(range[1] - base));
  if (!shown) row.append(band);
}
