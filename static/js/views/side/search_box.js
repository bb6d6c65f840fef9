// The progress and result of a search for a safety violation.

/** @import { Search } from "../../types/frames.js" */
/** @import { Send } from "../../types/view.js" */

import { knownVariant } from "../../raft/rulebook.js";
import { propertyName } from "../../raft/properties.js";
import { count } from "../../words/numbers.js";
import { t } from "../../words/translate.js";
import { el, setAttribute, setHidden } from "../../page/elements.js";
import { classes, html, icon, render } from "../../page/html.js";

/** @param {string} says @param {() => void} does @param {string} [kind] */
const button = (says, does, kind) =>
  html`<button class="${classes("btn sm", kind)}" type="button" @click="${does}">${says}</button>`;

/** @typedef {{heading: unknown, body: unknown, note?: string, buttons: unknown[]}} Parts */

/** @param {number} interventions @param {number} schedules @param {string} branch */
const describeFound = (interventions, schedules, branch) =>
  schedules === 0
    ? t("{interventions:intervention|interventions}. It is branch {branch}.", { interventions, branch })
    : t(
      "{interventions:intervention|interventions}, found in {schedules:schedule|schedules}. It is branch {branch}.",
      {
        interventions,
        schedules,
        branch,
      },
    );

/** @param {Search} search @param {Send} send @returns {Parts} */
function partsOf(search, send) {
  const { state, variant, schedules, branch, position } = search;
  const title = knownVariant(variant)?.title ?? variant;
  if (state === "running") {
    return {
      heading: [icon("search"), t("Looking for a break: {title}", { title })],
      body: html`<div class="bar"><i .style="width: ${100 * schedules / search.of}%"></i></div>`,
      note: t("{schedules:schedule|schedules} in {seconds} s", { schedules, seconds: search.seconds.toFixed(1) }),
      buttons: [button(t("Cancel"), () => send({ type: "cancel_search" }))],
    };
  }
  const another = button(
    t("Find another"),
    () => send({ type: "find_break", variant, seed: search.seed + 1 }),
    "ghost",
  );
  if (state !== "found" || branch === null) {
    const says = state === "not_found"
      ? t("{schedules} schedules broke nothing in this cluster. Try another seed, or a larger cluster.", {
        schedules: count(schedules),
      })
      : state === "cancelled"
      ? t("Stopped after {schedules:schedule|schedules}.", { schedules })
      : t("The search ended early. {says}", { says: search.says ?? "" });
    return { heading: title, body: html`<p>${says}</p>`, buttons: [another] };
  }
  const how = describeFound(search.interventions ?? 0, schedules, branch);
  return {
    heading: [icon("alert"), t("{property} breaks", { property: propertyName(search.property ?? "") })],
    body: html`
      <p>${search.says}</p>
      <p class="faint">${how}</p>
    `,
    buttons: [
      button(t("Play it"), () => send({ type: "play_branch", branch }), "primary"),
      button(t("Show the break"), () => send({ type: "show_break", branch, position: position ?? 0 })),
      another,
    ],
  };
}

export class SearchBox {
  node = el("section", { class: "finding", "aria-label": t("Find a break"), hidden: true });

  /** @param {Send} send */
  constructor(send) {
    this.send = send;
  }

  /** @param {Search|null} search */
  update(search) {
    setHidden(this.node, search === null);
    if (!search) return;
    const { heading, body, note, buttons } = partsOf(search, this.send);
    // All states share this template, so the first button keeps the focus when the search ends.
    const content = html`
      <p class="finding-h">${heading}</p>
      ${body}
      <div class="sideacts">${note && html`<span class="num faint">${note}</span>`}${buttons}</div>
    `;
    setAttribute(this.node, "data-state", search.state);
    render(content, this.node);
  }
}
