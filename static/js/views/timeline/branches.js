// The timeline's branch lane, and the picker for switching and renaming branches.

import { createJoin } from "../keyed.js";
import { runSeconds } from "../../raft/times.js";
import { t } from "../../words/translate.js";
import { el, setAttribute, setHidden, setText } from "../../page/elements.js";
import { button } from "../../page/buttons.js";
import { guard, html, icon, mount, render, repeat } from "../../page/html.js";
import { stepAt } from "../fold.js";
import { FutureCover } from "./future.js";

/**
 * @import { Branch } from "../../generated/frames.js"
 * @import { Send, ViewModel } from "../../types/view.js"
 * @import { Axis } from "./axis.js"
 */

/** @param {{id: string, name: string}} branch */
export const branchName = (branch) =>
  branch.name === branch.id || !branch.name ? branch.id : t("{id}: {name}", { id: branch.id, name: branch.name });

const MAX_ROWS = 4;
const PITCH = 12;

/**
 * Return whether the history of `branch` includes a position on the branch `holder`.
 * @param {Map<string, Branch>} all
 * @param {string} branch
 * @param {string} holder
 * @param {number} position
 */
function includesPosition(all, branch, holder, position) {
  let at = all.get(branch);
  while (at && at.id !== holder) {
    if (at.parent === null || position > at.fork_position) return false;
    at = all.get(at.parent);
  }
  return at !== undefined;
}

/** A cache of fork times. A fork's time can only be read while viewing a branch whose history includes it. */
export class Forks {
  /** @type {Map<string, number>} */
  #known = new Map();

