// The course's API, messages, polling and drawing, for both the staff's and the student's page.

import { ApiError, ask, onRejection } from "../../api/client.js";
import { linkButton } from "../../page/buttons.js";
import { byId } from "../shared/form.js";
import { showExplainedLink } from "../shared/link_dialog.js";
import { emptyPage } from "../shared/templates.js";
import { isFramed } from "../shared/way_back.js";
import { at } from "../../page/base.js";
import { render } from "../../page/html.js";
import { t } from "../../words/translate.js";

/**
 * A title and advice for each error code.
 * @type {Record<string, [string, string]>}
 */
const COURSE_ERRORS = {
  unknown_course: [t("There is no such course"), t("Check the link. The course may have been deleted.")],
  not_listed: [t("This isn't on the roster"), t("Check it for typos.")],
  identity_taken: [
    t("Someone is already using this name"),
    t("If that's you, open your personal link or ask your instructor for a new one."),
  ],
  too_many_tries: [t("Too many attempts"), t("Wait a minute and try again, or open your personal link.")],
  bad_ticket: [t("This link doesn't work"), t("Ask your instructor for another one.")],
};

const POLL_MS = 1_500;
const MAX_POLL_MS = 15_000;
const MESSAGE_MS = 3_000;
const READING_MS_PER_LETTER = 80;

export const main = byId("course");
/** The path of the course's page, and below /api of its routes. */
export const coursePath = `/courses/${encodeURIComponent(main.dataset.course ?? "")}`;

/**
 * Send a request to a route of the course.
 * @param {Parameters<typeof ask>[0]} method
 * @param {string} [path]
 * @param {Record<string, unknown>} [body]
 */
export const api = (method, path = "", body = method === "GET" ? undefined : {}) =>
  ask(method, coursePath + path, body, COURSE_ERRORS);

/** @type {ReturnType<typeof setTimeout>|undefined} */
let messageTimer;

/**
 * Show a message at the bottom of the window for a few seconds.
 * @param {string} text
 */
export function say(text) {
  const node = byId("message");
  node.textContent = text;
  clearTimeout(messageTimer);
  messageTimer = setTimeout(() => node.replaceChildren(), MESSAGE_MS + text.length * READING_MS_PER_LETTER);
}

/**
 * Wrap an action so that a rejected request is shown as a message.
 * @param {() => Promise<unknown>} action
 */
export const reporting = (action) => () => onRejection(action, (error) => say(error.fullMessage));

/**
 * Go to the page that a route names.
 * @param {string} path of a route that returns a `Destination`
 */
export const follow = async (path) => location.assign(at((await api("POST", path)).path));

/** @type {ReturnType<typeof setTimeout>|undefined} */
let pollTimer;
let lastPoll = { at: 0, delay: POLL_MS };

/**
 * Run `reload` once after a delay, instead of any that is waiting. Null only cancels.
 * The delay grows while polling continues, because grading a whole class keeps the server busy.
 * @param {(() => Promise<unknown>)|null} reload
 */
export function poll(reload) {
  clearTimeout(pollTimer);
  if (!reload) return;
  const goesOn = Date.now() - lastPoll.at < 2 * lastPoll.delay;
  lastPoll = { at: Date.now(), delay: goesOn ? Math.min(MAX_POLL_MS, lastPoll.delay * 1.3) : POLL_MS };
  pollTimer = setTimeout(reporting(reload), lastPoll.delay);
}

/**
 * Render a template into a part of the page. If that removes the focused control, the page's heading gets the focus.
 * @param {unknown} content
 * @param {Element} root
 */
export function draw(content, root) {
  const focused = document.activeElement;
  render(content, root);
  if (focused === document.activeElement) return;
  // A row that `repeat` moves loses the focus too.
  const target = focused?.isConnected ? focused : main.querySelector("h1[tabindex], h2[tabindex]");
  if (target instanceof HTMLElement) target.focus({ preventScroll: true });
}

/**
 * Draw the whole page, in place of the heading that the server sent.
 * @param {unknown} content
 */
export function drawPage(content) {
  main.querySelector("h1.vh")?.remove();
  draw(content, main);
}

/**
 * Replace the page with a rejected request's message.
 * @param {unknown} error
 */
export function showError(error) {
  if (!(error instanceof ApiError)) throw error;
  drawPage(emptyPage(error.message, error.advice, linkButton(t("All your courses"), at("/courses"))));
}

/**
 * Return a link to a route that returns a page of its own, such as a report.
 * @param {string} path
 * @param {string} label
 * @param {string} subject
 */
export const pageLink = (path, label, subject) =>
  linkButton(label, at(`/api${coursePath}${path}`), {
    subject,
    ...isFramed() ? { download: `${label}.html` } : { target: "_blank" },
  });

/**
 * Show a link with its QR code.
 * @param {string} title
 * @param {string} text
 * @param {string} path
 */
export const showPath = (title, text, path) =>
  showExplainedLink(`${coursePath}/qr`, title, text, location.origin + at(path));

/**
 * Sign in if the URL's fragment is a personal link.
 * @param {string} name of the fragment's field
 */
export async function signInFromLink(name) {
  const token = new URLSearchParams(location.hash.slice(1)).get(name);
  if (token === null) return;
  // Remove the token from the address bar, where others could read it.
  history.replaceState(null, "", location.pathname);
  await api("POST", "/sign-in", { token });
}
