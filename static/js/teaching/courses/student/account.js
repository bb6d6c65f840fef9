// The student's controls for their identity: another device, a wrongly chosen name, and deleting their work.

/** @import { StudentPage } from "../../../generated/grades.js" */

import { button } from "../../../page/buttons.js";
import { html } from "../../../page/html.js";
import { t } from "../../../words/translate.js";
import { confirmAction } from "../../shared/dialog.js";
import { api, reporting, say, showPath } from "../page.js";

/**
 * Undo a wrong choice of name. If the server finds work under it, offer to ask the staff.
 * @param {string} name
 * @param {boolean} hasWork
 * @param {() => Promise<void>} reload
 */
function giveUpName(name, hasWork, reload) {
  const texts = {
    title: t("Not {name}?", { name }),
    text: hasWork
      ? t(
        "There is work under this name, so your instructor has to approve deleting it and freeing the name. If the work is someone else's, cancel and sign out instead.",
      )
      : t("The name becomes available to its owner, and you choose a new one."),
    submit: hasWork ? t("Ask my instructor") : t("Choose again"),
  };
  const release = () =>
    api("POST", "/me/release", { delete_work: hasWork }).catch((error) => {
      if (error.code !== "has_work") throw error;
      giveUpName(name, true, reload);
    });
  confirmAction(texts, release, reload);
}

/**
 * Say who the student is, and what they have asked the staff for.
 * @param {StudentPage} page
 * @param {() => Promise<void>} reload
 */
export function identityLine({ student: { label, request }, grades, may_release }, reload) {
  const hasWork = grades.some(({ status }) => status !== "none" && status !== "missing");
  const withdraw = reporting(() => api("DELETE", "/me/request").then(reload));
  const notMe = button(t("This isn't me"), () => giveUpName(label, hasWork, reload), { look: "ghost" });
  const asked = request?.kind === "release"
    ? t("You've asked your instructor to free this name. Sign out to choose your own name now.")
    : t("You've asked your instructor to delete your work. It counts until they agree.");
  return html`
    <div>
      <p class="course-you"><span>${t("You are {identity}.", { identity: label })}</span>${may_release && !request &&
        notMe}</p>
      ${request &&
        html`<p class="strip course-request"><span>${asked}</span>${button(t("Withdraw the request"), withdraw)}</p>`}
    </div>
  `;
}

/** @param {() => Promise<void>} reload */
export function accountButtons(reload) {
  const showLink = async () =>
    showPath(
      t("Continue on another device"),
      t("Scan the code or open the link on the other device. It gives access to all your work, so don't share it."),
      (await api("GET", "/me/link")).path,
    );
  const signOut = {
    title: t("Sign out of this browser?"),
    text: t(
      "Your work is kept. To come back, you need your personal link from “Continue on another device”, or a new one from your instructor.",
    ),
    submit: t("Sign out"),
  };
  const deletion = {
    title: t("Delete all your work in this course?"),
    text: t("Your instructor has to approve this and will keep a record of your scores. You stay on the roster."),
    submit: t("Ask my instructor"),
  };
  async function deleteWork() {
    const { student } = /** @type {StudentPage} */ (await api("DELETE", "/me/work"));
    say(student.request ? t("Your request was sent.") : t("You have no work to delete."));
  }
  return html`
    <div class="course-actions">
      ${button(t("Continue on another device"), reporting(showLink))}
      ${button(signOut.submit, () => confirmAction(signOut, () => api("POST", "/sign-out"), reload), { look: "ghost" })}
      ${button(t("Delete my work"), () => confirmAction(deletion, deleteWork, reload), { look: "ghost" })}
    </div>
  `;
}
