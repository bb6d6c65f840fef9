// The picture of the tabbed layouts: which views it has, and the sizes of the grid's tracks. css/tabbed.css has the grid.

/** @import { WantedView } from "../state/picture_area.js" */
/** @import { View, ViewModel } from "../types/view.js" */

import { button } from "../page/buttons.js";
import { createRenderer } from "../page/html.js";
import { setData } from "../page/shell.js";
import { windowIs } from "../page/window.js";
import { panelOf } from "../state/layout.js";
import { shareArea } from "../state/picture_area.js";
import { hasQuestion } from "../state/view_model.js";
import { t } from "../words/translate.js";

/** The IDs of the views' elements. */
const IDS = { stage: "stage", logs: "logs", inspector: "inspector", picture: "picture" };
/** @type {Record<string, string>} */
const SWITCHES = { stage: t("Show the cluster"), logs: t("Show the logs") };
const ROW = { min: 19, good: 27, figure: 34, max: 46 };
/** The height of the logs without their rows, and what the columns of voters and the Logs tab's controls add to it. */
const [LOGS_FRAME, VOTERS_HEAD, LOGS_CONTROLS] = [48, 34, 44];
/** The heights of the stage and of the panel, if the logs are between them. */
const [SHARED_STAGE, SHARED_PANEL] = [{ min: 235, good: 330 }, { min: 150, good: 280 }];
/** The area that the notes of a figure cover if they find no place in it. */
const NOTES_AREA = 22_000;
/** The subjects that are small enough for a low stage. */
const SMALL_SUBJECTS = ["votes", "copies", "client"];

/** @param {ViewModel} vm */
const countRows = ({ state }) => Object.keys(state?.servers ?? {}).length;

/** @param {ViewModel} vm */
const logsFrame = ({ layout }) => LOGS_FRAME + (layout?.keepsLogs ? VOTERS_HEAD : 0);

/**
 * @param {string} view
 * @param {ViewModel} vm
 * @returns {Omit<WantedView, "view"|"isNeeded">}
 */
function sizesOf(view, vm) {
  const { layout, subjects = [], figure } = vm;
  if (view === "logs") {
    const height = (/** @type {number} */ row) => logsFrame(vm) + row * countRows(vm);
    // A figure may add a row with the entries that were removed.
    const [min, good] = figure ? [height(ROW.min) + ROW.good, height(ROW.figure)] : [height(ROW.min), height(ROW.good)];
    return { min, good, isRigid: true };
  }
  if (view === "picture" && layout?.picture === "lamps") return { min: 130, good: 150, isRigid: true };
  if (view !== "stage") return { min: 230, good: 360 };
  const client = layout?.folded.includes("clients") ? 0 : 40;
  const isBusy = subjects.some((subject) => !SMALL_SUBJECTS.includes(subject));
  const isShared = layout?.keepsLogs || vm.evidence?.map(panelOf).some((each) => each !== "stage" && each in IDS);
  const good = figure && !isShared ? 360 : (isBusy ? 340 : 240) + (figure ? 60 : 0);
  return { min: (figure && !isBusy ? 140 : 190) + client, good: good + client };
}

/**
 * Return the views that a step lists with its text, the most important one first.
 * @param {ViewModel} vm
 * @param {boolean} isTextWhole whether the text needs all the room that it can get
 * @returns {WantedView[]}
 */
function wantedViews(vm, isTextWhole) {
  if (!vm.layout) return [];
  const { main, folded, optional, picture, keepsLogs } = vm.layout;
  const evidence = vm.evidence?.map(panelOf) ?? [];
  const open = ["stage", "logs"].filter((view) => !folded.includes(view));
  const needed = [
    ...vm.figure ? evidence : [],
    // The context of a figure gives way to its evidence, unless it is the cluster.
    ...vm.figure && evidence.length > 0 && main !== "stage" ? [] : [main],
    ...keepsLogs || vm.lesson === null || (vm.stepping && open.includes("logs")) ? ["logs"] : [],
    ...picture === "lamps" ? ["picture"] : [],
    // Values are drawn only on the stage.
    ...vm.figure && vm.subjects?.includes("values") ? ["stage"] : [],
    ...open.filter((view) => optional.includes(view)),
  ].filter((view) => view in IDS);
  const views = new Set([...needed, main, ...open, ...picture ? ["picture"] : []]);
  return [...views].map((view) => ({ view, isNeeded: !isTextWhole && needed.includes(view), ...sizesOf(view, vm) }));
}

/**
 * Return the heights of the panel below the picture, with its heading and buttons.
 * @param {ViewModel} vm
 * @param {boolean} isTextWhole
 */
function textSizes(vm, isTextWhole) {
  const lines = isTextWhole ? 640 : document.body.dataset.asks ? 290 : vm.figure ? 140 : 220;
  const min = vm.figure ? 165 : 190;
  return windowIs("narrow") ? { min, good: 60 + lines, spare: 160 } : { min, good: 110 + .75 * lines };
}

/** Return the size of the picture and, in the stacked layout, the panel together. */
function measureArea() {
  const size = (/** @type {string} */ id) => document.getElementById(id) ?? { offsetWidth: 0, offsetHeight: 0 };
  const { clientWidth, clientHeight } = document.body;
  const height = clientHeight - size("top").offsetHeight - size("time").offsetHeight;
  return windowIs("split")
    ? { width: clientWidth - size("lesson").offsetWidth, height }
    : { width: clientWidth, height: height - size("panels").offsetHeight };
}

/**
 * Return the shares for the Lesson tab.
 * @param {ViewModel} vm
 * @param {string|null} asked the view that the learner has switched to
 */
