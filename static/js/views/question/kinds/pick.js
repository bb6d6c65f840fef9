// Questions answered by picking a server on the stage or an entry in the logs. Servers are also listed here, for users who cannot see the
// stage.

import { windowIs } from "../../../page/window.js";
import { t } from "../../../words/translate.js";
import { classes, html, icon } from "../../../page/html.js";
import { option } from "../../answers/option.js";
import { pickWords } from "../../../raft/picking.js";
import { list } from "../../../words/punctuation.js";
import { isJudged, radioFor, shownAnswer } from "../asking.js";

/** @import { Kind, QuestionContext } from "../asking.js" */

/** @param {string} picks */
const describePicks = (picks) => list(picks.split(",").map(pickWords));

/** @param {QuestionContext} asking */
function drawPick(asking) {
  const { question, open } = asking;
  const picked = shownAnswer(asking);
  const how = open && !asking.vm.recorded &&
    html`<p class="how">${
      matchMedia("(pointer: coarse)").matches
        ? question.picks === "entries" ? t("Tap an entry in the logs.") : t("Tap a server.")
        : question.picks === "entries"
        ? t("Click an entry in the logs, or use the arrow keys and Enter.")
        : windowIs("tabbed")
        ? t("Choose a server, or press its number.")
        : t("Click a server on the stage, or press its number.")
    }</p>`;
  if (question.picks === "servers") {
    const servers = question.candidates.map((id) => drawServer(asking, id, picked));
    return html`${how}<div class="picks" role="radiogroup" aria-label="${t("Servers to pick from")}">${servers}</div>`;
  }
  const says = picked ? pickWords(picked) : open ? t("Nothing picked yet") : t("Nothing was picked");
  const { state, came_true } = question;
  const answer = state === "wrong" && came_true && came_true !== "none" && describePicks(came_true);
  return html`
    ${how}
    <p class="${classes("picked", picked && "on")}">${says}${judgedMark(asking)}</p>
    ${answer && html`<p class="how">${t("Right answer: {answer}", { answer })}</p>`}
  `;
}

/**
 * @param {QuestionContext} asking
 * @param {string} id
 * @param {string|null} picked
 */
function drawServer(asking, id, picked) {
  const { question, open, send } = asking;
  const on = picked === id;
  // The pick is stored as the selection, which keeps the stage, the logs and this list in sync.
  const select = () => send({ type: "select", selection: { kind: "server", id } });
  const right = isJudged(question) && (question.came_true ?? "").split(",").includes(id);
  return option({ ...radioFor(asking, id), look: "vh", choose: select }, id, {
    look: classes("pickchip", on && "on", right && "right", !open && "fixed"),
    mark: on ? judgedMark(asking) : right && icon("check"),
  });
}

/** @param {QuestionContext} asking */
function judgedMark({ question, open }) {
  return !open && isJudged(question) && question.chosen !== null
    ? icon(question.state === "right" ? "check" : "cross")
    : null;
}

/** @type {Kind} */
export const pick = {
  heading: t("Make your choice before you see it"),
  draw: drawPick,
  describe: (_, answer) => describePicks(answer),
  recap({ candidates }, came_true) {
    const right = came_true.split(",");
    return { right: right[0], wrong: candidates.filter((each) => !right.includes(each)) };
  },
};
