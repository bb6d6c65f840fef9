// Signing a browser out of everything, for students and staff.

import { ask } from "../../api/client.js";
import { forgetAllAssigned } from "../../page/assigned.js";
import { button } from "../../page/buttons.js";
import { putCodeAway } from "../../page/code_owners.js";
import { render } from "../../page/html.js";
import { fetchSheet } from "../../page/load_stylesheet.js";
import { announceSignOut, clearAndReload } from "../../page/signed_out.js";
import { writeText } from "../../page/storage.js";
import { t } from "../../words/translate.js";
import { showFormDialog } from "./dialog.js";
import { storedMarkKeys } from "./stored_marks.js";
import { muted } from "./templates.js";

async function signOut() {
  // Each response deletes only a few cookies.
  for (let before = Infinity; before > 0;) {
    const { sign_ins } = await ask("DELETE", "/session");
    before = sign_ins < before ? sign_ins : 0;
  }
  putCodeAway();
  forgetAllAssigned();
  for (const key of storedMarkKeys()) writeText(key, null);
  announceSignOut();
  clearAndReload();
}

/**
 * Ask whether to sign out.
 * @param {string} wayBack how the user signs in again
 */
export async function confirmSignOut(wayBack) {
  const { user } = await ask("GET", "/session").catch(() => ({}));
  const proxy = user && t("You stay signed in as {user} until you sign out of your university account.", { user });
  const marks = storedMarkKeys().length > 0 && t("This browser's copy of your marks and comments is deleted.");
  const text = [t("This signs you out of all your courses and lectures here."), marks, wayBack, proxy].filter(Boolean);
  // Loading the sheet a second time would override the rules that follow it.
  if (!document.querySelector("link[href*=lecture_move]")) await fetchSheet("lecture_move");
  showFormDialog(t("Sign out of this browser?"), {
    fields: () => muted(text.join(" ")),
    submit: t("Sign out"),
    onSubmit: signOut,
  });
}

/** Show a button in the top bar if the browser is signed in to anything. */
export async function offerSignOut() {
  const { sign_ins } = await ask("GET", "/session").catch(() => ({}));
  const wayBack = t("To come back, you need the instructor key or your personal link.");
  const control = button(t("Sign out"), () => confirmSignOut(wayBack), { look: "ghost" });
  const place = /** @type {HTMLElement} */ (document.getElementById("sign-out"));
  place.hidden = !sign_ins;
  render(sign_ins > 0 && control, place);
}
