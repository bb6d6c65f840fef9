// The dialogs that save a learner's work as one file, and that open such a file again.

/** @import { SavedScenario, SavedWork } from "../generated/saved_work.js" */
/** @import { WorkFile } from "../input/work_file.js" */
/** @import { Lab } from "./lab.js" */
/** @import { Seat } from "./session.js" */

import { onRejection } from "../api/client.js";
import { workFileName } from "../input/work_file.js";
import { at } from "../page/base.js";
import { button, iconButton } from "../page/buttons.js";
import { showDialog } from "../page/dialog.js";
import { saveFile } from "../page/download.js";
import { html, render } from "../page/html.js";
import { fetchSheet } from "../page/load_stylesheet.js";
import { shownPoints } from "../words/numbers.js";
import { t, tc } from "../words/translate.js";
import { readProgress, saveProgress } from "./progress.js";
import { packWork, refreshResults } from "./results.js";
import { addAttempts, readAttempts } from "./saved_attempts.js";
import {
  adoptTraces,
  collectTraces,
  headerOf,
  readBrowserId,
  readName,
  saveName,
  scenariosWithWork,
} from "./saved_work.js";
import { enter, NoRoom, openRoom } from "./session.js";
import { addNotes, writeNotes } from "./stored_work.js";
import { describeKeeping, markAsSaved, stateOfWork } from "./unsaved_work.js";

/**
 * Download a file with a student's work, and say what it contains.
 * @param {Pick<Lab, "notify">} lab
 * @param {SavedWork} work
 * @param {string} name
 */
function downloadWork(lab, { title, scenarios, page }, name) {
  const file = workFileName(name, title, scenarios);
  saveFile(file, new Blob([page], { type: "text/html" }));
  const values = { file, title, n: scenarios.length };
  lab.notify({ says: t("“{file}” is saved. It contains {n:scenario|scenarios} of “{title}”.", values) });
}

/**
 * @param {string} title
 * @param {() => void} close
 */
const heading = (title, close) =>
  html`<header role="none"><h2>${title}</h2>${iconButton("cross", tc("embed", "Close"), close)}</header>`;

/**
 * Draw a scenario's row: its title, its points, and a warning if a grader may refuse them.
 * @param {SavedScenario} scenario
 * @param {unknown} title
 * @param {unknown} [controls]
 */
function scenarioRow({ points, possible, is_signed }, title, controls) {
  const values = { points: shownPoints(points), possible: shownPoints(possible) };
  const warning = t("This server hasn't signed all of this work, so your instructor may not count it.");
  return html`
    <li>
      ${title}
      ${possible > 0 && html`<span class="num">${t("{points} of {possible} points", values)}</span>`}
      ${controls}
      ${!is_signed && html`<p class="muted">${warning}</p>`}
    </li>
  `;
}

/**
 * Say how the learner has done at a scenario's problem, if it has one.
 * @param {SavedScenario} scenario
 */
function problemLine({ problem }) {
  if (!problem) return null;
  const { right, answered: count, percent } = problem;
  const says = count > 0
    ? t("Problems: {right} of {count} right, which earns {percent}% of their points", { right, count, percent })
    : t("You haven't answered this scenario's problem yet. Problems usually give most of the points.");
  return html`<p class="muted">${says}</p>`;
}

/**
 * Return how many of a lesson's scenarios have earned points whose runs are no longer stored.
 * @param {string} lesson
 * @param {SavedScenario[]} judged
 */
const countLost = (lesson, judged) =>
  Object.entries(readProgress().scenarios).filter(([scenario, { points }]) =>
    scenario.startsWith(`${lesson}/`) && points > (judged.find(({ id }) => `${lesson}/${id}` === scenario)?.points ?? 0)
  ).length;

/**
 * Show what this browser has earned in a lesson, and offer it as one file.
 * @param {string} lesson
 * @param {Pick<Lab, "notify">} page
 * @param {{scenario: string, seat: Seat, pickFile: () => void}} [current] the run on the screen, if the page is the lab
 */
