// The countdown of a vote, corrected for the difference between the server's clock and the browser's.

import { html } from "../../page/html.js";
import { secondsTo, serverNow } from "../../page/server_clock.js";
import { count } from "../../words/numbers.js";
import { t } from "../../words/translate.js";

const TICK_MS = 250;

/** @param {number} until_ms */
const timeLeft = (until_ms) => t("closes in {s} s", { s: count(secondsTo(until_ms)) });

/** @type {ReturnType<typeof setTimeout>|undefined} */
let timer;
let latest_ms = 0;

/** Update the page's countdowns until the latest deadline. */
function tick() {
  const nodes = document.querySelectorAll(".countdown[data-until]");
  for (const node of nodes) node.textContent = timeLeft(Number(node.getAttribute("data-until")));
  timer = serverNow() < latest_ms ? setTimeout(tick, TICK_MS) : undefined;
}

/**
 * Return a countdown, which keeps running between redraws.
 * @param {number|null|undefined} until_ms the deadline, if there is one
 */
export function countdown(until_ms) {
  if (!until_ms) return null;
  latest_ms = Math.max(latest_ms, until_ms);
  timer ??= setTimeout(tick, TICK_MS);
  return html`<b class="num countdown" role="timer" data-until="${until_ms}" .textContent="${timeLeft(until_ms)}"></b>`;
}
