// The form in which a student says who they are, in a course or in stand-alone homework.

import { button } from "../../page/buttons.js";
import { html, mount } from "../../page/html.js";
import { t } from "../../words/translate.js";
import { ApiError } from "../../api/client.js";
import { FieldError, listenToForm } from "./form.js";
import { createIdentityField } from "./identity_field.js";

const IDENTITY_LABELS = { name: t("Your name"), id: t("Your student ID"), email: t("Your email address") };

const ATTRIBUTES = {
  name: {},
  id: { autocomplete: "off", maxlength: 100 },
  email: { type: "email", autocomplete: "email", maxlength: 100 },
};
const REFUSALS = ["not_listed", "not_on_roster", "identity_taken", "identity_reserved", "bad_name"];

/**
 * @typedef {object} Options
 * @property {keyof ATTRIBUTES} asks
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
export function identityForm({ asks, names, says, submit, header, footer, confirmation, send, onDone }) {
  const who = createIdentityField({ label: IDENTITY_LABELS[asks], says, names, attributes: ATTRIBUTES[asks] });
  const form = mount(html`
    <form class="cl-form" novalidate>
      ${header}${who.node}
      <div class="trouble" role="alert"></div>
      ${button(submit, null, { look: "primary big", type: "submit" })}${footer}
    </form>
  `);
  /** The unlisted identity that the student was warned about. Submitting it again confirms it. */
  let warned = "";
  listenToForm(form, "", Object.fromEntries(REFUSALS.map((code) => [code, "who"])), async () => {
    const identity = who.value();
    if (!identity) throw new FieldError("who", t("Tell us who you are."));
    const response = await who.answer(send(identity, identity === warned, who.picked())).catch((error) => {
      if (error.code !== "not_listed") throw error;
      warned = identity;
      throw new ApiError(error.code, error.message, `${error.advice} ${confirmation(identity)}`);
    });
    if (response) await onDone(response);
  });
  return form;
}
