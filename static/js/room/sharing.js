// Copies the run as a script, a link or a figure, and opens other rooms and imported logs.

/** @import { Lab } from "./lab.js" */

import { shownNotes } from "./actions/notes.js";
import { at } from "../page/base.js";
import { saveInTab } from "../page/tab_storage.js";
import { shownRun } from "../state/other_run.js";
import { copy } from "../input/clipboard.js";
import { enter, fetchDemonstration, NoRoom, openRoom } from "./session.js";
import { fragmentOf, MAX_LINK_LENGTH } from "./share.js";
import { t } from "../words/translate.js";
import { count } from "../words/numbers.js";

/**
 * Download the run on the screen as a script. If that fails, show a notice and return null.
 * @param {Lab} lab
 */
export async function scriptOf(lab) {
  const answer = await fetch(lab.source.file("script", shownRun(lab)).href).catch(() => null);
  if (answer?.ok) return await answer.text();
  lab.notify({ says: t("You're offline. This needs a connection.") });
  return null;
}

/** @param {Lab} lab */
export async function copyScript(lab) {
  const script = await scriptOf(lab);
  if (script !== null) await copy(lab, script, t("Script copied."));
}

/**
 * Copy a link that opens this run for any user of this server: at the current position, or an example at its beginning.
 * @param {Lab} lab
 */
export async function copyLink(lab) {
  const { position, last, preview } = shownRun(lab);
  const isExample = !preview && shownNotes(lab).length > 0;
  const script = await scriptOf(lab);
  if (script === null) return;
  const link = `${location.origin}${at("/lab")}${await fragmentOf(
    script,
    lab.uiState.edition.own,
    position < last && !isExample ? position : null,
  )}`;
  if (link.length > MAX_LINK_LENGTH) {
    return lab.notify({
      says: t("This run is too long for a link ({letters} characters). Export its script or its trace instead.", {
        letters: count(link.length),
      }),
    });
  }
  const says = lab.uiState.puzzle?.student === ""
    ? t("Link copied. It contains the puzzle's solution, so don't give it to students.")
    : isExample
    ? t("Link copied. It opens this example at its beginning.")
    : t("Link copied. It opens this run at event {at}.", { at: count(position) });
  await copy(lab, link, says);
}

/**
 * Show the HTML that embeds this run in another site.
 * @param {Lab} lab
 */
export async function embed(lab) {
  // The dialog counts events, so the run must not move on.
  if (lab.uiState.role === "control" && lab.uiState.pace.playing && !lab.uiState.inAssignment) {
    lab.send({ type: "pause" });
  }
  const script = await scriptOf(lab);
  if (script !== null) await (await import("./embedding.js")).showEmbedDialog(lab, script);
}

/**
 * Upload a log from another implementation and navigate to its page.
 * @param {File} file sent as raw bytes, because the server detects the encoding
 * @param {(says: string) => void} failed
 */
export async function openLog(file, failed) {
  const headers = { "content-type": "application/x-ndjson" };
  const answer = await fetch(at(`/api/imports?${new URLSearchParams({ name: file.name })}`), {
    method: "POST",
    headers,
    body: file,
  }).catch(() => null);
  const body = await answer?.json().catch(() => null);
  if (answer?.ok && body) location.assign(at(body.page));
  else failed(body?.says ?? t("You're offline. This needs a connection."));
}

/**
 * Open another room in this page, or call `failed` with the reason.
 * @param {Record<string, string>} wanted
 * @param {(says: string) => void} failed
 */
export async function open(wanted, failed) {
  try {
    enter(await openRoom(wanted));
  } catch (error) {
    if (!(error instanceof NoRoom)) throw error;
    failed(error.message);
  }
}

/**
 * Open the cluster in which a variant's challenge can be won, and remember the run that the learner came from.
 * @param {Lab} lab
 * @param {string} variant
 */
export async function openChallenge(lab, variant) {
  const script = (await fetchDemonstration(variant).catch(() => null))?.challenge.set_up;
  if (!script) return lab.notify({ says: t("You're offline. This needs a connection.") });
  if (!lab.uiState.challenge) saveInTab("before challenge", location.href);
  saveInTab("opens challenge", true);
  await open({ script }, (says) => lab.notify({ says }));
}
