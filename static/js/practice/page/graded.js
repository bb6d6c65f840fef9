// Entry point of the page of an assignment's graded problems. It lists the exercises, or shows the problem that the URL names.

import { ApiError, ask as askServer } from "../../api/client.js";
import { watchDates } from "../../api/dates.js";
import { setTimeZone, shownDeadline } from "../../words/dates.js";
import { at } from "../../page/base.js";
import { html, icon, mount, render } from "../../page/html.js";
import { button, linkButton } from "../../page/buttons.js";
import { setClock } from "../../page/server_clock.js";
import { t, tc } from "../../words/translate.js";
import { createHelp } from "./example.js";
import { achievement, nextLink } from "./footer.js";
import { createDeadline } from "../deadline.js";
import { describePoints, describeRule, drawExercise, drawTries, problemUrl } from "../exercises.js";
import { mountProblem } from "../problem.js";
import { offerProof } from "../proof.js";
import { showInLab } from "../show_me.js";

/** @import { ExerciseProgress, ProblemSetProgress } from "../../generated/problems.js" */
/** @import { Answer } from "../types.js" */

/** @type {Record<string, [string, string]>} */
const IDENTITY_ERRORS = {
  not_a_student: [
    t("This browser doesn't know who you are"),
    t("Open your personal link or the link your instructor gave you."),
  ],
  not_identified: [
    t("This browser doesn't know who you are"),
    t("Open your personal link or the link your instructor gave you."),
  ],
};

const root = /** @type {HTMLElement} */ (document.getElementById("graded"));
const back = /** @type {HTMLAnchorElement} */ (document.getElementById("back"));
const placeholder = [...root.children];
const page = location.pathname;

/**
 * The progress that was fetched last, for its dates.
 * @type {ProblemSetProgress|undefined}
 */
let latest;
/** @type {ReturnType<typeof mountProblem>|undefined} */
let problem;
/**
 * Draw the points again, without touching an answer that is under way.
 * @type {(set: ProblemSetProgress) => void}
 */
let redraw = () => {};
const deadline = createDeadline(() => latest);

/**
 * @param {"GET"|"POST"} method
 * @param {string} path
 * @param {Record<string, unknown>} [body]
 */
const ask = (method, path, body) => askServer(method, root.dataset.api + path, body, IDENTITY_ERRORS);

/**
 * @param {ProblemSetProgress} set
 * @param {ExerciseProgress} exercise
 */
const titleOf = (set, exercise) =>
  set.quiz
    ? t("Problem {number}: {title}", { number: set.exercises.indexOf(exercise) + 1, title: exercise.title })
    : t("{title} (level {level})", { title: exercise.title, level: exercise.level });

/**
 * Return the URL of the list that the student came from. Homework lists its exercises with its scenarios.
 * @param {ProblemSetProgress} set
 */
const overviewOf = (set) => Object.keys(set.scenarios).length > 0 ? at(set.home) : page;

/**
 * Render the page in place of the server's placeholder.
 * @param {unknown} content
 */
function show(content) {
  for (const node of placeholder) node.remove();
  render(content, root);
}

/**
 * Return the notice that an assignment has closed, or false while it is open.
 * @param {ProblemSetProgress} set
 * @param {string} [unanswered] the title of the problem that the student was working on
 */
function closedNotice({ open, closes }, unanswered) {
  const sentences = [
    closes !== null && t("It closed {date}.", { date: shownDeadline(closes) }),
    unanswered && t("You didn't submit an answer to “{title}”.", { title: unanswered }),
    t("You can review your answers."),
  ];
  const text = html`<b>${t("This assignment is closed.")}</b><span>${sentences.filter(Boolean).join(" ")}</span>`;
  return !open && html`<p class="deadline closed" tabindex="-1">${icon("lock")}${text}</p>`;
}

/**
 * @param {ProblemSetProgress} set
 * @param {string} [unanswered]
 */
function showList(set, unanswered) {
  const { title, open, quiz, exercises } = set;
  const isHeld = quiz && open;
  const standing = isHeld
    ? t("{done} of {all:problem|problems} answered.", {
      done: exercises.flatMap((each) => each.results).length,
      all: exercises.length,
    })
    : `${describePoints(set)}.`;
  const rule = exercises.some((each) => each.window > 0)
    ? t("Each answer is saved right away. Wrong answers don't cost points, so keep trying until you master each level.")
    : t("Each answer is saved right away, and your first answer to each problem counts.");
  const facts = [
    standing,
    open && t("Your problems are different from everyone else's."),
    open && rule,
    isHeld && t("You'll see the results when the quiz closes."),
  ];
  document.title = `${title} | Orbital Raft`;
  redraw = (current) => showList(current, unanswered);
  const rows = exercises.map((each) => html`<li>${drawExercise(page, each, titleOf(set, each))}</li>`);
  show(html`
    <header class="solving-head">
      <h1>${title}</h1>
    </header>
    ${closedNotice(set, unanswered) || deadline.node}
    <p class="graded-facts">${facts.filter(Boolean).join(" ")}</p>
    <ol class="graded-list">${rows}</ol>
  `);
}

/**
 * Return the link to what follows a finished problem.
 * @param {ProblemSetProgress} set
 * @param {ExerciseProgress} exercise
 */
