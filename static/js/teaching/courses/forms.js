// Labelled fields, and the forms and dialogs of the course pages.

/** @import { Attributes, Child } from "../../page/elements.js" */

import { listenToForm } from "../shared/form.js";
import { el } from "../../page/elements.js";
import { t } from "../../words/translate.js";
import { button, muted } from "../shared/parts.js";
import { showDialog } from "../../page/dialog.js";

let lastId = 0;
const createId = () => `field-${++lastId}`;

/** @param {Attributes} [attributes] */
export const textInput = (attributes = {}) => el("input", { class: "input", autocomplete: "off", ...attributes });

/** @param {number|null|undefined} value @param {Attributes} [attributes] */
export const numberInput = (value, attributes = {}) =>
  textInput({ type: "number", min: 0, max: 10_000, step: "any", value, ...attributes });

/** Return the number in a field, or null if it is empty. @param {HTMLInputElement} input */
export const numberIn = (input) => (input.value === "" ? null : input.valueAsNumber);

/** @param {Attributes} [attributes] @param {string} [value] */
export const textArea = (attributes = {}, value = "") =>
  el("textarea", { class: "input", rows: 4, ...attributes }, value);

/** @param {Record<string, string>|string[][]} options labels by value @param {string} [selected] @param {Attributes} [attributes] */
export function select(options, selected, attributes = {}) {
  const pairs = Array.isArray(options) ? options : Object.entries(options);
  return el(
    "select",
    { class: "input", ...attributes },
    ...pairs.map(([value, label]) => el("option", { value, selected: value === selected }, label)),
  );
}

/** Put a label above a control, and a hint below it. @param {string} label @param {HTMLElement} control @param {string} [hint] */
export function field(label, control, hint) {
  control.id ||= createId();
  if (hint) control.setAttribute("aria-describedby", `${control.id}-hint`);
  return el(
    "div",
    { class: "field" },
    el("label", { for: control.id }, label),
    control,
    hint && el("p", { class: "field-h", id: `${control.id}-hint` }, hint),
  );
}

/** @param {string} label @param {boolean} checked @param {Attributes} [attributes] */
export function checkbox(label, checked, attributes = {}) {
  const input = el("input", { type: "checkbox", checked, ...attributes });
  return { input, node: el("label", { class: "course-check" }, input, el("span", {}, label)) };
}

/** Place fields side by side where there is room. @param {...Child} fields */
export const fieldRow = (...fields) => el("div", { class: "field-row" }, ...fields);

/** @param {string} legend @param {...Child} children */
export const fieldset = (legend, ...children) => el("fieldset", {}, el("legend", {}, legend), ...children);

/** Fold fields away. They are shown when one of them is invalid. @param {string} summary @param {boolean} open @param {...Child} children */
export function foldedFields(summary, open, ...children) {
  const node = el("details", { open }, el("summary", {}, summary), el("div", { class: "course-form" }, ...children));
  node.addEventListener("invalid", () => void (node.open = true), { capture: true });
  return node;
}

/**
 * @typedef {object} FormOptions
 * @property {Child[]} fields
 * @property {string} submit the label of the submit button
 * @property {() => Promise<unknown>} onSubmit an `ApiError` that it throws is shown above the buttons
 * @property {boolean} [destructive]
 */

/** @param {FormOptions & {buttons?: Child[]}} options */
export function createForm({ fields, submit, onSubmit, destructive = false, buttons = [] }) {
  const submitButton = el(
    "button",
    { class: destructive ? "btn primary destructive" : "btn primary", type: "submit" },
    submit,
  );
  const form = el(
    "form",
    { class: "course-form" },
    ...fields,
    el("div", { class: "trouble", role: "alert" }),
    el("div", { class: "ways" }, submitButton, ...buttons),
  );
  listenToForm(form, "", {}, async () => void await onSubmit());
  return form;
}

/**
 * Open a form in a modal dialog. It closes when `onSubmit` succeeds without returning false, and then calls `onDone`.
 * @param {string} title
 * @param {FormOptions & {onDone?: () => unknown}} options
 */
export function openDialog(title, { fields, onSubmit, onDone, ...options }) {
  const cancel = button(t("Cancel"), () => dialog.close(), { autofocus: options.destructive });
  const form = createForm({
    ...options,
    fields: [el("h2", {}, title), ...fields],
    buttons: [cancel],
    async onSubmit() {
      if (await onSubmit() === false) return;
      dialog.close();
      await onDone?.();
    },
  });
  const dialog = showDialog("movec course-dialog", form);
  return dialog;
}

/**
 * Ask before an action that cannot be undone.
 * @param {{title: string, text: string, submit: string}} texts
 * @param {() => Promise<unknown>} onSubmit
 * @param {() => unknown} [onDone]
 */
export const confirmAction = ({ title, text, submit }, onSubmit, onDone) =>
  openDialog(title, { fields: [muted(text)], submit, destructive: true, onSubmit, onDone });
