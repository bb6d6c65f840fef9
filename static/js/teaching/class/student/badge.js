// The presence badge in the lab's top bar: the initials of the presenter and two others, and a count. Presenters also see the join code,
// and the button that poses a problem.

/** @import { ClassDocument } from "../frames.js" */

import { button } from "../../../page/buttons.js";
import { presents } from "../document.js";
import { html, icon, render } from "../../../page/html.js";
import { count as formatCount } from "../../../words/numbers.js";
import { t, tc } from "../../../words/translate.js";
import { dashboardOf } from "../../shared/addresses.js";
import { initials } from "../initials.js";

const OTHERS = 2;

/** @param {ClassDocument} known @param {string} id of the class */
function badge(known, id) {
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
  const open = head.demonstration ? undefined : known.splits.findLast(({ closed }) => !closed);
  const answered = open?.of
    ? t("{n} of {of} answered", { n: formatCount(open.answered), of: formatCount(open.of) })
    : null;
  const label = [t("Dashboard"), head.code, here, answered].filter(Boolean).join(", ");
  return html`
    <a class="codeb" href="${dashboardOf(id)}" title="${t("Dashboard")}" aria-label="${label}">
      ${icon("users")}
      ${answered && html`<span class="polled num">${answered}</span>`}
      <span class="faint joinlbl">${t("Join")}</span>
      <span class="code">${head.code}</span>
      ${people}
    </a>
  `;
}

/** @param {HTMLElement} top the bar @param {string} id of the class @param {() => void} chooseProblem */
export function createBadge(top, id, chooseProblem) {
  const renderBefore = top.insertBefore(new Comment(), top.querySelector(".tools"));
  const pose = button(t("Pose a problem"), chooseProblem, { look: "sm pose-problem", "aria-haspopup": "dialog" });
  return {
    /** @param {ClassDocument} known */
    update(known) {
      const content = html`
        ${presents(known) && pose}
        <div class="session klass" role="group" aria-label="${tc("inLab presence", "Class")}">${badge(known, id)}</div>
      `;
      render(known.head.ended ? null : content, top, { renderBefore });
    },
  };
}
