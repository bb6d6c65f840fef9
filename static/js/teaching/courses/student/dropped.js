// The page of a student who is no longer in the course. Their personal link opens it too, so they can get their code.

/** @import { Welcome } from "../../../generated/people.js" */

import { button } from "../../../page/buttons.js";
import { codeOf } from "../../../page/code_owners.js";
import { saveFile } from "../../../page/download.js";
import { html } from "../../../page/html.js";
import { t } from "../../../words/translate.js";
import { confirmSignOut } from "../../shared/sign_out.js";
import { emptyPage } from "../../shared/templates.js";

/**
 * @param {Welcome} welcome
 * @param {string} student the ID
 */
export function droppedPage({ id, title, user, dropped }, student) {
  const hasCode = codeOf(id, student) !== null;
  const download = () => saveFile("my_raft.py", new Blob([codeOf(id, student) ?? ""]));
  const wayBack = [
    t("You can't sign in to this course again unless your instructor adds you back."),
    hasCode &&
    t("Your code will be hidden in Your Raft. To download it later, open your personal link in this browser."),
  ].filter(Boolean).join(" ");
  const buttons = html`
    ${hasCode && button(t("Download my code"), download)}
    ${dropped === student && !user && button(t("Sign out"), () => confirmSignOut(wayBack), { look: "ghost" })}
  `;
  return emptyPage(title, t("You're no longer in this course. If that's a mistake, ask your instructor."), buttons);
}
