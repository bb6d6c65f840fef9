// The inspector panel, with the tabs State (or Compare), Why, Safety and Metrics. Only its tabs show until one is pressed.

import { harmsIn } from "../../raft/harm.js";
import { withOtherRun } from "../../state/other_run.js";
import { hidesAnswer } from "../../state/view_model.js";
import { windowIs } from "../../page/window.js";
import { t } from "../../words/translate.js";
import { iconButton } from "../../page/buttons.js";
import { classes, guard, html, icon, render } from "../../page/html.js";
import { setData } from "../../page/shell.js";
import { isUnsafe } from "../../raft/properties.js";
import { withEventList } from "../events/in_why_tab.js";
import { isStepFigure, shownViolations } from "../figure/contents.js";
import { createLazyView } from "../lazy.js";
import { SafetyTab } from "./safety.js";
import { WhyTab } from "./why.js";

/**
 * @import { Send, Tab, View, ViewModel } from "../../types/view.js"
 */

const TAB_LABELS = {
  compare: t("Compare"),
  state: t("State"),
  why: t("Why"),
  safety: t("Safety"),
  metrics: t("Metrics"),
};

const TABS = /** @type {const} */ (["compare", "state", "why", "safety", "metrics"]);
/** The tabs that need only a state. The others need a history, which a preview doesn't have. */
const SHOW_PREVIEW = new Set(["state", "safety"]);

/**
 * Return the mark of the Safety tab, or null for none.
 * @param {ViewModel} vm
 * @returns {Safety|null}
 */
function safetyOf(vm) {
  const { violations, state, recorded } = vm;
  if (recorded?.imported?.judged.length === 0) return null;
  const isSafe = violations.length === 0 && state?.linearizable !== "no";
  // A local read can be stale although every property holds. A tick beside it would seem to approve of it.
  if (isSafe && state && harmsIn(state).length > 0) return null;
  // A figure leaves out the alarms of earlier steps, and a tick would be false.
  if (!isSafe && isStepFigure(vm) && shownViolations(vm).length === 0) return null;
  // In a failed test, a tick would suggest that the program is right.
  if (isSafe && (recorded?.imported?.failed || vm.failedTest?.branch === vm.branch)) return null;
  // Beside an open question, either mark could give the answer away.
  if (hidesAnswer(vm)) return null;
  return isSafe ? "holds" : violations.some(isUnsafe) || state?.linearizable === "no" ? "broken" : "warning";
}

const SAFETY_LABELS = { holds: t("all hold"), warning: t("no harm, but a warning"), broken: t("broken") };

/** @typedef {keyof typeof SAFETY_LABELS} Safety */

/** @param {Safety} safety */
const safetyMark = (safety) =>
  html`
    <span class="${classes("tabok", safety)}" role="img" aria-label="${SAFETY_LABELS[safety]}">
      ${icon({ holds: "check", warning: "flag", broken: "alert" }[safety])}
    </span>
  `;

/**
 * @typedef {object} Tabs
 * @property {Tab} chosen
 * @property {boolean} isOpen
 * @property {boolean} [isComparing]
 * @property {boolean} [isTabbed]
 * @property {boolean} [isOwnRun] whether the chosen tab is about another run than the stage
 * @property {Safety|null} safety
 */

/**
 * Return whether a tab's panel is visible. A phone also shows the metrics under Safety.
 * @param {Tab} tab
 * @param {Tabs} tabs
 */
const isShown = (tab, { chosen, isOpen, isTabbed }) =>
  isOpen && (tab === chosen || (tab === "metrics" && chosen === "safety" && isTabbed));

/** @param {Tab} tab */
const focusTab = (tab) => document.getElementById(`tab-of-${tab}`)?.focus();

/**
 * Draw the tabs, and an empty panel for each.
 * @param {Tabs} tabs
 * @param {Send} send
 */
