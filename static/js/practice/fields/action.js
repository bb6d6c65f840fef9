// The widget for an operator's action: a row of targets for each verb, and then the options that have no target.

import { html } from "../../page/html.js";
import { fieldOption, radioFor } from "./option.js";

/** @typedef {{value: string, label: string}} Option */

/**
 * @param {{options: Option[], verbs: {label: string, targets: Option[]}[]}} field
 * @param {import("../types.js").WidgetContext} context
 * @returns {import("../types.js").Widget}
 */
export function drawAction({ options, verbs }, context) {
  const inFull = (/** @type {Option[]} */ some) =>
    html`<div class="problem-options">${
      some.map(({ value, label }) => fieldOption(radioFor(context, value), label))
    }</div>`;
  if (context.verdict) return { view: inFull(options) };
  const rows = verbs.map(({ label, targets }) => {
    const buttons = targets.map(({ value, label: target }) => {
      const spoken = options.find((option) => option.value === value)?.label;
      return fieldOption({ ...radioFor(context, value), spoken }, target, "problem-option action-target");
    });
    return html`<div class="action-verb"><span>${label}</span><div>${buttons}</div></div>`;
  });
  const hasTarget = (/** @type {Option} */ { value }) =>
    verbs.some(({ targets }) => targets.some((each) => each.value === value));
  return { view: html`${rows}${inFull(options.filter((option) => !hasTarget(option)))}` };
}
