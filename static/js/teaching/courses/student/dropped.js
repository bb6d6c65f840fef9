// The page of a student who is no longer in the course. They can't sign in again to get their code back.

import { button } from "../../../page/buttons.js";
import { codeKey } from "../../../page/code_owners.js";
import { saveFile } from "../../../page/download.js";
import { html } from "../../../page/html.js";
import { readText } from "../../../page/storage.js";
import { t } from "../../../words/translate.js";
import { confirmSignOut } from "../../shared/sign_out.js";
import { emptyPage } from "../../shared/templates.js";

const readCode = () => readText(codeKey());

/**
 * @param {string} title
 * @param {boolean} canSignOut
 */
export function droppedPage(title, canSignOut) {
  /** @type {string|null} */
  let downloaded = null;
  function download() {
    downloaded = readCode();
    saveFile("my_raft.py", new Blob([downloaded ?? ""]));
  }
  function signOut() {
    const code = readCode();
    const keepsCode = code !== null && code !== downloaded;
    const aboutCode = keepsCode
      ? t(
        "Your code stays visible in Your Raft to anyone who uses this browser. To hide it, cancel and download it first.",
      )
      : t("Your code will be hidden in Your Raft, so keep the file that you downloaded.");
    const wayBack = t("You can't sign in to this course again unless your instructor adds you back.");
    return confirmSignOut(code === null ? wayBack : `${wayBack} ${aboutCode}`, { keepsCode });
  }
  const buttons = html`
    ${readCode() !== null && button(t("Download my code"), download)}
    ${button(t("Sign out"), signOut, { look: "ghost" })}
  `;
  const says = t("You're no longer in this course. If that's a mistake, ask your instructor.");
  return emptyPage(title, says, canSignOut && buttons);
}
