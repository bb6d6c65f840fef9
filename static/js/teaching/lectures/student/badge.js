// The presence badge in the lab's top bar: the initials of the presenter and two others, and a count. Presenters also see the join code,
// and the button that poses a problem.

/** @import { LectureDocument } from "../../../generated/lecture_frames.js" */

import { at } from "../../../page/base.js";
import { button } from "../../../page/buttons.js";
import { presents, reachedSplits } from "../document.js";
import { html, icon, render } from "../../../page/html.js";
import { isProjecting } from "../../../page/projector.js";
import { count as formatCount } from "../../../words/numbers.js";
import { clauses } from "../../../words/punctuation.js";
import { t } from "../../../words/translate.js";
import { dashboardOf } from "../../shared/addresses.js";
import { showCode } from "../../shared/link_dialog.js";
import { initials } from "../initials.js";

const OTHERS = 2;

/**
 * @param {LectureDocument} known
 * @param {string} id of the lecture
 * @param {boolean} isProjected
 */
function badge(known, id, isProjected) {
  const { head, presence: { presenter, others, count } } = known;
  const here = t("{n:person|people} here", { n: count });
  const people = html`
    <span class="faces" aria-hidden="true">
      ${presenter && html`<span class="lead" title="${presenter.name}">${initials(presenter.name)}</span>`}
      ${others.slice(0, OTHERS).map(({ name }) => html`<span title="${name}">${initials(name)}</span>`)}
    </span>
    <b class="num">${count}</b>
  `;
  if (!presents(known)) return html`${icon("users")}${people}<span class="vh">${here}</span>`;
  // The presenter uses this count to decide when to close the vote.
  const open = head.demonstration ? undefined : reachedSplits(known).findLast(({ closed }) => !closed);
  const answered = open?.of
    ? t("{n} of {of} answered", { n: formatCount(open.answered), of: formatCount(open.of) })
    : null;
  const purpose = isProjected ? [t("Enlarge the code {code}", { code: head.code })] : [t("Dashboard"), head.code];
  const label = clauses([...purpose, here, answered]);
  // The label is hidden text, so that the name also contains what is visible (WCAG 2.5.3).
  const content = html`
    <span class="vh">${label}</span>
    ${icon("users")}
    ${answered && html`<span class="polled num">${answered}</span>`}
    <span class="faint joinlbl">${t("Join")}</span>
    <span class="code">${head.code}</span>
    ${people}
  `;
  const enlarge = () => showCode(id, head.code, `${location.origin}${at("/join")}#${head.code}`, () => {});
  // The dashboard has the presenter's notes and everyone's answers, so the projector must not link to it.
  return isProjected
    ? html`<button class="codeb" type="button" @click="${enlarge}">${content}</button>`
    : html`<a class="codeb" href="${dashboardOf(id)}" title="${t("Dashboard")}">${content}</a>`;
}

/**
 * @param {HTMLElement} top the bar
 * @param {string} id of the lecture
 * @param {() => void} chooseProblem
 */
export function createBadge(top, id, chooseProblem) {
  const renderBefore = top.insertBefore(new Comment(), top.querySelector(".tools"));
  const pose = button(t("Pose a problem"), chooseProblem, { look: "sm pose-problem", "aria-haspopup": "dialog" });
  return {
    /** @param {LectureDocument} known */
    update(known) {
      const presence = badge(known, id, isProjecting());
      const content = html`
        ${presents(known) && pose}
        <div class="session klass" role="group" aria-label="${t("Lecture")}">${presence}</div>
      `;
      render(known.head.ended ? null : content, top, { renderBefore });
    },
  };
}
