// Forms in modal dialogs.

import { button } from "../../page/buttons.js";
import { showDialog } from "../../page/dialog.js";
import { t } from "../../words/translate.js";
import { html } from "../../page/html.js";
import { field, parts } from "./fields.js";
import { createForm, createLiveForm } from "./form.js";
import { muted } from "./templates.js";

/**
 * Return a field for `showFormDialog`.
 * @type {typeof field}
 */
export const dialogField = (label, state, key, options) =>
  field(label, state, key, { fieldClass: "move-f", ...options });

/**
 * Show a form of a lecture or homework in a dialog, unless one is open. It closes when `onSubmit` succeeds without
 * returning false, and otherwise shows the error.
 * @param {string} title
 * @param {{fields: () => unknown, submit: string, onSubmit: () => Promise<unknown>, cancel?: string,
 *   className?: string}} options
 */
export function showFormDialog(title, { fields, submit, onSubmit, cancel = t("Cancel"), className = "" }) {
  if (document.querySelector(".movec")) return;
  const close = () => dialog.close();
  const content = () =>
    html`
      <h2>${title}</h2>
      ${parts(fields())}
      <p class="move-t" role="alert"></p>
      <div class="ways">${button(cancel, close)}${button(submit, null, { look: "primary", type: "submit" })}</div>
    `;
  const onSent = async () => await onSubmit() === false || close();
  const dialog = showDialog(`movec ${className}`, createLiveForm("", content, onSent).node);
}

/**
 * Open a form of a course in a dialog. It closes when `onSubmit` succeeds without returning false, and then calls
 * `onDone`.
 * @param {string} title
 * @param {import("./form.js").FormOptions & {onDone?: () => unknown}} options
 */
export function openDialog(title, { fields, onSubmit, onDone, ...options }) {
  const close = () => dialog.close();
  const { node, draw } = createForm({
    ...options,
    fields: (draw) => [html`<h2>${title}</h2>`, fields(draw)],
    buttons: button(t("Cancel"), close, { autofocus: options.destructive }),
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
