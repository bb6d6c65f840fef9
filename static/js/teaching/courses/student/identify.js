// The form in which a student says who they are, once for the whole course.

/** @import { Welcome } from "../../../generated/people.js" */

import { html } from "../../../page/html.js";
import { t } from "../../../words/translate.js";
import { emptyPage, muted } from "../../shared/templates.js";
import { api } from "../page.js";
import { identityForm } from "../../shared/identity_form.js";

/**
 * @param {Welcome} welcome
 * @param {() => Promise<void>} onIdentified
 */
export function identifyForm({ title, accepts, names, self_enrol, sign_on, user, platform }, onIdentified) {
  if (platform || (sign_on && !(user && self_enrol))) {
    return emptyPage(
      title,
      user
        ? t("You're signed in as {user}, who isn't on the roster. Ask your instructor to add you.", { user })
        : t("Open this course from your university's site, or with your personal link."),
    );
  }
  const form = identityForm({
    accepts,
    names,
    says: t("You only do this once. All your work in the course is graded under this identity."),
    submit: t("Enter the course"),
    confirmation: (identity) => t("Press the button again to join as {identity}.", { identity }),
    send: (identity, sure) => api("POST", "/me", { identity, sure }),
    onDone: onIdentified,
    header: html`
      <header>
        <p class="eyebrow">${t("Welcome to the course")}</p>
        <h1>${title}</h1>
      </header>
    `,
    footer: muted(
      t("Already joined on another device? Choose “Continue on another device” there, or ask your instructor for your personal link."),
    ),
  });
  form.classList.add("course-door");
  return form;
}
