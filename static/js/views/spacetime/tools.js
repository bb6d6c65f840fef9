// The controls of the space-time view: causal highlighting, the axis, folding, heartbeats, export and the table.

/** @import { Send, ViewModel } from "../../types/view.js" */

import { branchName } from "../timeline/branches.js";
import { count } from "../../words/numbers.js";
import { t } from "../../words/translate.js";
import { button } from "../../page/buttons.js";
import { guard, html, live, mount, render } from "../../page/html.js";
import { drawLegend } from "./legend.js";

/**
 * @typedef {object} Settings
 * @property {"causes"|"effects"|"neither"} follow
 * @property {boolean|null} order whether to draw by order instead of by time. With null, the run decides
 * @property {boolean} fold
 * @property {boolean} heartbeats
 * @property {boolean} table
 * @property {boolean} legend
 * @property {string|null} server the only server whose messages are shown
 */

const FOLLOWS = /** @type {const} */ (["causes", "effects", "neither"]);

/**
 * Return the selector for the branch to compare with.
 * @param {ViewModel} vm
 * @param {Send} send
 */
function compareMenu({ branches, branch, compare }, send) {
  const others = branches.filter(({ id }) => id !== branch);
  const option = (/** @type {string} */ id, /** @type {string} */ says) =>
    html`<option value="${id}" .selected="${id === (compare?.branch ?? "")}">${says}</option>`;
  const choose = (/** @type {{target: HTMLSelectElement}} */ { target }) =>
    send({ type: "compare", branch: target.value || null });
  return html`
    <select
      class="input st-compare"
      aria-label="${t("Compare with")}"
      ?hidden="${others.length === 0}"
      @change="${choose}"
    >
      ${option("", t("Compare with…"))}
      ${others.map((other) => option(other.id, t("with {name}", { name: branchName(other) })))}
    </select>
  `;
}

/**
 * @param {Settings} settings modified in place
 * @param {() => void} changed
 * @param {() => void} save
 * @param {Send} send
 */
export function createTools(settings, changed, save, send) {
  const head = mount(html`<div class="st-tools" role="group" aria-label="${t("Space-time")}"></div>`);
  const foot = mount(html`<div class="st-foot"></div>`);
  const legend = mount(
    html`<div class="st-legend" role="group" aria-label="${t("Legend")}" tabindex="0" hidden></div>`,
  );

  /** @param {Partial<Settings>} changes */
  function set(changes) {
    Object.assign(settings, changes);
    changed();
  }

  /** @param {Settings["follow"]} kind */
  function followButton(kind) {
    const isOn = settings.follow === kind;
    // Clicking the active option turns it off.
    const choose = () => set({ follow: isOn ? "neither" : kind });
    return html`
      <button type="button" data-follow="${kind}" aria-pressed="${String(isOn)}" @click="${choose}">
        ${{ causes: t("Causes"), effects: t("Effects"), neither: t("Neither") }[kind]}
      </button>
    `;
  }

  /**
   * @param {"fold"|"heartbeats"} name
   * @param {string} [note]
   */
  const checkbox = (name, note) =>
    html`
      <label class="st-toggle">
        <input type="checkbox" .checked="${live(settings[name])}" @change="${() => set({ [name]: !settings[name] })}" />
        <span>${name === "fold" ? t("Fold quiet time") : t("Heartbeats")}${" "}<span class="faint">${note}</span></span>
      </label>
    `;

  return {
    head,
    foot,
    legend,
    /**
     * @param {ViewModel} vm
     * @param {number} hidden the number of hidden heartbeats
     * @param {boolean} selected whether an event is selected
     * @param {boolean} isByOrder
     */
    update(vm, hidden, selected, isByOrder) {
      const back = () => send({ type: "view", view: "ring" });
      const toggleTable = () => set({ table: !settings.table });
      const id = settings.server;
      const showAll = () => send({ type: "select", selection: null });
      const above = html`
        <div class="seg sm" role="group" aria-label="${t("Follow")}" title="${!selected && t("Select an event first")}">
          ${FOLLOWS.map(followButton)}
        </div>
        ${!isByOrder && checkbox("fold")}
        ${checkbox("heartbeats", settings.heartbeats || hidden === 0 ? "" : t("({n} hidden)", { n: count(hidden) }))}
        ${button(t("Back to the cluster"), back, { look: "sm", icon: "ring" })}
      `;
      const below = html`
        ${button(t("Legend"), () => set({ legend: !settings.legend }), {
          look: "sm",
          icon: "help",
          "aria-expanded": String(settings.legend),
        })}
        <span class="st-filter" role="status">${id && t("Only the messages of {id}", { id })}</span>
        ${id && button(t("Show all"), showAll, { look: "sm" })}
        <span class="spacer"></span>
        ${compareMenu(vm, send)}
        ${button(isByOrder ? t("Draw by time") : t("Draw by order"), () => set({ order: !isByOrder }), {
          look: "sm ghost",
        })}
        ${button(settings.table ? t("Show as drawing") : t("Show as table"), toggleTable, { look: "sm ghost" })}
        ${button(t("Save as SVG"), save, { look: "sm ghost", icon: "download" })}
      `;
      render(above, head);
      render(below, foot);
      legend.hidden = !settings.legend;
      if (settings.legend) render(guard([], drawLegend), legend);
    },
  };
}