function onward(set, exercise) {
  if (exercise.next !== null) return nextLink(problemUrl(page, exercise), t("Next problem"));
  const index = set.exercises.indexOf(exercise);
  const others = [...set.exercises.slice(index + 1), ...set.exercises.slice(0, index)];
  const following = others.find(({ next, scenario }) => next !== null && scenario === exercise.scenario);
  if (following) {
    return nextLink(
      problemUrl(page, following),
      set.quiz ? t("Next problem") : t("Next: {title}", { title: titleOf(set, following) }),
    );
  }
  const scenarios = Object.keys(set.scenarios);
  const scenario = set.open ? scenarios.at(scenarios.indexOf(exercise.scenario) + 1) : undefined;
  return scenario
    ? nextLink(at(set.scenarios[scenario]), t("Next scenario"))
    : nextLink(overviewOf(set), t("Back to the overview"));
}

/**
 * @param {ProblemSetProgress} set
 * @param {string} id
 * @param {number} number
 */
async function showProblem(set, id, number) {
  const path = `/${encodeURIComponent(id)}/${number}`;
  const { part, results, sent } = await ask("GET", path);
  const exercise = () => /** @type {ExerciseProgress} */ (set.exercises.find((each) => each.id === id));
  const isHeld = set.quiz && set.open;
  const title = titleOf(set, exercise());
  const container = mount(html`<div id="problem"></div>`);

  function draw() {
    const says = [
      describeRule(exercise()),
      isHeld && t("You'll see the results when the quiz closes."),
      describePoints(exercise()),
    ].filter(Boolean).join(" ");
    show(html`
      <header class="solving-head">
        <div>
          <p class="eyebrow">${set.title}</p>
          <h1>${title}</h1>
        </div>
      </header>
      ${closedNotice(set) || deadline.node}
      <div class="solving-level"><p>${says}</p>${drawTries(page, exercise(), number)}</div>
      ${container}
      <div class="problem-actions">${isHeld && exercise().next === null && onward(set, exercise())}</div>
      <footer class="solving-foot">
        ${linkButton(t("All problems in this assignment"), overviewOf(set), { look: "ghost", icon: "chevl" })}
      </footer>
    `);
  }

  function footer() {
    const { next, is_complete, tries } = exercise();
    const over = t("There are no more problems of this type. You keep the points you earned.");
    const ending = is_complete
      ? achievement(t("You've completed this type of problem."))
      : html`<p class="graded-over">${over}</p>`;
    return html`${next === null && set.open && tries > 1 && ending}${onward(set, exercise())}`;
  }

  /** @param {Answer[]} answers */
  async function submit(answers) {
    const { verdict, progress } = await ask("POST", `${path}/answers`, { answers }).catch((error) => {
      if (error.code === "assignment_closed") checkDates();
      throw error;
    });
    set = progress;
    // The assignment may have closed, and the page changed, while the answer was being judged.
    if (container.isConnected) draw();
    else await start();
    return verdict;
  }

  document.title = `${title} | ${set.title} | Orbital Raft`;
  redraw = (current) => {
    set = current;
    draw();
  };
  draw();
  problem = mountProblem(container, part, {
    results,
    sent,
    draftName: `draft.${root.dataset.api}${path}`,
    submitLabel: t("Submit my answer"),
    submit: set.open ? submit : undefined,
    preview: (answer) => ask("POST", `${path}/preview`, answer).then(({ preview }) => preview),
    showMe: (demonstration) => showInLab(demonstration, back.href),
    offerProof,
    footer,
  });
  problem.focus();
  // Only a problem that is still unanswered says what type it is.
  if (!set.quiz && part.type) container.prepend(createHelp(part.type, part.level, part.example_topic));
}

async function fetchProgress() {
  /** @type {ProblemSetProgress} */
  const set = await ask("GET", "");
  setClock(set.now_ms);
  setTimeZone(set.time_zone);
  latest = set;
  deadline.draw();
  return set;
}

/** Fetch the dates and points again, and load the page again if the assignment has closed or reopened. */
async function checkDates() {
  const wasOpen = latest?.open;
  // A lost connection must not take the problem off the page.
  const set = await fetchProgress().catch((error) => error.code === "unreachable" ? latest : undefined);
  if (set && set.open === wasOpen) return redraw(set);
  await start();
  /** @type {HTMLElement|null} */ (root.querySelector(".deadline.closed"))?.focus();
}

async function start() {
  try {
    const set = await fetchProgress();
    problem?.destroy();
    back.href = at(set.home);
    const query = new URLSearchParams(location.search);
    const exercise = set.exercises.find(({ id }) => id === query.get("exercise"));
    const number = Number.parseInt(query.get("number") ?? "") || (exercise?.next ?? exercise?.results.length);
    if (!exercise || !number) return showList(set);
    if (!set.open && number > exercise.results.length) return showList(set, titleOf(set, exercise));
    // A reload must return to this problem, even after it is answered.
    history.replaceState(null, "", problemUrl(page, exercise, number));
    await showProblem(set, exercise.id, number);
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    latest = undefined;
    show(html`
      <div class="solving-error">
        <h1 role="alert">${error.message}</h1>
        ${error.advice && html`<p>${error.advice}</p>`}
        ${button(tc("problem", "Try again"), start)}
      </div>
    `);
  }
}

// A page from the browser's cache may show a problem that was answered since.
addEventListener("pageshow", ({ persisted }) => void (persisted && start()));
document.addEventListener("visibilitychange", () => void (!document.hidden && checkDates()));
await start();
watchDates(String(root.dataset.api).replace(/\/problems$/, ""), () => latest, checkDates);
