// Entry point of the page on which students write, test and play their own Raft. Code runs only after a press.

/** @import { Failure } from "./results.js" */

import { saveFile } from "../../page/download.js";
import { mount, render } from "../../page/html.js";
import { loadPreference, save } from "../../page/shell.js";
import { t } from "../../words/translate.js";
import { showLoading } from "../loading.js";
import { site } from "../main.js";
import { Debugger } from "./debugger.js";
import { drawCluster, drawNotes, FailureEntry, resetStages, setStage, stateOf } from "./results.js";
import { Sandbox } from "./sandbox.js";
import { byId, editor, lineIn, markLineOf } from "./source.js";

/** @typedef {"idle"|"testing"|"playing"} Activity */

const LAST_STAGE_KEY = "own-raft.stage";
const MAX_PRINTED_CHARACTERS = 20_000;

const [output, printed] = [byId("output"), byId("printed")];
const lastStage = /** @type {HTMLSelectElement} */ (byId("last-stage"));
let sandbox = startSandbox();
/** @type {Activity} */
let activity = "idle";
/**
 * The failures that the next run tries first.
 * @type {unknown[]}
 */
let earlier = [];
/**
 * The first failure of the last test. Its schedule has been shrunk, so the next test begins with it.
 * @type {Partial<Failure>|null}
 */
let last = null;
/**
 * The failures on show.
 * @type {FailureEntry[]}
 */
let entries = [];
const debug = new Debugger(() => sandbox);
/** The code that was last tested or played. */
let ran = "";
let report = "";
/** The ID of the call that opened the latest room. */
let playing = "";
/** The check that is running, and the seconds that it has taken. */
let [check, check_s] = ["", 0];

function startSandbox() {
  const started = site.python = new Sandbox(site.pythonFolder, () => {
    stop(t("Your code was stopped because it didn't respond. Is there an infinite loop?"));
  });
  showLoading(started);
  return started;
}

/**
 * Show the cluster while it plays, and the results of the last test otherwise.
 * @param {Activity} next
 * @param {string} says
 */
function setActivity(next, says) {
  activity = next;
  check = "";
  byId("status").textContent = says;
  for (const id of ["progress", "error", "printed"]) byId(id).replaceChildren();
  render(null, byId("cluster"));
  byId("stop").hidden = next === "idle";
  output.hidden = next === "playing";
  resetStages("running");
  debug.setBusy(next === "testing");
}

/**
 * End what is running. A worker that is testing reads no messages, so it is replaced.
 * @param {string} says
 */
function stop(says) {
  if (activity === "playing") debug.close();
  sandbox.stop();
  sandbox = startSandbox();
  setActivity("idle", says);
}

/** Close the live cluster, and go back to the results. The room pauses without its viewer, so Python can stay. */
function stopPlaying() {
  debug.close();
  setActivity("idle", t("Stopped."));
  entries.find(({ node }) => node.open)?.open();
}

/**
 * @param {Activity} next
 * @param {string} says
 */
function begin(next, says) {
  debug.close();
  if (activity === "testing" || sandbox.status.type === "failed") stop("");
  ran = editor.value;
  editor.pin(entries[0]?.source);
  editor.markLine(0, "");
  byId("fixed").hidden = true;
  byId("guide").removeAttribute("open");
  document.querySelector("main")?.scrollIntoView({ block: "end" });
  setActivity(next, says);
}

/** @param {Failure} failure */
function addFailure(failure) {
  const entry = new FailureEntry(failure, ran, debug, (time_us) => play({ script: failure.script, time_us }));
  output.insertBefore(entry.node, output.querySelector(".own-notes"));
  if (entries.push(entry) > 1) return;
  const { stage, title, property, rule, script } = failure;
  last = { stage, title, property, rule, script };
  entry.node.open = true;
  output.parentElement?.scrollTo(0, 0);
  markLineOf(failure.says);
}

