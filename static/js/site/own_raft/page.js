// Entry point of the page on which students write, test and play their own Raft. Code runs only after a press.

import { at } from "../../page/base.js";
import { setHidden, setText } from "../../page/elements.js";
import { t } from "../../words/translate.js";
import { showLoading } from "../loading.js";
import { saveFile, site } from "../main.js";
import { drawCluster, drawFailure, drawNotes, resetStages, setStage, stateOf } from "./results.js";
import { Sandbox } from "./sandbox.js";
import { byId, editor, markLineOf } from "./source.js";

/** @typedef {"idle"|"testing"|"playing"} Activity */

const output = byId("output");
const lastStage = /** @type {HTMLSelectElement} */ (byId("last-stage"));
let sandbox = startSandbox();
/** @type {Activity} */
let activity = "idle";
/** The failures that the next run tries first. @type {unknown[]} */
let earlier = [];
/** The code that the results on the page belong to. */
let tested = "";
let report = "";

function startSandbox() {
  const started = site.python = new Sandbox(site.pythonFolder, () => {
    stop(t("Your code was stopped, because it did not answer. Is there an endless loop?"));
  });
  showLoading(started);
  return started;
}

/** @param {Activity} next @param {string} says */
function setActivity(next, says) {
  activity = document.body.dataset.activity = next;
  setText(byId("status"), says);
  setText(byId("progress"), "");
  setHidden(byId("stop"), next === "idle");
  resetStages("running");
}

/** End what is running. A worker that is testing reads no messages, so it is replaced. @param {string} says */
function stop(says) {
  if (activity === "playing") output.replaceChildren();
  sandbox.stop();
  sandbox = startSandbox();
  setActivity("idle", says);
}

/** @param {Activity} next @param {string} says */
function begin(next, says) {
  if (activity === "testing" || sandbox.status.type === "failed") stop("");
  tested = editor.value;
  editor.markLine(0, "");
  output.replaceChildren();
  byId("guide").removeAttribute("open");
  setActivity(next, says);
}

function test() {
  begin("testing", t("Testing…"));
  resetStages("passed", "failed", "not_attempted");
  setHidden(byId("report"), true);
  const states = /** @type {string[]} */ ([]);
  sandbox.call({ type: "test", source: tested, stage: lastStage.value, earlier }, (event) => {
    if (event.type === "check") {
      resetStages("running");
      if (stateOf(event.stage) === "waiting") setStage(event.stage, "running");
      setText(byId("progress"), `${event.stage}: ${event.title}`);
    } else if (event.type === "failure") {
      const isFirst = !output.querySelector(".own-failure");
      earlier = event.earlier;
      setStage(event.stage, "failed");
      output.insertBefore(drawFailure(event, isFirst), output.querySelector(".own-notes"));
      if (isFirst) setText(byId("status"), t("A check failed. The others are still running."));
      if (isFirst) markLineOf(event.says);
    } else if (event.type === "stage") {
      states.push(event.state);
      setStage(event.stage, event.state);
      if (event.state !== "failed" && event.notes.length) output.append(drawNotes(event.stage, event.notes));
    } else if (event.type === "report") {
      report = event.text;
      setHidden(byId("report"), false);
      const passed = states.filter((state) => state === "passed").length;
      setActivity("idle", t("{passed} of {count:stage|stages} passed.", { passed, count: states.length }));
    } else stop(t("The tests could not finish. Your code is unchanged."));
  });
}

async function play() {
  begin("playing", t("Your code runs these servers. Click one to crash it, or drag it away."));
  const body = JSON.stringify({ source: tested });
  const response = await fetch(at("/api/own-raft/rooms"), { method: "POST", body }).catch(() => null);
  const seat = response?.ok ? await response.json() : null;
  if (activity !== "playing") return;
  if (!seat) return stop(t("The cluster could not be started."));
  const onFinding = (/** @type {string} */ says) => editor.value === tested && markLineOf(says);
  output.replaceChildren(drawCluster({ seat, onFinding }, t("Your cluster")));
}

editor.addEventListener("edit", () => {
  // Replacing the worker now has it ready for the next test.
  if (activity === "testing") stop(t("The tests were stopped, because the code has changed."));
  else if (tested) setText(byId("progress"), editor.value === tested ? "" : t("The code has changed since."));
});
byId("test").addEventListener("click", test);
byId("play").addEventListener("click", play);
byId("stop").addEventListener("click", () => {
  stop(t("Stopped."));
  byId("test").focus();
});
byId("report").addEventListener("click", () => saveFile("report.json", new Blob([report])));
addEventListener("keydown", (event) => {
  if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey)) return;
  event.preventDefault();
  event.stopPropagation();
  test();
}, { capture: true });
for (const id of ["test", "play"]) byId(id).removeAttribute("disabled");
