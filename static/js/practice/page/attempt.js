// A problem on a page. Without a seed in the URL, the server draws a new problem, which counts towards mastery.

import { ApiError, ask } from "../../api/client.js";
import { html, mount } from "../../page/html.js";
import { button } from "../../page/buttons.js";
import { tc } from "../../words/translate.js";
import { createHelp } from "./example.js";
import { openMisconception } from "../mastery.js";
import { mountProblem } from "../problem.js";
import { isSameProblem, readPractice, savePractice, withDrawn, withHint, withResult } from "../progress.js";
import { offerProof } from "../proof.js";
import { showInLab } from "../show_me.js";
import { readFromTab, saveInTab } from "../../page/tab_storage.js";

/**
 * @import { Drawn } from "../progress.js"
 * @import { Answer, Part, Result, Verdict } from "../types.js"
 */

/**
 * @typedef {object} Options
 * @property {string} type
 * @property {number} level
 * @property {string} [topic]
 * @property {boolean} [isChosen] the student has chosen the level on the Practice page
 * @property {Address} [address] replaces the URL, on a page that has several problems
 * @property {(attempt: {isSaved: boolean, isIgnored: boolean, isHinted?: boolean}) => void} onOpen `isIgnored`: the
 *   problem is unanswered, but will not count. It is called again after a hint, with `isHinted`.
 * @property {() => {scenario: string, previous: string}} [work] return the place of an attempt in the student's work
 * @property {(verdict: Verdict) => unknown} onResult called with the last verdict on a problem that counts
 * @property {(key: Drawn, correct: boolean) => unknown} footer return the template that follows the last verdict
 */

/**
 * The place that keeps a problem's seed as a query string.
 * @typedef {{read: () => string, write: (query: string) => void}} Address
 */

/** @type {Address} */
const PAGE_ADDRESS = { read: () => location.search, write: (query) => history.replaceState(null, "", `?${query}`) };

/**
 * Return the verdicts on the answers that were given in this tab. The server judges them again, in the page's current
 * language.
 * @param {unknown} answers
 * @param {Part} problem
 * @param {(answers: Answer[]) => Promise<Verdict>} judge
 * @returns {Promise<Result[]>}
 */
export async function restoreResults(answers, problem, judge) {
  if (!Array.isArray(answers) || answers[0]?.digest !== problem.digest) return [];
  try {
    return await Promise.all(
      answers.map(async (each, i) => ({ response: each?.response, verdict: await judge(answers.slice(0, i + 1)) })),
    );
  } catch (error) {
    // The problem has changed, or the saved answers are damaged.
    if (error instanceof ApiError && [409, 422].includes(error.status)) return [];
    throw error;
  }
}

/**
 * Fetch the problem that the URL asks for. A new one gets its seed in the URL, so that a reload returns to it.
 * @param {Options} options
 */
async function fetchProblem({ type, level, topic, isChosen, address = PAGE_ADDRESS }) {
  const query = new URLSearchParams(address.read());
  query.set("level", String(level));
  const review = query.get("misconception") ?? undefined;
  const practice = readPractice();
  const open = openMisconception(practice.attempts, { type, level });
  if (open && !query.has("seed")) query.set("misconception", open);
  const request = new URLSearchParams({ ...Object.fromEntries(query), ...(topic && { topic }) });
  // A problem that was drawn before an upgrade stays the same. Version 1 did not save its number.
  const linked = { type, level, seed: Number(query.get("seed") ?? NaN) };
  const drawn = [...practice.open, ...practice.attempts].find((each) => isSameProblem(each, linked));
  if (drawn) request.set("version", String(drawn.version ?? 1));
  /** @type {Part & {seed: number, version: number}} */
  const problem = await ask("GET", `/practice/${type}?${request}`);
  const key = { type, level, seed: problem.seed, version: problem.version };
  if (query.has("seed")) return { problem, key, isSaved: true };
  query.delete("misconception");
  query.set("seed", String(key.seed));
  address.write(String(query));
  return {
    problem,
    key,
    isSaved: savePractice((saved) => withDrawn(saved, { ...key, review, ...(!isChosen && { posed: true }) })),
  };
}

/**
 * @param {HTMLElement} container
 * @param {Options} options
 */
async function start(container, options) {
  const { problem, key, isSaved } = await fetchProblem(options);
  const { type, level, seed } = key;
  const storageName = `answers.${type}.${level}.${seed}`;
  /** @type {(answers: Answer[], work?: object) => Promise<Verdict>} */
  const judge = (answers, work) => ask("POST", `/practice/${type}/answers`, { level, seed, answers, ...work });
  const counts = () => readPractice().open.some((each) => isSameProblem(each, key));
  const results = await restoreResults(readFromTab(storageName), problem, judge);
  let last = results.at(-1)?.verdict;

  const mounted = mountProblem(container, problem, {
    results,
    async submit(answers) {
      const verdict = last = await judge(answers, counts() ? options.work?.() : undefined);
      saveInTab(storageName, answers);
      if (!verdict.next_part && counts()) {
        savePractice((practice) =>
          withResult(practice, key, { correct: verdict.correct, misconception: verdict.misconception?.name })
        );
        options.onResult(verdict);
      }
      return verdict;
    },
    preview: (answer) =>
      ask("POST", `/practice/${type}/preview`, { level, seed, answers: [answer] }).then(({ preview }) => preview),
    async hints(digest) {
      const query = new URLSearchParams({ level: `${level}`, seed: `${seed}`, version: `${key.version}`, digest });
      const { hints } = await ask("GET", `/practice/${type}/hints?${query}`);
      if (counts()) savePractice((practice) => withHint(practice, key));
      options.onOpen({ isSaved, isIgnored: true, isHinted: true });
      return hints;
    },
    showMe: showInLab,
    offerProof,
    footer: () => options.footer(key, last?.correct ?? false),
  });
  container.prepend(createHelp(type, level, problem.example_topic ?? options.topic));
  mounted.focus();
  options.onOpen({ isSaved, isIgnored: !counts() && last?.next_part !== null });
}

/**
 * Load a problem into `container`, or show why that failed.
 * @param {HTMLElement} container
 * @param {Options} options
 */
export async function loadAttempt(container, options) {
  try {
    await start(container, options);
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    showFailure(container, error, () => loadAttempt(container, options));
  }
}

/**
 * Say why a problem could not be loaded.
 * @param {HTMLElement} container
 * @param {ApiError} error
 * @param {() => unknown} retry
 */
export function showFailure(container, error, retry) {
  const again = button(tc("problem", "Try again"), retry);
  container.replaceChildren(
    mount(html`<div class="solving-error"><p role="alert">${error.fullMessage}</p>${again}</div>`),
  );
}
