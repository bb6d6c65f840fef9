// Entry point of the lab for a live room.

/** @import { Lab, Listeners, Source } from "../room/lab.js" */
/** @import { Seat } from "../room/session.js" */

import { createExampleKeeper } from "../room/examples.js";
import { createExamplesMenu } from "../lab/examples_menu.js";
import { listenToDrops, pickFile } from "../input/files.js";
import { pauseWhileHidden } from "../room/hidden_tab.js";
import { createChallengeJudge } from "../lab/challenge.js";
import { createNearMissFinder } from "../lab/near_miss.js";
import { createWorkSaver } from "../lab/save_work.js";
import { landmark, openLab } from "../lab/main.js";
import { findAssigned } from "../page/assigned.js";
import {
  beginAnew,
  downloadUrl,
  fetchRules,
  NoRoom,
  reloadOnRoomChange,
  seatIn,
  socketUrl,
  takeSeat,
} from "../room/session.js";
import { at, staticSite } from "../page/base.js";
import { listenToLanguage } from "../page/language.js";
import { listenToSignOut } from "../page/signed_out.js";
import { offerLanguage } from "../room/reopening.js";
import { keepServerCopy } from "../room/server_copy.js";
import { setRulesLoader } from "../raft/rulebook.js";
import { copyLink, copyScript, embed, open, openChallenge, openLog } from "../room/sharing.js";
import { fetchTrials } from "../room/election_trials.js";
import { setTrialsLoader } from "../views/pictures/election_times.js";
import { Socket } from "../room/socket.js";
import { t } from "../words/translate.js";
import { createStartLogs } from "../views/start_logs/start_logs.js";
import { scenarioOf } from "../views/lesson/scenario.js";
import { createLazyView } from "../views/lazy.js";
import { showFailure, showNoRoom } from "../views/no_room.js";

/**
 * Watch the files of a lesson that is being edited.
 * @param {import("../generated/frames.js").Lesson|null} lesson
 */
async function watchLesson(lesson) {
  const { createAuthoring } = await import("../views/lesson/authoring.js");
  createAuthoring(landmark("lesson")).watch(lesson);
}

const loadWorkDialogs = () => import("../room/work_dialogs.js");

/**
 * Offer the work on a lesson or a puzzle as a file.
 * @param {Lab} lab
 * @param {Seat} seat
 */
const saveWork = async (lab, seat) =>
  lab.uiState.puzzle
    ? await (await import("../room/actions/puzzle.js")).savePuzzleWork(lab, seat)
    : await (await loadWorkDialogs()).saveFromLab(lab, seat);

/** @type {import("../lab/puzzle/make.js").PuzzleUse[]} */
const PUZZLE_USES = [
  {
    says: t("Assign in a course…"),
    does: async (text) => await (await import("../teaching/courses/assign_puzzle.js")).assignPuzzle(text),
  },
  {
    says: t("Pose in a lecture…"),
    does: async (text) => await (await import("../teaching/lectures/pose_puzzle.js")).posePuzzle(text),
  },
];

/**
 * Create a view that loads the panel of a puzzle once the room has one.
 * @param {() => Lab} getLab
 * @param {Seat} seat
 * @returns {import("../types/view.js").View}
 */
function createPuzzleView(getLab, seat) {
  const panel = createLazyView(async () =>
    await (await import("../lab/puzzle/panel.js")).createPuzzlePanel(landmark("lesson"), getLab(), seat)
  );
  return { update: (vm) => void ((vm.puzzle || vm.isSolution) && !vm.lesson && vm.state && panel.update(vm)) };
}

/** The step that the address has asked for. The lesson removes it from there. */
const requestedStep = new URLSearchParams(location.search).get("step");

/**
 * Say that work does not count, if this is the public copy of a scenario of the student's homework.
 * @param {import("../generated/frames.js").Lesson|null} lesson
 */
async function warnIfAssigned(lesson) {
  const assigned = findAssigned(lesson?.id ?? null, scenarioOf(lesson)?.id ?? null, requestedStep);
  if (assigned) await (await import("../teaching/homework/working.js")).showNotCounted(assigned);
}

/**
 * @typedef {import("../teaching/lectures/student/attending.js").Attending|
 *   import("../teaching/homework/working.js").Working|import("../teaching/homework/puzzle.js").PuzzleHomework} Attending
 */

/**
 * Load the user's class or homework if the URL names one. Its scripts are loaded on demand.
 * @returns {Promise<Attending|null>}
 */
async function attend() {
  const fields = new URLSearchParams(location.search);
  const [id, homework] = [fields.get("class"), fields.get("homework")];
  if (id !== null) return await (await import("../teaching/lectures/student/attending.js")).attendLecture(id, fields);
  if (homework !== null) return await (await import("../teaching/homework/working.js")).workAt(homework, fields);
  if (fields.has("assignment")) return await (await import("../teaching/homework/puzzle.js")).solveAt(fields);
  return null;
}

/**
 * Load the panel for Show me if the URL has a demonstration's first position, and open the room there.
 * @param {Seat} seat
 */
async function loadDemonstration(seat) {
  const start = new URLSearchParams(location.search).get("demonstration") ?? "";
  if (!/^\d{1,9}$/.test(start)) return null;
  seat.at = Number(start);
  return await (await import("../practice/show_me.js")).createDemonstration(landmark("lesson"), seat.room, seat.at);
}

/** Return the seat for watching a student's run in a lecture, if the URL names one. */
async function loadWatchedSeat() {
  const wanted = new URLSearchParams(location.search).get("watch");
  return wanted ? await (await import("../teaching/lectures/watching.js")).seatToWatch(wanted) : null;
}

