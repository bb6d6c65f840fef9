// Try it: opens a chapter's figure in a sandbox, which has no points and leaves the student's own runs alone.

import { landmark } from "../lab/main.js";
import { at } from "../page/base.js";
import { linkButton } from "../page/buttons.js";
import { createDemonstration } from "../practice/show_me.js";
import { NoRoom, takeSeat } from "../room/session.js";
import { pictureOf } from "../views/figure/step_picture.js";
import { t } from "../words/translate.js";
import { fetchSteps, startOf } from "./recorded_steps.js";

/**
 * @import { Lab } from "../room/lab.js"
 * @import { Seat } from "../room/session.js"
 * @import { View } from "../types/view.js"
 * @import { RecordedStep } from "./recorded_steps.js"
 */

/** The branch on which a room runs its script. */
const BRANCH = "main";

/**
 * Return a clip's element from its chapter's page. Reading the page works on the static site as it does on a server.
 * @param {string} path
 * @param {string} id
 */
async function fetchClip(path, id) {
  const response = await fetch(at(path)).catch(() => null);
  const page = response?.ok ? new DOMParser().parseFromString(await response.text(), "text/html") : null;
  return page?.getElementById(id);
}

/**
 * Arrange the lab like a step's figure. Its fading and notes apply only while the figure's moment is on the screen.
 * @param {Lab} lab
 * @param {RecordedStep} recorded
 * @param {boolean} isAtFigure
 */
function arrange(lab, { step, figure, culprits }, isAtFigure) {
  const picture = pictureOf(step, { ...figure, branch: BRANCH });
  // A picture in place of the cluster needs all the room.
  const tools = picture.views.includes("stage") ? ["actions", "clients"] : ["actions"];
  const views = [...new Set([...picture.views, ...tools])];
  lab.send({ type: "shows", parts: null, needs: { ...picture, views, figure: isAtFigure ? picture.figure : null } });
  lab.uiState.harm = { branch: BRANCH, position: figure.position, culprits };
}

/**
 * Open a room at the moment of a figure. Return it with the panel that has the caption and the way back.
 * @param {string} chapter the ID of its lesson
 * @param {string} id of the figure's element
 * @returns {Promise<{seat: Seat, panel: View & {begin: (lab: Lab) => void}}>}
 * @throws {NoRoom}
 */
export async function openFigure(chapter, id) {
  const path = `/chapter/${encodeURIComponent(chapter)}`;
  const back = { href: at(`${path}#${id}`), says: t("Back to the chapter") };
  const clip = await fetchClip(path, id);
  const { run, step } = /** @type {HTMLElement|null|undefined} */ (clip?.querySelector(".step-picture"))?.dataset ?? {};
  const steps = run ? await fetchSteps(run) : null;
  const recorded = steps?.pictures.find((each) => each.step.id === step);
  if (!clip || !run || !steps || !recorded) {
    throw new NoRoom(t("The figure couldn't be loaded. Reload the page to try again."), false, back);
  }

  const seat = await takeSeat({ script: recorded.script, edition: steps.edition });
  const [lesson, scenario] = run.split("/");
  const inLesson = step && at(`/lab?${new URLSearchParams({ lesson, scenario, step })}`);
  const panel = await createDemonstration(landmark("lesson"), seat.room, startOf(recorded), {
    title: clip.closest("section")?.querySelector("h2")?.textContent ?? "",
    caption: clip.querySelector(".clip-caption")?.textContent ?? "",
    exits: [
      linkButton(back.says, back.href, { look: "primary", icon: "chevl", "data-does": "back" }),
      inLesson && linkButton(t("Open in the lesson"), inLesson, { look: "ghost" }),
    ],
    follows: false,
    onReady() {},
  });
  /** @type {Lab} */
  let lab;
  /** @type {boolean|null} */
  let wasAtFigure = null;
  return {
    seat,
    panel: {
      begin(opened) {
        lab = opened;
        // A dashboard can begin at an earlier step's figure.
        lab.uiState.figures = steps.pictures.map((each) => each.figure);
        // The harm of earlier steps must not stay in the headline.
        lab.uiState.movedAt = startOf(recorded) + 1;
        panel.begin(lab);
        document.body.dataset.demonstration = "figure";
      },
      update(vm) {
        const isAtFigure = vm.branch === BRANCH && vm.position === recorded.figure.position && !vm.playing;
        if (isAtFigure !== wasAtFigure) arrange(lab, recorded, isAtFigure);
        wasAtFigure = isAtFigure;
        panel.update(vm);
      },
    },
  };
}
