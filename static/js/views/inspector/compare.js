// The Compare tab, which replaces the State tab during a branch comparison. It shows the interventions and their outcomes.

/** @import { Step } from "../../generated/state.js" */
/** @import { Send, ViewModel } from "../../types/view.js" */
/** @import { BranchStats } from "./outcomes_model.js" */

import { narrate } from "../../raft/narrate.js";
import { propertyName } from "../../raft/properties.js";
import { branchName } from "../timeline/branches.js";
import { count, seconds } from "../../words/numbers.js";
import { enumeration } from "../../words/punctuation.js";
import { t, tc } from "../../words/translate.js";
import { button } from "../../page/buttons.js";
import { guard, html, render } from "../../page/html.js";
import { termChip } from "../../page/symbols.js";
import { describeAction } from "../../raft/narrate.js";
import { firstDifference, sharedSteps } from "../../state/comparison.js";
import { branchStats, changesIn } from "./outcomes_model.js";

const MAX_CHANGES = 3;

/** @typedef {{id: string, name: string, steps: Step[]}} Side */

/**
 * Return the two compared branches in order of creation.
 * @param {ViewModel} vm
 * @returns {[Side, Side]|null}
 */
function sidesOf(vm) {
  if (!vm.compare || vm.compare.steps.length === 0 || vm.steps.length === 0) return null;
  const side = (/** @type {string} */ id, /** @type {Step[]} */ steps) => {
    const branch = vm.branches.find((one) => one.id === id);
    return { id, name: branch ? branchName(branch) : id, steps };
  };
  const order = vm.branches.map(({ id }) => id);
  const both = /** @type {[Side, Side]} */ ([side(vm.branch, vm.steps), side(vm.compare.branch, vm.compare.steps)]);
  return order.indexOf(both[0].id) < order.indexOf(both[1].id) ? both : [both[1], both[0]];
}

/** @param {BranchStats} one */
function leader({ leader: id, term }) {
  return id === null ? t("nobody") : html`${id}${" "}${termChip(term)}`;
}

/** @param {number|undefined} us */
const formatMoment = (us) =>
  us === undefined ? tc("compare when", "not yet") : t("{seconds} s", { seconds: seconds(us, 2) });

/** @param {string[]} broken */
const describeSafety = (broken) =>
  broken.length === 0 ? t("holds") : t("{broken} broken", { broken: enumeration(broken) });

/**
 * Return the table's rows: a label, each branch's value, and whether they differ.
 * @param {[BranchStats, BranchStats]} both
 * @param {number} until_us
 */
function rowsOf(both, until_us) {
  const first = Math.min(...both.flatMap(({ commits }) => [...commits.keys()]));
  /** @type {[string, (one: BranchStats) => unknown, (one: BranchStats) => unknown][]} */
  const wanted = [
    [t("Leader at {seconds} s", { seconds: seconds(until_us, 1) }), leader, (one) => `${one.leader} ${one.term}`],
    [
      t("Time without a leader"),
      (one) => t("{seconds} s", { seconds: seconds(one.leaderless_us, 2) }),
      (one) => one.leaderless_us,
    ],
    [t("Elections started"), (one) => String(one.elections), (one) => one.elections],
    [t("Committed up to index"), (one) => String(one.committed), (one) => one.committed],
  ];
  if (Number.isFinite(first)) {
    wanted.push([
      t("Index {index} committed", { index: count(first) }),
      (one) => formatMoment(one.commits.get(first)),
      (one) => one.commits.get(first),
    ]);
  }
  if (both.some(({ removed }) => removed > 0)) {
    wanted.push([t("Entries removed"), (one) => String(one.removed), (one) => one.removed]);
  }
  wanted.push([t("Requests answered"), (one) => String(one.answered), (one) => one.answered]);
  if (both.some(({ unknown }) => unknown > 0)) {
    wanted.push([t("Requests without an answer"), (one) => String(one.unknown), (one) => one.unknown]);
  }
  wanted.push([
    tc("rows safety", "Safety"),
    (one) => describeSafety(one.violated.map(propertyName)),
    (one) => one.violated.join(),
  ]);
  return wanted.map(([says, shows, key]) => ({
    says,
    values: both.map((one) => shows(one)),
    differs: key(both[0]) !== key(both[1]),
  }));
}

/**
 * @param {string} branch the name of the step's branch
 * @param {unknown} says
 * @param {Step} step
 */
