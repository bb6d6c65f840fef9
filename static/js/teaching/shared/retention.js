// The date on which the server deletes a course, lecture or homework with its grades.

/** @import { DashView } from "../lectures/dashboard/view_types.js" */

import { html, mount, render } from "../../page/html.js";
import { t } from "../../words/translate.js";
import { ask } from "../../api/client.js";
import { lecturePath } from "./addresses.js";
import { shownDay } from "../../words/dates.js";

/** Work in a lecture postpones its deletion, so an open dashboard asks again this often. */
const REFRESH_MS = 600_000;

/** @param {number} expires_at in seconds since 1970 */
const hasPassed = (expires_at) => expires_at * 1000 < Date.now();

/**
 * Return the deletion date of a lecture or homework as a sentence.
 * @param {number} expires_at
 * @param {string} [zone] a time zone other than the page's
 */
export const deletionNotice = (expires_at, zone) =>
  hasPassed(expires_at)
    ? t("This work has expired. It's deleted a week after its grades are exported.")
    : t("The work and its grades can be deleted from {date}. Export the grades before then.", {
      date: shownDay(expires_at, zone),
    });

/**
 * Return the deletion date in a few words, for a list.
 * @param {number} expires_at
 */
export const deletionLabel = (expires_at) =>
  hasPassed(expires_at) ? t("expired") : t("kept until {date}", { date: shownDay(expires_at) });

/**
 * Return when a course is deleted, as a sentence.
 * @param {{expires_at: number, waits_for_owner: boolean}} course
 */
export function courseDeletion({ expires_at, waits_for_owner }) {
  const date = shownDay(expires_at);
  if (!waits_for_owner) return t("This course and its grades will be deleted on {date}.", { date });
  return hasPassed(expires_at)
    ? t("This course has expired. It's deleted a week after an owner exports its gradebook or agrees to delete it.")
    : t("This course is kept until {date}, and then until an owner exports its gradebook or agrees to delete it.", {
      date,
    });
}

/**
 * Append the deletion date of a lecture to the dashboard.
 * @param {Element} root
 * @param {string} id
 * @returns {DashView}
 */
export function createDeletionNotice(root, id) {
  const node = mount(html`<span class="muted"></span>`, root);
  let fetchedAt = -Infinity;
  function refresh() {
    fetchedAt = Date.now();
    // The dashboard reports a lost connection itself.
    ask("GET", lecturePath(id, "/retention")).then(
      ({ expires_at, time_zone }) => render(deletionNotice(expires_at, time_zone), node),
      () => {},
    );
  }
  return { update: () => void (Date.now() - fetchedAt > REFRESH_MS && refresh()) };
}
