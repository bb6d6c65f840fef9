// Entry point of the page after a lesson of repairs: the learner's sheet beside Figure 2, and the explorer's attack on it.

import { at } from "../page/base.js";
import { button } from "../page/buttons.js";
import { html, icon, render } from "../page/html.js";
import { listenToProgress } from "../room/progress.js";
import { foundRule, sheetLine } from "../state/found_rules.js";
import { DesignAttack } from "../practice/design_attack.js";
import { ruleSheet } from "../views/rule_sheet.js";
import { t } from "../words/translate.js";

/**
 * @import { SheetRound } from "../generated/frames.js"
 * @typedef {SheetRound & {departures: string[]}} Round `departures` are the options that hold, but are not Raft's rule
 * @typedef {Round & {number: number, option?: string}} Line
 */

const find = (/** @type {string} */ selector) => /** @type {HTMLElement} */ (document.querySelector(selector));
const page = find(".finish");
const lesson = page.dataset.lesson ?? "";
/** @type {Round[]} */
const rounds = JSON.parse(page.dataset.sheet ?? "[]");
const figureMarks = /** @type {HTMLElement[]} */ ([...page.querySelectorAll("[data-round]")]);
/** @type {DesignAttack|undefined} */
let attack;

const roundUrl = (/** @type {Round} */ { scenario }) => at(`/lab?${new URLSearchParams({ lesson, scenario })}`);
const ruleId = (/** @type {Round} */ round, /** @type {string} */ option) =>
  `${round.scenario}/${round.question}/${option}`;

/**
 * Return the rounds with the options in a shared link, or else with the learner's own.
 * @param {string[]|undefined} shared
 * @returns {Line[]}
 */
const readLines = (shared) =>
  rounds.map((round, index) => ({
    ...round,
    number: index + 1,
    option: shared ? Object.keys(round.rules).find((id) => shared[index] === id) : foundRule(lesson, round),
  }));

/**
 * Say how a rule relates to Figure 2, unless it is simply a part of it.
 * @param {Line} line
 */
function figureNote({ scenario, option, departures }) {
  if (option === undefined || figureMarks.length === 0) return undefined;
  if (!figureMarks.some((mark) => mark.dataset.round === scenario)) return t("Outside Figure 2");
  return departures.includes(option) ? t("Differs from Figure 2") : undefined;
}

/**
 * @param {Line} line
 * @param {string} label
 * @param {string} look
 */
const roundLink = (line, label, look) =>
  html`<a class="btn ${look}" href="${roundUrl(line)}">${label}${icon("chevr")}</a>`;

/**
 * Copy a link that contains the sheet. Pages without HTTPS have no clipboard.
 * @param {Line[]} lines
 */
async function share(lines) {
  const url =
    new URL(`#rules=${lines.map(({ option }) => encodeURIComponent(option ?? "")).join(",")}`, location.href).href;
  try {
    await navigator.clipboard.writeText(url);
    find("#copied").textContent = t("Link copied.");
  } catch {
    history.replaceState(null, "", url);
    find("#copied").textContent = t("Copy the link from the address bar.");
  }
}

/**
 * @param {Line[]} lines
 * @param {boolean} isShared
 */
function showHead(lines, isShared) {
  const open = lines.filter(({ option }) => option === undefined);
  const counts = { found: lines.length - open.length, all: lines.length };
  const own = open.length ? t("You have {found} of {all:rule|rules}.", counts) : t("You've invented Raft.");
  const heading = isShared ? t("Someone found {found} of {all:rule|rules}. Can you?", counts) : own;
  const says = isShared
    ? t("In each round, you break a rule that sounds right, repair it, and watch the lab attack your repair.")
    : open.length > 0 && t("An unfinished round still uses its starting rule, which sounds right but isn't.");
  render(html`<h1>${heading}</h1>${says && html`<p class="finish-text">${says}</p>`}`, find("#standing"));
  find("#recap").hidden = Boolean(says);
  const next = isShared ? lines[0] : open[0];
  const copy = button(t("Copy a link to your sheet"), () => share(lines), { look: "big", icon: "link" });
  const actions = html`
    ${next && roundLink(next, t("Play round {number}", { number: next.number }), "primary big")}
    ${!isShared && counts.found > 0 && copy}<span id="copied" role="status"></span>
  `;
  render(actions, find("#actions"));
}

/**
 * @param {Line[]} lines
 * @param {boolean} isShared
 */
function showSheet(lines, isShared) {
  const drawn = lines.map((line) => ({
    ...sheetLine(line, line.option),
    href: line.option === undefined ? roundUrl(line) : undefined,
    note: figureNote(line),
  }));
  render(ruleSheet([{ title: isShared ? t("Their rules") : t("Your rules"), lines: drawn }]), find("#sheet"));
  for (const mark of figureMarks) {
    mark.classList.toggle("found", lines.some(({ scenario, option }) => scenario === mark.dataset.round && option));
  }
}

/** @param {Line[]} lines */
function startAttack(lines) {
  const rules = lines.flatMap((line) => line.option ? [ruleId(line, line.option)] : []);
  if (String(attack?.design.rules) === String(rules)) return;
  const blame = (/** @type {string} */ scenario) => {
    const [line] = lines.filter((each) => each.scenario === scenario);
    return html`
      <a href="${roundUrl(line)}">${t("Repair it in round {number}: {asks}", {
        number: line.number,
        asks: line.asks,
      })}</a>
    `;
  };
  attack?.cancel();
  attack = new DesignAttack(find("#attack"), { lesson, rules, isComplete: rules.length === lines.length }, blame);
  attack.run();
}

function show() {
  const shared = new URLSearchParams(location.hash.slice(1)).get("rules")?.split(",");
  const [lines, own] = [readLines(shared), readLines(undefined)];
  const isShared = lines.some(({ option }, index) => option !== own[index].option);
  showHead(lines, isShared);
  showSheet(lines, isShared);
  startAttack(lines);
}

/**
 * Highlight the rule under the pointer, on the sheet and in the figure.
 * @param {Event} event
 */
function highlight({ target }) {
  const roundOf = (/** @type {HTMLElement} */ { dataset }) => dataset.line ?? dataset.round;
  const row = /** @type {Element} */ (target).closest("li");
  const parts = /** @type {HTMLElement[]} */ ([...page.querySelectorAll("[data-line], [data-round]")]);
  const pointed = parts.filter((part) => row?.contains(part)).map(roundOf);
  for (const part of parts) part.classList.toggle("linked", pointed.includes(roundOf(part)));
}

show();
listenToProgress(show);
for (const type of ["pageshow", "hashchange"]) addEventListener(type, show);
for (const type of ["pointerover", "focusin"]) page.addEventListener(type, highlight);