const stepItem = (branch, says, { time_us }) =>
  html`
    <li><span class="bl">${branch}</span>${says}<span class="num faint">${seconds(time_us)}</span></li>
  `;

/** @param {number} n */
const describeChanges = (n) =>
  n === 0 ? t("No actions on either") : n === 1 ? t("One action differs") : t("{n} actions since", { n: count(n) });

/**
 * @param {[Side, Side]} sides
 * @param {number} shared the number of steps that both branches have
 */
function drawChanges(sides, shared) {
  const changes = sides.map(({ name, steps }) => ({ name, done: changesIn(steps, shared) }));
  const items = changes.map(({ name, done }) => {
    const rest = done.length - MAX_CHANGES;
    const more = rest > 0 && t("and {n} more on {branch}", { n: count(rest), branch: name });
    const item = (/** @type {Step} */ step) => stepItem(name, describeAction(step), step);
    return html`${done.slice(0, MAX_CHANGES).map(item)}${more && html`<li class="faint">${more}</li>`}`;
  });
  const time = seconds(sides[0].steps[shared - 1]?.time_us ?? 0);
  return html`
    <div class="ev-h">${t("The branches split at {seconds} s", { seconds: time })}</div>
    <h2 class="why-t">${describeChanges(changes.flatMap(({ done }) => done).length)}</h2>
    <ul class="part">${items}</ul>
  `;
}

/**
 * @param {[Side, Side]} sides
 * @param {number} shared
 */
function drawTable(sides, shared) {
  const until_us = Math.min(...sides.map(({ steps }) => steps.at(-1)?.time_us ?? 0));
  const both =
    /** @type {[BranchStats, BranchStats]} */ (sides.map(({ steps }) => branchStats(steps, shared, until_us)));
  const rows = rowsOf(both, until_us).map(({ says, values, differs }) =>
    html`
      <tr class="${differs && "d"}">
        <th scope="row">${says}</th>
        ${values.map((value) => html`<td class="num">${value}</td>`)}
      </tr>
    `
  );
  return html`
    <table class="cmpt">
      <caption class="vh">${t("How the branches compare")}</caption>
      <thead>
        <tr><td></td>${sides.map(({ name }) => html`<th scope="col">${name}</th>`)}</tr>
      </thead>
      <tbody>${rows}</tbody>
    </table>
  `;
}

/**
 * @param {[Side, Side]} sides
 * @param {number} shared
 * @param {Send} send
 */
function drawFirstDifference(sides, shared, send) {
  const show = () => send({ type: "show_difference" });
  const items = firstDifference(sides[0].steps, sides[1].steps, shared).map((step) => {
    const side = sides.find((one) => one.steps.includes(step)) ?? sides[0];
    return stepItem(side.name, html`<button type="button" @click="${show}">${narrate(step).join(" ")}</button>`, step);
  });
  return html`
    <h3>${t("Where they split")}<button type="button" class="evlink" @click="${show}">${t(
      "first difference",
    )}</button></h3>
    ${items.length > 0 ? html`<ol class="part">${items}</ol>` : html`<p class="muted">${t("No difference yet.")}</p>`}
  `;
}

/**
 * @param {ViewModel} vm
 * @param {Send} send
 */
function drawComparison(vm, send) {
  const sides = sidesOf(vm);
  if (!sides) return html`<p class="why-none">${t("Nothing has happened on one of the two branches yet.")}</p>`;
  // These parts read every step of both branches.
  const results = guard(sides.flatMap(({ id, name, steps }) => [id, name, steps.length]), () => {
    const shared = sharedSteps(sides[0].steps, sides[1].steps);
    return [drawChanges(sides, shared), drawTable(sides, shared), drawFirstDifference(sides, shared, send)];
  });
  const other = sides.find(({ id }) => id !== vm.branch) ?? sides[0];
  const change = () => send({ type: "branch", branch: other.id });
  const close = () => send({ type: "compare", branch: null });
  return html`
    ${results}
    <div class="why-f">
      ${button(t("Switch to {branch}", { branch: other.name }), change)}
      ${button(t("Close compare"), close, { look: "ghost" })}
    </div>
  `;
}

/**
 * @param {HTMLElement} node
 * @param {Send} send
 */
export const createCompareTab = (node, send) => ({
  update: (/** @type {ViewModel} */ vm) => void render(drawComparison(vm, send), node),
});
