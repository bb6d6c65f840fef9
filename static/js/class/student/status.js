// Computes the text and buttons of the class status bar. Pure functions.

/** @import { ClassDocument } from "../frames.js" */
/** @import { Status } from "../../course/status_bar.js" */

import { scenarioTitle, presents } from "../document.js";
import { inLab as words } from "../../words/en_class.js";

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
 */

/**
 * Return the presenter's status, or null unless the class is frozen or a student has control.
 * @param {ClassDocument} known @param {StatusActions} ways @returns {Status|null}
 */
function presenting({ head }, ways) {
  if (head.frozen) return { key: "frozen", title: words.youFroze, text: words.frozenSays, button: { says: words.thaw, does: ways.thaw } };
  if (head.control === null) return null;
  const button = { says: words.take, does: ways.take };
  return { key: `theirs ${head.control}`, title: words.theirs(head.control_name ?? ""), text: words.theirsSays, button };
}

/**
 * @param {ClassDocument} known
 * @param {"class"|"alone"|"earlier"} place the presenter's room, a private room, or the room of an earlier scenario
 * @param {string} over the reason why the user is no longer in the class, or ""
 * @param {StatusActions} ways
 * @returns {Status|null}
 */
export function statusOf(known, place, over, ways) {
  const { head, me, lesson } = known;
  if (head.ended || over) return { key: "over", title: head.ended ? words.ended(head.presenter) : over, text: head.ended ? words.endedSays : "", button: presents(known) ? { says: words.dashboard, does: ways.dashboard } : undefined };
  if (presents(known)) return presenting(known, ways);
  if (head.frozen) return { key: "frozen", title: words.frozen(head.presenter), text: words.frozenSays };
  const back = { says: words.back, does: ways.back };
  if (place === "earlier") return { key: "earlier", title: words.earlier(scenarioTitle(lesson)), text: words.earlierSays, button: back };
  if (place === "alone") return { key: "alone", title: words.alone, text: words.aloneSays, button: back };
  if (me.control) return { key: "yours", title: words.yours, text: words.yoursSays, button: { says: words.giveBack, does: ways.giveBack } };
  const button = { says: words.explore, does: ways.explore };
  const leads = head.control_name ?? head.presenter;
  const explores = me.role === "learner" && !head.demonstration ? button : undefined;
  const more = me.role === "learner" ? { says: me.hand ? words.lower : words.raise, does: ways.hand, on: me.hand } : undefined;
  if (!head.follow_me) return { key: `free ${leads}`, title: words.free(head.presenter), text: words.freeSays, button: explores, more };
  return { key: `following ${leads}`, title: words.following(leads), text: words.paused, button: explores, more };
}
