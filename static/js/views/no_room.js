// The error message that replaces the cluster when a room cannot be opened.

import { at } from "../page/base.js";
import { t } from "../words/translate.js";
import { linkButton } from "../page/buttons.js";
import { html, mount } from "../page/html.js";

/** Return the page's URL without the fragment that identifies the room. Opening it creates a new room. */
const freshAddress = () => location.pathname + location.search;

/**
 * @param {HTMLElement} root
 * @param {string} says the reason; any further lines are errors in a lesson, each with its location
 * @param {string} [address] the URL that opens another room; defaults to the current one
 * @param {string} [instead] the label of the link to `address`
 */
export function showNoRoom(root, says, address, instead = t("Open a new one")) {
  const [why, ...mistakes] = says.split("\n");
  const content = html`
    <div class="empty noroom" role="alert">
      <b>${t("This lab couldn't be opened")}</b>
      <span>${why}</span>
      ${mistakes.length > 0 && html`<ul class="mistakes mono">${mistakes.map((one) => html`<li>${one}</li>`)}</ul>`}
      <div class="ways">
        ${linkButton(mistakes.length > 0 ? t("Try again") : instead, address ?? freshAddress(), { look: "primary" })}
        ${linkButton(t("All lessons"), at("/"))}
      </div>
    </div>
  `;
  // Browsers do not reload when only the fragment changes.
  mount(content, root).querySelector(".primary")?.addEventListener("click", (event) => {
    event.preventDefault();
    history.replaceState(null, "", address ?? freshAddress());
    location.reload();
  });
}

/**
 * Say that the lab couldn't start, although the server hasn't refused a room. Usually a script failed to load.
 * @param {HTMLElement} root
 */
export function showFailure(root) {
  const says = t("A part of the page couldn't be loaded or started. Check your connection and try again.");
  showNoRoom(root, says, location.href, t("Try again"));
}
