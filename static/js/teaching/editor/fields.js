// Form fields that edit the draft in place. Each has a path, such as steps.0.title, at which its problems are shown.

/** @import { Condition, FieldProblem, Review } from "../shared/material_types.js" */
/** @import { Attributes } from "../../page/elements.js" */

import { field, select, textArea, textInput } from "../courses/forms.js";
import { el, icon } from "../../page/elements.js";
import { form as words } from "../../words/en_editor.js";
import { t } from "../../words/translate.js";
import { button, iconButton } from "../shared/parts.js";

const CUSTOM = "custom";

/**
 * What the parts of the form can do.
 * @typedef {object} Editing
 * @property {() => void} changed note a change that needs no redraw
 * @property {(focus?: string) => void} restructured note a change, redraw the form, and focus the field with this path
 * @property {(listener: (review: Review) => void) => void} onReview call a function with the latest review and each new one
 */

/** @param {string} path */
export const idOf = (path) => `at-${encodeURIComponent(path)}`;

/** Create the place for the problems of a field or a group of fields. @param {string} path */
export const problemsAt = (path) =>
  el("div", { class: "field-problems", id: `${idOf(path)}-problems`, "data-path": path, tabindex: -1 });

/** @param {string} path @param {string} label @param {HTMLElement} control */
export function checkedField(path, label, control) {
  control.id = idOf(path);
  control.setAttribute("aria-describedby", `${control.id}-problems`);
  const node = field(label, control);
  node.append(problemsAt(path));
  return node;
}

/**
 * Create a field for a text property.
 * @template {string} K
 * @param {Editing} editing @param {string} prefix the path of `owner` @param {Record<K, string>} owner @param {K} key @param {string} label
 * @param {Attributes} [attributes] with `rows`, the field has several lines
 */
export function textField(editing, prefix, owner, key, label, attributes = {}) {
  const control = attributes.rows
    ? textArea({ maxlength: 2_000, ...attributes }, owner[key])
    : textInput({ maxlength: 300, value: owner[key], ...attributes });
  control.addEventListener("input", () => {
    owner[key] = control.value;
    editing.changed();
  });
  return checkedField(prefix + key, label, control);
}

/**
 * Create a menu of conditions, whose last entry reveals a field for any predicate.
 * @param {Editing} editing @param {string} prefix @param {{condition: string}} owner @param {string} label
 * @param {(review: Review) => Condition[]} offered @param {(previous: string) => void} [onChoice]
 */
export function conditionField(editing, prefix, owner, label, offered, onChoice) {
  const menu = select([]);
  const typed = textInput({
    class: "input mono",
    "aria-label": t("Predicate"),
    maxlength: 300,
    placeholder: words.predicateExample,
    spellcheck: "false",
    hidden: true,
  });
  let shown = "";
  editing.onReview((review) => {
    const options = [["", t("Choose…")], ...offered(review).map(({ condition, title }) => [condition, title]), [
      CUSTOM,
      t("A predicate of my own…"),
    ]];
    // Replacing the entries would close the menu while it is open.
    if (shown === JSON.stringify(options)) return;
    shown = JSON.stringify(options);
    const isCustom = document.activeElement === typed || !options.some(([value]) => value === owner.condition);
    menu.replaceChildren(...select(options).options);
    [menu.value, typed.value, typed.hidden] = [isCustom ? CUSTOM : owner.condition, owner.condition, !isCustom];
  });
  menu.addEventListener("change", () => {
    typed.hidden = menu.value !== CUSTOM;
    if (!typed.hidden) return typed.focus();
    const previous = owner.condition;
    owner.condition = typed.value = menu.value;
    onChoice?.(previous);
    editing.changed();
  });
  typed.addEventListener("input", () => {
    owner.condition = typed.value;
    editing.changed();
  });
  const node = checkedField(`${prefix}condition`, label, menu);
  menu.after(typed);
  return node;
}

/** @param {string} label @param {() => void} click */
export const removeButton = (label, click) => iconButton("cross", label, click, { class: "btn ghost icon remove" });

/** @param {string} label @param {() => void} click */
export const addButton = (label, click) => button([icon("plus"), label], click, { class: "btn add" });

/** Show each problem at its field, or at the empty path if the form has no such field. @param {Element} root @param {FieldProblem[]} problems */
export function showProblems(root, problems) {
  const places = [...root.querySelectorAll("div[data-path]")].map((node) => ({
    node,
    path: node.getAttribute("data-path") ?? "",
  }));
  const paths = new Set(places.map(({ path }) => path));
  for (const { node, path } of places) {
    const own = problems.filter(({ field }) => (paths.has(field) ? field : "") === path);
    node.replaceChildren(...own.map(({ says }) => el("p", {}, icon("alert"), el("span", {}, says))));
    document.getElementById(idOf(path))?.setAttribute("aria-invalid", String(own.length > 0));
    if (own.length > 0) node.closest("details")?.setAttribute("open", "");
  }
}

/** Move the focus to the first field that has a problem. @param {Element} root */
export function focusFirstProblem(root) {
  const first = root.querySelector("div[data-path]:not(:empty)");
  if (!(first instanceof HTMLElement)) return;
  (document.getElementById(idOf(first.dataset.path ?? "")) ?? first).focus({ preventScroll: true });
  first.scrollIntoView({ block: "center" });
}
