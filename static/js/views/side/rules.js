// The "Break a rule" panel. It lists the rules in Figure 2's order, with buttons to enable each variant on this branch and to search for a
// violation.

/** @import { Box, Rule, Variant } from "../../raft/rulebook.js" */
/** @import { Send, View } from "../../types/view.js" */

import { knownVariant, rulebook } from "../../raft/rulebook.js";
import { propertyName } from "../../raft/properties.js";
import { enumeration } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { guard, html, icon, render } from "../../page/html.js";
import { button } from "../../page/buttons.js";
import { searchBox } from "./search_box.js";

const MAX_EXPANDED = 3;

/** @param {Rule} rule @param {string[]} terms lowercase search terms */
function matchesFilter(rule, terms) {
  const said = [
    rule.title,
    ...rule.clauses.map((one) => one.question),
    ...rule.variants.flatMap((one) => [one.title, one.story, one.name]),
  ];
  const text = said.join(" ").toLowerCase();
  return terms.every((word) => text.includes(word));
}

/** @param {number} n */
const describeWays = (n) => n === 0 ? t("no known way to break it") : t("{n:way to break it|ways to break it}", { n });

/** Return the badge that shows a rule's number of variants. @param {number} n */
const variantCount = (n) =>
  html`
    <span class="faint num ways" title="${describeWays(n)}">
      ${icon("scissors")}${n}<span class="vh">${` ${describeWays(n)}`}</span>
    </span>
  `;

/** Toggle a variant on the current branch. @param {string} name @param {string[]} enabled @param {Send} send */
function toggle(name, enabled, send) {
  const wanted = enabled.includes(name) ? enabled.filter((one) => one !== name) : [...enabled, name];
  send({ type: "directive", text: `set variant=${wanted.join(",") || "none"}` });
}

/** @param {string[]} properties */
const describeBreaks = (properties) =>
  properties.length > 0
    ? t("Breaks {properties}", { properties: enumeration(properties.map(propertyName)) })
    : t("Breaks nothing, only slower");

/** @param {Variant} variant @param {string[]} enabled @param {Send} send */
function variantCard({ name, title, story, violates, servers }, enabled, send) {
  const isOn = enabled.includes(name);
  const facts = [describeBreaks(violates), servers > 2 && t("needs {servers:server|servers}", { servers })].filter(
    Boolean,
  ).join(", ");
  const change = () => toggle(name, enabled, send);
  const find = () => send({ type: "find_break", variant: name, seed: 1 });
  return html`
    <article class="way" aria-label="${title}">
      <h3>${icon("scissors")}${title}</h3>
      <p>${story}</p>
      <p class="faint">${facts}</p>
      <div class="sideacts">
        ${button(isOn ? t("Put it back") : t("Change it"), change, { look: "sm", "aria-pressed": String(isOn) })}
        ${violates.length > 0 && button(t("Find a break"), find, { look: "sm", icon: "search" })}
      </div>
    </article>
  `;
}

/** @param {Rule} rule @param {boolean} isFound @param {string[]} enabled @param {Send} send */
function ruleDetails({ title, source, clauses, variants }, isFound, enabled, send) {
  const items = clauses.map(({ question, section }) =>
    html`<li>${question}<span class="faint cite">${` ${section}`}</span></li>`
  );
  return html`
    <details class="rule" ?hidden="${!isFound}">
      <summary><span>${title}</span>${variants.length > 0 && variantCount(variants.length)}</summary>
      <p class="faint cite">${source}</p>
      ${items.length > 0 && html`<ol class="clauses">${items}</ol>`}
      ${variants.map((variant) => variantCard(variant, enabled, send))}
      ${variants.length === 0 && html`<p class="faint">${describeWays(0)}</p>`}
    </details>
  `;
}

/** @param {Box} box @param {Rule[]} found the rules that match the filter @param {string[]} enabled @param {Send} send */
const ruleBox = ({ title, source, rules }, found, enabled, send) =>
  html`
    <section class="rulebox" ?hidden="${!rules.some((rule) => found.includes(rule))}">
      <h2 class="lh">${title}<span class="faint cite">${source}</span></h2>
      ${rules.map((rule) => ruleDetails(rule, found.includes(rule), enabled, send))}
    </section>
  `;

/** @param {string[]} enabled @param {Send} send */
function changedRules(enabled, send) {
  if (enabled.length === 0) return html`<p class="faint">${t("All rules are as in the paper.")}</p>`;
  const items = enabled.map((name) =>
    html`
      <li>
        ${icon("scissors")}
        <span>${knownVariant(name)?.title ?? name}</span>
        ${button(t("Put back"), () => toggle(name, enabled, send), { look: "sm ghost" })}
      </li>
    `
  );
  return html`
    <h2 class="lh">${t("Changed on this branch")}</h2>
    <ul>${items}</ul>
  `;
}

/**
 * @param {HTMLElement} root
 * @param {Send} send
 * @returns {View}
 */
export function createRules(root, send) {
  /** @type {import("../../types/frames.js").Search|null} */
  let search = null;
  /** @type {Box[]} */
  let boxes = [];
  let hasFailed = false;
  let filter = "";
  /** The variants that run on this branch. @type {string[]} */
  let enabled = [];

  async function load() {
    boxes = await rulebook().catch(() => []);
    hasFailed = boxes.length === 0;
    setFilter(filter);
  }

  /** Show only the rules that match the filter, and expand them if there are few. @param {string} text */
  function setFilter(text) {
    filter = text.trim();
    draw();
    if (!filter || root.querySelectorAll(".rule:not([hidden])").length > MAX_EXPANDED) return;
    for (const node of root.querySelectorAll(".rule")) node.toggleAttribute("open", !node.hasAttribute("hidden"));
  }

  function panel() {
    const terms = filter.toLowerCase().split(/\s+/);
    const found = boxes.flatMap(({ rules }) => rules).filter((rule) => matchesFilter(rule, terms));
    const onInput = (/** @type {{target: HTMLInputElement}} */ { target }) => setFilter(target.value);
    const failure = [html`<p>${t("The rules could not be loaded.")}</p>`, button(t("Try again"), load, { look: "sm" })];
    return html`
      <p class="narr">${t(
        "Every rule of Raft prevents a disaster. Change one on this branch and watch, or let the lab find the shortest way to disaster.",
      )}</p>
      <div class="changed">${changedRules(enabled, send)}</div>
      <input type="search" class="input field" aria-label="${t("Find a rule")}" placeholder="${t(
        "vote, snapshot, lease …",
      )}"
        @input="${onInput}">
      <p class="faint" role="status">${boxes.length > 0 && found.length === 0 &&
        t("No rule mentions {text}.", { text: filter })}</p>
      <div class="boxes">${hasFailed ? failure : boxes.map((box) => ruleBox(box, found, enabled, send))}</div>
    `;
  }

  function draw() {
    // The list is large, and the panel is updated with every frame.
    const list = guard([boxes, filter, ...enabled], panel);
    render(html`<div class="rule-list">${list}</div>${search && searchBox(search, send)}`, root);
  }

  draw();
  void load();

  return {
    update(vm) {
      search = vm.search ?? null;
      enabled = vm.state?.settings.variant ?? [];
      draw();
    },
  };
}
