// The form in which a student says who they are, in a course or in stand-alone homework.

import { button } from "../../page/buttons.js";
import { html, mount } from "../../page/html.js";
import { t } from "../../words/translate.js";
import { FieldError, listenToForm } from "./form.js";
import { createIdentityField } from "./identity_field.js";

const REFUSALS = [
  "not_listed",
  "not_on_roster",
  "identity_taken",
  "identity_reserved",
  "identifier_needed",
  "bad_name",
];

/**
 * @typedef {object} Options
 * @property {import("./identity_field.js").Kind[]} accepts
 * @property {string[]} names the unclaimed names on the roster
 * @property {string} says
 * @property {string} submit
 * @property {unknown} header
 * @property {unknown} footer
 * @property {(identity: string) => string} confirmation how to continue under an identity that is not on the roster
 * @property {(identity: string, isConfirmed: boolean, isPicked: boolean) => Promise<any>} send
 * @property {(response: any) => unknown} onDone
 */

/** @param {Options} options */
export function identityForm({ accepts, names, says, submit, header, footer, confirmation, send, onDone }) {
  const who = createIdentityField({ accepts, says, names });
  const form = mount(html`
    <form class="cl-form" novalidate>
      ${header}${who.node}
      <div class="trouble" role="alert"></div>
      ${button(submit, null, { look: "primary big", type: "submit" })}${footer}
    </form>
  `);
  listenToForm(form, "", Object.fromEntries(REFUSALS.map((code) => [code, "who"])), async () => {
    const identity = who.value();
    if (!identity) throw new FieldError("who", t("Tell us who you are."));
    const response = await who.answer(send(identity, who.confirmed(), who.picked()), confirmation(identity));
    if (response) await onDone(response);
  });
  return form;
}
