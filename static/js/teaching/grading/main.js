// The page Grade traces. The address's fragment has the upload's ID and what counts, so a reload keeps the grades.

/** @import { UploadGrades, UploadStatus } from "../../generated/uploads.js" */
/** @import { Choices } from "./choices.js" */
/** @import { ChosenFile } from "./upload.js" */
/** @import { Limits, Progress } from "./upload_form.js" */

import { ApiError, ask, onRejection, readText } from "../../api/client.js";
import { MIB } from "../../input/file_size.js";
import { html, mount, render } from "../../page/html.js";
import { t } from "../../words/translate.js";
import { openMarking } from "../marking/marking.js";
import { byId } from "../shared/form.js";
import { watchInstructor } from "../shared/instructor.js";
import { choicesIn, queryOf } from "./choices.js";
import { gradesView } from "./grades.js";
import { forgetOldMarks, keepMarks, missingMarks } from "./kept_marks.js";
import { studentsToMark } from "./puzzle.js";
import { announce, droppedFiles, sendFiles } from "./upload.js";
import { createKeyForm, dropZone, progressBar } from "./upload_form.js";

const POLL_MS = 300;

const [teachPage, form, gradesPage] = ["teach", "upload", "grades"].map(byId);
/** @type {Limits} */
const limits = JSON.parse(form.dataset.limits ?? "");
const keyForm = createKeyForm();
const markingPage = mount(html`
  <main class="page course marking-page" hidden>
    <h1 class="vh">${t("Grades")}</h1>
  </main>
`);
gradesPage.after(markingPage);

/**
 * The work on one upload. A late response changes only its own object, which the page may no longer show.
 * @typedef {object} Grading
 * @property {string} id
 * @property {Choices} choices
 * @property {Progress} [progress]
 * @property {UploadStatus} [status]
 * @property {UploadGrades} [grades]
 * @property {boolean} [isUpdating]
 * @property {string|null} [marked] the run in the marking view, if that is open
 */

/** @type {Grading|null} */
let current = null;
/** @type {ApiError|null} */
let error = null;
let hasKey = false;
/** @type {(() => unknown)|null} */
let closeMarking = null;

function draw() {
  const trouble = html`<div class="trouble" role="alert">${
    error && html`<b>${error.message}</b>${error.advice}`
  }</div>`;
  const grading = hasKey ? current : null;
  const { status, grades, progress } = grading ?? {};
  const wasHidden = gradesPage.hidden;
  teachPage.hidden = Boolean(grades);
  drawMarking(grading);
  gradesPage.hidden = !grades || !markingPage.hidden;
  const content = !hasKey ? keyForm : progress ? progressBar(progress, discard) : dropZone(limits, grade);
  render(html`${!grades && trouble}${content}`, form);
  if (!grading || !status || !grades) return;
  const onChoice = () => attempt(grading, () => loadGrades(grading));
  const onMark = (/** @type {string} */ marked) => {
    grading.marked = marked;
    draw();
  };
  const actions = { onChoice, onDiscard: discard, onMark, onPuzzle: addPuzzle, run };
  render(gradesView({ ...grading, status, grades }, actions, trouble), gradesPage);
  if (wasHidden) gradesPage.querySelector("h1")?.focus();
}

/**
 * Open or close the marking view.
 * @param {Grading|null} grading
 */
function drawMarking(grading) {
  const puzzle = grading?.grades?.puzzle;
  const students = puzzle && typeof grading.marked === "string" ? studentsToMark(puzzle) : [];
  markingPage.hidden = students.length === 0;
  if (!grading || !puzzle || markingPage.hidden) {
    closeMarking?.();
    return void (closeMarking = null);
  }
  const path = `/uploads/${grading.id}`;
  closeMarking ??= openMarking(markingPage, {
    title: puzzle.title,
    name: puzzle.id,
    students,
    first: grading.marked ?? "",
    load: (run) => ask("GET", `${path}/marking/${run}?${queryOf(grading.choices)}`),
    async save(run, mark) {
      keepMarks(puzzle, { [run]: mark });
      grading.status = await ask("PATCH", `${path}/marks`, { marks: { [run]: mark } });
    },
    onStudent: (run) => select(Object.assign(grading, { marked: run })),
    onDone: () => attempt(Object.assign(grading, { marked: null }), () => loadGrades(grading)),
  });
}

/**
 * Run a step of a grading, and show why it has failed. Without grades to keep, that returns to the form.
 * @param {Grading} grading
 * @param {() => Promise<unknown>} step
 */
async function attempt(grading, step) {
  error = null;
  await onRejection(step, (rejection) => {
    if (grading !== current) return;
    error = rejection;
    if (rejection.code === "instructor_only") hasKey = false;
    else if (rejection.code === "unknown_upload") select(null);
    // The address stays, so that a reload continues after a lost connection.
    else if (!grading.grades) current = null;
  });
  draw();
}

