// Side panels that temporarily replace the lesson. Each is loaded on first use.

/** @import { Send, Side, View, ViewModel } from "../../types/view.js" */

import { fetchSheet } from "../../page/load_stylesheet.js";
import { t } from "../../words/translate.js";
import { iconButton } from "../../page/buttons.js";
import { html, mount, render } from "../../page/html.js";

/**
 * @type {Record<Side, {label: string, eyebrow: string, title: string, load: () =>
 *   Promise<(root: HTMLElement, send: Send) => View>}>}
 */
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
    const { eyebrow, title, load } = PANELS[side];
    const frame = html`
      <div class="sidepanel" data-side="${side}">
        <div class="lesson-head"><span class="eyebrow">${eyebrow}</span><h1 tabindex="-1">${title}</h1></div>
        ${iconButton("cross", t("Close this panel"), () => send({ type: "side", side: null }))}
      </div>
    `;
    const node = mount(frame, lesson);
    const body = mount(html`<div class="lesson-body" tabindex="0"></div>`, node);
    /** @type {{node: HTMLElement, view: View|null}} */
    const panel = { node, view: null };
    node.addEventListener("keydown", (event) => {
      if (event.key !== "Escape" || event.defaultPrevented) return;
      event.preventDefault();
      send({ type: "side", side: null });
    });
    panels.set(side, panel);
    Promise.all([load(), fetchSheet("side")]).then(([create]) => {
      panel.view = create(body, send);
      if (last) panel.view.update(last);
    }, () => render(html`<p>${t("This panel couldn't be loaded. Close it and try again.")}</p>`, body));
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
