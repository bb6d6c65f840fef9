// Modal dialogs, and the forms in the dialogs of classes and homework.

/** @import { Child } from "../../page/elements.js" */

import { el } from "../../page/elements.js";
import { t } from "../../words/translate.js";
import { listenToForm } from "./form.js";
import { button } from "./parts.js";

/** Show a dialog that removes itself when it closes. Its heading names it. @param {string} className @param {...Child} children */
export function showDialog(className, ...children) {
  const dialog = el("dialog", { class: className, on: { close: () => dialog.remove() } }, ...children);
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
