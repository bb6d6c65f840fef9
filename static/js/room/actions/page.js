// Actions on the page itself: selection, panels, downloads and preferences.

/** @import { FileFormat, Selection } from "../../types/view.js" */
/** @import { Lab } from "../lab.js" */

import { isProjecting, mayProject, project } from "../../page/projector.js";
import { foldLesson, isMotionReduced, remember, rememberTheme, showPanel } from "../../page/shell.js";
import { describe } from "../../raft/describe.js";
import { pickedBy, pickingOf } from "../../raft/picking.js";
import { subjectOfEvent } from "../../state/answers.js";
import { shownRun } from "../../state/other_run.js";
import { mayAnswer, openQuestion } from "../../state/view_model.js";
import { t } from "../../words/translate.js";
import { openPanel, openTab } from "./layout.js";
import { explain } from "./requests.js";

/**
 * @param {Lab} lab
 * @param {Selection|null} selection
 */
export function select(lab, selection) {
  const { uiState, playhead } = lab;
  uiState.selection = selection;
  // The answer that a preview belongs to must stay open.
  if (shownRun(lab).preview) return;
  Object.assign(uiState, { cause: null, chosenQuestion: "", followedAnswer: null });
  if (selection && uiState.isDiagnosing) showDiagnosis(lab, false);
  // Selecting a candidate also picks it as the answer to the open question.
  if (mayAnswer(uiState)) {
    uiState.pick = pickedBy(pickingOf(openQuestion(uiState, playhead.branch), uiState.pick), selection) ?? uiState.pick;
  }
  if (selection?.kind === "message") uiState.tab = "why";
  if (selection?.kind !== "event") return;
  openTab(lab, "why");
  explain(lab, subjectOfEvent(selection, lab.store.stepAt(playhead.branch, selection.position), playhead.position));
}

/**
 * Open the Why tab for the running server with the newest term, and among those for a leader or a candidate.
 * @param {Lab} lab
 */
export function askAboutNewest(lab) {
  const { servers = {} } = lab.store.stateAt(lab.playhead.branch, lab.playhead.position) ?? {};
  const isFollower = (/** @type {string} */ id) => Number(servers[id].role === "follower");
  const [id] = Object.keys(servers).filter((each) => servers[each].up)
    .sort((one, other) => servers[other].term - servers[one].term || isFollower(one) - isFollower(other));
  select(lab, id ? { kind: "server", id } : null);
  showPanel("why");
  openTab(lab, "why");
}

/**
 * Show in the Why tab why there is no progress, or stop showing it.
 * @param {Lab} lab
 * @param {boolean} on
 */
export function showDiagnosis(lab, on) {
  Object.assign(lab.uiState, { isDiagnosing: on, why: null, cause: null });
  if (!on) return;
  lab.uiState.selection = null;
  showPanel("why");
  openTab(lab, "why");
}

/**
 * @param {Lab} lab
 * @param {FileFormat} format
 */
export function download(lab, format) {
  const link = document.createElement("a");
  const { href, name } = lab.source.file(format, shownRun(lab));
  link.href = href;
  link.download = name;
  document.body.append(link);
  link.click();
  link.remove();
  if (format === "offline") lab.notify({ says: t("Preparing the page. The download starts when it's ready.") });
  if (format === "script" && lab.source.pageActions) {
    const action = { says: t("Copy it too"), does: () => void lab.source.pageActions?.copyScript(lab) };
    lab.notify({ says: t("The script is being downloaded."), action });
  }
}

/**
 * Replace the lesson panel with a side panel, or restore it for null.
 * @param {Lab} lab
 * @param {import("../../types/view.js").Side|null} side
 */
export function openSide(lab, side) {
  lab.uiState.side = side;
  if (side === null) return;
  showPanel("lesson");
  foldLesson(false);
}

/**
 * Switch the stage's view. Only the space-time view can compare branches, so the ring shows the State tab instead.
 * @param {Lab} lab
 * @param {"ring"|"spacetime"|"other"} view
 */
export function showView(lab, view) {
  const { uiState } = lab;
  openPanel(lab, "stage");
  uiState.view = view !== "other" ? view : uiState.view === "ring" ? "spacetime" : "ring";
  if (uiState.view === "ring" && uiState.tab === "compare") uiState.tab = "state";
}

/** @param {Lab} lab */
export function changeTheme(lab) {
  lab.uiState.theme = lab.uiState.theme === "dark" ? "light" : "dark";
  rememberTheme(lab.uiState.theme);
}

/** @param {Lab} lab */
export function describeCluster(lab) {
  const state = lab.store.stateAt(lab.playhead.branch, lab.playhead.position);
  if (state) lab.notify({ says: describe(state), stays: true });
}

/** @param {Lab} lab */
export function changeProjector(lab) {
  if (!lab.uiState.projector && !mayProject()) {
    return lab.notify({ says: t("Projector mode needs a wider window.") });
  }
  project(!lab.uiState.projector);
  lab.uiState.projector = isProjecting();
}

/**
 * @param {Lab} lab
 * @param {boolean} calm
 */
export function changeMotion(lab, calm) {
  remember("motion", calm ? "reduce" : null);
  lab.uiState.calm = isMotionReduced();
}

/**
 * Show the cluster as one server sees it, or everything for null.
 * @param {Lab} lab
 * @param {string|null} server
 */
export function showViewpoint({ uiState }, server) {
  uiState.viewpoint = server;
  if (server) Object.assign(uiState, { view: "ring", selection: null, hover: null });
}

/**
 * Take the harm up to the playhead out of the headline.
 * @param {Lab} lab
 */
export function dismissHarm({ uiState, store, playhead: { branch, position } }) {
  uiState.dismissed = store.stepsOf(branch).findLast((step) => step.position <= position);
}
