// Computes which panels are open, from the views that the sandbox or the lesson step needs and those that the user has opened.

/** @import { Layout, Needs } from "../types/view.js" */
/** @import { State } from "../generated/state.js" */

import { hasOneMajority } from "../raft/members.js";
import { foregroundClients } from "../raft/outcomes.js";

/** The panels that can be folded, in the order of the page. app/learning/lessons/views.py has the same names. */
export const PANELS = ["stage", "actions", "clients", "logs", "timeline", "inspector"];
/** The views that are tabs of the inspector. */
export const TABS = /** @type {const} */ (["state", "why", "safety", "metrics"]);

/**
 * Return the panel that shows a view. Any other name is that of a picture.
 * @param {string} view
 */
export function panelOf(view) {
  if (view === "spacetime") return "stage";
  if (view === "events") return "logs";
  if (TABS.some((tab) => tab === view)) return "inspector";
  return PANELS.includes(view) ? view : "picture";
}

/** The views of the sandbox. */
const SANDBOX = ["stage", "actions", "clients", "logs"];
/** The panels that the user can always close. */
const ON_REQUEST = ["timeline", "inspector"];

/**
 * @typedef {object} Arrangement
 * @property {Needs|null} needs null outside a lesson
 * @property {readonly string[]} opened
 * @property {readonly string[]} closed
 * @property {ReadonlySet<string>|null} shown
 * @property {readonly string[]} [pinned] the subjects that the user has pinned
 * @property {string} [tab]
 * @property {boolean} full
 * @property {boolean} projector
 * @property {unknown} recorded
 * @property {{hasSlide?: boolean}|null} [inAssignment]
 * @property {"ring"|"spacetime"} view
 */

/**
 * Return whether a step has a picture in place of the cluster.
 * @param {string[]} panels
 */
const replacesStage = (panels) => panels.includes("picture") && !panels.includes("stage");

/**
 * Return the panels that are open unless the user closes them.
 * @param {Arrangement} uiState
 * @param {string[]} needed
 */
function defaultPanels({ shown, full, projector, recorded, view }, needed) {
  const panels = new Set(full && !projector ? PANELS : needed);
  // An audience cannot open a panel, and a recording is there to be examined.
  if ((projector || recorded) && !replacesStage(needed)) panels.add("stage");
  if (recorded) panels.add("clients");
  if ((projector || recorded) && !needed.includes("picture")) panels.add("logs");
  // The space-time view has a row for each server itself, and needs the width.
  if (view === "spacetime") panels.delete("logs");
  return PANELS.filter((panel) =>
    panels.has(panel) && (!shown || shown.has(panel) || panel === "stage" || panel === "actions")
  );
}

/**
 * Return the layout of a lesson step on a class's projector. Below the slide, only one view fits beside the cluster:
 * the one that the presenter has opened, or else the step's most important one. The evidence is shown in any case, and
 * so are the logs beside *Why?*.
 * @param {readonly string[]} stepViews
 * @param {readonly string[]} evidence
 * @param {Arrangement} uiState
 * @returns {Layout}
 */
function slideLayout(stepViews, evidence, { opened, tab, shown }) {
  // The picture of majorities has to be tried by hand, so a room gets it only in a step that is about it.
  const views = [...evidence, ...stepViews.filter((view, rank) => view !== "majorities" || rank === 0)];
  const needed = views.map(panelOf);
  const beside = [...opened, ...needed].find((panel) => ["logs", "inspector", "picture"].includes(panel));
  const stage = replacesStage(needed) && !opened.includes("stage") ? null : "stage";
  const open = [beside, stage, needed.find((each) => each === "timeline"), ...evidence.map(panelOf)];
  const asksWhy = opened.includes("inspector") && tab === "why" && (!shown || shown.has("logs"));
  if (asksWhy) open.push("logs");
  return {
    optional: [],
    folded: PANELS.filter((panel) => !open.includes(panel)),
    main: beside ?? "stage",
    picture: open.includes("picture") ? views[needed.indexOf("picture")] : null,
    full: false,
    ...asksWhy && { asksWhy },
  };
}

/**
 * Return whether a view is a picture of the run that has nothing to show yet.
 * @param {string} view
 * @param {State} state
 */
function isEmpty(view, state) {
  if (view === "live-lease") return Object.values(state.servers).every(({ term }) => term === 0);
  // A write that has only just been sent has no bars either.
  return view === "waterfall" &&
    foregroundClients(state).every(([, { operation, recent }]) =>
      (!operation || operation.invoked_at_us === state.time_us) && recent.length === 0
    );
}

/**
 * Return whether a picture needs the logs' columns of voters: it is about the members, or it points at a count for
 * which the ring has no meter.
 * @param {{subjects?: readonly string[], targets?: readonly string[]}} picture
 * @param {State|null} [state]
 */
export function needsVoters({ subjects = [], targets = [] }, state) {
  if (subjects.includes("members")) return true;
  if (!state || !targets.some((target) => target === "majority" || target.endsWith(".meter"))) return false;
  return Object.entries(state.servers).some(([id, { up, role }]) =>
    up && role !== "follower" && !hasOneMajority(state, id)
  );
}

/**
 * @param {Arrangement} uiState
 * @param {State|null} [state] the cluster on show
 * @returns {Layout}
 */
export function layoutOf(uiState, state) {
  const { needs, pinned = [], view } = uiState;
  const layout = requestedLayout(uiState, state);
  const subjects = [...needs?.subjects ?? [], ...pinned];
  if (view === "spacetime" || needs?.dashboard || !needsVoters({ subjects, targets: needs?.targets }, state)) {
    return layout;
  }
  const others = (/** @type {string[]} */ panels) => panels.filter((panel) => panel !== "logs");
  return { ...layout, optional: others(layout.optional), folded: others(layout.folded), keepsLogs: true };
}

/**
 * Return the layout of the views that the step and the user have asked for.
 * @param {Arrangement} uiState
 * @param {State|null} [state]
 * @returns {Layout}
 */
function requestedLayout(uiState, state) {
  const { needs, opened, closed } = uiState;
  const views = needs?.views.map((view) => state && isEmpty(view, state) ? "stage" : view) ?? SANDBOX;
  // The cluster would take the charts' room, and show a fault that the audience has to find.
  if (needs?.dashboard && (uiState.projector || uiState.recorded)) {
    const folded = PANELS.filter((panel) => panel !== "inspector" && !opened.includes(panel));
    return {
      optional: PANELS.filter((panel) => panel !== "inspector"),
      folded,
      main: "inspector",
      picture: null,
      full: false,
    };
  }
  if (uiState.projector && uiState.inAssignment?.hasSlide && uiState.needs) {
    return slideLayout(views, needs?.evidence ?? [], uiState);
  }
  const needed = views.map(panelOf);
  const open = defaultPanels(uiState, needed);
  return {
    optional: PANELS.filter((panel) => !open.includes(panel) || ON_REQUEST.includes(panel)),
    folded: PANELS.filter((panel) => closed.includes(panel) || !(open.includes(panel) || opened.includes(panel))),
    // The other panels and the lamps are strips, which cannot take the cluster's place on a phone.
    main: views.filter((view) => view !== "lamps").map(panelOf)
      .find((panel) => ["stage", "logs", "inspector", "picture"].includes(panel)) ?? "stage",
    picture: views.find((view) => panelOf(view) === "picture") ?? null,
    full: uiState.full && !uiState.projector,
  };
}
