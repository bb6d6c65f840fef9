// Computes the text and buttons of the lecture status bar. Pure functions.

/** @import { LectureDocument } from "../../../generated/lecture_frames.js" */
/** @import { Status } from "../../shared/status_bar.js" */

import { presents, scenarioTitle } from "../document.js";
import { count } from "../../../words/numbers.js";
import { t } from "../../../words/translate.js";

/**
 * The actions that the status bar can offer.
 * @typedef {object} StatusActions
 * @property {() => void} explore
 * @property {() => void} back
 * @property {() => void} giveBack
 * @property {() => void} hand raise or lower the user's hand
 * @property {() => void} take
 * @property {() => void} thaw
 * @property {() => void} dashboard
 * @property {() => void} review
 * @property {() => void} showRun
 */

/**
 * Return the presenter's status, or null unless the lecture is frozen, a student has control or a puzzle is posed.
 * @param {LectureDocument} known
 * @param {StatusActions} ways
 * @returns {Status|null}
 */
function presenting({ head, lesson }, ways) {
  if (head.frozen) {
    return {
      key: "frozen",
      title: t("The lecture is frozen"),
      text: t("Paused until the lecture resumes."),
      button: { says: t("Resume"), does: ways.thaw },
    };
  }
  if (head.control === null && lesson.is_puzzle && !head.demonstration) {
    return {
      key: "puzzle",
      title: t("Solved by {solved} of {members}", { solved: count(head.solved ?? 0), members: count(head.members) }),
      text: t("Each student has their own variation. Join with the code {code}.", { code: head.code }),
      button: head.started ? { says: t("Show a student's run"), does: ways.showRun } : undefined,
    };
  }
  if (head.control === null) return null;
  const button = { says: t("Take it back"), does: ways.take };
  return {
    key: `theirs ${head.control}`,
    title: t("{name} has control", { name: head.control_name ?? "" }),
    text: t("The class sees what they do. Take control back at any time."),
    button,
  };
}

/**
 * @param {LectureDocument} known
 * @param {"class"|"alone"|"earlier"} place the presenter's room, a private room, or the room of an earlier scenario
 * @param {string} over the reason why the user is no longer in the lecture, or ""
 * @param {StatusActions} ways
 * @returns {Status|null}
 */
export function statusOf(known, place, over, ways) {
  const { head, me, lesson } = known;
  if (head.ended || over) {
    return {
      key: "over",
      title: head.ended ? t("{name} ended the lecture.", { name: head.presenter }) : over,
      text: head.ended ? t("Your work is saved.") : "",
      button: presents(known) ? { says: t("Dashboard"), does: ways.dashboard } : undefined,
      more: head.ended ? { says: t("Review this lecture"), does: ways.review, on: true } : undefined,
    };
  }
  if (presents(known)) return presenting(known, ways);
  if (head.frozen) {
    return {
      key: "frozen",
      title: t("{name} has frozen the lecture", { name: head.presenter }),
      text: t("Paused until the lecture resumes."),
    };
  }
  const back = { says: t("Return to class"), does: ways.back };
  const { voting } = head;
  if (
    place === "alone" && voting && !voting.closed && !me.ballots.some(({ question }) => question === voting.question)
  ) {
    const title = t("Exploring alone. The class is voting.");
    return { key: "voting", title, text: t("Return to the class to vote."), button: back };
  }
  if (place === "earlier") {
    return {
      key: "earlier",
      title: t("The class is now at {title}", { title: scenarioTitle(lesson) }),
      text: t("You're in your earlier run. What you do here still counts."),
      button: back,
    };
  }
  if (place === "alone") {
    return {
      key: "alone",
      title: lesson.is_puzzle ? t("Your own variation") : t("Exploring alone"),
      text: t("You're working on your own here. The class continues without you."),
      button: back,
    };
  }
  if (me.control) {
    return {
      key: "yours",
      title: t("You have control"),
      text: t("The class sees what you do."),
      button: { says: t("Hand it back"), does: ways.giveBack },
    };
  }
  const button = { says: t("Explore alone"), does: ways.explore };
  const leads = head.control_name ?? head.presenter;
  const explores = me.role === "learner" && !head.demonstration ? button : undefined;
  const more = me.role === "learner"
    ? { says: me.hand ? t("Lower hand") : t("Raise hand"), does: ways.hand, on: me.hand }
    : undefined;
  if (explores && lesson.is_puzzle) {
    return {
      key: "puzzle",
      title: t("{name} has posed a puzzle", { name: head.presenter }),
      text: t("You get your own variation, with other server names."),
      more: { says: me.own ? t("Back to your variation") : t("Solve it"), does: ways.explore, on: true },
    };
  }
  if (!head.follow_me) {
    return {
      key: `free ${leads}`,
      title: t("In {name}'s lecture", { name: head.presenter }),
      text: t("Look around freely. The whole class shares this run."),
      button: explores,
      more,
    };
  }
  return {
    key: `following ${leads}`,
    title: t("Following {name}", { name: leads }),
    text: t("Your controls are paused."),
    button: explores,
    more,
  };
}
