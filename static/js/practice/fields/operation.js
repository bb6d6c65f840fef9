// The widget for one operation, which is clicked in the picture of a history.

import { el } from "../../page/elements.js";
import { t } from "../../words/translate.js";
import { outcomeOf, outcomeTag } from "./outcome.js";

/**
 * @param {{options: string[]}} field
 * @param {import("../types.js").WidgetContext} context
 * @returns {import("../types.js").Widget}
 */
export function createOperation({ options }, context) {
  const { id, disabled } = context;
  const status = el("p", { class: "problem-hint", hidden: disabled }, t("No read is selected."));
  const picks = [...context.picture.operations ?? []].filter(([client]) => options.includes(client)).map(
    ([client, { row, name }]) => {
      const describe = () => status.textContent = t("Selected: {names}", { names: name });
      const change = () => {
        describe();
        context.change(client);
      };
      const checked = client === context.value;
      if (checked) describe();
      const input = el("input", {
        type: "radio",
        name: id,
        value: client,
        "aria-label": name,
        checked,
        disabled,
        on: { change },
      });
      const outcome = outcomeOf(context, (chosen) => chosen === client);
      const pick = el(
        "label",
        { class: "operation-pick", "data-outcome": outcome },
        input,
        outcome && outcomeTag(outcome),
      );
      row.append(pick);
      return { pick, input };
    },
  );
  return {
    node: status,
    focus: () => picks[0].input.focus(),
    destroy: () => picks.forEach(({ pick }) => pick.remove()),
  };
}
