// Entry point of the self-test: one problem of each level of the core set, and then what to revise. It lasts as long as the tab.

import { html, icon, mount, render } from "../../page/html.js";
import { button, linkButton } from "../../page/buttons.js";
import { ApiError, ask } from "../../api/client.js";
import { t } from "../../words/translate.js";
import { mountProblem } from "../problem.js";
import { offerProof } from "../proof.js";
import { showInLab } from "../show_me.js";
import { describeChoice, drawResults, problemUrl, readSyllabus } from "../standings.js";
import { readFromTab, saveInTab } from "../../page/tab_storage.js";
import { ruleUrl } from "../verdict.js";
import { restoreResults, showFailure } from "./attempt.js";

/**
 * @import { Choice, Syllabus } from "../mastery.js"
 * @import { Answer, Verdict } from "../types.js"
 * @typedef {Choice & {seed?: number, answers?: Answer[],
 *   result?: Pick<Verdict, "correct"|"misconception"|"scenario">}} Item
 * @typedef {{items: Item[], position: number}} Test
 */

const STORAGE = "self-test";
const byId = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));
const [container, skip] = [byId("problem"), byId("skip")];
const syllabus = /** @type {Syllabus} */ (readSyllabus());

/** @returns {Test} */
function createTest() {
  const shuffled = (syllabus.core ?? []).map(({ type, level }) => ({ item: { type, level }, place: Math.random() }));
  return { items: shuffled.toSorted((a, b) => a.place - b.place).map(({ item }) => item), position: 0 };
}

const saved = readFromTab(STORAGE);
/** @type {Test} */
let test = Array.isArray(saved?.items) && Number.isInteger(saved.position) ? saved : createTest();
/** @type {ReturnType<typeof mountProblem>|undefined} */
let mounted;

/** Save the test, and show its results so far. */
function update() {
  saveInTab(STORAGE, test);
  const recent = test.items.flatMap(({ result }, index) =>
    result || index < test.position ? [Boolean(result?.correct)] : []
  );
  render(drawResults({ recent, window: test.items.length }), byId("standing"));
  skip.hidden = recent.length > test.position || test.position >= test.items.length;
}

/** @param {Test} next */
function goTo(next) {
  test = next;
  void show();
}

const advance = () => goTo({ ...test, position: test.position + 1 });

/** @param {Item} item */
async function showProblem(item) {
  const { type, level } = item;
  const problem = await ask(
    "GET",
    `/practice/${type}?level=${level}${item.seed === undefined ? "" : `&seed=${item.seed}`}`,
  );
  const seed = item.seed = problem.seed;
  const judge = (/** @type {Answer[]} */ answers) => ask("POST", `/practice/${type}/answers`, { level, seed, answers });
  const label = test.position + 1 < test.items.length ? t("Next problem") : t("Show what to review");
  mounted = mountProblem(container, problem, {
    results: await restoreResults(item.answers, problem, judge),
    async submit(answers) {
      /** @type {Verdict} */
      const verdict = await judge(answers);
      const { correct, misconception, scenario } = verdict;
      item.answers = answers;
      if (!verdict.next_part) item.result = { correct, misconception, scenario };
      update();
      return verdict;
    },
    showMe: showInLab,
    offerProof,
    footer: () => button([label, icon("chevr")], advance, { look: "primary", "data-does": "next" }),
  });
  const title = t("Problem {number}: {title}", { number: test.position + 1, title: problem.title });
  container.prepend(mount(html`<h2 class="test-title">${title}</h2>`));
  mounted.focus();
}

/**
 * Draw a level to revise, with the mistake and the rule behind it.
 * @param {Item} item
 */
function drawRevision({ type, level, result }) {
  const says = !result ? t("You skipped this problem.") : result.misconception?.feedback;
  const scenario = result?.scenario;
  const rule = scenario &&
    html`<a href="${ruleUrl(scenario)}">${t("Review the rule in “{title}”", { title: scenario.title })}</a>`;
  const title = describeChoice(syllabus, { type, level });
  const href = problemUrl({ type, level, misconception: result?.misconception?.name });
  const link = linkButton(t("Practice"), href, { "aria-label": t("Practice {choice}", { choice: title }) });
  return html`<li><div><h3>${title}</h3><p>${says}${" "}${rule}</p></div>${link}</li>`;
}

function showSummary() {
  const missed = test.items.filter(({ result }) => !result?.correct);
  const total = test.items.length;
  const score = t("You solved {count} of {total} problems.", { count: total - missed.length, total });
  const advice = missed.length ? t("Review these:") : t("There's nothing to review.");
  container.replaceChildren(mount(html`
    <div class="test-summary">
      <h2 class="test-title" tabindex="-1">${score}${" "}${advice}</h2>
      ${missed.length > 0 && html`<ul class="types card">${missed.map(drawRevision)}</ul>`}
      ${button(t("Start a new self-test"), () => goTo(createTest()))}
    </div>
  `));
  container.querySelector("h2")?.focus();
}

async function show() {
  mounted?.destroy();
  update();
  if (test.position >= test.items.length) return showSummary();
  // A second click must not skip a problem that has not arrived yet.
  skip.hidden = true;
  container.replaceChildren(mount(html`<p class="muted">${t("Loading…")}</p>`));
  try {
    await showProblem(test.items[test.position]);
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    showFailure(container, error, show);
  }
  update();
}

skip.textContent = t("Skip this problem");
skip.addEventListener("click", advance);
await show();
