// A custom question from the presenter, shown over the lab until its vote closes.

/** @import { LectureDocument, Split } from "../../../generated/lecture_frames.js" */

import { button } from "../../../page/buttons.js";
import { drawBar } from "../answer_bar.js";
import { presents } from "../document.js";
import { html, mount, render } from "../../../page/html.js";
import { t } from "../../../words/translate.js";
import { openVote } from "../vote.js";

/**
 * @param {(question: string, choice: string) => void} answer
 * @param {(question: string, seconds: number|null) => void} close
 * @param {() => void} hide remove the results from all screens, if the user presents
 */
export function createCustomQuestion(answer, close, hide) {
  const label = t("The presenter's question");
  const node = mount(html`<section class="quick" aria-label="${label}" hidden></section>`, document.body);
  /** The question whose results the user has dismissed. */
  let away = "";

  /**
   * Render the revealed results.
   * @param {Split} split
   */
  const result = ({ question, prompt, bars, answered, first_answered }) => {
    function dismiss() {
      hide();
      away = question;
      node.hidden = true;
    }
    return html`
      <h2>${prompt}</h2>
      <ul class="dist">${bars.map((bar) => drawBar({ ...bar, right: false }, answered, false, first_answered))}</ul>
      ${button(t("Close"), dismiss, { look: "sm" })}
    `;
  };

  return {
    /** @param {LectureDocument} known */
    update(known) {
      const { asks, ended, closing } = known.head;
      // Results that are revealed once more appear again.
      if (!known.splits.some(({ question, revealed }) => question === away && revealed)) away = "";
      const told = known.splits.findLast(({ own, revealed, question }) => own && revealed && question !== away);
      const mine = known.me.ballots.find(({ question }) => question === asks?.question)?.choice ?? null;
      const teaches = presents(known);
      node.hidden = ended || (!asks && !told);
      if (!asks) return void render(told && result(told), node);
      const { question } = asks;
      const options = asks.options.map(({ id, says }) =>
        button(says, () => answer(question, id), {
          look: mine === id && "primary",
          "aria-pressed": String(mine === id),
          disabled: teaches || mine !== null,
        })
      );
      const { answered = 0, of = 0 } = known.splits.find((split) => split.question === question) ?? {};
      const until_ms = closing?.question === question ? closing.until_ms : null;
      const vote = openVote({ answered, of, until_ms, teaches }, (seconds) => close(question, seconds));
      render(html`<h2>${asks.prompt}</h2><div class="quick-o">${options}</div>${vote}`, node);
    },
  };
}
