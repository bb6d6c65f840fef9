// The widget for a set of servers, or of a table's rows. They are clicked in the picture, or in a list if the picture has no free place for them.

import { enumeration } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { toggled } from "../../views/answers/option.js";
import { fieldOption, optionRow, selection } from "./option.js";
import { outcomeOf } from "./outcome.js";

/**
 * @param {import("../types.js").Field & {options: string[], minimum: number}} field
 * @param {import("../types.js").WidgetContext} context
 * @returns {import("../types.js").Widget}
 */
export function drawServers({ kind, label, options, minimum }, context) {
  /** @type {string[]} */
  const chosen = context.value ?? [];
  const answer = chosen.length >= minimum ? chosen : undefined;
  /**
   * @param {string} name
   * @returns {import("./option.js").JudgedChoice}
   */
  const checkbox = (name) => ({
    type: "checkbox",
    value: name,
    checked: chosen.includes(name),
    disabled: context.disabled,
    choose: () => context.change(toggled(options, chosen, name)),
    outcome: outcomeOf(context, (names) => names.includes(name)),
  });
  const { taken, picture } = context;
  if (taken.server || taken.side || !options.every((name) => picture.servers?.includes(name))) {
    return { view: optionRow(options.map((name) => fieldOption(checkbox(name), name))), answer };
  }
  const server = (/** @type {string} */ name) =>
    options.includes(name) && fieldOption({ ...checkbox(name), spoken: `${name}: ${label}` }, null, "server-pick");
  const none = kind === "rows" ? t("No row is selected.") : t("No server is selected.");
  const view = selection(context, enumeration(chosen), none);
  return { view, controls: { server }, answer, focus: ".server-pick input" };
}
