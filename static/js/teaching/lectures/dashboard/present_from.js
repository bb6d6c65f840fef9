// The buttons "Present from here" on a scenario's page that a presenter has opened for their class.

import { ask, withErrorIn } from "../../../api/client.js";
import { labOf, lecturePath } from "../../shared/addresses.js";

const { class: id = "", lesson, name: scenario } = document.querySelector("main")?.dataset ?? {};

/**
 * Take the class to this scenario unless it is there, and open its lab at a step.
 * @param {string} step
 */
async function present(step) {
  const { lesson: now } = await ask("GET", lecturePath(id));
  if (now.lesson !== lesson || now.scenario !== scenario) {
    await ask("POST", lecturePath(id, "/room"), { lesson, scenario });
  }
  location.assign(labOf(id, { step }));
}

for (const button of document.querySelectorAll("button")) {
  const [step, trouble] = [button.dataset.presents, button.parentElement?.querySelector(".trouble")];
  if (!step || !(trouble instanceof HTMLElement)) continue;
  button.addEventListener("click", async () => {
    // A second move would start the scenario again.
    if (button.ariaBusy) return;
    button.ariaBusy = "true";
    await withErrorIn(trouble, () => present(step));
    button.ariaBusy = null;
  });
}
