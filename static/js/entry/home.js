// Script of the text pages: the theme button, and the learner's locally saved progress in lessons and practice.

import { onRejection } from "../api/client.js";
import { acceptDrops, chooseFiles } from "../input/file_choice.js";
import { openWorkFile } from "../input/work_file.js";
import { icon, mount } from "../page/html.js";
import { listenToLanguage } from "../page/language.js";
import { completion, isReadingDue, listenToProgress, readProgress, underWay } from "../room/progress.js";
import { isOutdated, refreshResults } from "../room/results.js";
import { forgetWork, keepServerCopy } from "../room/server_copy.js";
import { showWorkOffers } from "../room/work_offer.js";
import { currentTheme, rememberTheme } from "../page/shell.js";
import { listenToPractice, readPractice } from "../practice/progress.js";
import { listenToSignOut } from "../page/signed_out.js";
import { readSyllabus, showStandings } from "../practice/standings.js";
import { t } from "../words/translate.js";

/** @param {import("../room/progress.js").Taken} taken */
const describeScore = ({ met, goals, points, of }) =>
  t("{met} of {goals:goal|goals}, {points} of {of:point|points}", { met: met.length, goals, points, of });

/**
 * Say what is left to do in a scenario that was seen.
 * @param {number} skipped
 * @param {boolean} needsChallenge
 */
function describeSeen(skipped, needsChallenge) {
  if (skipped === 0) return t("Seen. Solve the problem");
  return needsChallenge
    ? t("Seen. Replay it to answer {skipped:skipped question|skipped questions}, and solve the problem", { skipped })
    : t("Seen. Replay it to answer {skipped:skipped question|skipped questions}", { skipped });
}

/** @import { Progress } from "../room/progress.js" */

/** @param {string} name */
const symbol = (name) => mount(icon(name));

/**
 * Mark a scenario in the catalogue as done, seen, in progress or not started.
 * @param {HTMLElement} item
 * @param {Progress} progress
 */
function showScenario(item, progress) {
  const [dot, says, link] = [item.querySelector(".dot"), item.querySelector(".tr-n"), item.querySelector("a")];
  if (!dot || !says || !link) return;
  const { scenario = "", challenge, minutes } = item.dataset;
  const taken = progress.scenarios[scenario];
  const { state, skipped, needsChallenge } = completion(progress, scenario, challenge !== undefined);
  const plain = item.dataset.plain ??= says.textContent ?? "";
  const lab = item.dataset.lab ??= link.href;
  item.className = state;
  item.title = state === "open" || isOutdated(scenario) ? "" : describeScore(taken);
  link.href = state === "seen" && skipped === 0 && challenge ? challenge : lab;
  dot.replaceChildren(...(state === "done" ? [symbol("check")] : []));
  if (state === "done") says.textContent = t("Done, {minutes} min", { minutes: Number(minutes) });
  else if (state === "seen") says.textContent = describeSeen(skipped, needsChallenge);
  else says.textContent = state === "now" ? t("Step {at} of {of}", { at: taken.step + 1, of: taken.steps }) : plain;
}

/** @param {Element} item */
const isCore = (item) => !item.closest(".deeper, .rounds");

/**
 * Show how much of a lesson's core path or rounds is done, and link to its recap, once any scenario has been started.
 * @param {Element} row
 */
function showCount(row) {
  const count = row.querySelector(".lr-c");
  const items = [...row.querySelectorAll("[data-scenario]")];
  row.querySelector(".lr-recap")?.toggleAttribute("hidden", !items.some((item) => item.matches(".seen, .done")));
  const core = row.matches(".rounds") ? items : items.filter(isCore);
  if (!(count instanceof HTMLElement) || core.length === 0) return;
  count.dataset.plain ??= count.textContent ?? "";
  const done = core.filter((item) => item.className === "done").length;
  const begun = items.some((item) => item.className !== "open");
  count.textContent = begun ? `${done}/${core.length}` : count.dataset.plain;
  count.title = begun ? t("{done} of {all:scenario|scenarios} done", { done, all: core.length }) : "";
}

/** Unfold "Going deeper" where the learner has begun one of its scenarios, so that no result is hidden. */
function unfoldBegun() {
  for (const fold of document.querySelectorAll(".deeper:has(.now, .seen, .done)")) fold.setAttribute("open", "");
}

/**
 * Point the main button at the reading or the scenario in progress, or else at the first unfinished scenario. The core
 * path comes first.
 * @param {Progress} progress
 * @param {HTMLElement[]} items
 */
