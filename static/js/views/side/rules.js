// The "Break a rule" panel: the sheet of rules, where each rule unfolds to the variants that can replace it on this branch.

/** @import { Rule, Rulebook, Variant } from "../../raft/rulebook.js" */
/** @import { Send, View, ViewModel } from "../../types/view.js" */
/** @import { SheetLine } from "../rule_sheet.js" */

import { nameHarm } from "../../raft/challenges.js";
import { rulebook } from "../../raft/rulebook.js";
import { t } from "../../words/translate.js";
import { guard, html, icon, render } from "../../page/html.js";
import { button } from "../../page/buttons.js";
import { fetchSheet } from "../../page/load_stylesheet.js";
import { ruleSheet } from "../rule_sheet.js";
import { createChallengeCard } from "./challenge.js";
import { searchBox } from "./search_box.js";

/**
 * @typedef {{book: Rulebook, enabled: string[], terms: string[], send: Send}} Context `terms` are the words that the
 *   user searches for
 */

/** @param {Rule} rule */
const variantsOf = ({ variants, folded }) => [...variants, ...folded.flatMap((group) => group.variants)];

/**
 * Return whether a variant, or the rule that it replaces, has all search terms.
 * @param {string} name
 * @param {Rule} rule
 * @param {Context} context
 */
function isFound(name, rule, { book, terms }) {
  const { title, story, harm } = book.variants[name];
  const text = [name, title, story, nameHarm(harm), rule.says].join(" ").toLowerCase();
  return terms.every((word) => text.includes(word));
}

/**
 * @param {string[]} names
 * @param {Send} send
 */
const setVariants = (names, send) => send({ type: "directive", text: `set variant=${names.join(",") || "none"}` });

/**
 * @param {Variant} variant
 * @param {Send} send
 * @param {string|false} look
 */
const watchButton = ({ name, harm }, send, look) =>
  harm && button(t("Watch it"), () => send({ type: "watch_harm", variant: name }), { look, icon: "play" });

/**
 * @param {Variant} variant
 * @param {Send} send
 */
const challengeButton = ({ name, harm }, send) =>
  harm && button(t("Start the challenge"), () => send({ type: "start_challenge", variant: name }), {
    look: "sm primary",
    title: t("Opens a cluster that's set up for the challenge. Your own cluster doesn't change."),
  });

/**
 * @param {Variant} variant
 * @param {Context} context
 * @param {boolean} isFirst whether it is the change of its rule to start with
 */
function variantCard(variant, { enabled, send }, isFirst) {
  const { name, title, story, violates } = variant;
  const isOn = enabled.includes(name);
  const harm = nameHarm(variant.harm);
  const change = () => setVariants(isOn ? enabled.filter((one) => one !== name) : [...enabled, name], send);
  const find = () => send({ type: "find_break", variant: name, seed: 1 });
  return html`
    <article class="way" aria-label="${title}">
      ${isFirst && html`<span class="chip">${t("Start with this one")}</span>`}
      <h3>${title}</h3>
      <p>${story}</p>
      <p class="${harm ? "way-harm" : "faint"}">${harm ? [icon("alert"), harm] : t("No known harm to clients")}</p>
      <div class="sideacts">
        ${challengeButton(variant, send)}
        ${button(isOn ? t("Put it back") : t("Change it here"), change, { look: "sm", "aria-pressed": String(isOn) })}
        ${watchButton(variant, send, "sm")}
        ${violates.length > 0 && button(t("Find a break"), find, { look: "sm ghost" })}
      </div>
    </article>
  `;
}

/**
 * @param {Rule} rule
 * @param {Context} context
 * @returns {SheetLine}
 */
function ruleLine(rule, context) {
  const cards = (/** @type {string[]} */ names) =>
    names.map((name) =>
      isFound(name, rule, context) && variantCard(context.book.variants[name], context, name === rule.variants[0])
    );
  const groups = rule.folded.map(({ title, variants }) => {
    const count = variants.filter((name) => isFound(name, rule, context)).length;
    return count > 0 && html`
      <details class="folded">
        <summary>${title}${" "}<span class="faint num">${count}</span></summary>
        ${cards(variants)}
      </details>
    `;
  });
  const details = html`<p class="eyebrow">${t("What a server could do instead")}</p>${cards(rule.variants)}${groups}`;
  const isChanged = variantsOf(rule).some((name) => context.enabled.includes(name));
  const { id, says, source } = rule;
  return { id, says, source, details, state: isChanged ? "changed" : "holds" };
}

/**
 * Return a place to start, or what can be done with the rules that are changed. Their names are on the stage.
 * @param {Context} context
 * @param {unknown} challenge its card, if the cluster was set up for one
 */
