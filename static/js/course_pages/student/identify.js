// The form in which a student says who they are, once for the whole course.

/** @import { Welcome } from "../../course/documents.js" */

import { ApiError } from "../../course/api.js";
import { FieldError, listenToForm } from "../../course/form.js";
import { createIdentityField } from "../../course/identity_field.js";
import { el } from "../../page/elements.js";
import { student as words } from "../../words/en_courses.js";
import { taking } from "../../words/en_homework.js";
import { api, emptyPage } from "../page.js";

const ATTRIBUTES = { name: { maxlength: 40 }, id: { autocomplete: "off", maxlength: 100 }, email: { type: "email", autocomplete: "email", maxlength: 100 } };

/** @param {Welcome} welcome @param {() => Promise<void>} onIdentified */
export function identifyForm({ title, asks, names, self_enrol, sign_on, user, platform }, onIdentified) {
  if (platform || (sign_on && !(user && self_enrol))) return emptyPage(title, user ? words.notOnRoster(user) : words.signOnFirst);
  const who = createIdentityField({ label: taking.asks[asks], says: words.identifyHint, names, pick: taking.pick, notThere: taking.notThere, field: ATTRIBUTES[asks] });
  const form = el(
    "form",
    { class: "cl-form course-door", novalidate: true },
    el("header", {}, el("p", { class: "eyebrow" }, words.welcome), el("h1", {}, title)),
    who.node,
    el("div", { class: "trouble", role: "alert" }),
    el("button", { class: "btn primary big", type: "submit" }, words.enter),
    el("p", { class: "muted" }, words.alreadyJoined),
  );
  /** The unlisted identity that the student was warned about. Submitting it again confirms it. */
  let warned = "";
  listenToForm(form, "", { not_listed: "who", not_on_roster: "who", identity_taken: "who", identity_reserved: "who", bad_name: "who" }, async () => {
    const identity = who.value();
    if (!identity) throw new FieldError("who", taking.noIdentity);
    try {
      await api("POST", "/me", { identity, sure: identity === warned });
    } catch (error) {
      if (!(error instanceof ApiError) || error.code !== "not_listed" || !self_enrol) throw error;
      warned = identity;
      throw new ApiError(error.code, error.message, `${error.then} ${words.confirmUnlisted(identity)}`);
    }
    await onIdentified();
  });
  return form;
}
