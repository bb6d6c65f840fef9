// The offers of Save my work on the pages outside the lab. Each says whether its lesson has work that is in no file yet.

import { button } from "../page/buttons.js";
import { classes, html, render } from "../page/html.js";
import { fetchSheet } from "../page/load_stylesheet.js";
import { listenToTrouble } from "../page/storage.js";
import { t } from "../words/translate.js";
import { hasServerCopy } from "./server_copy.js";
import { describeKeeping, describeStorageTrouble, stateOfWork } from "./unsaved_work.js";

/** @type {Promise<void>|undefined} */
let sheet;

/** @param {string} lesson */
async function save(lesson) {
  const { showSaveDialog } = await import("./work_dialogs.js");
  await showSaveDialog(lesson, { notify: () => void showWorkOffers() });
}

/** Draw the offer in each element with `data-work-of`, if that lesson has work. */
export async function showWorkOffers() {
  for (const offer of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-work-of]"))) {
    const { workOf: lesson = "", title = "" } = offer.dataset;
    if (stateOfWork(lesson) !== "none") await (sheet ??= fetchSheet("saved_work"));
    const state = stateOfWork(lesson);
    const says = state === "saved"
      ? t("Your work on “{title}” is saved in a file.", { title })
      : t("You have work on “{title}” that isn't saved in a file yet.", { title });
    const trouble = describeStorageTrouble();
    const risk = state === "unsaved" && !trouble && !hasServerCopy() && ` ${describeKeeping()}`;
    const content = html`
      <div class="${classes("work-offer", state)}">
        <p role="status">${says}${risk}${trouble && html`${" "}<b>${trouble}</b>`}</p>
        ${button(t("Save my work…"), () => save(lesson), { icon: "download", subject: title })}
      </div>
    `;
    offer.hidden = state === "none";
    render(!offer.hidden && content, offer);
  }
}

listenToTrouble(() => void showWorkOffers());
