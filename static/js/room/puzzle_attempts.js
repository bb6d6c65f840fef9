// Opens a puzzle's handout for a student. This browser keeps each attempt as a script too, because rooms expire.

/** @import { Seat } from "./session.js" */

import { at } from "../page/base.js";
import { button } from "../page/buttons.js";
import { showDialog } from "../page/dialog.js";
import { html } from "../page/html.js";
import { fetchSheet } from "../page/load_stylesheet.js";
import { readJson, storedKeys, writeJson } from "../page/storage.js";
import { t } from "../words/translate.js";
import { readName, saveName } from "./saved_work.js";
import { PUZZLES_KEY } from "./stored_work.js";

/** @typedef {{key: string, title: string, script: string}} Handout */
/** @typedef {{handout: Handout, name: string, seat: Seat, script?: string}} Attempt */
/** @typedef {(wanted: Record<string, unknown>) => Promise<Seat>} OpenRoom */

/**
 * @param {Handout} handout
 * @param {string} name
 */
const keyOf = ({ key }, name) => `${PUZZLES_KEY}${key}.${name.toLowerCase()}`;

/** @param {Attempt} attempt */
export const storeAttempt = (attempt) => writeJson(keyOf(attempt.handout, attempt.name), attempt);

/**
 * @param {string} room
 * @returns {Attempt|undefined}
 */
export const findAttempt = (room) => storedKeys(PUZZLES_KEY).map(readJson).find((each) => each?.seat?.room === room);

/**
 * Ask for the student's name. Return "" if they close the dialog.
 * @param {Handout} handout
 * @returns {Promise<string>}
 */
async function askName({ title }) {
  await fetchSheet("saved_work");
  const why = t(
    "Each student gets this puzzle with different server names. Your name picks them and goes into the file that you hand in, so write it as your instructor knows it.",
  );
  const form = html`
    <form method="dialog">
      <h2>${title || t("Puzzle")}</h2>
      <p>${why}</p>
      <label class="named">
        ${t("Your name")}
        <input class="input" autofocus required pattern=".*\\S.*" autocomplete="name" maxlength="80" value="${readName()}">
      </label>
      <footer role="none">${button(t("Start the puzzle"), null, {
        type: "submit",
        look: "primary",
        value: "start",
      })}</footer>
    </form>
  `;
  const dialog = showDialog("saved-work", form);
  await new Promise((resolve) => dialog.addEventListener("close", resolve));
  return dialog.returnValue ? dialog.querySelector("input")?.value.trim().replaceAll(/\s+/g, " ") ?? "" : "";
}

/**
 * Return an attempt's room, or a new one with its last stored run, or null if neither can be had.
 * @param {Attempt} attempt
 * @param {OpenRoom} openRoom
 */
async function resume({ seat, script }, openRoom) {
  const answer = await fetch(
    at(`/api/rooms/${encodeURIComponent(seat.room)}?${new URLSearchParams({ key: seat.key })}`),
  )
    .catch(() => null);
  // Only a room that is gone may be replaced. After any other failure, it still has all branches.
  if (!answer || ![403, 404, 410].includes(answer.status)) return seat;
  return script ? await openRoom({ script }) : null;
}

/**
 * Open the student's variation, or their earlier attempt at it. Return null if they don't give a name.
 * @param {Handout} handout
 * @param {OpenRoom} openRoom
 * @param {boolean} [asks] whether to ask for the name even if the last student has begun this puzzle
 */
export async function openHandout(handout, openRoom, asks = false) {
  const name = !asks && readJson(keyOf(handout, readName())) ? readName() : await askName(handout);
  if (!name) return null;
  /** @type {Attempt|null} */
  const earlier = readJson(keyOf(handout, name));
  const seat = (earlier && await resume(earlier, openRoom)) ??
    await openRoom({ script: handout.script, student: name });
  saveName(name);
  storeAttempt({ ...earlier, handout, name, seat });
  return seat;
}
