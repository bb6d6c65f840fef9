// The inspector panel, with the tabs State (or Compare), Why, Safety and Metrics. Only its tabs show until one is pressed.

import { t } from "../../words/translate.js";
import { el, icon, setAttribute, setHidden } from "../../page/elements.js";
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

/**
 * Create a tab whose code is loaded when it is first opened.
 * @param {Tab} tab @param {string} look @param {(node: HTMLElement) => Promise<View>} load
 */
function lazyTab(tab, look, load) {
  const node = el("div", {
    class: `tabp ${look}`,
    id: `tab-${tab}`,
    role: "tabpanel",
    "aria-labelledby": `tab-of-${tab}`,
  });
  return { node, ...createLazyView(() => load(node)) };
}

class Inspector {
  #tabs = TABS.map((tab) =>
    el(
      "button",
      { type: "button", role: "tab", id: `tab-of-${tab}`, "data-tab": tab, "aria-controls": `tab-${tab}` },
      TAB_LABELS[tab],
    )
  );
  #mark = el("span", { class: "tabok", role: "img" });
  #panels;
  #safe = "";
  /** A phone has no Metrics tab, and shows the metrics under Safety. */
  #phone = matchMedia("(max-width: 640px)");

  /**
   * @param {HTMLElement} root
   * @param {Send} send
   */
  constructor(root, send) {
    this.root = root;
    this.send = send;
    this.#panels = {
      compare: lazyTab(
        "compare",
        "comparing",
        async (node) => (await import("./compare.js")).createCompareTab(node, send),
      ),
      state: lazyTab("state", "state", async (node) => new (await import("./state.js")).StateTab(node, send)),
      why: new WhyTab(send),
      safety: new SafetyTab(send),
      metrics: lazyTab("metrics", "metrics", async (node) => new (await import("./metrics.js")).MetricsTab(node, send)),
    };
    const close = () => send({ type: "unfold", panel: "inspector", open: false });
    const bar = el("div", {
      class: "tabs",
      role: "tablist",
      "aria-label": t("Inspector"),
      on: { keydown: (event) => this.#onKey(event) },
    }, ...this.#tabs);
    for (const tab of this.#tabs) {
      tab.addEventListener("click", () => {
        if (tab.ariaSelected === "true") close();
        else send({ type: "tab", tab: /** @type {Tab} */ (tab.dataset.tab) });
      });
      if (tab.dataset.tab === "safety") tab.append(this.#mark);
    }
    const closeButton = el(
      "button",
      { class: "btn ghost icon sm insp-close", type: "button", "aria-label": t("Close the inspector") },
      icon("cross"),
    );
    closeButton.addEventListener("click", () => {
      this.#tabs.find((tab) => tab.ariaSelected === "true")?.focus();
      close();
    });
    const body = el("div", { class: "insp-b" }, ...TABS.map((tab) => this.#panels[tab].node));
    const frame = el("div", { class: "insp-f" }, body);
    root.append(el("h2", { class: "vh" }, t("Inspector")), el("div", { class: "insp-h" }, bar, closeButton), frame);
  }

  /** @param {ViewModel} vm */
  update(vm) {
    const comparing = vm.compare !== null && vm.compare !== undefined;
    // A phone has its own tabs, which do not fold.
    const isOpen = !vm.layout?.folded.includes("inspector") || this.#phone.matches;
    for (const tab of this.#tabs) {
      const chosen = tab.dataset.tab === vm.tab;
      setHidden(tab, tab.dataset.tab === (comparing ? "state" : "compare"));
      setAttribute(tab, "aria-selected", String(chosen && isOpen));
      setAttribute(tab, "tabindex", chosen ? "0" : "-1");
    }
    for (const tab of TABS) {
      const shown = isOpen && (tab === vm.tab || (tab === "metrics" && vm.tab === "safety" && this.#phone.matches));
      setHidden(this.#panels[tab].node, !shown);
      if (shown) this.#panels[tab].update(vm);
    }
    setAttribute(this.root, "data-open", isOpen ? vm.tab : null);
    this.#markSafety(vm);
  }

  /** Mark the Safety tab with a tick, or with an alert icon after a violation. @param {ViewModel} vm */
  #markSafety(vm) {
    const safe = vm.violations.length === 0 && vm.state?.linearizable !== "no";
    // In the log of a failed test, a tick would suggest that the program is right.
    // Beside an open question, either mark could give the answer away.
    setHidden(this.#mark, vm.held || (safe && Boolean(vm.recorded?.imported?.failed)));
    const key = safe ? "check" : "alert";
    if (key === this.#safe) return;
    this.#safe = key;
    this.#mark.replaceChildren(icon(key));
    this.#mark.classList.toggle("bad", !safe);
    setAttribute(this.#mark, "aria-label", safe ? t("all hold") : t("broken"));
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const tabs = this.#tabs.filter((tab) => !tab.hidden);
    const at = tabs.findIndex((tab) => tab === event.target);
    const by = { ArrowLeft: -1, ArrowRight: 1, Home: -at, End: tabs.length - 1 - at }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    const next = tabs[(at + by + tabs.length) % tabs.length];
    this.send({ type: "tab", tab: /** @type {Tab} */ (next.dataset.tab) });
    next.focus();
  }
}

/**
 * @param {HTMLElement} root
 * @param {Send} send
 * @returns {View}
 */
export function createInspector(root, send) {
  return new Inspector(root, send);
}
