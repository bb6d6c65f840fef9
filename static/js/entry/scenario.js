// Entry point of a scenario's page: its pictures, and the controls that show all answers, print, and save a picture.

import { drawPictures, printWithPictures } from "../framed/page_pictures.js";
import { saveFile } from "../page/download.js";

const drawPicture = drawPictures();
printWithPictures(/** @type {HTMLElement} */ (document.getElementById("print")), drawPicture);

const showsAll = /** @type {HTMLInputElement} */ (document.getElementById("answers"));
const answers = [...document.querySelectorAll("details")].filter((each) => each.matches(".step-answer"));
showsAll.addEventListener("change", () => answers.forEach((answer) => answer.open = showsAll.checked));
for (const answer of answers) {
  answer.addEventListener("toggle", () => {
    showsAll.checked = answers.every(({ open }) => open);
    showsAll.indeterminate = !showsAll.checked && answers.some(({ open }) => open);
  });
}

/**
 * Download the picture that a step shows now.
 * @param {HTMLElement} button
 */
async function savePicture(button) {
  const pictures = button.closest("section")?.querySelectorAll("div[data-moment]") ?? [];
  const shown = [...pictures].find((picture) => picture.getClientRects().length > 0);
  if (!shown) return;
  button.ariaBusy = "true";
  await drawPicture(shown);
  button.ariaBusy = null;
  // The Content Security Policy does not let `fetch` read a data URL.
  const encoded = shown.querySelector("img")?.src.split(",")[1];
  if (!encoded) return;
  const bytes = Uint8Array.from(atob(encoded), (letter) => letter.charCodeAt(0));
  const ending = shown.matches("[data-moment=asked]") ? "-question.png" : ".png";
  saveFile(button.dataset.saves + ending, new Blob([bytes], { type: "image/png" }));
}

for (const button of document.querySelectorAll("button")) {
  if (button.dataset.saves) button.addEventListener("click", () => savePicture(button));
}
