// The error message that replaces the cluster when a room cannot be opened.

import { at } from "../page/base.js";
import { t } from "../words/translate.js";
import { el } from "../page/elements.js";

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
  const again = el(
    "a",
    { class: "btn primary", href: address ?? freshAddress() },
    mistakes.length > 0 ? t("Try again") : instead,
  );
  // Browsers do not reload when only the fragment changes.
  again.addEventListener("click", (event) => {
    event.preventDefault();
    history.replaceState(null, "", address ?? freshAddress());
    location.reload();
  });
  const ways = el("div", { class: "ways" }, again, el("a", { class: "btn", href: at("/") }, t("All lessons")));
  const list = mistakes.length > 0
    ? el("ul", { class: "mistakes mono" }, ...mistakes.map((mistake) => el("li", {}, mistake)))
    : null;
  root.append(
    el(
      "div",
      { class: "empty noroom" },
      el("b", {}, t("This lab could not be opened")),
      el("span", {}, why),
      list,
      ways,
    ),
  );
}
