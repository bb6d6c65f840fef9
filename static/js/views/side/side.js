// Side panels that temporarily replace the lesson. Each is loaded on first use.

/** @import { Send, Side, View, ViewModel } from "../../types/view.js" */

import { fetchSheet } from "../../page/load_stylesheet.js";
import { t } from "../../words/translate.js";
import { el, icon } from "../../page/elements.js";

/** @type {Record<Side, {label: string, eyebrow: string, title: string, load: () => Promise<(root: HTMLElement, send: Send) => View>}>} */
const PANELS = {
  rules: {
    label: t("Rules"),
    eyebrow: t("Break a rule"),
    title: t("What each rule is for"),
    load: async () => (await import("./rules.js")).createRules,
  },
  setup: {
    label: t("Set up a cluster"),
    eyebrow: t("Set up"),
    title: t("A cluster of your own"),
    load: async () => (await import("./setup.js")).createSetup,
  },
};

/**
 * @param {HTMLElement} lesson the lesson's section element
 * @param {Send} send
 * @returns {View}
 */
export function createSide(lesson, send) {
  const own = lesson.getAttribute("aria-label") ?? "";
  /** @type {Map<Side, {node: HTMLElement, view: View|null}>} */
  const panels = new Map();
  /** @type {Side|null} */
  let shown = null;
  /** @type {Element|null} */
  let before = null;
  /** @type {ViewModel|null} */
  let last = null;

  /** @param {Side} side */
  function make(side) {
    const { eyebrow, title: heading, load } = PANELS[side];
    const close = el("button", {
      class: "btn ghost icon",
      type: "button",
      "aria-label": t("Close this panel"),
      on: { click: () => send({ type: "side", side: null }) },
    }, icon("cross"));
    const title = el("h1", { tabindex: -1 }, heading);
    const body = el("div", { class: "lesson-body", tabindex: 0 });
    const head = el("div", { class: "lesson-head" }, el("span", { class: "eyebrow" }, eyebrow), title);
    const node = el("div", { class: "sidepanel", "data-side": side }, head, close, body);
    /** @type {{node: HTMLElement, view: View|null}} */
    const panel = { node, view: null };
    node.addEventListener("keydown", (event) => {
      if (event.key !== "Escape" || event.defaultPrevented) return;
      event.preventDefault();
      send({ type: "side", side: null });
    });
    panels.set(side, panel);
    lesson.append(node);
    Promise.all([load(), fetchSheet("side")]).then(([create]) => {
      panel.view = create(body, send);
      if (last) panel.view.update(last);
    }, () => body.replaceChildren(el("p", {}, t("This panel could not be loaded. Close it and try again."))));
    return panel;
  }

  /** @param {Side|null} side */
  function show(side) {
    if (shown === null) before = document.activeElement;
    shown = side;
    if (side === null) delete lesson.dataset.side;
    else lesson.dataset.side = side;
    lesson.setAttribute("aria-label", side === null ? own : PANELS[side].label);
    for (const [name, { node }] of panels) node.hidden = name !== side;
    if (side === null) {
      if (before instanceof HTMLElement && before.isConnected) before.focus();
      return;
    }
    const { node } = panels.get(side) ?? make(side);
    /** @type {HTMLElement} */ (node.querySelector("h1")).focus();
  }

  return {
    update(vm) {
      last = vm;
      const side = vm.side ?? null;
      if (side !== shown) show(side);
      if (side !== null) panels.get(side)?.view?.update(vm);
    },
  };
}
