// Entry point of the page of one problem. Without a seed in the URL, the server draws a new problem, which counts towards mastery.

import { ApiError, ask } from "../../course/api.js";
import { el, icon } from "../../page/elements.js";
import { mastery, solving as words } from "../../words/en_practice.js";
import { chooseNext, standing } from "../mastery.js";
import { mountProblem } from "../problem.js";
import { isSameProblem, listenToPractice, readPractice, savePractice, withDrawn, withResult } from "../progress.js";
import { showInLab } from "../show_me.js";
import { describeChoice, drawResults, problemUrl, readSyllabus, showStandings } from "../standings.js";
import { readFromTab, saveInTab } from "../tab_storage.js";

/**
 * @import { ProblemType, Syllabus } from "../mastery.js"
 * @import { Drawn } from "../progress.js"
 * @import { Answer, Part, Result } from "../types.js"
 */

const byId = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));
const container = byId("problem");
const syllabus = /** @type {Syllabus} */ (readSyllabus());
const type = /** @type {ProblemType} */ (syllabus.types.find(({ name }) => name === container.dataset.type));
const level = Number(container.dataset.level);

function showMastery() {
  const { attempts } = readPractice();
  const now = standing(attempts, type, level);
  const says = now.mastered ? mastery.levelMastered : mastery.rule(now.needed, now.window);
  const spoken = el("span", { class: "vh" }, mastery.correctOf(now.correct, now.needed));
  byId("standing").replaceChildren(drawResults(now), el("span", {}, says, " ", spoken));
  showStandings(attempts, syllabus);
}

/** Return the links to the next problem. @param {Drawn} key */
function nextLinks(key) {
  const { attempts } = readPractice();
  const last = attempts.at(-1);
  const isLast = last !== undefined && isSameProblem(last, key);
  const here = { type: type.name, level };
  const next = chooseNext(attempts, syllabus, isLast && last.review ? undefined : here);
  const isSame = next.type === here.type && next.level === here.level;
  const wasMastered = (/** @type {number} */ count) => standing(attempts.slice(0, count), type, level).mastered;
  const justMastered = isLast && wasMastered(attempts.length) && !wasMastered(attempts.length - 1);
  const label = isSame ? words.next : mastery.continueWith(describeChoice(syllabus, next));
  const links = document.createDocumentFragment();
  if (justMastered) links.append(el("p", { class: "just-mastered", role: "status" }, icon("flag"), words.justMastered(level)));
  links.append(el("a", { class: "btn primary", href: problemUrl(next), "data-does": "next" }, label, icon("chevr")));
  if (!isSame) links.append(el("a", { class: "btn", href: problemUrl(here) }, words.another));
  return links;
}

/**
 * Return the verdicts on the answers that were given in this tab. The server judges them again, in the page's current language.
 * @param {unknown} answers
 * @param {(answers: Answer[]) => Promise<import("../types.js").Verdict>} judge
 * @returns {Promise<Result[]>}
 */
async function restoreResults(answers, judge) {
  if (!Array.isArray(answers)) return [];
  try {
    return await Promise.all(answers.map(async (each, i) => ({ response: each?.response, verdict: await judge(answers.slice(0, i + 1)) })));
  } catch (error) {
    // The problem has changed, or the saved answers are damaged.
    if (error instanceof ApiError && [409, 422].includes(error.status)) return [];
    throw error;
  }
}

/** Fetch the problem that the URL asks for. A new one gets its seed in the URL, so that a reload returns to it. */
async function fetchProblem() {
  const query = new URLSearchParams(location.search);
  /** @type {Part & {seed: number}} */
  const problem = await ask("GET", `/practice/${type.name}?${query}`);
  const key = { type: type.name, level, seed: problem.seed };
  if (query.has("seed")) return { problem, key, isSaved: true };
  history.replaceState(null, "", `?level=${level}&seed=${key.seed}`);
  const isSaved = savePractice((practice) => withDrawn(practice, { ...key, review: query.get("misconception") ?? undefined }));
  return { problem, key, isSaved };
}

async function start() {
  const { problem, key, isSaved } = await fetchProblem();
  const storageName = `answers.${key.type}.${level}.${key.seed}`;
  const judge = (/** @type {Answer[]} */ answers) => ask("POST", `/practice/${key.type}/answers`, { level, seed: key.seed, answers });
  const results = await restoreResults(readFromTab(storageName), judge);
  const isFinished = results.at(-1)?.verdict.next_part === null;
  const counts = readPractice().open.some((each) => isSameProblem(each, key));
  byId("note").textContent = !isSaved ? words.notSaved : counts || isFinished ? "" : words.doesNotCount;

  const mounted = mountProblem(container, problem, {
    results,
    async submit(answers) {
      const verdict = await judge(answers);
      saveInTab(storageName, answers);
      const result = { correct: verdict.correct, misconception: verdict.misconception?.name };
      if (!verdict.next_part) savePractice((practice) => withResult(practice, key, result));
      showMastery();
      return verdict;
    },
    showMe: showInLab,
    footer: () => nextLinks(key),
  });
  mounted.focus();
  byId("share").hidden = false;
}

/** Load the problem, or show why that failed. */
async function load() {
  try {
    await start();
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    const retry = el("button", { class: "btn", type: "button", on: { click: load } }, words.retry);
    container.replaceChildren(el("div", { class: "solving-error" }, el("p", { role: "alert" }, error.whole), retry));
  }
}

byId("share").addEventListener("click", async () => {
  try {
    await navigator.clipboard.writeText(location.href);
    byId("shared").textContent = words.copied;
  } catch {
    // Pages without HTTPS have no clipboard.
    byId("shared").textContent = location.href;
  }
});
showMastery();
listenToPractice(showMastery);
await load();
