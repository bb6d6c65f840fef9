// The widget for exactly one of several options.

import { classes, html } from "../../page/html.js";
import { fieldOption, radioFor } from "./option.js";

/** The longest label with which options still stand side by side. */
const SHORT_LABEL = 16;

/**
 * @param {{options: {value: boolean|number|string, label: string}[]}} field
 * @param {import("../types.js").WidgetContext} context
 * @returns {import("../types.js").Widget}
 */
export function drawChoice({ options }, context) {
  const items = options.map(({ value, label }) => fieldOption(radioFor(context, value), label));
  const isShort = options.every(({ label }) => label.length <= SHORT_LABEL);
  return { view: html`<div class="${classes("problem-options", isShort && "inline")}">${items}</div>` };
}
