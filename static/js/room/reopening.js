// A lesson uses the language of the user who opened its room. After a change of language, this module offers to reopen the run in the new
// one.

/** @import { Lab } from "./lab.js" */
/** @import { ServerFrame } from "../generated/frames.js" */
/** @import { Seat } from "./session.js" */

import { downloadUrl, enterHere, openRoom } from "./session.js";
import { t } from "../words/translate.js";

/**
 * @param {Lab} lab
 * @param {Seat} seat
 * @param {Extract<ServerFrame, {type: "welcome"}>} frame
 */
export function offerLanguage(lab, seat, { role, language, lesson }) {
  const wanted = document.documentElement.lang;
  if (role !== "control" || wanted === language || !lesson?.languages.includes(wanted)) return;
  const name = new Intl.DisplayNames([wanted], { type: "language" }).of(language) ?? language;
  lab.notify({
    says: t("This lesson was opened in {name}.", { name }),
    action: { says: t("Open it in my language"), does: () => void reopen(lab, seat) },
  });
}

/**
 * @param {Lab} lab
 * @param {Seat} seat
 */
async function reopen(lab, seat) {
  const answer = await fetch(downloadUrl(seat, "trace", { branch: lab.playhead.branch })).catch(() => null);
  if (!answer?.ok) return;
  try {
    enterHere(await openRoom({ trace: await answer.text(), resume: true }));
  } catch (error) {
    lab.notify({ says: error instanceof Error ? error.message : String(error) });
  }
}
