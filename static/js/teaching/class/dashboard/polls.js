// A bar chart of the class's answers to a question, and the button that reveals it to the students.

/** @import { Ask, Dash, DashView, Poll } from "./view_types.js" */

import { drawBar } from "../answer_bar.js";
import { classes, html, render } from "../../../page/html.js";
import { count } from "../../../words/numbers.js";
import { t } from "../../../words/translate.js";
import { createClosedVote, createVote } from "../vote.js";

/** @param {Poll|undefined} poll */
function drawChart(poll) {
  const title = poll?.own
    ? t("Your question")
    : poll
    ? t("Prediction, step {step}", { step: poll.step })
    : t("Prediction");
  return html`
    <h2><span>${title}</span><span class="faint">${poll &&
      t("{n} of {of} answered", { n: count(poll.answered), of: count(poll.of) })}</span></h2>
    <p class="dist-p">${poll ? poll.prompt : t("No question has been asked yet.")}</p>
    <ul>${poll?.bars.map((bar) => drawBar(bar, poll.answered, poll.judged, poll.firstAnswered))}</ul>
    <p class="faint">${poll?.missed}</p>
  `;
}

/** @param {Poll} poll @param {Ask} ask */
function drawReveal({ id, revealed, closed, isHeld }, ask) {
  // Revealing the results of an open vote would influence the remaining answers.
  const isEarly = !closed && !revealed;
  return html`
    <button
      class="${classes("btn", !revealed && !isHeld && "primary")}"
      type="button"
      title="${isEarly && t("Close the vote first")}"
      ?disabled="${isEarly}"
      @click="${() => ask({ type: "reveal", question: id, on: !revealed })}"
    >
      ${revealed ? t("Hide from class") : t("Reveal to class")}
    </button>
  `;
}

/** Draw the buttons that ask the class something new. @param {Ask} ask */
const drawAsking = (ask) =>
  html`
    <button
      class="btn"
      type="button"
      title="${t("Ask the class something that is not in the lesson")}"
      aria-haspopup="dialog"
      @click="${() => ask({ type: "invent" })}"
    >
      ${t("Ask a question")}
    </button>
    <button class="btn" type="button" aria-haspopup="dialog" @click="${() => ask({ type: "pose" })}">
      ${t("Pose a problem")}
    </button>
  `;

/** @param {HTMLElement} root @param {Ask} ask @returns {DashView} */
export function createPolls(root, ask) {
  /** The ID of the selected question, or null for the newest. @type {string|null} */
  let picked = null;
  /** @type {Poll|undefined} */
  let poll;
  const vote = createVote((seconds) => poll && ask({ type: "close", question: poll.id, seconds }));
  const closed = createClosedVote((path) => poll && ask({ type: "closed_vote", question: poll.id, path }));

  /** @param {Dash} dash */
  function drawPicker(dash) {
    const pick = (/** @type {{target: HTMLSelectElement}} */ { target }) => {
      picked = target.value;
      update(dash);
    };
    const options = dash.polls.map(({ id, number, own }) => {
      const says = own ? t("Your question") : t("Prediction {n}", { n: number });
      return html`<option value="${id}" .selected="${id === poll?.id}">${says}</option>`;
    });
    return html`<select class="input" aria-label="${t("Question")}" @change="${pick}">${options}</select>`;
  }

  /** @param {Dash} dash */
  function update(dash) {
    const { polls, over, hidden } = dash;
    poll = polls.find(({ id }) => id === picked) ?? polls.at(-1);
    const isHeld = Boolean(poll?.isHeld) && !over;
    closed.update({ isHeld, mayRepeat: isHeld || Boolean(poll?.own && poll.closed && !over) });
    if (poll) vote.update({ answered: poll.answered, of: poll.of, until_ms: poll.until_ms, teaches: true });
    const content = html`
      ${drawChart(poll)}
      ${poll && !poll.closed && vote.node}
      ${closed.node}
      <div class="dist-f">
        ${poll && !over && drawReveal(poll, ask)}
        ${!over && drawAsking(ask)}
        <button class="btn ghost" type="button" @click="${() => ask({ type: "hide_names", on: !hidden })}">
          ${hidden ? t("Show names") : t("Hide names")}
        </button>
        ${polls.length > 1 && drawPicker(dash)}
      </div>
    `;
    render(content, root);
  }

  return { update };
}
