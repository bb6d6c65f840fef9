// Finds the room for this page: the one in the URL, one created from a share link, or a new one.

import { at } from "../page/base.js";
import { ANEW, findSeatToResume } from "./resuming.js";
import { BadLink, decodeShareLink, LINK_ERRORS } from "./share.js";
import { t } from "../words/translate.js";

/**
 * @typedef {object} Seat
 * @property {string} room
 * @property {string} key
 * @property {number|null} [at] the position that a share link asks to show first
 * @property {boolean} [resumed] an earlier run is being resumed
 * @property {boolean} [anew] the lesson was restarted, and Back returns to the previous run
 */

/**
 * An error in opening a room, with a message for the user. `mends` means that retrying the same URL may succeed, and
 * `instead` links to an alternative.
 */
export class NoRoom extends Error {
  /**
   * @param {string} says
   * @param {boolean} [mends]
   * @param {{href: string, says?: string}} [instead]
   */
  constructor(says, mends = false, instead = { href: at("/lab") }) {
    super(says);
    this.mends = mends;
    this.instead = instead;
  }
}

/**
 * @param {string} fragment such as "#room=abc&key=def"
 * @returns {Seat|null}
 */
export function seatIn(fragment) {
  const fields = new URLSearchParams(fragment.replace(/^#/, ""));
  const room = fields.get("room");
  const key = fields.get("key");
  return room && key ? { room, key } : null;
}

/**
 * Parse the requested lesson and scenario from a query string.
 * @param {string} search such as "?lesson=02-elections&scenario=an-election"
 * @returns {Record<string, string>}
 */
export function parseLessonQuery(search) {
  const fields = new URLSearchParams(search);
  /** @type {Record<string, string>} */
  const asked = {};
  for (const name of ["lesson", "scenario"]) {
    const value = fields.get(name);
    if (value) asked[name] = value;
  }
  return asked;
}

/**
 * Create a room for a lesson, a script, a trace or the sandbox. A puzzle's handout first asks for the student's name.
 * @param {Record<string, unknown>} wanted
 * @returns {Promise<Seat>}
 * @throws {NoRoom} with the server's reason
 */
export async function openRoom(wanted) {
  const answer = await fetch(at("/api/rooms"), {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify(wanted),
  }).catch(() => {
    throw new NoRoom(t("The server can't be reached."));
  });
  const body = await answer.json().catch(() => ({}));
  if (body.code === "needs_name") {
    const { openHandout } = await import("./puzzle_attempts.js");
    const seat = await openHandout({ ...body.puzzle, script: wanted.script }, openRoom);
    if (seat) return seat;
    throw new NoRoom(body.says, false, { href: location.href, says: t("Try again") });
  }
  if (!answer.ok) {
    throw new NoRoom(
      body.says ?? body.detail ?? t("The server answered {status}.", { status: answer.status }),
      body.code === "broken_lesson",
    );
  }
  return { room: String(body.room), key: String(body.control) };
}

/**
 * Delete a room that nobody will return to, even while the page unloads. If that fails, the room expires.
 * @param {Seat} seat
 */
export function releaseRoom({ room, key }) {
  fetch(at(`/api/rooms/${encodeURIComponent(room)}?${new URLSearchParams({ key })}`), {
    method: "DELETE",
    keepalive: true,
  }).catch(() => {});
}

export const fetchRules = () => fetchDocument(at("/api/rule-sheet"));

/** @param {string} variant */
export const fetchDemonstration = (variant) => fetchDocument(at(`/api/demonstrations/${variant}`));

/** @param {string} url */
async function fetchDocument(url) {
  const answer = await fetch(url);
  if (!answer.ok) throw new Error(`the server answered ${answer.status}`);
  return await answer.json();
}

/** @param {Seat} seat */
const fragmentFor = ({ room, key }) => `#${new URLSearchParams({ room, key })}`;

/**
 * Return the seat in the URL fragment, or open a room and write its seat to the fragment. A reload then returns to the
 * same room, and the key is not part of the page's request.
 * @param {Record<string, unknown>} [script] the request for the room, if the URL names neither a run nor a lesson
 * @returns {Promise<Seat>}
 */
export async function takeSeat(script) {
  const seat = seatIn(location.hash);
  if (seat) return seat;
  const shared = await decodeShareLink(location.hash).catch((error) => {
    throw error instanceof BadLink ? new NoRoom(LINK_ERRORS[error.why]) : error;
  });
  const wanted = parseLessonQuery(location.search);
  const anew = location.hash === ANEW;
  const left = shared || anew ? null : await findSeatToResume(wanted, openRoom);
  const taken = left ?? await openRoom(shared ? { script: shared.script, edition: shared.edition } : script ?? wanted);
  history.replaceState(history.state, "", fragmentFor(taken));
  return { ...taken, at: shared?.at, resumed: left !== null, anew };
}

/**
 * Navigate to another room. Back returns to the current one.
 * @param {Seat} seat
 * @param {{lesson: string, scenario: string}} [scenario] the scenario that the learner can start over from there
 */
export function enter(seat, scenario) {
  const lab = scenario ? at(`/lab?${new URLSearchParams(scenario)}`) : at("/lab");
  // Only the lab's page for the editor may be shown in its frame.
  history.pushState(null, "", (document.body.dataset.inEditor ? location.pathname : lab) + fragmentFor(seat));
  location.reload();
}

/**
 * Navigate to another room of the same lesson, keeping the path and query.
 * @param {Seat} seat
 */
export function enterHere(seat) {
  history.pushState(null, "", location.pathname + location.search + fragmentFor(seat));
  location.reload();
}

/** Restart the current lesson. Back returns to the current run. */
export function beginAnew() {
  history.pushState(null, "", location.pathname + location.search + ANEW);
  location.reload();
}

/**
 * Reload when Back or a pasted link changes the room or key in the URL fragment.
 * @param {Seat} seat
 */
export function reloadOnRoomChange(seat) {
  addEventListener("popstate", () => {
    const fields = new URLSearchParams(location.hash.replace(/^#/, ""));
    // Links within the page, such as the skip link, do not change the room.
    if (!fields.has("room") && !fields.has("open")) history.replaceState(history.state, "", fragmentFor(seat));
    else if (fields.get("room") !== seat.room || fields.get("key") !== seat.key) location.reload();
  });
}

/**
 * @param {Seat} seat
 * @param {{branch: string, position: number}|null} known the last position received
 * @param {string} life the instance of the room that it was received from
 */
export function socketUrl(seat, known, life) {
  const scheme = location.protocol === "https:" ? "wss" : "ws";
  const fields = new URLSearchParams({ key: seat.key });
  if (life) fields.set("life", life);
  if (known) {
    fields.set("branch", known.branch);
    fields.set("position", String(known.position));
  }
  return `${scheme}://${location.host}${at(`/ws/rooms/${encodeURIComponent(seat.room)}?${fields}`)}`;
}

/**
 * @param {Seat} seat
 * @param {import("../types/view.js").FileFormat} what
 * @param {import("./lab.js").RunName} run
 */
export function downloadUrl(seat, what, { branch, preview }) {
  const fields = new URLSearchParams({ key: seat.key, branch });
  if (preview) fields.set("preview", JSON.stringify(preview));
  const path = ["trace", "script", "offline", "log"].includes(what) ? what : `export/${what}`;
  return at(`/api/rooms/${encodeURIComponent(seat.room)}/${path}?${fields}`);
}
