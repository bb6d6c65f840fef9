// The dialogs that save a learner's work as one file, and that open such a file again.

/** @import { SavedScenario, SavedWork } from "../generated/saved_work.js" */
/** @import { Lab } from "./lab.js" */
/** @import { Seat } from "./session.js" */

import { ask, onRejection } from "../api/client.js";
import { workFileName } from "../input/work_file.js";
import { button, iconButton } from "../page/buttons.js";
import { showDialog } from "../page/dialog.js";
import { saveFile } from "../page/download.js";
import { html, render } from "../page/html.js";
import { fetchSheet } from "../page/load_stylesheet.js";
import { shownPoints } from "../words/numbers.js";
import { t, tc } from "../words/translate.js";
import { addAttempts, readAttempts } from "./saved_attempts.js";
import { adoptTraces, collectTraces, countLost, readBrowserId, readName, saveName } from "./saved_work.js";
import { enter, NoRoom, openRoom } from "./session.js";
import { markAsSaved } from "./unsaved_work.js";

/**
 * Send some traces to the server, which replays them and packs them into a file.
 * @param {string[]} traces
 * @param {{name?: string, browser?: string, attempts?: unknown[]}} [more] the rest of the file
 * @returns {Promise<SavedWork>}
 */
const packWork = (traces, more) => ask("POST", "/saved-work", { traces, ...more });

/**
 * Download a file with a student's work, and say what it contains.
 * @param {Pick<Lab, "notify">} lab
 * @param {SavedWork} work
 * @param {string} name
 */
function downloadWork(lab, { title, scenarios, page }, name) {
  const file = workFileName(name, title, scenarios);
  saveFile(file, new Blob([page], { type: "text/html" }));
  const total = (/** @type {"points"|"possible"} */ field) =>
    shownPoints(scenarios.reduce((sum, each) => sum + each[field], 0));
  const values = { file, n: scenarios.length, points: total("points"), possible: total("possible") };
  lab.notify({
    says: t("“{file}” is saved. It contains {n:scenario|scenarios}, with {points} of {possible} points.", values),
  });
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
 * @param {string} lesson
 * @param {SavedScenario} scenario
 */
function problemLine(lesson, { id, has_problem }) {
  const attempts = readAttempts(`${lesson}/${id}`);
  const values = { right: attempts.filter(({ correct }) => correct).length, count: attempts.length };
  const says = attempts.length > 0
    ? t("Problems: {right} of {count} right", values)
    : t("You haven't answered this scenario's problem yet. Problems usually give most of the points.");
  return has_problem && html`<p class="muted">${says}</p>`;
}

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
      const attempts = readAttempts(lesson).filter(({ scenario }) => !omitted.has(scenario.split("/")[1]));
      const runs = chosen().flatMap(({ id }) => traces.get(id) ?? []);
      const packed = await packWork(runs, { name, browser: readBrowserId(), attempts });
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
    return scenarioRow(scenario, html`<label>${box}${scenario.title}</label>`, problemLine(lesson, scenario));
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
    const file = work && chosen().length > 0 && workFileName(name, work.title, chosen());
    const status = work ? "" : isBusy ? t("Adding up your points…") : problem ? "" : t("There is nothing to save yet.");
    return html`
      <form @submit="${save}">
        ${heading(t("Save my work"), () => dialog.close())}
        <p>${t(
          "The file contains everything you've earned in this browser, no matter which step is on screen.",
        )}</p>
        <p class="muted" role="status" ?hidden="${!status}">${status}</p>
        ${work && html`<ul aria-label="${t("Scenarios in the file")}">${work.scenarios.map(choice)}</ul>`}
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
        <p class="muted">${t(
          "Your work is stored only in this browser, and Safari deletes it after a week without a visit.",
        )}</p>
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
    lost = countLost(lesson, traces);
    if (traces.size > 0) work = await packWork([...traces.values()].flat(), { attempts: readAttempts(lesson) });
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
 * Show what a file contains, and offer to watch or to continue each of its scenarios.
 * @param {{name: string, traces: string[], attempts?: unknown}} file
 * @param {(says: string) => void} failed
 */
export async function showWorkFile({ name, traces, attempts }, failed) {
  await onRejection(async () => {
    const [work] = await Promise.all([packWork(traces), fetchSheet("saved_work")]);

    /**
     * @param {SavedScenario} scenario
     * @param {boolean} resume
     */
    async function open({ id, trace }, resume) {
      try {
        const seat = await openRoom({ trace: traces[trace], resume });
        if (resume) adoptTraces(traces);
        if (resume) addAttempts(attempts);
        if (resume && name) saveName(name);
        enter(seat, resume ? { lesson: work.lesson, scenario: id } : undefined);
      } catch (error) {
        if (!(error instanceof NoRoom)) throw error;
        render(content(error.message), dialog);
      }
    }

    /** @param {SavedScenario} scenario */
    function row(scenario) {
      const options = { look: "sm", subject: scenario.title };
      const buttons = [
        button(tc("saved work", "Watch"), () => open(scenario, false), options),
        button(tc("saved work", "Continue"), () => open(scenario, true), options),
      ];
      return scenarioRow(scenario, html`<span>${scenario.title}</span>`, html`<span class="ways">${buttons}</span>`);
    }

    const content = (problem = "") =>
      html`
        ${heading(name ? `${name}: ${work.title}` : work.title, () => dialog.close())}
        <ul>${work.scenarios.map(row)}</ul>
        <p class="muted">${t("If you continue, everything in this file is added to your work in this browser.")}</p>
        <p role="alert" ?hidden="${!problem}">${problem}</p>
      `;
    const dialog = showDialog("saved-work", content());
  }, (error) => failed(error.fullMessage));
}
