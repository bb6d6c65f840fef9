// The client for the server's HTTP API.

import { largerThan, MIB, textExceeds } from "../input/file_size.js";
import { textOf } from "../input/text_of_file.js";
import { at } from "../page/base.js";
import { saveFile as saveBlob } from "../page/download.js";
import { html, render } from "../page/html.js";
import { t } from "../words/translate.js";

/** The largest request that any route accepts, from app/common/http/request_body.py. */
const MAX_UPLOAD_BYTES = 32 * MIB;

export const KEY_HINT = t(
  "The server printed the key the first time it started. To get a new one, run “orbital-raft new-key” on the server.",
);

/**
 * A title and advice for each error code.
 * @type {Record<string, [string, string]>}
 */
const COMMON_ERRORS = {
  not_utf8: [t("This file isn't UTF-8"), t("Save it as UTF-8 (in Excel: CSV UTF-8) and choose it again.")],
  unknown_code: [
    t("No lecture with this code"),
    t("Codes have three letters or digits, then a dash, then three more. Ask your instructor for the current one."),
  ],
  class_full: [t("This lecture is full"), t("Ask your instructor. A spot opens up when someone leaves the lecture.")],
  class_locked: [t("This lecture is locked"), t("Nobody can join it now. Ask your instructor to unlock it.")],
  class_over: [t("This lecture is over"), t("Your instructor has ended it.")],
  room_gone: [t("This lecture's room is gone"), t("Your instructor can open another from the dashboard.")],
  not_a_member: [
    t("You're not in this lecture"),
    t("Join it with its code. If you were in it before, your instructor can let you back in."),
  ],
  too_many_tries: [t("Too many attempts"), t("Wait a minute, then try again.")],
  instructor_only: [t("The instructor key is needed"), KEY_HINT],
  bad_instructor_key: [t("This isn't the instructor key"), KEY_HINT],
};

/** A request that the server rejected. `message` states the problem, and `advice` what the user can do. */
export class ApiError extends Error {
  /**
   * @param {string} code
   * @param {string} says
   * @param {string} [advice]
   * @param {number} [status]
   * @param {Record<string, any>} [details] the whole response
   */
  constructor(code, says, advice = "", status = 0, details = {}) {
    super(says);
    this.code = code;
    this.advice = advice;
    this.status = status;
    this.details = details;
  }

  /** The problem and the advice as one text. */
  get fullMessage() {
    return [this.message, this.advice].filter(Boolean).join(". ");
  }
}

/**
 * Run an action, and pass a rejected request to `handle`.
 * @param {() => Promise<unknown>} action
 * @param {(error: ApiError) => unknown} handle
 */
export async function onRejection(action, handle) {
  try {
    await action();
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    handle(error);
  }
}

/**
 * Run an action, and show a rejected request as a notice in the lab.
 * @param {{notify(notice: {says: string}): void}|null|undefined} lab
 * @param {() => Promise<unknown>} action
 */
export const withErrorNotice = (lab, action) =>
  onRejection(action, (error) => lab?.notify({ says: error.fullMessage }));

/**
 * Run an action, and show a rejected request in an element, instead of the last one.
 * @param {Element} place
 * @param {() => Promise<unknown>} action
 */
export function withErrorIn(place, action) {
  render(null, place);
  return onRejection(action, (error) => render(html`<b>${error.message}</b>${error.advice}`, place));
}

/** Return whether this browser is signed in with the server's instructor key. */
export const hasInstructorKey = async () => (await ask("GET", "/instructor")).known === true;

/**
 * Send a JSON request and return the parsed response.
 * @param {"GET"|"POST"|"PUT"|"PATCH"|"DELETE"} method
 * @param {string} path relative to /api
 * @param {Record<string, unknown>} [body]
 * @param {Record<string, [string, string]>} [messages] titles and advice by error code, which override the default ones
 * @param {RequestPriority} [priority] "low" if the user isn't waiting for the response
 * @returns {Promise<any>}
 * @throws {ApiError}
 */
export async function ask(method, path, body, messages = {}, priority) {
  const sent = body && { body: JSON.stringify(body), headers: { "content-type": "application/json" } };
  const response = await fetch(at(`/api${path}`), { method, priority, ...sent }).catch(() => {
    throw new ApiError("unreachable", t("The server can't be reached. Try again in a moment."));
  });
  const document = await response.json().catch(() => ({}));
  if (response.ok) return document;
  const [says, advice] = messages[document.code] ?? COMMON_ERRORS[document.code] ??
    [document.says ?? t("The server answered {status}.", { status: response.status }), ""];
  throw new ApiError(document.code ?? "", says, advice, response.status, document);
}

/**
 * Read an uploaded file as text.
 * @param {Blob} file
 * @param {number} [limit] the most bytes that the server accepts
 * @returns {Promise<string>}
 * @throws {ApiError}
 */
export async function readText(file, limit = MAX_UPLOAD_BYTES) {
  if (await textExceeds(file, limit)) throw new ApiError("too_large", largerThan(limit));
  return await textOf(file).catch(() => {
    throw new ApiError("not_utf8", ...COMMON_ERRORS.not_utf8);
  });
}

/**
 * Download a file whose content is in base64.
 * @param {{name: string, content: string}} file
 */
export function saveFile({ name, content }) {
  const bytes = Uint8Array.from(atob(content), (letter) => letter.charCodeAt(0));
  saveBlob(name, new Blob([bytes]));
}