/** @param {boolean} stops whether to stop at the first failure */
function test(stops = true) {
  begin("testing", t("Testing…"));
  output.replaceChildren();
  entries = [];
  resetStages("passed", "failed", "incomplete", "not_attempted");
  for (const id of ["report", "test-all"]) byId(id).hidden = true;
  const states = /** @type {string[]} */ ([]);
  sandbox.call({ type: "test", source: ran, stage: lastStage.value, earlier, stops, ...last && { last } }, (event) => {
    if (event.type === "check") {
      resetStages("running");
      if (stateOf(event.stage) === "waiting") setStage(event.stage, "running");
      [check, check_s] = [`${event.stage}: ${event.title}`, 0];
      byId("progress").textContent = check;
    } else if (event.type === "fixed") {
      byId("fixed").hidden = false;
    } else if (event.type === "failure") {
      // The same check can still fail with another seed.
      if (event.stage === last?.stage && event.title === last?.title) byId("fixed").hidden = true;
      earlier = event.earlier;
      setStage(event.stage, "failed");
      addFailure(event);
      if (!stops) byId("status").textContent = t("A check failed. The others are still running.");
    } else if (event.type === "stopped") {
      byId("test-all").hidden = false;
      setActivity("idle", t("Stopped at the first failure."));
    } else if (event.type === "stage") {
      states.push(event.state);
      setStage(event.stage, event.state);
      const hasEntry = output.querySelector(`[data-of="${CSS.escape(event.stage)}"]`);
      if (event.notes.length > 0 && !hasEntry) mount(drawNotes(event), output);
    } else if (event.type === "report") {
      const source = { "my_raft.py": ran, "protocol.py": /** @type {typeof editor} */ (byId("protocol")).value };
      report = JSON.stringify({ ...JSON.parse(event.text), source }, null, 1);
      byId("report").hidden = false;
      if (entries.length === 0) [earlier, last] = [[], null];
      const passed = states.filter((state) => state === "passed").length;
      setActivity("idle", t("{passed} of {count:stage|stages} passed.", { passed, count: states.length }));
    } else stop(t("The tests couldn't finish. Your code is unchanged."));
  });
}

/**
 * Show the first error of the code that plays, and mark its line. Return whether this was it.
 * @param {string} says
 */
function showError(says) {
  if (byId("error").textContent || !lineIn(says)) return false;
  byId("error").textContent = says;
  if (editor.value === ran) markLineOf(says);
  return true;
}

/**
 * Play a sandbox, or else a failure's schedule from just before a time.
 * @param {{script: string, time_us: number}} [from]
 */
function play(from) {
  begin(
    "playing",
    from
      ? t(
        "This is the failed schedule, run with your current code and paused just before it went wrong. Step forward or play.",
      )
      : t("Your code runs these servers. Click one to crash it, or drag it away."),
  );
  const source = ran;
  sandbox.forget(playing);
  playing = sandbox.call({ type: "play", source, ...from }, (event) => {
    if (activity !== "playing") return;
    if (event.type === "room") {
      const frame = drawCluster({
        seat: event,
        onFinding: showError,
        onOpen: (lab) => debug.open({ source, room: event.room }, lab),
        onMove: (playhead) => debug.follow(playhead),
      }, t("Your cluster"));
      render(frame, byId("cluster"));
    } else if (event.type === "printed") {
      printed.textContent = `${printed.textContent}${event.lines.join("\n")}\n`.slice(-MAX_PRINTED_CHARACTERS);
      printed.scrollTop = printed.scrollHeight;
    } else stop(t("The cluster couldn't be started."));
  });
}

// The schedules of a stage are one check, which can take a minute.
setInterval(() => {
  if (check && ++check_s > 2) byId("progress").textContent = t("{check}, {seconds} s", { check, seconds: check_s });
}, 1000);
editor.addEventListener("edit", () => {
  // Replacing the worker now has it ready for the next test.
  if (activity === "testing") stop(t("Stopped."));
  if (ran) byId("progress").textContent = editor.value === ran ? "" : t("The code has changed since then.");
});
byId("test").addEventListener("click", () => test());
byId("test-all").addEventListener("click", () => test(false));
byId("play").addEventListener("click", () => play());
byId("wide").addEventListener("click", () => {
  byId("wide").ariaPressed = String(document.body.toggleAttribute("data-wide"));
});
byId("stop").addEventListener("click", () => {
  if (activity === "playing") stopPlaying();
  else stop(t("Stopped."));
  byId("test").focus();
});
byId("report").addEventListener("click", () => saveFile("report.json", new Blob([report])));
addEventListener("keydown", (event) => {
  if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey)) return;
  event.preventDefault();
  event.stopPropagation();
  test();
}, { capture: true });
lastStage.addEventListener("change", () => save(LAST_STAGE_KEY, lastStage.value));
lastStage.value = loadPreference(LAST_STAGE_KEY) ?? lastStage.value;
for (const id of ["test", "play"]) byId(id).removeAttribute("disabled");