function introduction({ book, enabled, send }, challenge) {
  if (enabled.length === 0) {
    const variant = book.variants[book.suggested];
    return html`
      <h2>${t("Start here")}</h2>
      <p>${t("Each rule prevents a disaster. Watch how this mistake loses an acknowledged write:")}</p>
      <p><b>${variant.title}</b></p>
      <div class="sideacts">${watchButton(variant, send, "sm primary")}</div>
    `;
  }
  const find = () => send({ type: "find_break", variant: enabled.join(","), seed: 1 });
  const canBreak = enabled.some((name) => book.variants[name]?.violates.length > 0);
  const latest = book.variants[enabled.at(-1) ?? ""];
  return html`
    ${challenge || html`
      <p>${t("Attack the cluster yourself, or let the lab search for a run that breaks it.")}</p>
      <div class="sideacts">${latest && challengeButton(latest, send)}</div>
    `}
    <div class="sideacts rule-exits">
      ${canBreak && button(t("Find a break"), find, { look: "sm", icon: "search" })}
      ${button(t("Put back"), () => setVariants([], send), { look: "sm" })}
    </div>
  `;
}

/**
 * @param {HTMLElement} root
 * @param {Send} send
 * @returns {View}
 */
export function createRules(root, send) {
  /** @type {import("../../generated/frames.js").Search|null} */
  let search = null;
  /** @type {Rulebook|null} */
  let book = null;
  let hasFailed = false;
  let filter = "";
  /**
   * The variants that run on this branch.
   * @type {string[]}
   */
  let enabled = [];
  /** @type {ViewModel|null} */
  let last = null;
  const styles = fetchSheet("rule_sheet");
  const drawChallenge = createChallengeCard(send, draw);

  async function load() {
    [book] = await Promise.all([rulebook().catch(() => null), styles]);
    hasFailed = book === null;
    draw();
  }

  /**
   * Show and unfold only what matches the filter.
   * @param {{target: HTMLInputElement}} event
   */
  function setFilter({ target }) {
    filter = target.value.trim();
    draw();
    for (const node of root.querySelectorAll("details")) node.open = filter !== "";
  }

  function panel() {
    if (hasFailed) return [html`<p>${t("The rules couldn't be loaded.")}</p>`, button(t("Try again"), load)];
    if (!book) return null;
    const context = { book, enabled, send, terms: filter.toLowerCase().split(/\s+/) };
    const isShown = (/** @type {Rule} */ rule) => variantsOf(rule).some((name) => isFound(name, rule, context));
    const sections = book.sections
      .map(({ title, rules }) => ({ title, lines: rules.filter(isShown).map((rule) => ruleLine(rule, context)) }))
      .filter(({ lines }) => lines.length > 0);
    const hint = t("vote, snapshot, lease …");
    return html`
      <input type="search" class="input field" aria-label="${t(
        "Find a rule",
      )}" placeholder="${hint}" @input="${setFilter}">
      <p class="faint" role="status">${sections.length === 0 && t("No rule mentions {text}.", { text: filter })}</p>
      ${sections.length > 0 && ruleSheet(sections)}
    `;
  }

  function draw() {
    // The sheet is large, and the panel is updated with every frame.
    const list = guard([book, hasFailed, filter, ...enabled], panel);
    const challenge = last?.challenge && drawChallenge(last.challenge, last);
    const intro = book &&
      html`<div class="rule-intro" tabindex="-1">${introduction({ book, enabled, send, terms: [] }, challenge)}</div>`;
    render(html`<div class="rule-list">${intro}${list}</div>${search && searchBox(search, send)}`, root);
  }

  /** Fold the sheet and bring its introduction into view, because the button that changed the rule can be far below. */
  function showIntroduction() {
    const intro = /** @type {HTMLElement|null} */ (root.querySelector(".rule-intro"));
    if (root.contains(document.activeElement)) intro?.focus();
    const field = root.querySelector("input");
    if (field) setFilter({ target: Object.assign(field, { value: "" }) });
    intro?.parentElement?.scrollTo(0, 0);
  }

  void load();

  return {
    update(vm) {
      const [before, now, known] = [last?.challenge, vm.challenge, enabled];
      last = vm;
      search = vm.search ?? null;
      enabled = vm.state?.settings.variant ?? [];
      draw();
      if (enabled.some((name) => !known.includes(name))) showIntroduction();
      else if (now?.success?.harm === now?.goal && now?.success !== before?.success) {
        root.querySelector(".challenge-outcome")?.scrollIntoView({ block: "nearest" });
      }
    },
  };
}
