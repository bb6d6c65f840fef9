// Form fields that edit the draft in place. Each has a path, such as steps.0.title, at which its problems are shown.

/** @import { Condition, FieldProblem, Review } from "../../generated/material.js" */
/** @import { Template } from "../../page/html.js" */

import { button, iconButton } from "../../page/buttons.js";
import { html, icon, live, render } from "../../page/html.js";
import { t } from "../../words/translate.js";
import { control, menuEntries } from "../shared/fields.js";

const CUSTOM = "custom";
/**
 * The goals and answers whose author has chosen to type a predicate.
 * @type {WeakSet<object>}
 */
const customized = new WeakSet();

/**
 * The interface that the editor offers to the parts of its form.
 * @typedef {object} Editing
 * @property {Review} review the latest review
 * @property {import("../../types/view.js").ViewModel|null} previewed what the preview shows
 * @property {(focus?: string) => void} drawForm draw the form, and focus the field with this path
 * @property {() => void} changed note a change that the form already shows
 * @property {(focus?: string) => void} structureChanged note that parts were added or removed, and call `drawForm`
 */

/** @param {string} path */
export const idOf = (path) => `at-${encodeURIComponent(path)}`;

/**
 * Return the place for the problems of a field or a group of fields.
 * @param {string} path
 */
export const problemsAt = (path) =>
  html`<div class="field-problems" id="${idOf(path)}-problems" data-path="${path}" tabindex="-1"></div>`;

/**
 * @param {string} path
 * @param {string} label
 * @param {Template} control with the ID `idOf(path)`
 */
export const checkedField = (path, label, control) =>
  html`<div class="field"><label for="${idOf(path)}">${label}</label>${control}${problemsAt(path)}</div>`;

/**
 * Return a field for a text property.
 * @template {string} K
 * @param {Editing} editing
 * @param {string} prefix the path of `owner`
 * @param {Record<K, string>} owner
 * @param {K} key
 * @param {string} label
 * @param {{rows?: number, maxlength?: number|null, placeholder?: string, isCode?: boolean}} [options] with `rows`, the
 *   field has several lines
 */
export function textField(editing, prefix, owner, key, label, options = {}) {
  const { rows, maxlength = rows ? 2_000 : 300, placeholder, isCode } = options;
  const id = idOf(prefix + key);
  const code = isCode && { look: "mono", spellcheck: "false" };
  const all = { id, "aria-describedby": `${id}-problems`, rows, maxlength, placeholder, ...code };
  return checkedField(prefix + key, label, control(owner, key, { ...all, onInput: () => editing.changed() }));
}

/**
 * Return a menu of conditions, whose last entry reveals a field for any predicate.
 * @param {Editing} editing
 * @param {string} prefix
 * @param {{condition: string}} owner
 * @param {string} label
 * @param {Condition[]} offered
 * @param {(previous: string) => void} [onChoice]
 */
export function conditionField(editing, prefix, owner, label, offered, onChoice) {
  const id = idOf(`${prefix}condition`);
  const entries = [["", t("Choose…")], ...offered.map(({ condition, title }) => [condition, title])];
  const isCustom = customized.has(owner) || !entries.some(([value]) => value === owner.condition);
  /** @param {{target: HTMLSelectElement}} event */
  function choose({ target: { value } }) {
    if (value === CUSTOM) {
      customized.add(owner);
      return editing.drawForm(`${prefix}predicate`);
    }
    const previous = owner.condition;
    customized.delete(owner);
    owner.condition = value;
    onChoice?.(previous);
    editing.changed();
    editing.drawForm();
  }
  /** @param {{target: HTMLInputElement}} event */
  function edit({ target }) {
    customized.add(owner);
    owner.condition = target.value;
    editing.changed();
  }
  const control = html`
    <select class="input" id="${id}" aria-describedby="${id}-problems" @change="${choose}">
      ${menuEntries([...entries, [CUSTOM, t("A predicate of my own…")]], isCustom ? CUSTOM : owner.condition)}
    </select>
    <input class="input mono" id="${idOf(`${prefix}predicate`)}" aria-label="${t("Predicate")}" maxlength="300"
      autocomplete="off" spellcheck="false" placeholder="${"S1.term > 2"}" ?hidden="${!isCustom}"
      .value="${live(owner.condition)}" @input="${edit}">
  `;
  return checkedField(`${prefix}condition`, label, control);
}

/**
 * @param {string} label
 * @param {() => void} click
 */
export const removeButton = (label, click) => iconButton("cross", label, click, { look: "remove" });

/**
 * @param {string} label
 * @param {() => void} click
 */
export const addButton = (label, click) => button(label, click, { look: "add", icon: "plus" });

/**
 * Show each problem at its field, or at the empty path if the form has no such field.
 * @param {Element} root
 * @param {FieldProblem[]} problems
 * @param {FieldProblem[]} [warnings] which don't prevent publishing
 */
export function showProblems(root, problems, warnings = []) {
  const places = [...root.querySelectorAll("div[data-path]")].map((node) => ({
    node,
    path: node.getAttribute("data-path") ?? "",
  }));
  const paths = new Set(places.map(({ path }) => path));
  for (const { node, path } of places) {
    const own = problems.filter(({ field }) => (paths.has(field) ? field : "") === path);
    const advice = warnings.filter(({ field }) => field === path).map(({ says }) =>
      html`<p class="advice">${says}</p>`
    );
    render([own.map(({ says }) => html`<p class="problem">${icon("alert")}<span>${says}</span></p>`), advice], node);
    document.getElementById(idOf(path))?.setAttribute("aria-invalid", String(own.length > 0));
    if (own.length > 0) node.closest("details")?.setAttribute("open", "");
  }
}

/**
 * Move the focus to the first field that has a problem.
 * @param {Element} root
 */
export function focusFirstProblem(root) {
  const first = root.querySelector("div[data-path]:has(.problem)");
  if (!(first instanceof HTMLElement)) return;
  (document.getElementById(idOf(first.dataset.path ?? "")) ?? first).focus({ preventScroll: true });
  first.scrollIntoView({ block: "center" });
}