/** @param {() => Promise<unknown>} step */
const run = (step) => current && attempt(current, step);

/** @param {Grading|null} grading */
function select(grading) {
  current = grading;
  const fields = grading &&
    [`upload=${grading.id}`, queryOf(grading.choices), grading.marked && `mark=${grading.marked}`];
  const fragment = grading?.id ? `#${fields?.filter(Boolean).join("&")}` : "";
  history.replaceState(null, "", location.pathname + fragment);
}

/**
 * @param {Grading} grading
 * @param {string} label
 * @param {number|null} share
 */
function showProgress(grading, label, share) {
  grading.progress = { label, share, refused: grading.status?.refused ?? [] };
  draw();
}

/** @param {ChosenFile[]|Promise<ChosenFile[]>} chosen */
function grade(chosen) {
  /** @type {Grading} */
  const grading = { id: "", choices: choicesIn(new URLSearchParams()) };
  select(grading);
  return attempt(grading, async () => {
    const showShare = (/** @type {number|null} */ share) => showProgress(grading, t("Uploading the files…"), share);
    showShare(null);
    const { status, files } = await announce(await chosen, limits.files);
    Object.assign(grading, { id: status.id, status });
    if (grading !== current) return ask("DELETE", `/uploads/${status.id}`);
    showShare(0);
    await sendFiles(status, files, limits.part, showShare);
    await ask("POST", `/uploads/${status.id}/start`, {});
    if (grading === current) select(grading);
    await follow(grading);
  });
}

/** @param {Grading} grading */
async function follow(grading) {
  while (grading === current) {
    const status = grading.status = /** @type {UploadStatus} */ (await ask("GET", `/uploads/${grading.id}`));
    const { state, done, total } = status;
    if (state === "failed") throw new ApiError("failed", status.error);
    if (total > 0) showProgress(grading, t("{done} of {total:trace|traces} replayed", { done, total }), done / total);
    else showProgress(grading, t("Looking for traces…"), null);
    if (state !== "grading") return loadGrades(grading);
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}

/** @param {Grading} grading */
async function loadGrades(grading) {
  if (grading !== current) return;
  const query = queryOf(grading.choices);
  const isLatest = () => query === queryOf(grading.choices);
  select(grading);
  grading.isUpdating = true;
  draw();
  const request = ask("GET", `/uploads/${grading.id}/grades?${query}`);
  const grades = await request.finally(() => grading.isUpdating &&= !isLatest());
  if (!isLatest()) return;
  const marks = grades.puzzle ? missingMarks(grades.puzzle) : {};
  if (Object.keys(marks).length === 0) return void (grading.grades = grades);
  await ask("PATCH", `/uploads/${grading.id}/marks`, { marks });
  await loadGrades(grading);
}

/**
 * Grade the upload again, as runs of a puzzle.
 * @param {File} file
 */
function addPuzzle(file) {
  const grading = current;
  return grading && attempt(grading, async () => {
    await ask("PUT", `/uploads/${grading.id}/puzzle`, { name: file.name, text: await readText(file, MIB) });
    grading.grades = undefined;
    await follow(grading);
  });
}

/** Delete the upload, and return to the form. */
function discard() {
  const grading = current;
  return grading && attempt(grading, async () => {
    if (grading.id) await ask("DELETE", `/uploads/${grading.id}`);
    select(null);
  });
}

/** @param {DragEvent} event */
function acceptsDrop(event) {
  if (!event.dataTransfer?.types.includes("Files") || document.querySelector("dialog")) return false;
  // Otherwise the browser would leave the page, and open the file.
  event.preventDefault();
  return hasKey && (!current || Boolean(current.grades?.needs_puzzle));
}

addEventListener("dragover", (event) => form.classList.toggle("dragged-over", acceptsDrop(event)));
addEventListener("dragleave", ({ relatedTarget }) => relatedTarget || form.classList.remove("dragged-over"));
addEventListener("drop", (event) => {
  form.classList.remove("dragged-over");
  if (!acceptsDrop(event) || !event.dataTransfer) return;
  void (current ? addPuzzle(event.dataTransfer.files[0]) : grade(droppedFiles(event.dataTransfer)));
});
forgetOldMarks();

watchInstructor((isKnown) => {
  const fields = new URLSearchParams(location.hash.slice(1));
  const id = fields.get("upload") ?? "";
  const grading = current = isKnown && /^[\w.-]+$/.test(id)
    ? { id, choices: choicesIn(fields), marked: fields.get("mark") }
    : null;
  [hasKey, error] = [isKnown, null];
  draw();
  if (grading) return void attempt(grading, () => follow(grading));
  const first = form.querySelector("input[type=password], .primary");
  if (first instanceof HTMLElement) first.focus();
});