export async function showSaveDialog(lesson, page, current) {
  /** @type {Map<string, string[]>} */
  let traces = new Map();
  /** @type {SavedWork|null} */
  let work = null;
  /** The IDs of the scenarios that the learner has left out. */
  const omitted = new Set();
  let [name, problem, isBusy, lost] = [readName(), "", true, 0];

  const chosen = () => work?.scenarios.filter(({ id }) => !omitted.has(id)) ?? [];
  const chosenRuns = () => chosen().flatMap(({ id }) => traces.get(id) ?? []);
  const draw = () => render(content(), dialog);

  /** @param {() => Promise<void>} action */
  async function run(action) {
    [problem, isBusy] = ["", true];
    draw();
    await onRejection(action, (error) => problem = error.fullMessage);
    isBusy = false;
    draw();
  }

  /** @param {SubmitEvent} event */
  function save(event) {
    event.preventDefault();
    if (isBusy) return;
    void run(async () => {
      const isSaved = (/** @type {string} */ path) => path.startsWith(`${lesson}/`) && !omitted.has(path.split("/")[1]);
      const attempts = readAttempts(lesson).filter(({ scenario }) => isSaved(scenario));
      const packed = await packWork(chosenRuns(), {
        name,
        browser: readBrowserId(),
        attempts,
        notes: writeNotes(isSaved),
      });
      saveName(name.trim());
      dialog.close();
      markAsSaved(lesson, omitted);
      downloadWork(page, packed, name);
    });
  }

  /** @param {SavedScenario} scenario */
  function choice(scenario) {
    const toggle = () => {
      if (!omitted.delete(scenario.id)) omitted.add(scenario.id);
      draw();
    };
    const box = html`<input type="checkbox" .checked="${!omitted.has(scenario.id)}" @change="${toggle}">`;
    return scenarioRow(scenario, html`<label>${box}${scenario.title}</label>`, problemLine(scenario));
  }

  /** @param {InputEvent & {currentTarget: HTMLInputElement}} event */
  function rename({ currentTarget }) {
    name = currentTarget.value;
    draw();
  }

  function openAnother() {
    dialog.close();
    current?.pickFile();
  }

  function content() {
    const file = work && chosenRuns().length > 0 && workFileName(name, work.title, chosen());
    const status = work ? "" : isBusy ? t("Adding up your points…") : problem ? "" : t("There is nothing to save yet.");
    return html`
      <form @submit="${save}">
        ${heading(t("Save my work"), () => dialog.close())}
        ${work && html`<p>${
          t(
            "The file contains all your work on “{title}”, no matter which step is on screen, and your practice results. Each other lesson needs its own file.",
            { title: work.title },
          )
        }</p>`}
        <p class="muted" role="status" ?hidden="${!status}">${status}</p>
        ${work && html`<ul aria-label="${t("Scenarios in the file")}">${work.scenarios.map(choice)}</ul>`}
        ${work?.scenarios.some(({ points, possible }) => points < possible) &&
          html`<p><a href="${at(`/recap/${lesson}`)}">${t("See which points are missing")}</a></p>`}
        ${chosen().length > 0 && !file &&
          html`<p role="alert">${
            t("A file needs at least one run. Play a step of this lesson, and the file will include these answers.")
          }</p>`}
        ${lost > 0 &&
          html`<p role="alert">${
            t(
              "Your runs of {lost:scenario|scenarios} are no longer stored. Replay them so that the file includes their points.",
              { lost },
            )
          }</p>`}
        <label class="named">
          ${t("Your name")}
          <input class="input" autofocus required pattern=".*\\S.*" autocomplete="name" maxlength="80"
            .value="${name}" @input="${rename}">
        </label>
        <p class="muted file-name" ?hidden="${!file || !name.trim()}">${file &&
          t("Hand in “{file}” as is.", { file })}</p>
        <p class="muted">${describeKeeping()}</p>
        <p class="muted">${t(
          "If your instructor gave you an address, use that site. Work done anywhere else might not count.",
        )}</p>
        <p role="alert" ?hidden="${!problem}">${problem}</p>
        <footer role="none">
          ${button(t("Save the file"), null, { type: "submit", look: "primary", icon: "download", disabled: !file })}
          ${current && button(t("Open a file…"), openAnother, { look: "ghost" })}
        </footer>
      </form>
    `;
  }

  await fetchSheet("saved_work");
  const dialog = showDialog("saved-work", content());
  await run(async () => {
    traces = await collectTraces(lesson, current);
    const attempts = readAttempts(lesson);
    if (traces.size + attempts.length > 0) work = await packWork([...traces.values()].flat(), { attempts });
    lost = countLost(lesson, work?.scenarios ?? []);
  });
}

