// A dialog that shows a join code or link in large type, with a QR code.

import { button } from "../../page/buttons.js";
import { showDialog } from "../../page/dialog.js";
import { html, render } from "../../page/html.js";
import { t } from "../../words/translate.js";
import { ask } from "../../api/client.js";
import { lecturePath } from "./addresses.js";
import { describeReach, isLoopback } from "./reach.js";
import { muted } from "./templates.js";

/** The width of a QR code's quiet zone, in modules. It must be light in both themes for scanners to work. */
const QUIET = 4;

/** @param {string[]} rows the modules of the code, as "0" and "1" */
function qrCode(rows) {
  const size = rows.length + 2 * QUIET;
  const squares = rows.flatMap((row, y) =>
    [...row].map((is, x) => is === "1" ? `M${x + QUIET} ${y + QUIET}h1v1h-1z` : "")
  );
  return html`
    <svg class="qr" role="img" aria-label="${t("QR code of the link")}" viewBox="0 0 ${size} ${size}">
      <path shape-rendering="crispEdges" d="${squares.join("") || null}"></path>
    </svg>
  `;
}

/**
 * @param {string} draws the API path that renders the QR code
 * @param {string} title
 * @param {unknown} body
 * @param {string} link
 * @param {(says: string) => void} say
 */
export function showLink(draws, title, body, link, say) {
  /**
   * The QR code, which is empty while it loads and null if that fails.
   * @type {string[]|null}
   */
  let rows = [];
  let copied = "";
  async function copy() {
    const done = await navigator.clipboard.writeText(link).then(() => true, () => false);
    copied = done ? t("Link copied.") : t("This browser blocks copying. Select the link and copy it.");
    draw();
    say(copied);
  }
  const close = () => dialog.close();
  const content = () =>
    html`
      <h2>${title}</h2>
      ${body}${rows && qrCode(rows)}
      ${isLoopback(location.hostname) && html`<p class="warning">${describeReach(location.hostname)}</p>`}
      <p class="faint">${copied}</p>
      <div class="ways">
        ${button(t("Copy the link"), copy)}${button(t("Close"), close, { look: "primary", autofocus: true })}
      </div>
    `;
  const dialog = showDialog("codebig", content());
  const draw = () => render(content(), dialog);
  dialog.addEventListener("click", ({ target }) => target === dialog && close());
  ask("POST", draws, { link }).then((code) => rows = code.rows, () => rows = null).then(draw);
}

/**
 * Show a lecture's join code and link.
 * @param {string} id
 * @param {string} code
 * @param {string} link
 * @param {(says: string) => void} say
 */
export function showCode(id, code, link, say) {
  const plain = link.replace(/^https?:\/\//, "");
  const body = html`<span class="code">${code}</span><p class="link">${plain}</p>`;
  showLink(lecturePath(id, "/qr"), t("Join this lecture"), body, link, say);
}

/**
 * Show a long link, with a text that explains it.
 * @param {string} draws
 * @param {string} title
 * @param {string} text
 * @param {string} link
 * @param {(says: string) => void} [say]
 */
export const showExplainedLink = (draws, title, text, link, say = () => {}) =>
  showLink(draws, title, html`<p class="link small">${link}</p>${muted(text)}`, link, say);