function showBegin(progress, items) {
  const button = document.querySelector("[data-does=begin]");
  const going = underWay(progress);
  const resumed = items.find((item) => item.dataset.scenario === going);
  const unfinished = (/** @type {HTMLElement[]} */ some) =>
    some.find((one) => one.className === "open") ?? some.find((one) => one.className === "seen");
  const item = resumed ?? unfinished(items.filter(isCore)) ?? unfinished(items) ?? items[0];
  const link = item?.querySelector("a");
  if (!(button instanceof HTMLAnchorElement) || !link) return;
  const reading = items.find((one) => isReadingDue(progress, one.dataset.scenario ?? ""))?.querySelector(".tr-read");
  if (reading instanceof HTMLAnchorElement) {
    button.href = reading.href;
    return button.replaceChildren(t("Read “{title}”", { title: reading.title }), symbol("chevr"));
  }
  const title = item.querySelector("b")?.textContent ?? "";
  button.href = link.href;
  button.replaceChildren(
    resumed || item.className === "seen" ? t("Resume “{title}”", { title }) : t("Begin “{title}”", { title }),
    symbol("chevr"),
  );
}

/**
 * Point the button of a lesson in rounds at the round in progress, or else at the first that is not done.
 * @param {Element} row
 */
function showNextRound(row) {
  const [button, items] = [row.querySelector("[data-does=play]"), [...row.querySelectorAll("[data-scenario]")]];
  const item = items.find((each) => each.matches(".now")) ?? items.find((each) => !each.matches(".done"));
  if (!(button instanceof HTMLAnchorElement)) return;
  button.hidden = !item;
  if (!item) return;
  const number = items.indexOf(item) + 1;
  button.href = item.querySelector("a")?.href ?? "";
  button.replaceChildren(
    item.matches(".now") ? t("Resume round {number}", { number }) : t("Play round {number}", { number }),
    symbol("chevr"),
  );
}

function showProgress() {
  const progress = readProgress();
  const items = /** @type {HTMLElement[]} */ ([...document.querySelectorAll("[data-scenario]")]);
  for (const item of items) showScenario(item, progress);
  for (const row of document.querySelectorAll(".lesson-row")) showCount(row);
  for (const row of document.querySelectorAll(".rounds")) showNextRound(row);
  void showWorkOffers();
  // The lab in another tab changes the progress all the time.
  if (!document.hidden) {
    new Set(items.map((item) => item.dataset.scenario?.split("/")[0] ?? "")).forEach(refreshResults);
  }
  unfoldBegun();
  showBegin(progress, items);
  const { attempts } = readPractice();
  const syllabus = readSyllabus();
  if (syllabus) showStandings(attempts, syllabus);
  const forget = document.querySelector("[data-does=forget]");
  if (forget instanceof HTMLElement) {
    forget.hidden = Object.keys(progress.scenarios).length === 0 && attempts.length === 0;
  }
}

/**
 * Ask for a second click before deleting progress, because that cannot be undone.
 * @param {Element} button
 */
function listenToResetButton(button) {
  const plain = button.textContent;
  const calm = () => void (button.textContent = plain);
  button.addEventListener("blur", calm);
  button.addEventListener("click", () => {
    if (button.textContent === plain) return void (button.textContent = t("Click again to forget it"));
    calm();
    void onRejection(async () => {
      await forgetWork();
      showProgress();
      say(t("This browser has forgotten your progress."));
    }, (error) => say(error.fullMessage));
  });
}

/** @param {string} text */
function say(text) {
  const said = /** @type {HTMLElement} */ (document.getElementById("said"));
  said.textContent = text;
  said.scrollIntoView({ block: "nearest" });
}

/** @param {File[]} files */
async function openSavedFiles(files) {
  const { showWorkFile } = await import("../room/work_dialogs.js");
  for (const file of files) {
    const failed = (/** @type {string} */ says) => say(`${file.name}: ${says}`);
    const work = await openWorkFile(file, failed);
    if (work) await showWorkFile(work, failed, say);
  }
}

function listen() {
  const theme = document.querySelector("[data-does=theme]");
  if (theme instanceof HTMLElement) {
    theme.hidden = false;
    theme.addEventListener("click", () => rememberTheme(currentTheme() === "dark" ? "light" : "dark"));
  }
  const forget = document.querySelector("[data-does=forget]");
  if (forget) listenToResetButton(forget);
  const open = document.querySelector("[data-does=open]");
  open?.addEventListener("click", () => chooseFiles(".html", openSavedFiles));
  if (open) acceptDrops(t("Drop a saved file to continue your work"), openSavedFiles);
  document.addEventListener("visibilitychange", showProgress);
  listenToProgress(showProgress);
  listenToPractice(showProgress);
  listenToLanguage();
  listenToSignOut();
  // Refresh when the browser restores the page after Back.
  addEventListener("pageshow", showProgress);
}

listen();
showProgress();
void keepServerCopy().then(showProgress);
