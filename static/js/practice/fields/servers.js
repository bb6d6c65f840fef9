// The widget for a set of servers, or of a table's rows. They are clicked in the picture, or in a list if the picture has no free place for them.

import { el } from "../../page/elements.js";
import { t } from "../../words/translate.js";
import { createOption } from "./option.js";
import { outcomeOf, outcomeTag } from "./outcome.js";

/**
 * @param {import("../types.js").Field & {options: string[], minimum: number}} field
 * @param {import("../types.js").WidgetContext} context
 * @returns {import("../types.js").Widget}
 */
export function createServers({ kind, label, options, minimum }, context) {
  const { disabled, picture: { servers } } = context;
  const inputs = options.map((name) =>
    el("input", {
      type: "checkbox",
      value: name,
      checked: context.value?.includes(name),
      disabled,
      on: { change: report },
    })
  );
  const outcomes = options.map((name) => outcomeOf(context, (names) => names.includes(name)));
  const status = el("p", { class: "problem-hint", hidden: disabled });

  function report() {
    const chosen = inputs.filter((input) => input.checked).map((input) => input.value);
    const none = kind === "rows" ? t("No row is selected.") : t("No server is selected.");
    status.textContent = chosen.length ? t("Selected: {names}", { names: chosen.join(", ") }) : none;
    context.change(chosen.length >= minimum ? chosen : undefined);
  }
  if (!disabled) report();

  const places = options.flatMap((name) => servers?.get(name) ?? []).filter((place) =>
    !place.querySelector(".server-pick")
  );
  if (places.length < options.length) {
    const items = options.map((name, i) => createOption(inputs[i], name, outcomes[i]));
    return { node: el("div", { class: "problem-options inline" }, ...items) };
  }
  const picks = options.map((name, i) => {
    const outcome = outcomes[i];
    const spoken = el("span", { class: "vh" }, `${name}: ${label}`);
    const pick = el(
      "label",
      { class: "server-pick", "data-outcome": outcome },
      inputs[i],
      spoken,
      outcome && outcomeTag(outcome),
    );
    places[i].prepend(pick);
    return pick;
  });
  return { node: status, focus: () => inputs[0].focus(), destroy: () => picks.forEach((pick) => pick.remove()) };
}
