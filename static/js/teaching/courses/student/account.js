// The student's controls for their identity: another device, a wrongly chosen name, and deleting their work.

/** @import { StudentPage } from "../../../generated/grades.js" */

import { button } from "../../../page/buttons.js";
import { disownCode } from "../../../page/code_owners.js";
import { html } from "../../../page/html.js";
import { t } from "../../../words/translate.js";
import { confirmAction } from "../../shared/dialog.js";
import { confirmSignOut } from "../../shared/sign_out.js";
import { api, reporting, say, showPath } from "../page.js";

/**
 * Undo a wrong choice of name. If the server finds work under it, offer to ask the staff.
 * @param {StudentPage} page
 * @param {boolean} hasWork
 * @param {() => Promise<void>} reload
 */
function giveUpName(page, hasWork, reload) {
  const texts = {
    title: t("Not {name}?", { name: page.student.label }),
    text: hasWork
      ? t(
        "There is work under this name, so your instructor has to approve deleting it and freeing the name. If the work is someone else's, cancel and sign out instead.",
      )
      : t("The name becomes available to its owner, and you choose a new one."),
    submit: hasWork ? t("Ask my instructor") : t("Choose again"),
  };
  const release = () =>
    api("POST", "/me/release", { delete_work: hasWork }).then(
      () => disownCode(page.course.id, page.student),
      (error) => {
        if (error.code !== "has_work") throw error;
        giveUpName(page, true, reload);
      },
    );
  confirmAction(texts, release, reload);
}

/**
 * Say who the student is, and what they have asked the staff for.
 * @param {StudentPage} page
 * @param {() => Promise<void>} reload
 */
export function identityLine(page, reload) {
  const { student: { label, request }, grades, may_release } = page;
  const hasWork = grades.some(({ status }) => status !== "none" && status !== "missing");
  const withdraw = reporting(() => api("DELETE", "/me/request").then(reload));
  const notMe = button(t("This isn't me"), () => giveUpName(page, hasWork, reload), { look: "ghost" });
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

function signOutButton() {
  const wayBack = t(
    "Your work is kept. To come back, you need your personal link from “Continue on another device”, or a new one from your instructor.",
  );
  return button(t("Sign out"), () => confirmSignOut(wayBack), { look: "ghost" });
}

/** @param {() => Promise<void>} reload */
export function accountButtons(reload) {
  const showLink = async () =>
    showPath(
      t("Continue on another device"),
      t("Scan the code or open the link on the other device. It gives access to all your work, so don't share it."),
      (await api("GET", "/me/link")).path,
    );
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
      ${signOutButton()}
      ${button(t("Delete my work"), () => confirmAction(deletion, deleteWork, reload), { look: "ghost" })}
    </div>
  `;
}
