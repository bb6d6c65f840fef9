// The widget for a plan of membership changes. The student chooses an action, and a click on a server appends the step.

import { html } from "../../page/html.js";
import { button } from "../../page/buttons.js";
import { enumeration } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { toggled } from "../../views/answers/option.js";
import { fieldOption } from "./option.js";

/**
 * @typedef {{verb: string, label: string, several: boolean}} Action
 * @typedef {{verb: string, servers: string[]}} Step
 */

/**
 * @param {{actions: Action[], servers: string[], limit: number}} field
 * @param {import("../types.js").WidgetContext} context
 * @returns {import("../types.js").Widget}
 */
export function drawPlan({ actions, servers, limit }, context) {
  const { id, disabled, verdict } = context;
  // The picture of a verdict shows the steps that ran, and its text has the solution.
  if (verdict) return { view: html`<p class="problem-hint" hidden></p>` };
  /** @type {Step[]} */
  const steps = context.value ?? [];
  const state = context.remember(() => ({ action: actions[0], voters: /** @type {string[]} */ ([]), status: "" }));
  const { action, voters } = state;
  const full = steps.length >= limit && t("The plan is full. Delete a step to add another.");
  const describe = (/** @type {Step} */ step) =>
    `${actions.find(({ verb }) => verb === step.verb)?.label}: ${enumeration(step.servers)}`;

  /**
   * @param {Partial<typeof state>} changes
   * @param {Step[]} [plan]
   * @param {string} [focus]
   */
  function update(changes, plan = steps, focus) {
    Object.assign(state, changes);
    context.change(plan.length ? plan : undefined, focus);
  }

  /** @param {string[]} names */
  function append(names) {
    const step = { verb: action.verb, servers: names };
    const status = t("Step {number}: {step}", { number: steps.length + 1, step: describe(step) });
    if (full) update({ status: full });
    else if (names.length) update({ status }, [...steps, step]);
  }

  /** @param {number} number */
  function remove(number) {
    const rest = steps.toSpliced(number - 1, 1);
    const focus = rest.length ? `li:nth-child(${Math.min(number, rest.length)}) button` : ":checked";
    update({ status: t("Step {number} was deleted.", { number }) }, rest, focus);
  }

  const items = Array.from({ length: limit }, (_, i) => {
    if (i >= steps.length) return html`<li class="free" aria-hidden="true"></li>`;
    const label = t("Delete step {number}", { number: i + 1 });
    const removal = !disabled && button(null, () => remove(i + 1), { icon: "cross", "aria-label": label });
    return html`<li><span>${describe(steps[i])}</span>${removal}</li>`;
  });
  const list = html`<ol class="plan-steps">${items}</ol>`;
  if (disabled) {
    const key = t("Actions: {names}", { names: actions.map(({ label }) => label).join(" · ") });
    return { view: html`<div class="plan">${list}<p class="plan-key">${key}</p></div>` };
  }

  const verbs = actions.map((each) => {
    const choose = () => update({ action: each, voters: [] });
    return fieldOption({ name: id, value: each.verb, checked: each === action, choose }, each.label);
  });
  const boxes = servers.map((value) => {
    const choose = () => update({ voters: toggled(servers, voters, value) });
    return fieldOption({ type: "checkbox", value, checked: voters.includes(value), choose }, value);
  });
  /**
   * A disabled button would lose the focus.
   * @param {string} label
   * @param {string[]} names
   */
  const add = (label, names) => button(label, () => append(names), { "aria-disabled": full && "true" });
  const hint = action.several
    ? t("Select all voters of the new configuration.")
    : t("Choose an action, then click its server.");
  const view = html`
    <div class="plan">
      <div class="plan-controls">
        <div class="problem-options inline" role="radiogroup" aria-label="${t("The next step's action")}">
          ${verbs}
        </div>
        <p class="problem-hint">${full || hint}</p>
        <div class="problem-options inline plan-targets" role="group" aria-label="${action.label}">
          ${action.several ? [...boxes, add(t("Add this step"), voters)] : servers.map((name) => add(name, [name]))}
        </div>
      </div>
      ${list}
      <p class="vh" role="status">${state.status}</p>
    </div>
  `;
  return { view };
}
