// Links to the user's courses.

/** @import { ListedCourse } from "../../generated/course.js" */

import { html } from "../../page/html.js";
import { shownDay } from "../../words/dates.js";
import { at } from "../../page/base.js";
import { STAFF_ROLES } from "./labels.js";
import { t } from "../../words/translate.js";

/** @param {ListedCourse} course */
function courseLink({ id, title, role, students, assignments, expires_at, expires_soon, time_zone }) {
  const isStudent = role === "student";
  const facts = isStudent ? t("Your assignments and scores") : [
    STAFF_ROLES[role],
    t("{n:student|students}", { n: students }),
    t("{n:assignment|assignments}", { n: assignments }),
  ].join(" · ");
  const deletion = expires_soon && t("Expires on {date}", { date: shownDay(expires_at, time_zone) });
  return html`
    <li>
      <a class="card" href="${at(`/courses/${id}${isStudent ? "/me" : ""}`)}">
        <b>${title}</b><span class="muted">${facts}</span>
        ${deletion && html`<span class="chip fault">${deletion}</span>`}
      </a>
    </li>
  `;
}

/** @param {ListedCourse[]} courses */
export const courseLinks = (courses) => html`<ul class="course-links">${courses.map(courseLink)}</ul>`;
