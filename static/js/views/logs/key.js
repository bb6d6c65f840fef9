// The help button beside the logs' title. It shows the legend on hover, tap or focus.

import { partsShown } from "../../page/shell.js";
import { t } from "../../words/translate.js";
import { iconButton } from "../../page/buttons.js";
import { html, mount, render } from "../../page/html.js";
import { place } from "../../page/placement.js";
import { logKey } from "../picture_key.js";

/**
 * The selector for each legend item's cells. The commit line is always present, so it has none.
 * @type {Record<string, string>}
 */
const SELECTORS = {
  band: ".in-band",
  writing: ".writing",
  stored: ".stored",
  committed: ":is(.committed, .applied)",
  conflict: ".conflict",
  doomed: ".doomed",
  overwritten: ".overwritten",
  configuration: ".cfg",
  repeat: ".repeat",
  noop: ".noop",
};

/** The selectors for the legend items that are not cells. */
const OTHER_SELECTORS = {
  snapshot: ".snap:not([hidden])",
  earlier: ".cut-off",
  used: "[data-used]",
  ...Object.fromEntries(
    ["counted", "waiting", "refused", "voter", "learner"].map((mark) => [mark, `[data-mark="${mark}"]`]),
  ),
};

/** The items that are always explained, except to beginners. */
const BASICS = ["band", "stored", "committed"];

/**
 * Hide the legend items that do not occur in the logs.
 * @param {Element} tip
 * @param {Element|null} logs
 */
function filterLegend(tip, logs) {
  const shown = partsShown();
  const all = !shown || shown.has("tools");
  for (const [sign, place] of Object.entries(SELECTORS)) {
    const row = tip.querySelector(`[data-sign="${sign}"]`);
    if (row instanceof HTMLElement) {
      row.hidden = !(all && BASICS.includes(sign)) && !logs?.querySelector(`.mx-row .cell${place}`);
    }
  }
  for (const [sign, selector] of Object.entries(OTHER_SELECTORS)) {
    tip.querySelector(`[data-sign="${sign}"]`)?.toggleAttribute("hidden", !logs?.querySelector(selector));
  }
  tip.querySelector('[data-sign="term"]')?.toggleAttribute("hidden", !all && !shown.has("terms"));
}

export function createLogKey() {
  // Appended to the body, so that it is above every panel.
  const tip = mount(html`<div class="keytip" id="log-key" role="tooltip" hidden></div>`);
  const options = { look: "sm logkey", title: null, "aria-describedby": "log-key" };
  const button = mount(iconButton("help", t("What the boxes mean"), null, options));
  const show = () => {
    render(logKey(), tip);
    if (!tip.isConnected) document.body.append(tip);
    filterLegend(tip, button.closest("#logs"));
    tip.hidden = false;
    button.setAttribute("aria-expanded", "true");
    place(tip, button.getBoundingClientRect());
  };
  const hide = () => {
    tip.hidden = true;
    button.setAttribute("aria-expanded", "false");
  };
  hide();
  for (const type of ["pointerenter", "focus", "click"]) button.addEventListener(type, show);
  for (const type of ["pointerleave", "blur"]) button.addEventListener(type, hide);
  button.addEventListener("keydown", (event) => {
    if (event.key !== "Escape" || tip.hidden) return;
    event.stopPropagation();
    hide();
  });
  return button;
}
