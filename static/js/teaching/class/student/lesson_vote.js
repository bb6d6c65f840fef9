// The vote below a lesson's question in the lab: its state for everyone, and the presenter's buttons.

/** @import { ClassDocument } from "../frames.js" */
/** @import { InClass } from "../../../types/view.js" */

import { el, setHidden, setText } from "../../../page/elements.js";
import { t } from "../../../words/translate.js";
import { button } from "../../shared/parts.js";
import { presents } from "../document.js";
import { createClosedVote, createVote } from "../vote.js";

/** @param {(path: string, body: Record<string, unknown>) => void} post send a request to a path of the class */
export function createLessonVote(post) {
  /** It keeps its identity until the question changes. @type {NonNullable<InClass["vote"]>|null} */
  let shown = null;
  const open = createVote((seconds) => post("/vote", { question: shown?.question, seconds, hold: true }));
  const closed = createClosedVote((path) => post(path, { question: shown?.question }));
  const reveal = button(t("Reveal to class"), () => post("/reveal", { question: shown?.question }));
  closed.node.append(reveal);
  const state = el("p", { class: "vote-state", role: "status" });
  const node = el("div", { class: "lesson-vote" }, state, open.node, closed.node);
  return {
    /** @param {ClassDocument} known @param {boolean} isDesign whether the presenter answers the question too */
    update(known, isDesign) {
      const { voting, closing } = known.head;
      if (!voting) return (shown = null);
      const { question } = voting;
      const teaches = presents(known);
      const split = known.splits.find((each) => each.question === question);
      const { answered = 0, of = 0 } = split ?? {};
      open.update({ answered, of, until_ms: closing?.question === question ? closing.until_ms : null, teaches });
      closed.update({ mayRepeat: teaches, isHeld: teaches });
      setHidden(reveal, !teaches || Boolean(split?.revealed));
      setHidden(open.node, voting.closed);
      setHidden(closed.node, !voting.closed);
      const repeated = voting.is_repeated ? t("Second vote. The last answer counts.") : "";
      setText(state, voting.closed ? t("The vote is closed.") : repeated);
      const closes = teaches && !isDesign;
      if (shown?.question !== question || shown.closes !== closes) shown = { question, node, closes };
      return shown;
    },
  };
}