function drawTabs(tabs, send) {
  const { chosen, isOpen, isComparing, isOwnRun, safety } = tabs;
  const offered = TABS.filter((tab) => tab !== (isComparing ? "state" : "compare"));

  function close() {
    focusTab(chosen);
    send({ type: "unfold", panel: "inspector", open: false });
  }

  /**
   * @param {number} at
   * @returns {(event: KeyboardEvent) => void}
   */
  const onKey = (at) => (event) => {
    const to = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: -1 }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    const tab = offered[(to + offered.length) % offered.length];
    send({ type: "tab", tab });
    focusTab(tab);
  };

  const heads = offered.map((tab, at) => {
    const isSelected = isOpen && tab === chosen;
    const click = isSelected ? close : () => send({ type: "tab", tab });
    return html`
      <button type="button" role="tab" id="tab-of-${tab}" data-tab="${tab}" aria-controls="tab-${tab}"
        aria-selected="${String(isSelected)}" tabindex="${tab === chosen ? 0 : -1}" @click="${click}" @keydown="${onKey(
          at,
        )}">
        ${TAB_LABELS[tab]}${tab === "safety" && safety && safetyMark(safety)}
      </button>
    `;
  });
  const panels = TABS.map((tab) =>
    html`
      <div class="tabp ${tab === "compare"
        ? "comparing"
        : tab}" id="tab-${tab}" role="tabpanel" aria-labelledby="tab-of-${tab}"
        ?hidden="${!isShown(tab, tabs)}"></div>
    `
  );
  return html`
    <h2 class="vh">${t("Inspector")}</h2>
    <div class="insp-h">
      <div class="tabs" role="tablist" aria-label="${t("Inspector")}">${heads}</div>
      ${iconButton("cross", t("Close the inspector"), close, { look: "sm insp-close" })}
    </div>
    <div class="insp-f">
      <div class="insp-b">
        ${isOwnRun &&
          html`<p class="own-run">${t("This tab is about your own run, not the preview on the stage.")}</p>`}
        ${panels}
      </div>
    </div>
  `;
}

/**
 * @param {HTMLElement} root
 * @param {Send} send
 * @returns {View}
 */
export function createInspector(root, send) {
  const draw = (/** @type {Tabs} */ tabs) => render(guard(Object.values(tabs), () => drawTabs(tabs, send)), root);
  const panel = (/** @type {Tab} */ tab) => /** @type {HTMLElement} */ (root.querySelector(`#tab-${tab}`));
  draw({ chosen: "state", isOpen: false, safety: null });
  const views = {
    compare: createLazyView(async () => (await import("./compare.js")).createCompareTab(panel("compare"), send)),
    state: createLazyView(async () => new (await import("./state.js")).StateTab(panel("state"), send)),
    why: withEventList(panel("why"), send, (node) => new WhyTab(node, send)),
    safety: new SafetyTab(panel("safety"), send),
    metrics: createLazyView(async () => new (await import("./metrics.js")).MetricsTab(panel("metrics"), send)),
  };
  return {
    update(vm) {
      const isTabbed = windowIs("tabbed");
      // A tabbed layout has its own tabs, which do not fold.
      const isOpen = isTabbed || !vm.layout?.folded.includes("inspector");
      const shown = withOtherRun(vm);
      // The answer that offers Raft's rule belongs to its preview, and has its own switch between the runs.
      const isOwnRun = shown.isPreview && !SHOW_PREVIEW.has(vm.tab) && !(vm.tab === "why" && vm.otherRun);
      const isComparing = Boolean(vm.compare);
      const tabs = { chosen: vm.tab, isOpen, isComparing, isTabbed, isOwnRun, safety: safetyOf(shown) };
      draw(tabs);
      // Closing an answer returns from the figure of its moment.
      if (vm.cause && !isOpen) queueMicrotask(() => send({ type: "show_cause", figure: null }));
      if (vm.otherRun?.isShown && !isOpen) queueMicrotask(() => send({ type: "other_run", change: null }));
      for (const tab of TABS) if (isShown(tab, tabs)) views[tab].update(SHOW_PREVIEW.has(tab) ? shown : vm);
      setData(root, "open", isOpen ? vm.tab : null);
    },
  };
}
