// The way back from a lecture or homework to its course.

import { at } from "../../page/base.js";
import { html, icon, mount } from "../../page/html.js";
import { t } from "../../words/translate.js";

/** Return whether a learning platform frames this page. Its cookies are then not sent from a new tab. */
export const isFramed = () => globalThis.top !== globalThis.self;

/**
 * Return the URL of a course's page for its staff or for a student.
 * @param {string} id
 * @param {boolean} forStaff
 */
export const courseUrl = (id, forStaff) => at(`/courses/${encodeURIComponent(id)}${forStaff ? "" : "/me"}`);

/**
 * Return the lab's breadcrumb for a course, or none.
 * @param {string|null} id
 * @param {boolean} forStaff
 */
export const courseCrumbs = (id, forStaff) => (id ? [{ title: t("Course"), href: courseUrl(id, forStaff) }] : []);

/**
 * Replace the main navigation with a link to the course, if there is one. The public lessons look the same, but do not
 * count.
 * @param {string|null} id
 * @param {boolean} forStaff
 */
export function linkToCourse(id, forStaff) {
  const brand = document.querySelector(".topbar .brand");
  if (!id || !brand || document.querySelector(".to-course")) return;
  const href = courseUrl(id, forStaff);
  document.querySelector(".mainnav")?.remove();
  const link = html`<a class="to-course" href="${href}">${icon("chevl")}${t("Back to the course")}</a>`;
  brand.after(mount(html`<nav class="mainnav" aria-label="${t("Course")}">${link}</nav>`));
  if (brand instanceof HTMLAnchorElement) brand.href = href;
}

/**
 * Enter a course's lecture or homework through the student's page, which first asks who they are if it does not know.
 * @param {string} id
 * @param {string} target
 */
export const enterThroughCourse = (id, target) =>
  location.replace(`${courseUrl(id, false)}#${new URLSearchParams({ open: target })}`);
