// Links to the user's courses.

/** @import { ListedCourse } from "../shared/documents.js" */

import { shownDay } from "../../words/dates.js";
import { at } from "../../page/base.js";
import { el } from "../../page/elements.js";
import { STAFF_ROLES } from "./labels.js";
import { t } from "../../words/translate.js";

/** @param {ListedCourse} course */
function courseLink({ id, title, role, students, assignments, expires_at, expires_soon }) {
  const isStudent = role === "student";
  const facts = isStudent ? t("Your assignments and scores") : [
    STAFF_ROLES[role],
    t("{n:student|students}", { n: students }),
    t("{n:assignment|assignments}", { n: assignments }),
  ].join(" · ");
  return el(
    "a",
    { class: "card", href: at(`/courses/${id}${isStudent ? "/me" : ""}`) },
    el("b", {}, title),
    el("span", { class: "muted" }, facts),
    expires_soon && el("span", { class: "chip fault" }, t("Will be deleted on {date}", { date: shownDay(expires_at) })),
  );
}

/** @param {ListedCourse[]} courses */
export const courseLinks = (courses) =>
  el("ul", { class: "course-links" }, ...courses.map((course) => el("li", {}, courseLink(course))));
