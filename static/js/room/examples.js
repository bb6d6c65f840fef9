// The runs to which this browser's user has given a title or notes. Each is stored as a script, because rooms expire.

/** @import { View } from "../types/view.js" */
/** @import { Lab } from "./lab.js" */
/** @import { Seat } from "./session.js" */

import { at } from "../page/base.js";
import { readJson, storedKeys, writeJson, writeText } from "../page/storage.js";
import { forgetInTab } from "../page/tab_storage.js";
import { t } from "../words/translate.js";
import { downloadUrl, enter, openRoom } from "./session.js";

/** @typedef {Seat & {title: string, notes: number, script: string, edition: number, saved_s: number}} StoredExample */

const PREFIX = "orbital-raft.example.";
const SAVE_AFTER_MS = 150;

/**
 * Return the stored examples, the newest first.
 * @returns {StoredExample[]}
 */
export const listExamples = () =>
  storedKeys(PREFIX).map(readJson).filter((each) => typeof each?.script === "string").sort((a, b) =>
    b.saved_s - a.saved_s
  );

/** @param {StoredExample} example */
export const storeExample = (example) => writeJson(PREFIX + example.room, example);

/** @param {{room: string}} example */
export const forgetExample = ({ room }) => writeText(PREFIX + room, null);

/**
 * Go to an example's room, which has all its branches, or to a new one if that has expired.
 * @param {StoredExample} example
 * @throws {import("./session.js").NoRoom}
 */
export async function openExample(example) {
  const { room, key, script, edition } = example;
  const answer = await fetch(at(`/api/rooms/${encodeURIComponent(room)}?${new URLSearchParams({ key })}`)).catch(() =>
    null
  );
  const seat = answer?.ok ? { room, key } : await openRoom({ script, edition });
  if (seat.room !== room && storeExample({ ...example, ...seat })) forgetExample(example);
  forgetInTab(`seen ${seat.room}`);
  enter(seat);
}

/**
 * Create a view that stores the run whenever its author has changed the title or the notes.
 * @param {() => Lab} getLab
 * @param {Seat} seat
 * @returns {View}
 */
export function createExampleKeeper(getLab, { room, key }) {
  /** @type {Lab["uiState"]["notebook"]} */
  let kept;
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  let timer;

  /**
   * @param {string} title
   * @param {number} notes
   */
  async function keep(title, notes) {
    const { uiState, playhead, notify } = getLab();
    const notebook = uiState.notebook;
    if (!notebook?.title && !notebook?.notes.length) return void forgetExample({ room });
    // A mark on a branch without the notes must not replace the example.
    const latest = notes > 0 ? playhead.branch : notebook.notes.at(-1)?.branch ?? playhead.branch;
    const answer = await fetch(downloadUrl({ room, key }, "script", { branch: latest })).catch(() => null);
    const script = answer?.ok && await answer.text();
    if (!script || notebook !== uiState.notebook) return;
    const example = { room, key, title, notes, script, edition: uiState.edition.own, saved_s: Date.now() / 1000 };
    if (storeExample(example)) return;
    notify({ says: t("This browser can't store the example. To keep it, download its script."), about: "example" });
  }

  return {
    update({ exampleTitle, notes = [], lesson, hasLeftExample }) {
      const { notebook, isAuthor } = getLab().uiState;
      if (notebook === kept || !isAuthor || lesson || hasLeftExample) return;
      kept = notebook;
      clearTimeout(timer);
      timer = setTimeout(() => keep(exampleTitle || notes[0]?.says || "", notes.length), SAVE_AFTER_MS);
    },
  };
}
