// The date on which the server deletes a lecture or homework with its grades.

/** @import { DashView } from "../lectures/dashboard/view_types.js" */

import { html, mount, render } from "../../page/html.js";
import { t } from "../../words/translate.js";
import { ask } from "../../api/client.js";
import { lecturePath } from "./addresses.js";
import { shownDay } from "../../words/dates.js";

/** Work in a lecture postpones its deletion, so an open dashboard asks again this often. */
const REFRESH_MS = 600_000;

/**
 * Return the deletion date as a sentence.
 * @param {number} expires_at in seconds since 1970
 * @param {string} [zone] a time zone other than the page's
 */
export const deletionNotice = (expires_at, zone) =>
  t("The work and its grades will be deleted on {date}.", { date: shownDay(expires_at, zone) });

/**
 * Return the deletion date in a few words, for a list.
 * @param {number} expires_at in seconds since 1970
 */
export const deletionLabel = (expires_at) => t("kept until {date}", { date: shownDay(expires_at) });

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
