// The widget for an order, with the list of the lessons' ordering questions.

import { el, icon, setText } from "../../page/elements.js";
import { render } from "../../page/html.js";
import { drawMovableItems } from "../../views/question/order_items.js";
import { t } from "../../words/translate.js";

/**
 * @param {{label: string, options: {value: string, label: string}[]}} field
 * @param {import("../types.js").WidgetContext} context
 * @returns {import("../types.js").Widget}
 */
export function createOrder({ label, options }, context) {
  const labels = new Map(options.map((option) => [option.value, option.label]));
  const says = (/** @type {string} */ id) => labels.get(id) ?? id;
  /** @type {string[]|undefined} */
  const given = context.value ?? context.solution;
  const initial = given ?? [...labels.keys()];

  if (context.disabled) {
    const items = initial.map((id) => {
      const note = context.picture.items?.get(id);
      const remark = note && el("small", { class: "num" }, note.isWrong && icon("cross"), note.says);
      return el("li", { "data-outcome": note?.isWrong ? "wrong" : null }, el("span", {}, says(id)), remark);
    });
    // A worksheet has empty boxes in place of the numbers.
    return { node: el("ol", { class: `order fixed${given ? "" : " unnumbered"}` }, ...items) };
  }

  const list = el("ol", { class: "order", "aria-label": label });
  const status = el("p", { class: "vh", role: "status" });

  /** @param {string[]} order @param {string} [focus] */
  function change(order, focus) {
    render(drawMovableItems({ order, says, mayMove: true, change }), list);
    context.change(order);
    const button = focus ? list.querySelector(focus) : null;
    if (!(button instanceof HTMLElement)) return;
    button.focus();
    const id = button.parentElement?.dataset.item ?? "";
    setText(status, t("{item}: place {place}", { item: says(id), place: order.indexOf(id) + 1 }));
  }
  change(initial);
  return {
    node: el(
      "div",
      {},
      el("p", { class: "problem-hint" }, t("Put what happens first at the top. Drag the lines, or use the arrows.")),
      list,
      status,
    ),
  };
}
