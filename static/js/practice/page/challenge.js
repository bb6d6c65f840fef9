// Entry point of a scenario's challenge: a practice problem that also completes the scenario.

import { html, render } from "../../page/html.js";
import { linkButton } from "../../page/buttons.js";
import { completion, listenToProgress, readProgress, saveProgress } from "../../room/progress.js";
import { isOutdated, refreshResults } from "../../room/results.js";
import { addAttempts, lastSignature } from "../../room/saved_attempts.js";
import { showWorkOffers } from "../../room/work_offer.js";
import { t } from "../../words/translate.js";
import { loadAttempt } from "./attempt.js";
import { achievement, nextLink } from "./footer.js";

const container = /** @type {HTMLElement} */ (document.getElementById("problem"));
const note = /** @type {HTMLElement} */ (document.getElementById("note"));
const { scenarioId = "", type = "", level, topic } = container.dataset;
const [lesson] = scenarioId.split("/");
// The page of a class or homework has none of these.
const status = document.getElementById("completion");
const [replay, onward] = ["replay", "onward"].map((
  id,
) => /** @type {HTMLAnchorElement|null} */ (document.getElementById(id)));
/** The place for what is missing for full points. It is filled later than the verdict, when the server has judged. */
const pointsNote = Object.assign(document.createElement("p"), { className: "muted points-note" });

/** Say whether the scenario is done, or else what is missing. */
function showCompletion() {
  pointsNote.textContent = missingForPoints();
  pointsNote.hidden = !pointsNote.textContent;
  if (!status || !replay) return;
  const { state, skipped, needsChallenge } = completion(readProgress(), scenarioId, true);
  if (state === "done") return void render(t("This scenario is done."), status);
  const first = needsChallenge
    ? t("Solve one problem to complete this scenario. If you get it wrong, you get another.")
    : t("You've solved the problem.");
  const missing = state === "seen"
    ? skipped > 0 &&
      t("You also need to replay the scenario and answer {skipped:skipped question|skipped questions}.", { skipped })
    : t("You also need to finish the scenario's steps.");
  render(html`${first}${missing && html`${" "}<a href="${replay.href}">${missing}</a>`}`, status);
}

/** Say what is missing for full points, if the first attempt was wrong and another can still earn them. */
function missingForPoints() {
  const problem = !isOutdated(scenarioId) && readProgress().scenarios[scenarioId]?.problem;
  if (!status || !problem || !problem.is_open || problem.answered === 0) return "";
  const { needed, tries, right } = problem;
  return t(
    "If you hand in your work, full credit now requires {needed:right answer|right answers} in your first {tries} problems. You have {right}.",
    { needed, tries, right },
  );
}

/**
 * Return the links that follow the verdict.
 * @param {unknown} _key
 * @param {boolean} correct
 */
function nextLinks(_key, correct) {
  const query = new URLSearchParams(location.search);
  query.delete("seed");
  const { state, needsChallenge } = completion(readProgress(), scenarioId, true);
  const isSolved = correct && !needsChallenge;
  return html`
    ${isSolved && achievement(state === "done" ? t("This scenario is done.") : t("You've solved the problem."))}
    ${isSolved && onward && nextLink(onward.href, onward.textContent)}
    ${linkButton(t("Try another problem"), `?${query}`, { look: !isSolved && "primary", "data-does": "another" })}
    ${pointsNote}
  `;
}

showCompletion();
if (status) void refreshResults(lesson);
listenToProgress(showCompletion);
addEventListener("pageshow", showCompletion);
await loadAttempt(container, {
  type,
  level: Number(level),
  topic,
  onOpen({ isSaved, isIgnored, isHinted }) {
    note.textContent = !isSaved
      ? t("This browser can't save your progress.")
      : isHinted
      ? t("You've seen a hint, so this problem doesn't count. The next one will.")
      : isIgnored
      ? t(
        "This problem doesn't count because you opened it from a link, used a hint, or saw its answer. The next one will count.",
      )
      : "";
  },
  work: status ? () => ({ scenario: scenarioId, previous: lastSignature(scenarioId) }) : undefined,
  onResult({ correct, attempt }) {
    if (attempt) addAttempts([attempt]);
    if (correct) {
      saveProgress((progress) => ({ ...progress, challenges: [...new Set([...progress.challenges, scenarioId])] }));
    }
    void showWorkOffers();
    showCompletion();
    if (status) void refreshResults(lesson);
  },
  footer: nextLinks,
});
