// The buttons on a lecture's review, each of which opens a run in the reader's own room.

import { ask, withErrorIn } from "../../api/client.js";
import { at } from "../../page/base.js";
import { lecturePath } from "../shared/addresses.js";

const lecture = document.querySelector("main")?.dataset.class ?? "";

/** @param {HTMLButtonElement} button */
async function openRun(button) {
  if (button.ariaBusy) return;
  const wanted = { round: Number(button.dataset.round), run: Number(button.dataset.run) };
  button.ariaBusy = "true";
  await withErrorIn(/** @type {Element} */ (button.nextElementSibling), async () => {
    const seat = await ask("POST", lecturePath(lecture, "/review/rooms"), wanted);
    location.assign(at(`/lab#${new URLSearchParams(seat)}`));
  });
  button.ariaBusy = null;
}

for (const button of document.querySelectorAll("button")) {
  if (button.dataset.run) button.addEventListener("click", () => void openRun(button));
}
