// A bar chart of the class's answers to a question, and the button that reveals it to the students.

/** @import { Ask, Dash, DashView, Poll } from "./view_types.js" */

import { button } from "../../../page/buttons.js";
import { drawBar } from "../answer_bar.js";
import { html, render } from "../../../page/html.js";
import { ruleForm } from "../../../views/answers/rule_form.js";
import { count } from "../../../words/numbers.js";
import { t } from "../../../words/translate.js";
import { closedVote, openVote } from "../vote.js";

/** @param {Poll|undefined} poll */
function drawChart(poll) {
  const title = poll?.own ? t("Your question") : poll ? t("Question, step {step}", { step: poll.step }) : t("Question");
  const bars = poll?.bars.map((bar) => drawBar(bar, poll.answered, poll.judged, poll.firstAnswered));
  return html`
    <h2><span>${title}</span><span class="faint">${poll &&
      t("{n} of {of} answered", { n: count(poll.answered), of: count(poll.of) })}</span></h2>
    <p class="dist-p">${poll ? poll.prompt : t("No question has been asked yet.")}</p>
    ${poll?.form ? ruleForm(poll.form) : html`<ul>${bars}</ul>`}
    ${poll?.form?.rule && html`<p class="faint">${t("The outlined choices form a rule that holds.")}</p>`}
    ${poll?.isUngraded && html`<p class="faint">${t("This question doesn't earn points.")}</p>`}
    ${poll && poll.earlier > 0 &&
      html`<p class="faint">${
        t("{n:student has|students have} answered this question before. The first answer counts for the grade.", {
          n: poll.earlier,
        })
      }</p>`}
    <p class="faint">${poll?.missed}</p>
  `;
}

/**
 * @param {Poll} poll
 * @param {Ask} ask
 */
function drawReveal({ id, revealed, closed, isHeld }, ask) {
  // Revealing the results of an open vote would influence the remaining answers.
  const isEarly = !closed && !revealed;
  const toggle = () => ask({ type: "reveal", question: id, on: !revealed });
  return button(revealed ? t("Hide from class") : t("Reveal to class"), toggle, {
    look: !revealed && !isHeld && "primary",
    title: isEarly && t("Close the vote first"),
    disabled: isEarly,
  });
}

/**
 * @param {Poll} poll
 * @param {boolean} over
 * @param {Ask} ask
 */
function drawVote(poll, over, ask) {
  const { id: question, closed, isHeld, own } = poll;
  if (over) return null;
  if (!closed) return openVote({ ...poll, teaches: true }, (seconds) => ask({ type: "close", question, seconds }));
  return (isHeld || own) && closedVote({ isHeld }, (path) => ask({ type: "closed_vote", question, path }));
}

/**
 * Draw the buttons that ask the class something new.
 * @param {Ask} ask
 */
const drawAsking = (ask) => [
  button(t("Ask a question"), () => ask({ type: "invent" }), {
    title: t("Ask the class something that isn't in the lesson"),
    "aria-haspopup": "dialog",
  }),
  button(t("Pose a problem"), () => ask({ type: "pose" }), { "aria-haspopup": "dialog" }),
];

/**
 * @param {HTMLElement} root
 * @param {Ask} ask
 * @returns {DashView}
 */
export function createPolls(root, ask) {
  /**
   * The ID of the selected question, or null for the current one. It is reset when the class moves on.
   * @type {string|null}
   */
  let picked = null;
  /** @type {Poll|undefined} */
  let poll;
  /** @type {Dash|undefined} */
  let last;

  /** @param {Dash} dash */
  function drawPicker(dash) {
    const pick = (/** @type {{target: HTMLSelectElement}} */ { target }) => {
      picked = target.value;
      update(dash);
    };
    const options = dash.polls.map(({ id, number, own }) => {
      const says = own ? t("Your question") : t("Question {n}", { n: number });
      return html`<option value="${id}" .selected="${id === poll?.id}">${says}</option>`;
    });
    return html`<select class="input" aria-label="${t("Question")}" @change="${pick}">${options}</select>`;
  }

  /** @param {Dash} dash */
  function update(dash) {
    const { polls, current, reading, over, hidden } = dash;
    if (last && last.current?.id !== current?.id) picked = null;
    else if (last && last.reading !== reading) {
      // The presenter's own question belongs to no step, so it stays the current one after it has closed.
      picked = current?.closed && polls.findLast(({ own, step }) => !own && step === reading)?.id || null;
    }
    last = dash;
    poll = polls.find(({ id }) => id === picked) ?? current;
    const toggleNames = () => ask({ type: "hide_names", on: !hidden });
    const content = html`
      ${drawChart(poll)}
      ${poll && drawVote(poll, over, ask)}
      <div class="dist-f">
        ${poll && !over && drawReveal(poll, ask)}
        ${!over && drawAsking(ask)}
        ${button(hidden ? t("Show names") : t("Hide names"), toggleNames, { look: "ghost" })}
        ${polls.length > 1 && drawPicker(dash)}
      </div>
    `;
    render(content, root);
  }

  return { update };
}
