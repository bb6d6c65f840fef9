// The bar of tabs that chooses the panel in the tabbed layouts.

/** @import { Panel, Send, ViewModel } from "../types/view.js" */

import { showPanel } from "../page/shell.js";
import { t } from "../words/translate.js";
import { guard, html, render } from "../page/html.js";

const NAMES = {
  lesson: t("Lesson"),
  logs: t("Logs"),
  state: t("State"),
  why: t("Why"),
  safety: t("Safety"),
  metrics: t("Metrics"),
};
const PANELS = /** @type {Panel[]} */ (["lesson", "logs", "state", "why", "safety", "metrics"]);

/**
 * @param {HTMLElement} root
 * @param {Send} send
 */
export function createTabBar(root, send) {
  let begun = false;

  return {
    /** @param {ViewModel} vm */
    update(vm) {
      if (vm.state && !begun) {
        begun = true;
        showPanel(vm.lesson || vm.failedTest || vm.recorded?.imported?.program ? "lesson" : "logs");
      }
      // The sandbox has no lesson, but its side panels take that tab.
      const hasLesson = Boolean(
        vm.lesson || vm.recorded || vm.failedTest || vm.side || document.body.dataset.demonstration !== undefined,
      );
      if (begun && !hasLesson && document.body.dataset.panel === "lesson") showPanel("logs");
      // Follow when another view switches the inspector tab.
      const shown = document.body.dataset.panel;
      const tab = vm.tab === "compare" ? "state" : vm.tab;
      if (shown !== "lesson" && shown !== "logs" && tab !== shown) showPanel(tab);
      const current = document.body.dataset.panel;
      const isPuzzle = Boolean(vm.puzzle || vm.isSolution);
      const drawTab = (/** @type {Panel} */ panel) =>
        html`
          <button type="button" aria-pressed="${String(panel === current)}" ?hidden="${panel === "lesson" &&
            !hasLesson}" @click="${() => send({ type: "panel", panel })}">${panel === "lesson" && isPuzzle
            ? t("Puzzle")
            : NAMES[panel]}</button>
        `;
      render(guard([current, hasLesson, isPuzzle], () => PANELS.map(drawTab)), root);
    },
  };
}
