// The widget for one operation, which is clicked in the picture of a history.

import { t } from "../../words/translate.js";
import { fieldOption, radioFor, selection } from "./option.js";

/**
 * @param {{options: string[]}} field
 * @param {import("../types.js").WidgetContext} context
 * @returns {import("../types.js").Widget}
 */
export function drawOperation({ options }, context) {
  const nameOf = (/** @type {string} */ client) => context.picture.operations?.get(client)?.name;
  const operation = (/** @type {string} */ client) =>
    options.includes(client) &&
    fieldOption({ ...radioFor(context, client), spoken: nameOf(client) }, null, "operation-pick");
  const view = selection(context, nameOf(context.value), t("No read is selected."));
  return { view, controls: { operation }, focus: ".operation-pick input" };
}
