// The widget for one line of a listing, which is clicked in the picture `code`.

import { el } from "../../page/elements.js";
import { t, tc } from "../../words/translate.js";
import { createOption } from "./option.js";
import { outcomeOf, outcomeTag } from "./outcome.js";

const NO_LINE = 0;

/**
 * @param {{numbers: number[], no_line: string|null}} field
 * @param {import("../types.js").WidgetContext} context
 * @returns {import("../types.js").Widget}
 */
export function createLine({ numbers, no_line }, context) {
  const { id, disabled, picture } = context;
  const status = el("p", { class: "problem-hint", hidden: disabled });
  const describe = (/** @type {number|undefined} */ number) =>
    status.textContent = number
      ? t("Selected: {names}", { names: t("Line {number}", { number }) })
      : t("No line is selected.");
  describe(context.value);

  /** @param {number} number @param {string} [name] */
  function createRadio(number, name) {
    const change = () => {
      describe(number);
      context.change(number);
    };
    return el("input", {
      type: "radio",
      name: id,
      value: number,
      "aria-label": name,
      checked: number === context.value,
      disabled,
      on: { change },
    });
  }

  const picks = numbers.map((number) => {
    const line = /** @type {HTMLElement} */ (picture.node.querySelector(`[data-line="${number}"]`));
    const outcome = outcomeOf(context, (chosen) => chosen === number);
    const input = createRadio(number, `${t("Line {number}", { number })}: ${line.querySelector("code")?.textContent}`);
    const pick = el("span", { class: "line-pick", "data-outcome": outcome }, input);
    const tag = outcome ? outcomeTag(outcome) : null;
    // "Wrong" beside a line would seem to describe the code.
    tag?.lastElementChild?.replaceChildren(
      outcome === "wrong" ? tc("line of code", "not here") : tc("line of code", "here"),
    );
    line.append(pick, tag ?? "");
    return { pick, tag, input };
  });
  const none = no_line &&
    el(
      "div",
      { class: "problem-options inline" },
      createOption(createRadio(NO_LINE), no_line, outcomeOf(context, (chosen) => chosen === NO_LINE)),
    );
  return {
    node: none ? el("div", { class: "line-field" }, none, status) : status,
    focus: () => picks[0].input.focus(),
    destroy: () => picks.forEach(({ pick, tag }) => [pick, tag].forEach((node) => node?.remove())),
  };
}