/**
 * Offer the work on the lesson that the lab shows.
 * @param {Lab} lab
 * @param {Seat} seat
 */
export function saveFromLab(lab, seat) {
  const { id, scenario } =
    /** @type {{id: string, scenario: {id: string}}} */ (/** @type {unknown} */ (lab.uiState.lesson));
  return showSaveDialog(id, lab, {
    scenario: `${id}/${scenario.id}`,
    seat,
    pickFile: () => lab.send({ type: "pick_file" }),
  });
}

/**
 * Add everything in a file to this browser's work.
 * @param {WorkFile} file
 * @param {SavedWork} work
 */
async function adopt({ name, traces, attempts, notes }, { lesson, scenarios }) {
  const isAllSaved = stateOfWork(lesson) !== "unsaved";
  const earlier = scenariosWithWork(lesson).map((scenario) => scenario.split("/")[1]);
  // Files without notes are from earlier versions, which put a run's best trace first.
  adoptTraces(addNotes(notes) ? traces : traces.toReversed());
  addAttempts(attempts);
  const solved = scenarios.flatMap(({ id, problem }) => problem?.right ? `${lesson}/${id}` : []);
  saveProgress((progress) => ({ ...progress, challenges: [...new Set([...progress.challenges, ...solved])] }));
  if (name) saveName(name);
  markAsSaved(lesson, new Set(isAllSaved ? [] : earlier));
  await refreshResults(lesson);
}

/**
 * Show what a file contains. Offer to add it to this browser's work, and to watch or continue each of its scenarios.
 * @param {WorkFile} file
 * @param {(says: string) => void} failed
 * @param {(says: string) => void} added
 */
export async function showWorkFile(file, failed, added) {
  const { name, traces, attempts } = file;
  await onRejection(async () => {
    const [work] = await Promise.all([packWork(traces, { attempts }), fetchSheet("saved_work")]);

    /**
     * @param {string} scenario
     * @param {string} trace
     * @param {boolean} resume
     */
    async function open(scenario, trace, resume) {
      try {
        if (resume) await adopt(file, work);
        const last = resume && readProgress().scenarios[`${work.lesson}/${scenario}`]?.seat?.room;
        const own = last && file.notes ? traces.findLast((each) => headerOf(each).room === last) : undefined;
        enter(await openRoom({ trace: own ?? trace, resume }), resume ? { lesson: work.lesson, scenario } : undefined);
      } catch (error) {
        if (!(error instanceof NoRoom)) throw error;
        render(content(error.message), dialog);
      }
    }

    async function add() {
      await adopt(file, work);
      dialog.close();
      added(t("Your work on “{title}” is back in this browser.", { title: work.title }));
    }

    /** @param {SavedScenario} scenario */
    function row(scenario) {
      const { id, title, trace, problem } = scenario;
      const options = { look: "sm", subject: title };
      const buttons = trace !== null && [
        button(tc("saved work", "Watch"), () => open(id, traces[trace], false), options),
        button(tc("saved work", "Continue"), () => open(id, traces[trace], true), options),
      ];
      const more = html`<span class="ways">${buttons}</span>${Boolean(problem?.answered) && problemLine(scenario)}`;
      return scenarioRow(scenario, html`<span>${title}</span>`, more);
    }

    const content = (problem = "") =>
      html`
        ${heading(name ? `${name}: ${work.title}` : work.title, () => dialog.close())}
        <ul>${work.scenarios.map(row)}</ul>
        <p class="muted">${t("If you continue, everything in this file is added to your work in this browser.")}</p>
        <p role="alert" ?hidden="${!problem}">${problem}</p>
        <footer role="none">${button(t("Add all to my work"), add, { look: "primary" })}</footer>
      `;
    const dialog = showDialog("saved-work", content());
  }, (error) => failed(error.fullMessage));
}
