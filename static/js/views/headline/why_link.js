// Chooses the one question that is offered above the cluster.

/** @import { State } from "../../generated/state.js" */
/** @import { Send, ViewModel } from "../../types/view.js" */
/** @import { News } from "./news.js" */

import { isUnsafe } from "../../raft/properties.js";
import { statusOf } from "../../raft/status.js";
import { findLaggard, isStalled, mayDiagnose } from "../../state/diagnosis.js";
import { shownEnd } from "../../state/other_run.js";
import { isFreePlay } from "../../state/view_model.js";
import { t } from "../../words/translate.js";

/**
 * @typedef {object} WhyLink
 * @property {"news"|"diagnosis"|"violation"} about only a link about the news belongs to the first line
 * @property {string} label
 * @property {number} [position] the position of the violation
 */

/**
 * Return whether an attack has beaten the learner's rule.
 * @param {ViewModel} vm
 */
export const isBeaten = ({ question, recorded }) =>
  Boolean(question?.repair && question.state === "wrong" && !recorded);

/**
 * Return the most urgent question, or null. The others can be asked in the inspector.
 * @param {ViewModel} vm
 * @param {State} state
 * @param {News} news the first line
 * @param {boolean} hasRoom whether the page has room for a long answer, which a frame does not
 * @returns {WhyLink|null}
 */
export function chooseWhyLink(vm, state, news, hasRoom) {
  // While the history arrives, the sentence is about some earlier event, and changes under the pointer.
  const hasEvent = news.position > 0 && !vm.isLoading && (isBeaten(vm) || (vm.shown?.has("inspector") ?? true));
  /** @type {WhyLink|null} */
  const aboutNews = hasEvent ? { about: "news", label: t("Why?") } : null;
  // A user who steps through the events is interested in each of them.
  const isUrgent = aboutNews && !news.isKept && (news.alarming || news.departure || vm.stepping);
  if (!hasRoom || shownEnd(vm) || isUrgent) return aboutNews;
  const mayAsk = vm.position > 0 && mayDiagnose(vm);
  if (mayAsk && isStalled(state)) return { about: "diagnosis", label: t("Why no progress?") };
  if (news.isKept) return aboutNews;
  // A server's viewpoint has no position to ask about.
  const verdict = isFreePlay(vm) && news.position > 0 && state.violations.some(isUnsafe) && statusOf(state).harms[0];
  if (verdict) return { about: "violation", label: t("Why is safety broken?"), position: verdict.position };
  const id = mayAsk && !vm.playing && findLaggard(state);
  return id ? { about: "diagnosis", label: t("Why is {id} behind?", { id }) } : aboutNews;
}

/**
 * Open the Why tab to explain the current count, instead of the step that last changed it.
 * @param {{server: string, index?: number}} counter
 * @param {number} position
 * @param {Send} send
 */
export function askAboutCount({ server, index }, position, send) {
  send({
    type: "select",
    selection: index
      ? { kind: "entry", id: `${server}:${index}`, server, index }
      : { kind: "event", id: String(position), position, server, isCount: true },
  });
  send({ type: "tab", tab: "why" });
  send({ type: "panel", panel: "why" });
}
