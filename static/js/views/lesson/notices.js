// The one-line notices of the lesson panel. Each stays in the page while it is hidden, so that its size can be observed.

import { html } from "../../page/html.js";
import { t } from "../../words/translate.js";
import { scenarioOf } from "./scenario.js";

/**
 * @import { Send } from "../../types/view.js"
 * @import { StepStatus } from "./status.js"
 */

/** @param {{says: string, link: string, follow: () => void}|null|false} content */
function notice(content) {
  const line = content &&
    html`${content.says}${" "}<button type="button" class="evlink" @click="${content.follow}">${content.link}</button>`;
  return html`<p class="elsewhere" ?hidden="${!content}">${line}</p>`;
}

/**
 * @param {string} says
 * @param {number} at
 * @param {(at: number) => void} go
 */
const aboutStep = (says, at, go) => ({ says, link: t("Go to step {step}", { step: at + 1 }), follow: () => go(at) });

/**
 * Cover the step's text while the room opens another step.
 * @param {import("../../types/view.js").ViewModel} vm
 */
export function openingNotice({ opensStep, lesson }) {
  const title = scenarioOf(lesson)?.steps[opensStep ?? -1]?.title;
  const says = title && t("Opening step {number}, “{title}”. The lab is playing the steps before it.", {
    number: (opensStep ?? 0) + 1,
    title,
  });
  return html`<p class="step-wait" role="status" ?hidden="${!says}">${says}</p>`;
}

/**
 * Say that this step was skipped, or that an earlier step is incomplete on this branch.
 * @param {StepStatus} status
 * @param {(at: number) => void} go
 * @param {(at: number) => void} open
 */
export function skippedNotice({ vm, at, farthest, goals, isSkipped, skipped }, go, open) {
  if (isSkipped && at < farthest && vm.role === "control") {
    const isPlayed = goals.some(({ met, is_skipped }) => met && !is_skipped);
    const says = isPlayed ? t("This step's question was skipped.") : t("This step was skipped.");
    return notice({ says, link: t("Play it now"), follow: () => open(at) });
  }
  return notice(
    skipped >= 0 && aboutStep(t("Step {step} isn't done on this branch.", { step: skipped + 1 }), skipped, go),
  );
}

/**
 * Report the result of a prediction made in an earlier step.
 * @param {StepStatus} status
 * @param {(at: number) => void} go
 */
export const lateResultNotice = ({ lateResult }, go) =>
  notice(lateResult && aboutStep(lateResult.says, lateResult.at, go));

/**
 * Replace the conclusion once the picture has moved on.
 * @param {StepStatus} status
 * @param {Send} send
 */
export function conclusionNotice(status, send) {
  const { leftConclusion: moment, vm } = status;
  // The notice at the top already leads to the end of the step.
  if (!moment || (vm.live && offersOtherTime(status))) return notice(null);
  const follow = () => send({ type: "show_moment", ...moment });
  return notice({ says: t("The conclusion is about an earlier moment."), link: t("Show it again"), follow });
}

/** @param {StepStatus} status */
function offersOtherTime({ vm: { recorded, live, shown, began, inAssignment }, at, farthest, interventions, ending }) {
  // A follower's picture is the presenter's.
  if (ending?.figure || inAssignment?.follows) return false;
  // A beginner who has not acted since is already seeing the end of that step.
  const isSame = live && shown && !shown.has("tools") && (interventions.at(-1) ?? 0) <= (began?.[at + 1] ?? 0);
  return !recorded && at < farthest && !isSame;
}

/**
 * When the learner returns to an earlier step, the stage still shows the present. Offer to switch to the end of that
 * step and back.
 * @param {StepStatus} status
 * @param {Send} send
 */
export function timeNotice(status, send) {
  const { vm: { live }, step } = status;
  const content = live
    ? {
      says: t("The picture shows the latest moment."),
      link: t("Show the end of this step"),
      follow: () => send({ type: "show_end", step: step.id }),
    }
    : {
      says: t("The picture shows an earlier moment."),
      link: t("Back to the latest one"),
      follow: () => send({ type: "latest" }),
    };
  return notice(offersOtherTime(status) && content);
}

/**
 * Count the learner's moves in a step that leaves the way to them.
 * @param {StepStatus} status
 */
export function moveCount({ vm, step, at, interventions }) {
  const [from, until = Infinity] = vm.began?.slice(at) ?? [];
  const says = step.solution && !step.moves?.length && from !== undefined && !vm.recorded &&
    t("Your moves: {moves}. One solution takes {par}.", {
      moves: interventions.filter((position) => position > from && position <= until).length,
      par: step.solution.moves,
    });
  return html`<p class="move-count" role="status" ?hidden="${!says}">${says}</p>`;
}
