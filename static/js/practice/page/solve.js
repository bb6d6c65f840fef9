// Entry point of the page of one practice problem.

import { html, render } from "../../page/html.js";
import { linkButton } from "../../page/buttons.js";
import { t } from "../../words/translate.js";
import { chooseNext, levelProgress } from "../mastery.js";
import { isSameProblem, listenToPractice, readPractice } from "../progress.js";
import { describeChoice, drawResults, problemUrl, readSyllabus, showStandings } from "../standings.js";
import { loadAttempt } from "./attempt.js";
import { achievement, nextLink } from "./footer.js";

/**
 * @import { ProblemType, Syllabus } from "../mastery.js"
 * @import { Drawn } from "../progress.js"
 */

const byId = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));
const container = byId("problem");
const syllabus = /** @type {Syllabus} */ (readSyllabus());
const type = /** @type {ProblemType} */ (syllabus.types.find(({ name }) => name === container.dataset.type));
const level = showLevel();

/** Show the level in the URL, and return it. A static site has one page for all levels. */
function showLevel() {
  const wanted = Number(new URLSearchParams(location.search).get("level"));
  const shown = container.dataset.level = type.levels[wanted - 1] ? String(wanted) : container.dataset.level;
  for (const about of document.querySelectorAll("[data-about-level]")) {
    about.toggleAttribute("hidden", about.getAttribute("data-about-level") !== shown);
  }
  for (const link of document.querySelectorAll(".levels a")) {
    link.ariaCurrent = link.getAttribute("data-level") === shown ? "true" : null;
  }
  return Number(shown);
}

/** @param {{needed: number, window: number}} rule */
const describeRule = ({ needed, window }) =>
  needed === window
    ? t("Get {needed} right in a row to master this level.", { needed })
    : t("Get {needed} of your last {window} right to master this level.", { needed, window });

function showMastery() {
  const { attempts } = readPractice();
  const now = levelProgress(attempts, type, level);
  const says = now.mastered ? t("You've mastered this level.") : describeRule(now);
  const spoken = t("{correct} of the {needed} correct answers needed", { correct: now.correct, needed: now.needed });
  render(html`${drawResults(now)}<span>${says}${" "}<span class="vh">${spoken}</span></span>`, byId("standing"));
  showStandings(attempts, syllabus);
}

/**
 * Return the links to the next problem.
 * @param {Drawn} key
 */
function nextLinks(key) {
  const { attempts } = readPractice();
  const last = attempts.at(-1);
  const isLast = last !== undefined && isSameProblem(last, key);
  const here = { type: type.name, level };
  const next = chooseNext(attempts, syllabus, isLast && last.review ? undefined : here);
  const isSame = next.type === here.type && next.level === here.level;
  const wasMastered = (/** @type {number} */ count) => levelProgress(attempts.slice(0, count), type, level).mastered;
  const justMastered = isLast && wasMastered(attempts.length) && !wasMastered(attempts.length - 1);
  const label = isSame ? t("Next problem") : t("Continue with {choice}", { choice: describeChoice(syllabus, next) });
  return html`
    ${justMastered && achievement(t("You've mastered level {level}.", { level }))}
    ${nextLink(problemUrl(next), label)}
    ${!isSame && linkButton(t("Another one like this"), problemUrl(here))}
  `;
}

byId("share").addEventListener("click", async () => {
  try {
    await navigator.clipboard.writeText(location.href);
    byId("shared").textContent = t("The link to this problem was copied.");
  } catch {
    // Pages without HTTPS have no clipboard.
    byId("shared").textContent = location.href;
  }
});
showMastery();
listenToPractice(showMastery);
await loadAttempt(container, {
  type: type.name,
  isChosen: true,
  level,
  onOpen({ isSaved, isIgnored, isHinted }) {
    byId("note").textContent = !isSaved
      ? t("This browser can't save your progress.")
      : isHinted
      ? t("You've seen a hint, so this problem doesn't count. The next one will.")
      : isIgnored
      ? t(
        "This problem doesn't count toward mastery because you opened it from a link, used a hint, or saw its answer.",
      )
      : "";
    byId("share").hidden = false;
  },
  onResult: showMastery,
  footer: nextLinks,
});