function shareWithText(vm, asked) {
  const { asks, code } = document.body.dataset;
  const isBelow = windowIs("stacked");
  // A form's choices, or a question about code, may take the whole screen. The picture returns afterwards.
  const isTextWhole = isBelow && (asks === "form" || asks === "repair" || Boolean(asks && code !== undefined));
  const text = isBelow ? textSizes(vm, isTextWhole) : { min: 0, good: 0 };
  const { width, height } = measureArea();
  const wanted = wantedViews(vm, isTextWhole);
  // The views take turns in their order, beginning with the one that was asked for.
  const needed = wanted.filter(({ isNeeded }) => isNeeded);
  const turn = Math.max(0, needed.findIndex(({ view }) => view === asked));
  const inTurn = new Set([...needed.slice(turn), ...wanted]);
  return shareArea([...inTurn], { width, height: height - (vm.figure ? NOTES_AREA / width : 0), text });
}

/**
 * Return the shares for the other tabs. The panel has room for all logs, whichever it shows, so that no server moves.
 * Decisions are drawn on the logs, so the picture has them too beside an answer of *Why?*, and while the user steps.
 * @param {ViewModel} vm
 */
function shareWithPanel(vm) {
  const height = (/** @type {number} */ row) => logsFrame(vm) + LOGS_CONTROLS + row * countRows(vm);
  const text = windowIs("split") ? { min: 0, good: 0 } : { min: height(ROW.min), good: height(ROW.good + 4) };
  const stage = { view: "stage", isNeeded: true, min: 230, good: vm.view === "spacetime" ? 520 : 450 };
  const { panel } = document.body.dataset;
  const hasLogs = panel !== "logs" && !vm.side && vm.view !== "spacetime" && (!vm.shown || vm.shown.has("logs"));
  const isAnswering = panel === "why" && hasQuestion(vm);
  if (!hasLogs || !(isAnswering || vm.stepping)) return shareArea([stage], { ...measureArea(), text });
  const views = [{ ...stage, ...SHARED_STAGE }, { view: "logs", isNeeded: true, ...sizesOf("logs", vm) }];
  const area = { ...measureArea(), text: windowIs("split") ? text : SHARED_PANEL };
  return { ...shareArea(isAnswering ? views.toReversed() : views, area), missing: undefined };
}

/**
 * Create the view. It must be updated after the lesson and the tabs, whose attributes it reads.
 * @returns {View}
 */
export function createPictureArea() {
  const { body } = document;
  const drawSwitch = createRenderer(/** @type {HTMLElement} */ (document.getElementById("lesson")));
  let [shown, step] = ["", ""];
  /** @type {string|null} */
  let asked = null;
  /** @type {ViewModel|undefined} */
  let latest;

  /** @param {ViewModel} vm */
  function draw(vm) {
    const hasText = body.dataset.panel === "lesson" && !vm.side;
    const shares = !windowIs("tabbed") ? null : hasText ? shareWithText(vm, asked) : shareWithPanel(vm);
    const { views = [], text = 0, isAcross = false, missing } = shares ?? {};
    const switchTo = () => {
      asked = missing ?? null;
      draw(vm);
    };
    drawSwitch(missing && button(SWITCHES[missing] ?? t("Show the chart"), switchTo, { look: "ghost other-view" }));
    setData(body, "views", shares && views.map(({ view }) => view).join(" "));
    setData(body, "missingView", missing ?? null);
    body.toggleAttribute("data-across", isAcross);
    for (const [name, id] of Object.entries(IDS)) {
      const slot = views.findIndex(({ view }) => view === name) + 1;
      setData(/** @type {HTMLElement} */ (document.getElementById(id)), "slot", slot ? String(slot) : null);
    }
    const rows = isAcross ? views.toSorted((a, b) => b.height - a.height).slice(0, 1) : views;
    // Something has to take the height that is left.
    const mayBeRigid = !isAcross && (text > 0 || views.some(({ isRigid }) => !isRigid));
    // The text gets the room that a figure's notes do not need.
    const unit = vm.figure && hasText && text > 0 && views.length === 1 ? "px" : "fr";
    const tracks = rows.map(({ min, height, isRigid }) =>
      isRigid && mayBeRigid ? "minmax(0, max-content)" : `minmax(${rows.length > 1 ? min : 0}px, ${height}${unit})`
    );
    const [first = "0", second = "0", third = "0"] = tracks;
    [first, second, third, `${text}fr`].forEach((size, at) => body.style.setProperty(`--track-${at + 1}`, size));
    const logs = views.find(({ view }) => view === "logs")?.height ?? 0;
    const row = Math.min(ROW.max, (logs - logsFrame(vm)) / countRows(vm));
    document.getElementById(IDS.logs)?.style.setProperty("--slot-row-h", `${Math.max(ROW.min, Math.floor(row))}px`);
  }

  /** @param {ViewModel} vm */
  function update(vm) {
    latest = vm;
    if (!vm.state || (!windowIs("tabbed") && body.dataset.views === undefined)) return;
    const { panel, asks, code, standing } = body.dataset;
    const key = JSON.stringify([
      [innerWidth, innerHeight, document.documentElement.dataset.window, panel, asks, code, standing],
      [
        vm.layout,
        vm.evidence,
        vm.subjects,
        vm.side,
        vm.view,
        vm.stepping,
        hasQuestion(vm),
        [...vm.shown ?? []],
        countRows(vm),
      ],
    ]);
    const now = `${vm.lessonStep} ${Boolean(vm.figure)}`;
    if (now !== step) asked = null;
    if (key !== shown || now !== step) draw(vm);
    [shown, step] = [key, now];
  }

  // A question opens its form without an update of the lab.
  new MutationObserver(() => latest && update(latest)).observe(body, { attributeFilter: ["data-asks"] });
  return { update };
}
