// The widget for exactly one of several options.

import { el } from "../../page/elements.js";
import { createOption } from "./option.js";
import { outcomeOf } from "./outcome.js";

/** The longest label with which options still stand side by side. */
const SHORT_LABEL = 16;

/**
 * @param {{options: {value: boolean|number|string, label: string}[]}} field
 * @param {import("../types.js").WidgetContext} context
 * @returns {import("../types.js").Widget}
 */
export function createChoice({ options }, context) {
  const { id, disabled } = context;
  const items = options.map(({ value, label }) => {
    const on = { change: () => context.change(value) };
    const input = el("input", { type: "radio", name: id, checked: value === context.value, disabled, on });
    return createOption(input, label, outcomeOf(context, (chosen) => chosen === value));
  });
  const isShort = options.every(({ label }) => label.length <= SHORT_LABEL);
  return { node: el("div", { class: isShort ? "problem-options inline" : "problem-options" }, ...items) };
}
