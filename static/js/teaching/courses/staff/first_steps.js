// The notice on a new course: what its students can do today, and how they reach the server.

/** @import { AssignmentSummary } from "../../../generated/assignments.js" */
/** @import { Context } from "./view.js" */

import { at } from "../../../page/base.js";
import { button } from "../../../page/buttons.js";
import { html } from "../../../page/html.js";
import { shownDate } from "../../../words/dates.js";
import { t } from "../../../words/translate.js";
import { describeReach } from "../../shared/reach.js";
import { byDate } from "../calendar.js";
import { api, coursePath, reporting } from "../page.js";

/**
 * Say that nothing is open, and offer to open the work that is next.
 * @param {Context} context
 * @param {AssignmentSummary|undefined} next
 */
function nothingOpen({ refresh }, next) {
  if (!next) {
    return html`<p>${t("Nothing is open yet. Students can join, and they'll see a lecture when you start it.")}</p>`;
  }
  const { id, title, opens } = next;
  const openNow = reporting(() => api("PATCH", `/assignments/${id}`, { opens: null }).then(refresh));
  return html`
    <p>${t("Nothing is open yet. “{title}” opens on {date}.", { title, date: shownDate(Number(opens)) })}</p>
    ${button(t("Open it now"), openNow, { subject: title })}
  `;
}

/**
 * Return the notice, until students have joined and have something to do.
 * @param {Context} context
 */
export function firstSteps(context) {
  const { assignments, joined, is_implicit, platform } = context.course;
  const scheduled = assignments.filter(({ state }) => state === "scheduled");
  if (is_implicit || platform || (joined > 0 && scheduled.length < assignments.length)) return null;
  const open = assignments.filter(({ state }) => state === "open").sort(byDate);
  const [next] = scheduled.filter(({ kind, opens }) => kind !== "lecture" && opens !== null)
    .sort((a, b) => Number(a.opens) - Number(b.opens) || byDate(a, b));
  const reach = describeReach(location.hostname);
  return html`
    <div class="card first-steps">
      <div>
        <h3>${t("What students can do today")}</h3>
        ${open.length > 0
          ? html`<ul>${open.map(({ title }) => html`<li>${title}</li>`)}</ul>`
          : nothingOpen(context, next)}
      </div>
      <div>
        <h3>${t("How students get here")}</h3>
        <p class="course-command">${location.origin + at(`${coursePath}/me`)}</p>
        <p>${reach || t("Send them this link. They don't need an account.")}</p>
      </div>
    </div>
  `;
}
