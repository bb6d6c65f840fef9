// The runs to which this browser's user has given a title or notes. Each is stored as a script, because rooms expire.

/** @import { View } from "../types/view.js" */
/** @import { Lab } from "./lab.js" */
/** @import { Seat } from "./session.js" */

import { readJson, storedKeys, writeJson, writeText } from "../page/storage.js";
import { t } from "../words/translate.js";
import { shownNotes } from "./actions/notes.js";
import { downloadUrl, enter, openRoom } from "./session.js";

/**
 * `id` names the room and the branch with the last note, and `says` is that note's text.
 * @typedef {{id: string, title: string, notes: number, says: string, script: string, edition: number, saved_s: number}} StoredExample
 */

const PREFIX = "orbital-raft.example.";
const SAVE_AFTER_MS = 200;

/**
 * Return the stored examples, the newest first.
 * @param {string} [room] only those of this room
 * @returns {StoredExample[]}
 */
export const listExamples = (room) =>
  storedKeys(room ? `${PREFIX}${room}.` : PREFIX).map(readJson).filter((each) => typeof each?.script === "string")
    .sort((a, b) => b.saved_s - a.saved_s);

/** @param {StoredExample} example */
export const storeExample = (example) => writeJson(PREFIX + example.id, example);

/** @param {StoredExample} example */
export const forgetExample = ({ id }) => writeText(PREFIX + id, null);

/**
 * Open an example in a new room, whose changes it then follows.
 * @param {StoredExample} example
 * @throws {import("./session.js").NoRoom}
 */
export async function openExample(example) {
  const seat = await openRoom({ script: example.script, edition: example.edition });
  if (storeExample({ ...example, id: `${seat.room}.main` })) forgetExample(example);
  enter(seat);
}

/**
 * Return the fewest branches that together have all notes. The one on the screen stands for any whose notes it has.
 * @param {Lab} lab
 */
function listNotedBranches(lab) {
  const all = new Set([lab.playhead.branch, ...lab.uiState.notebook?.notes.map(({ branch }) => branch) ?? []]);
  const noted = [...all].map((branch) => ({ branch, notes: shownNotes(lab, branch) }))
    .sort((one, other) => other.notes.length - one.notes.length);
  return noted.filter(({ notes }, at) =>
    !noted.slice(0, at).some((other) => notes.every((note) => other.notes.includes(note)))
  );
}

/**
 * Replace the stored examples of a room. Each branch with notes of its own becomes one.
 * @param {Lab} lab
 * @param {Seat} seat
 * @param {() => boolean} isOutdated
 */
async function keepExamples(lab, seat, isOutdated) {
  const { notebook, edition } = lab.uiState;
  /** @type {StoredExample[]} */
  const examples = [];
  for (const { branch, notes } of notebook?.title || notebook?.notes.length ? listNotedBranches(lab) : []) {
    const answer = await fetch(downloadUrl(seat, "script", { branch })).catch(() => null);
    if (!answer?.ok) return;
    examples.push({
      id: `${seat.room}.${notes.at(-1)?.branch ?? "main"}`,
      title: notebook?.title ?? "",
      notes: notes.length,
      says: notes.at(-1)?.says ?? "",
      script: await answer.text(),
      edition: edition.own,
      saved_s: Date.now() / 1000,
    });
  }
  if (isOutdated()) return;
  const stale = listExamples(seat.room).filter(({ id }) => !examples.some((each) => each.id === id));
  if (examples.every(storeExample)) return stale.forEach(forgetExample);
  lab.notify({ says: t("This browser can't store the example. To keep it, download its script."), about: "example" });
}

/**
 * Create a view that stores the user's own example whenever its notes have changed, or its run has come to rest.
 * @param {() => Lab} getLab
 * @param {Seat} seat
 * @returns {View}
 */
export function createExampleKeeper(getLab, seat) {
  const isListed = listExamples(seat.room).length > 0;
  /** @type {unknown[]} */
  let kept = [];
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  let timer;
  return {
    update({ lesson, puzzle, branch, edge, playing, movedAt }) {
      const { notebook, isAuthor } = getLab().uiState;
      if (!notebook || lesson || puzzle || !(isAuthor || isListed)) return;
      const inputs = [notebook, branch, movedAt, playing || edge.position];
      if (inputs.every((input, at) => input === kept[at])) return;
      kept = inputs;
      clearTimeout(timer);
      timer = setTimeout(() => keepExamples(getLab(), seat, () => kept !== inputs), SAVE_AFTER_MS);
    },
  };
}
