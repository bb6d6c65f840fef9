// Assembles the lab: frames arrive from a source, and views update at most once per animation frame.

/** @import { Connection, Recorded, Send, View, ViewModel } from "../types/view.js" */
/** @import { Lab, Listeners, Source } from "../room/lab.js" */

import { createNoteBar } from "../views/notes/bar.js";
import { createMarking } from "../views/notes/marking.js";
import { createSend } from "../room/actions.js";
import { restorePanels } from "../room/actions/layout.js";
import { listenToKeys } from "../input/keys.js";
import { Loop } from "../state/loop.js";
import { Narrator } from "../views/narrator.js";
import { withOtherRun } from "../state/other_run.js";
import { Playhead } from "../state/playhead.js";
import { keepFocus } from "../page/focus.js";
import { isProjecting } from "../page/projector.js";
import { createBlameFinder } from "./blame.js";
import { createDecisionFinder } from "./decision.js";
import { createRequestCanceller } from "./unwanted_requests.js";
import { createOutlineFiller } from "../room/outlines.js";
import { createReceive } from "../room/receive.js";
import { currentTheme, isCompactLab, isMotionReduced, loadPreference, partsShown, showPanel } from "../page/shell.js";
import { Store } from "../state/store.js";
import { createBanner } from "../views/banner.js";
import { createClientCard } from "../views/client/card.js";
import { createColumn } from "../views/column.js";
import { createEventPanel } from "../views/events/list.js";
import { createFigure } from "../views/figure/figure.js";
import { createHeadline } from "../views/headline/headline.js";
import { createHelp } from "../views/help.js";
import { createInspector } from "../views/inspector/inspector.js";
import { createLaser } from "../views/laser.js";
import { createLesson } from "../views/lesson/lesson.js";
import { createLogs } from "../views/logs/logs.js";
import { explainMarks } from "../views/marks.js";
import { createMenu } from "../views/menu.js";
import { createPalette } from "../views/palette.js";
import { createPickHint } from "../views/pick_hint.js";
import { createPictureArea } from "../views/picture_area.js";
import { createPictures } from "../views/pictures/pictures.js";
import { createSide } from "../views/side/side.js";
import { createSounds } from "../views/sounds.js";
import { createStage } from "../views/stage/stage.js";
import { createStageSwitch } from "../views/spacetime/switch.js";
import { createSuggestions } from "../views/suggestions/suggestions.js";
import { createTabBar } from "../views/tab_bar.js";
import { createTermColours } from "../views/term_colours.js";
import { createTimeline } from "../views/timeline/timeline.js";
import { createTiming } from "../views/timing/timing.js";
import { createToasts } from "../views/toast.js";
import { createTop } from "../views/top.js";
import { createViewpointFilter } from "../views/viewpoint/viewpoint.js";
import { createViewStrip } from "../views/view_strip.js";

/** The parts of a lesson that can take a lost focus, the best one first. */
const NEXT_IN_LESSON = [".act.next", ".lesson-nav > :is(.next.ready, .resume)", ".act:not(.done)", ".predict.locked"];

/** @param {string} id */
export function landmark(id) {
  const node = document.getElementById(id);
  if (!node) throw new Error(`the page has no element ${id}`);
  return node;
}

/**
 * @param {Recorded|null} recorded
 * @returns {Lab["uiState"]}
 */