  /** @param {ViewModel} vm */
  learn(vm) {
    if (vm.branches.every(({ id, parent }) => parent === null || this.#known.has(id))) return;
    const all = new Map(vm.branches.map((branch) => [branch.id, branch]));
    for (const branch of vm.branches) {
      if (branch.parent === null || this.#known.has(branch.id)) continue;
      if (!includesPosition(all, vm.branch, branch.parent, branch.fork_position) && vm.branch !== branch.id) continue;
      const step = stepAt(vm.steps, branch.fork_position);
      if (step || branch.fork_position === 0) this.#known.set(branch.id, step?.time_us ?? 0);
    }
  }

  get size() {
    return this.#known.size;
  }

  /** @param {Branch} branch */
  time(branch) {
    return branch.parent === null ? 0 : this.#known.get(branch.id) ?? null;
  }
}

/**
 * @param {Branch[]} branches
 */
export function inOrder(branches) {
  return [...branches].sort((a, b) =>
    Number(a.parent !== null) - Number(b.parent !== null) || a.fork_position - b.fork_position || (a.id < b.id ? -1 : 1)
  );
}

/**
 * @param {string} name
 * @param {number|null} forked_us
 */
const branchTitle = (name, forked_us) =>
  forked_us === null ? name : t("{name}, forked at {seconds} s", { name, seconds: runSeconds(forked_us) });

export class BranchLane {
  track = el("div", { class: "tr" });
  label = el("span", { class: "lg" }, t("Branches"));
  future = new FutureCover();
  node = el("div", { class: "lane lb" }, this.label, this.track, this.future.node);
  #lines = createJoin(this.track, {
    key: (/** @type {{branch: Branch}} */ item) => item.branch.id,
    enter: () => el("span", { class: "bline" }, el("i", { class: "bdrop" }), el("b", { class: "blabel" })),
    update: (node, item) => this.#place(node, item),
  });
  #edge = 0;
  #drawn = "";
  /** @type {Axis|null} */
  #axis = null;

  /**
   * @param {HTMLElement} node
   * @param {any} item
   */
  #place(node, item) {
    const { branch, row, from, active } = item;
    const axis = /** @type {Axis} */ (this.#axis);
    const x = Math.max(axis.x(from), -4);
    const end = Math.max(x + 2, Math.min(active ? this.#edge : axis.x(branch.time_us), axis.width));
    const look = `bline${branch.parent === null ? " main" : " alt"}${active ? " active" : ""}`;
    setAttribute(node, "class", look);
    setAttribute(node, "data-branch", branch.id);
    setAttribute(node, "title", branchTitle(branch.name, item.forked_us));
    node.style.left = `${x.toFixed(1)}px`;
    node.style.width = `${(end - x).toFixed(1)}px`;
    node.style.top = `${3 + row * PITCH}px`;
    setHidden(node, axis.x(branch.time_us) < 0 && !active);
    const drop = /** @type {HTMLElement} */ (node.firstChild);
    setHidden(drop, branch.parent === null || x < 0);
    drop.style.height = `${(row - item.parentRow) * PITCH}px`;
    const label = /** @type {HTMLElement} */ (node.lastChild);
    setText(label, item.labelled ? branchName(branch) : "");
    label.classList.toggle("inside", end > axis.width - 90);
  }

  /**
   * @param {Axis} axis
   * @param {ViewModel} vm
   * @param {Forks} forks
   * @param {number} edge x of the live edge
   */
  draw(axis, vm, forks, edge) {
    const summary = vm.branches.map(({ id, name, time_us }) => `${id} ${name} ${id === vm.branch ? "" : time_us}`);
    const key = `${axis.changes} ${edge} ${vm.branch} ${summary}`;
    if (key === this.#drawn) return;
    this.#drawn = key;
    this.#axis = axis;
    this.#edge = edge;
    const ordered = inOrder(vm.branches);
    const rows = new Map(ordered.map((branch, row) => [branch.id, row]));
    const items = ordered.slice(0, MAX_ROWS).map((branch, row) => ({
      branch,
      row,
      parentRow: branch.parent === null ? row : rows.get(branch.parent) ?? 0,
      from: forks.time(branch) ?? branch.time_us,
      forked_us: forks.time(branch),
      active: branch.id === vm.branch,
      labelled: ordered.length > 1 && branch.parent !== null,
    }));
    this.#lines(items);
    setText(this.label, t("Branches") + (ordered.length > MAX_ROWS ? ` +${ordered.length - MAX_ROWS}` : ""));
    setAttribute(this.node, "data-rows", String(Math.max(2, items.length)));
  }
}

/**
 * @param {number|null} forked_us
 * @param {boolean} root
 */
const describeFork = (forked_us, root) =>
  root ? t("from the start") : forked_us === null ? "" : t("forked at {seconds} s", { seconds: runSeconds(forked_us) });

/**
 * Create the branch picker: a button with the current branch's name, and a list that opens above it.
 * @param {Send} send
 */
export function createPicker(send) {
  const node = mount(html`<span class="branch"></span>`);
  let isOpen = false;
  /**
   * The ID of the branch that is being renamed.
   * @type {string|null}
   */
  let renamed = null;
  let draw = () => {};

  /** @param {string} selector */
  function focus(selector) {
    const target = node.querySelector(selector);
    if (target instanceof HTMLInputElement) target.select();
    else if (target instanceof HTMLElement) target.focus();
  }

  /** @param {boolean} open */
  function toggle(open) {
    isOpen = open;
    renamed = null;
    draw();
    if (open) focus(".brpick");
  }

  /**
   * Show the form for a branch's name, or go back to its buttons.
   * @param {Branch} branch
   * @param {boolean} isEditing
   */
  function edit({ id }, isEditing) {
    renamed = isEditing ? id : null;
    draw();
    focus(isEditing ? "input" : `[data-renames="${CSS.escape(id)}"]`);
  }

  /**
   * @param {Branch} branch
   * @param {ViewModel} vm
   * @param {Forks} forks
   */
  function item(branch, vm, forks) {
    const label = t("Rename {name}", { name: branch.name });
    const choose = () => {
      toggle(false);
      send({ type: "branch", branch: branch.id });
    };
    const rename = (/** @type {Event} */ event) => {
      event.preventDefault();
      const name = node.querySelector("input")?.value.trim();
      if (name && name !== branch.name) send({ type: "rename", branch: branch.id, name });
      edit(branch, false);
    };
    const form = html`
      <form class="brform" @submit="${rename}">
        <input class="input" value="${branch.name}" maxlength="40" aria-label="${label}" />
      </form>
    `;
    const renames = { look: "ghost sm", "aria-label": label, "data-renames": branch.id, hidden: Boolean(vm.recorded) };
    const buttons = html`
      <button class="brpick" type="button" aria-pressed="${String(branch.id === vm.branch)}" @click="${choose}">
        <b>${branchName(branch)}</b>
        <span class="faint">${describeFork(forks.time(branch), branch.parent === null)}</span>
      </button>
      ${button(t("Rename"), () => edit(branch, true), renames)}
    `;
    return html`<li>${branch.id === renamed ? form : buttons}</li>`;
  }

  /**
   * @param {ViewModel} vm
   * @param {Forks} forks
   */
  function picker(vm, forks) {
    const current = vm.branches.find((branch) => branch.id === vm.branch);
    const name = current ? branchName(current) : vm.branch;
    const opener = () =>
      button(html`<span class="brname">${name}</span>${icon("chevd")}`, () => toggle(!isOpen), {
        look: "ghost br",
        icon: "fork",
        // A phone shows only the icon.
        "aria-label": name,
        "aria-haspopup": "true",
        "aria-expanded": String(isOpen),
      });
    const items = isOpen && repeat(inOrder(vm.branches), ({ id }) => id, (one) => item(one, vm, forks));
    return html`
      ${guard([name, isOpen], opener)}
      <div class="brmenu" ?hidden="${!isOpen}" role="group" aria-label="${t("Branches")}">
        <ul class="brlist">${items}</ul>
      </div>
    `;
  }

  node.addEventListener("keydown", (event) => {
    if (event.key !== "Escape" || !isOpen) return;
    event.stopPropagation();
    toggle(false);
    focus(".br");
  });
  node.addEventListener("focusout", (event) => {
    if (event.relatedTarget instanceof Node && !node.contains(event.relatedTarget)) toggle(false);
  });
  document.addEventListener("pointerdown", (event) => {
    if (isOpen && event.target instanceof Node && !node.contains(event.target)) toggle(false);
  });

  return {
    node,
    /**
     * @param {ViewModel} vm
     * @param {Forks} forks
     */
    update(vm, forks) {
      node.classList.toggle("several", vm.branches.length > 1);
      draw = () => void render(picker(vm, forks), node);
      draw();
    },
  };
}
