// The panel of a demonstration that the whole class watches.

/** @import { LectureDocument, Demonstration } from "../../../generated/lecture_frames.js" */

import { ask } from "../../../api/client.js";
import { button } from "../../../page/buttons.js";
import { lecturePath } from "../../shared/addresses.js";
import { landmark } from "../../../lab/main.js";
import { createDemonstration } from "../../../practice/show_me.js";
import { t } from "../../../words/translate.js";
import { presents } from "../document.js";
import { autoplay } from "../problem/autoplay.js";

/**
 * @param {LectureDocument} known
 * @param {Demonstration} demonstration
 * @param {{lead: () => void, run: (request: () => Promise<void>) => void}} host `run` reports the errors of a request
 */
export function createLectureDemonstration(known, { room, start, title, caption }, { lead, run }) {
  const { id, problem } = known.head;
  const stop = () => ask("DELETE", lecturePath(id, "/demonstration"));
  const dismiss = () => problem ? ask("POST", lecturePath(id, `/problems/${problem.question}/dismiss`), {}) : stop();
  const exit = (/** @type {string} */ says, /** @type {() => Promise<void>} */ request) =>
    button(says, () => run(request), { icon: "chevl" });
  return createDemonstration(landmark("lesson"), room, start, {
    title,
    caption,
    exits: [...(problem ? [exit(t("Back to the answers"), stop)] : []), exit(t("Back to the scenario"), dismiss)],
    follows: !presents(known),
    onReady(play) {
      if (!presents(known)) return;
      autoplay(id, () => {
        lead();
        play();
      });
    },
  });
}