function initialUiState(recorded) {
  return {
    pace: { playing: false, speed: 1, auto: true },
    rests: false,
    syncRequest: null,
    paused: null,
    shown: partsShown(),
    needs: null,
    opened: [],
    closed: [],
    // A frame has no room for the full view.
    full: loadPreference("full") === "on" && !isCompactLab(),
    stepping: false,
    acted: new Set(),
    actedAt: 0,
    began: [],
    unexpected: [],
    selection: null,
    hover: null,
    tab: "state",
    view: "ring",
    reading: null,
    compared: [],
    side: null,
    search: null,
    replay: null,
    played: false,
    failedTest: null,
    edition: { own: 1, newest: 1 },
    standing: null,
    life: "",
    why: null,
    goals: [],
    judged: "",
    questions: new Map(),
    told: null,
    pick: null,
    lesson: null,
    title: "",
    names: {},
    role: recorded ? "watch" : "control",
    recorded,
    theme: currentTheme(),
    client: "c1",
    requestKey: "x",
    connection: { state: "open", retry_at_ms: null, caught_up: null },
    ending: null,
    calm: isMotionReduced(),
    projector: isProjecting(),
    viewers: 1,
    // A recording has no unseen steps.
    seen: recorded ? Infinity : 0,
  };
}

/**
 * @param {Lab} lab
 * @param {Connection} connection
 */
function setConnection(lab, connection) {
  const { branch, edge } = lab.playhead;
  if (connection.state === "lost" && edge.position > 0) lab.resumeFrom ??= { branch, position: edge.position };
  if (connection.state !== "open") {
    lab.uiState.pace = { ...lab.uiState.pace, playing: false };
    // No reply will arrive, so the buttons must not wait for one.
    lab.pendingActions.clear();
    lab.askedSubjects.clear();
    lab.uiState.otherRun = lab.uiState.timing = null;
    lab.deferred = [];
    lab.uiState.syncRequest = null;
  }
  lab.uiState.connection = connection;
  lab.changed();
}

/**
 * Create the views that also have methods for other code to call.
 * @param {Send} send
 * @param {boolean} acts
 */
function createServiceViews(send, acts) {
  const overlay = landmark("overlay");
  return {
    toasts: createToasts(landmark("stage")),
    narrator: new Narrator(landmark("polite"), landmark("spoken-lesson"), landmark("assertive")),
    menu: createMenu(overlay, send),
    help: createHelp(overlay, send, acts),
    palette: createPalette(overlay, send),
  };
}

/**
 * Create a view that tells the editor around this frame what is on the screen.
 * @param {Send} send
 * @returns {View}
 */
const createEditorLink = (send) => ({
  update: (vm) => void frameElement?.dispatchEvent(new CustomEvent("draw", { detail: { vm, send } })),
});

/**
 * Wrap a view, so that it draws the other run while the Why tab or the strip shows one.
 * @param {View} view
 * @returns {View}
 */
const inOtherRun = (view) => ({ update: (vm) => view.update(withOtherRun(vm)) });

/**
 * @param {Send} send
 * @param {(view: View) => View} asSeen
 * @param {View} client
 * @param {EventTarget} actions
 * @param {Narrator} narrator
 * @returns {View[]}
 */
const makeViews = (send, asSeen, client, actions, narrator) => [
  asSeen(createTermColours()),
  createTop(landmark("top"), send),
  createColumn(landmark("column")),
  createEventPanel(landmark("events"), send),
  createViewStrip(landmark("views"), send),
  asSeen(createStage(landmark("stage"), send)),
  createStageSwitch(landmark("stage"), send),
  createPickHint(landmark("stage"), send),
  createSuggestions(landmark("stage"), send, actions),
  createBanner(landmark("stage"), send),
  createPictures(landmark("picture"), send),
  inOtherRun(client),
  asSeen(createLogs(landmark("logs"), send)),
  createTimeline(landmark("time"), send),
  createTiming(landmark("time"), send),
  createInspector(landmark("inspector"), send),
  createLesson(landmark("lesson"), send, (says, isNewStep) => narrator.read(says, isNewStep)),
  createSide(landmark("lesson"), send),
  createTabBar(landmark("panels"), send),
  createPictureArea(),
  inOtherRun(createFigure(landmark("notes"))),
  createLaser(landmark("overlay")),
  createSounds(),
  ...document.body.dataset.inEditor ? [createEditorLink(send)] : [],
];

/**
 * Track changes of the window size and of the reduced-motion preference.
 * @param {Lab} lab
 */
