// Students' requests to delete their work or to give up their name, which staff approve or decline.

/** @import { Course } from "../../../generated/course.js" */
/** @import { Student } from "../../../generated/people.js" */

import { button, linkButton } from "../../../page/buttons.js";
import { html, repeat } from "../../../page/html.js";
import { t } from "../../../words/translate.js";
import { confirmAction } from "../../shared/dialog.js";
import { api, reporting } from "../page.js";

const MAX_SHOWN = 3;

/**
 * @param {Course} course
 * @param {Student} student
 * @param {() => Promise<void>} refresh
 */
function requestStrip({ assignments, you }, { id, label: name, request }, refresh) {
  if (request === null) return null;
  const { kind, assignment } = request;
  const title = assignments.find((each) => each.id === assignment)?.title;
  const text = kind === "release"
    ? t("Someone chose the name {name} by mistake and is asking you to delete their work and free the name.", { name })
    : title
    ? t("{name} is asking you to delete their work in “{title}”.", { name, title })
    : t("{name} is asking you to delete all their work.", { name });
  const texts = {
    title: t("Delete {name}'s work?", { name }),
    text: t(
      "The work will be permanently deleted, so someone who has already seen the answers could redo it. The scores stay in the record of changes.",
    ),
    submit: t("Delete the work"),
  };
  const path = `/students/${id}/request`;
  const approve = () => confirmAction(texts, () => api("POST", path, { kind, assignment }), refresh);
  const decline = reporting(() => api("DELETE", path).then(refresh));
  return html`
    <div class="strip course-request" role="group" aria-label="${t("Request from {name}", { name })}">
      <span>${text}</span>
      <div class="course-actions">
        ${linkButton(t("See the work"), `#students/${id}`, { look: "ghost" })}
        ${you.role === "owner" && button(t("Approve"), approve)}
        ${button(t("Decline"), decline)}
      </div>
    </div>
  `;
}

/**
 * Return the notices for the oldest requests.
 * @param {Course} course
 * @param {() => Promise<void>} refresh
 */
export function requestStrips(course, refresh) {
  const waiting = course.requests.toSorted((a, b) => (a.request?.at ?? 0) - (b.request?.at ?? 0));
  const more = waiting.length - MAX_SHOWN;
  return html`
    ${repeat(waiting.slice(0, MAX_SHOWN), ({ id }) => id, (student) => requestStrip(course, student, refresh))}
    ${more > 0 && html`<p class="muted">${t("{n:more request is|more requests are} waiting.", { n: more })}</p>`}
  `;
}
