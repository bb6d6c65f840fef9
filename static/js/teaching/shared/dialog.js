// Modal dialogs, and the forms in the dialogs of classes and homework.

/** @import { Child } from "../../page/elements.js" */

import { el } from "../../page/elements.js";
import { t } from "../../words/translate.js";
import { html, render } from "../../page/html.js";
import { parts } from "./fields.js";
import { createForm, listenToForm } from "./form.js";
import { muted } from "./templates.js";
import { button } from "./parts.js";

/** Show a dialog that removes itself when it closes. Its heading names it. @param {string} className @param {...unknown} children */
export function showDialog(className, ...children) {
  const dialog = Object.assign(document.createElement("dialog"), { className, onclose: () => dialog.remove() });
  render(parts(children), dialog);
  dialog.ariaLabel = dialog.querySelector("h2")?.textContent ?? null;
  // Keep the lab's shortcuts from firing.
  dialog.addEventListener("keydown", (event) => event.stopPropagation());
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}

/** Put a label above a control, which must have an ID. @param {string} label @param {HTMLElement} control @param {...Child} more */
export const dialogField = (label, control, ...more) =>
  el("div", { class: "move-f" }, el("label", { for: control.id }, label), control, ...more);

/**
 * Show a form in a dialog, unless one is open. It closes when `onSubmit` succeeds, and otherwise shows the error.
 * @param {string} title
 * @param {{fields: Child[], submit: string, onSubmit: () => Promise<unknown>, cancel?: string, className?: string}} options
 */
export function showFormDialog(title, { fields, submit, onSubmit, cancel = t("Cancel"), className = "" }) {
  if (document.querySelector(".movec")) return;
  const buttons = [
    button(cancel, () => dialog.close()),
    el("button", { class: "btn primary", type: "submit" }, submit),
  ];
  const trouble = el("p", { class: "move-t", role: "alert" });
  const form = el("form", {}, el("h2", {}, title), ...fields, trouble, el("div", { class: "ways" }, ...buttons));
  listenToForm(form, "", {}, () => onSubmit().then(() => dialog.close()));
  const dialog = showDialog(`movec ${className}`, form);
}

/**
 * Open a form of a course in a dialog. It closes when `onSubmit` succeeds without returning false, and then calls `onDone`.
 * @param {string} title
 * @param {import("./form.js").FormOptions & {onDone?: () => unknown}} options
 */
export function openDialog(title, { fields, onSubmit, onDone, ...options }) {
  const close = () => dialog.close();
  const { node, draw } = createForm({
    ...options,
    fields: (draw) => [html`<h2>${title}</h2>`, fields(draw)],
    buttons: html`<button class="btn" type="button" ?autofocus="${options.destructive}" @click="${close}">${
      t("Cancel")
    }</button>`,
    async onSubmit() {
      if (await onSubmit() === false) return;
      close();
      await onDone?.();
    },
  });
  const dialog = showDialog("movec course-dialog", node);
  return { dialog, draw };
}

/**
 * Ask before an action that cannot be undone.
 * @param {{title: string, text: string, submit: string}} texts
 * @param {() => Promise<unknown>} onSubmit
 * @param {() => unknown} [onDone]
 */
export const confirmAction = ({ title, text, submit }, onSubmit, onDone) =>
  openDialog(title, { fields: () => muted(text), submit, destructive: true, onSubmit, onDone });