function watchScreen(lab) {
  const follow = () => {
    lab.uiState.calm = isMotionReduced();
    lab.uiState.projector = isProjecting();
    lab.changed();
  };
  matchMedia("(prefers-reduced-motion: reduce)").addEventListener("change", follow);
  addEventListener("resize", follow);
}

/**
 * @param {(lab: Lab, listeners: Listeners) => Source} makeSource
 * @param {Recorded|null} [recorded] the recording's metadata; null for a live cluster
 * @param {View[]} [more] additional views
 * @returns {Lab}
 */
export function openLab(makeSource, recorded = null, more = []) {
  showPanel("why");
  const store = new Store();
  /** @type {Send} */
  const send = (action) => lab.send(action);
  const marking = createMarking(send);
  const { toasts, narrator, menu, help, palette } = createServiceViews(send, recorded === null);
  const client = createClientCard(landmark("client"), send);
  /** @type {Lab} */
  const lab = {
    store,
    playhead: new Playhead(store),
    uiState: initialUiState(recorded),
    source: /** @type {Source} */ (/** @type {unknown} */ (null)),
    send: () => {},
    changed: () => {},
    grown: () => {},
    notify: (notice) => {
      toasts.say(notice);
      narrator.answer([notice.says, notice.rule, ...notice.lines ?? []].filter(Boolean).join(" "));
    },
    dismiss: (about) => toasts.dismiss(about),
    speak: (says) => narrator.speak(says),
    openMenu: (target, at, isFull) => menu.open(target, at, isFull),
    openPrompt: (target, at, prompt) => menu.openPrompt(target, at, prompt),
    sendRequest: (request, at) => client.sendNext(request, at),
    openHelp: () => help.open(),
    openPalette: () => palette.open(),
    interventions: new Map(),
    heldFor: null,
    isSpeedUnsent: false,
    pendingActions: new Map(),
    askedSubjects: new Map(),
    deferred: [],
    acceptedActions: new Map(),
    done: new Map(),
    rewound: null,
    evidence: null,
    undoing: false,
    requestedPosition: null,
    requestedTime_us: null,
    joined: 0,
    resumeAtEdge: false,
    resumeFrom: null,
  };
  const [blame, decisions] = [createBlameFinder(lab), createDecisionFinder(lab)];
  lab.source = makeSource(lab, {
    frame: (frame) => {
      if (decisions.take(frame) || blame.take(frame)) return;
      loop.catchUp();
      const isFirst = frame.type === "welcome" && lab.uiState.life === "";
      receive(frame);
      if (isFirst) restorePanels(lab);
    },
    connection: (connection) => setConnection(lab, connection),
  });
  const act = createSend(lab);
  const actions = new EventTarget();
  lab.send = (action) => {
    loop.catchUp();
    act(action);
    if (action.type === "directive") actions.dispatchEvent(new CustomEvent("directive", { detail: action.text }));
  };
  const headline = createHeadline(landmark("headline"), send, (says) => narrator.tell(says));
  const fromViewpoint = createViewpointFilter();
  const asSeen = (/** @type {View} */ view) => inOtherRun(fromViewpoint(view));
  const askers = [createOutlineFiller(lab), blame, decisions, createRequestCanceller(lab)];
  const noteBar = createNoteBar(landmark("time"), send, (says) => narrator.speak(says));
  const services = [menu, palette, narrator, asSeen(headline), noteBar, marking, ...askers];
  const loop = new Loop(lab, [...makeViews(send, asSeen, client, actions, narrator), ...services, ...more]);
  lab.changed = () => loop.changed();
  lab.grown = () => loop.grown();
  const receive = createReceive(lab);
  listenToKeys(lab);
  keepFocus(NEXT_IN_LESSON, landmark("stage"));
  explainMarks(["stage", "logs", "time"].map(landmark));
  watchScreen(lab);
  lab.source.connect();
  lab.changed();
  return lab;
}