/** Return the request for the home page's example, if the URL asks for it. */
async function loadFirstExample() {
  if (!new URLSearchParams(location.search).has("example")) return;
  return { script: (await import("../lab/first_example.js")).firstExample() };
}

/** Open the room and the panel for a chapter's figure, if the URL names one. */
async function loadFigure() {
  const fields = new URLSearchParams(location.search);
  const [chapter, id] = [fields.get("chapter"), fields.get("figure")];
  return chapter && id ? await (await import("../framed/figure_in_lab.js")).openFigure(chapter, id) : null;
}

/** @type {import("../views/start_logs/editor.js").Watch} */
async function watchRun(title, { says, run, story }, failed) {
  const { showInLab } = await import("../practice/show_me.js");
  try {
    await showInLab({ title, caption: says, script: run, start: 0, tab: null, terms: story }, at("/"));
  } catch (error) {
    if (!(error instanceof NoRoom)) throw error;
    failed(error.message);
  }
}

/**
 * @param {Seat} seat
 * @param {Attending|null} attending
 * @returns {(lab: Lab, listeners: Listeners) => Source}
 */
const roomOf = (seat, attending) => (lab, listeners) => {
  // In a class, the server saves progress. A preview in the editor has none to save.
  const keep = attending || document.body.dataset.inEditor ? () => {} : createWorkSaver(lab, seat);
  if (attending) listeners = attending.between(listeners);
  const frame = (/** @type {import("../generated/frames.js").ServerFrame} */ frame) => {
    listeners.frame(frame);
    keep(frame);
    if (frame.type !== "welcome") return;
    if (document.body.dataset.authoring) watchLesson(frame.lesson);
    // Reopening the run in another language would create a room outside the class.
    if (!attending) offerLanguage(lab, seat, frame);
    if (!attending) void warnIfAssigned(frame.lesson);
  };
  const socket = new Socket(() => socketUrl(seat, lab.resumeFrom, lab.uiState.life), { ...listeners, frame });
  return {
    connect: () => socket.connect(),
    retry: () => socket.retry(),
    send: (frame) => socket.send(frame),
    file: (format, run) => ({ href: downloadUrl(seat, format, run), name: "" }),
    begins: seat.at ?? null,
    pageActions: {
      copyScript,
      copyLink,
      embed,
      savePicture: async (lab, stateFrom) =>
        await (await import("../framed/save_picture.js")).showPictureDialog(lab, stateFrom),
      pickFile,
      open,
      openLog,
      openChallenge,
      saveWork: attending?.saveWork ?? ((lab) => saveWork(lab, seat)),
      openWork: async (file, failed) =>
        await (await loadWorkDialogs()).showWorkFile(file, failed, (says) => lab.notify({ says })),
      playHarm: async (lab, variant) => await (await import("../practice/show_me.js")).showHarm(lab, variant),
      addToLecture: async (lab) => await (await import("../teaching/lectures/add_example.js")).addToLecture(lab),
      makePuzzle: async (lab) =>
        await (await import("../lab/puzzle/make.js")).showPuzzleDialog(lab, staticSite() ? [] : PUZZLE_USES),
      beginAnew: attending?.beginAnew ?? beginAnew,
    },
  };
};

async function start() {
  // The editor opens the rooms for its frame.
  if (document.body.dataset.inEditor && frameElement && !seatIn(location.hash)) {
    return void frameElement.dispatchEvent(new Event("restart"));
  }
  listenToLanguage();
  listenToSignOut();
  setRulesLoader(fetchRules);
  setTrialsLoader(fetchTrials);
  try {
    const [attending] = await Promise.all([attend(), keepServerCopy()]);
    const figure = attending ? null : await loadFigure();
    const watched = await loadWatchedSeat();
    /** @type {Seat} */
    const seat = attending?.seat ?? figure?.seat ?? watched ?? await takeSeat(await loadFirstExample());
    const demonstration = figure?.panel ?? await loadDemonstration(seat);
    const startLogs = demonstration || attending
      ? null
      : createStartLogs(landmark("logs"), (action) => lab.send(action), watchRun);
    const judges = demonstration ? [] : [createChallengeJudge(() => lab), createNearMissFinder(() => lab)];
    const examples = demonstration || attending || watched || document.body.dataset.inEditor
      ? []
      : [createExampleKeeper(() => lab, seat), createExamplesMenu(landmark("top"), (action) => lab.send(action))];
    const views = attending?.views ??
      [demonstration, startLogs, ...judges, ...examples].filter((view) => view !== null);
    /** @type {Lab} */
    const lab = openLab(
      roomOf(seat, attending),
      null,
      demonstration ? views : [...views, createPuzzleView(() => lab, seat)],
    );
    startLogs?.mount();
    demonstration?.begin(lab);
    attending?.begin(lab);
    listenToDrops(lab.send);
    pauseWhileHidden(lab);
    // A class URL contains no room ID.
    if (!attending && !watched) reloadOnRoomChange(seat);
    if (seat.resumed) {
      lab.notify({ says: t("You're back where you left off."), action: { says: t("Start over"), does: beginAnew } });
    }
    if (seat.anew) {
      lab.notify({
        says: t("You've started over."),
        action: { says: t("Go back to the previous run"), does: () => history.back() },
        stays: true,
      });
    }
  } catch (error) {
    if (!(error instanceof NoRoom)) {
      showFailure(landmark("stage"));
      throw error;
    }
    showNoRoom(landmark("stage"), error.message, error.mends ? undefined : error.instead.href, error.instead.says);
  }
}

await start();
