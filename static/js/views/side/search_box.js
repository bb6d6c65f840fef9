// The progress and result of a search for a safety violation.

/** @import { Search } from "../../generated/frames.js" */
/** @import { Send } from "../../types/view.js" */

import { variantTitles } from "../../raft/rulebook.js";
import { propertyName } from "../../raft/properties.js";
import { count } from "../../words/numbers.js";
import { t } from "../../words/translate.js";
import { button } from "../../page/buttons.js";
import { html, icon } from "../../page/html.js";

/** @typedef {{heading: unknown, body: unknown, note?: string, buttons: unknown[]}} Parts */

/**
 * @param {number} interventions
 * @param {number} schedules
 * @param {string} branch
 */
const describeFound = (interventions, schedules, branch) =>
  schedules === 0
    ? t("{interventions:intervention|interventions}. See branch {branch}.", { interventions, branch })
    : t(
      "{interventions:intervention|interventions}, found in {schedules:schedule|schedules}. See branch {branch}.",
      {
        interventions,
        schedules,
        branch,
      },
    );

/**
 * @param {Search} search
 * @param {Send} send
 * @returns {Parts}
 */
function partsOf(search, send) {
  const { state, variant, schedules, branch, position } = search;
  const title = variantTitles(variant.split(","));
  if (state === "running") {
    return {
      heading: [icon("search"), t("Looking for a break: {title}", { title })],
      body: html`<div class="bar"><i .style="width: ${100 * schedules / search.of}%"></i></div>`,
      note: t("{schedules:schedule|schedules} in {seconds} s", { schedules, seconds: search.seconds.toFixed(1) }),
      buttons: [button(t("Cancel"), () => send({ type: "cancel_search" }), { look: "sm" })],
    };
  }
  const another = button(
    t("Find another"),
    () => send({ type: "find_break", variant, seed: search.seed + 1 }),
    { look: "sm ghost" },
  );
  if (state !== "found" || branch === null) {
    const says = state === "not_found"
      ? t("Nothing broke in {schedules} schedules on this cluster. Try another seed or a larger cluster.", {
        schedules: count(schedules),
      })
      : state === "cancelled"
      ? t("Stopped after {schedules:schedule|schedules}.", { schedules })
      : t("The search ended early. {says}", { says: search.says ?? "" });
    return { heading: title, body: html`<p>${says}</p>`, buttons: [another] };
  }
  const heading = [icon("alert"), t("{property} breaks", { property: propertyName(search.property ?? "") })];
  const body = html`
    <p>${search.says}</p>
    <p class="faint">${describeFound(search.interventions ?? 0, schedules, branch)}</p>
  `;
  const play = () => send({ type: "play_branch", branch, position: search.start ?? 0 });
  const showBreak = () => send({ type: "show_break", branch, position: position ?? 0 });
  const show = button(t("Show the break"), showBreak, { look: "sm" });
  return { heading, body, buttons: [button(t("Play it"), play, { look: "sm primary" }), show, another] };
}

/**
 * All states share one template, so the first button keeps the focus when the search ends.
 * @param {Search} search
 * @param {Send} send
 */
export function searchBox(search, send) {
  const { heading, body, note, buttons } = partsOf(search, send);
  return html`
    <section class="finding" aria-label="${t("Find a break")}" data-state="${search.state}">
      <p class="finding-h">${heading}</p>
      ${body}
      <div class="sideacts">${note && html`<span class="num faint">${note}</span>`}${buttons}</div>
    </section>
  `;
}
