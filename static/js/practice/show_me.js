// Show me: opens a demonstration in the lab, with a panel that has its caption and the way back.

import { at } from "../page/base.js";
import { classes, guard, html, mount, render } from "../page/html.js";
import { button, linkButton } from "../page/buttons.js";
import { fetchSheet } from "../page/load_stylesheet.js";
import { termChip } from "../page/symbols.js";
import { narrate, sentenceOf } from "../raft/narrate.js";
import { propertyName } from "../raft/properties.js";
import { knownVariant } from "../raft/rulebook.js";
import { fetchDemonstration, NoRoom, openRoom } from "../room/session.js";
import { t, tc } from "../words/translate.js";
import { readFromTab, saveInTab } from "../page/tab_storage.js";

/** The play button and the status line in each state of the playback. */
const STATES = {
  ready: {
    symbol: "play",
    label: tc("demonstration", "Play"),
    status: t("The run starts here. Drag the timeline back to see how the cluster got here."),
  },
  playing: { symbol: "pause", label: tc("demonstration", "Pause"), status: "" },
  paused: {
    symbol: "play",
    label: tc("demonstration", "Play"),
    status: t("Use the timeline to step through the run, and open the Why tab to see the rule behind each step."),
  },
  ended: {
    symbol: "restart",
    label: t("Watch again"),
    status: t("That is the end of the run. Step back through it, or take over and try something else."),
  },
};

/**
 * @import { Lab } from "../room/lab.js"
 * @import { View, ViewModel } from "../types/view.js"
 * @import { Caption } from "../views/start_logs/answers.js"
 */

/**
 * The end of a variant's demonstration.
 * @typedef {object} Harm
 * @property {string|null} says what a client has suffered
 * @property {string|null} property the property that explains it
 * @property {number} position
 * @property {Record<string, number>} culprits the servers that are to blame, each with the position of its decision
 */

const MAX_SENTENCES = 6;

/**
 * Describe an acknowledgement and the commit that it causes.
 * @param {import("../generated/state.js").Step} step
 */
function describeAcknowledgement({ events }) {
  const told = events.filter(({ kind }) => kind === "MatchAdvanced" || kind === "CommitAdvanced");
  return told.map((event) => sentenceOf(event)).join(" ");
}

/**
 * List a run's terms, each as a button that goes to its start.
 * @param {Lab} lab
 * @param {Caption[]} terms
 * @param {Caption|null} current
 */
const drawTerms = (lab, terms, current) =>
  terms.map((each) =>
    html`
      <li aria-current="${each === current && "step"}">
        <button type="button" @click="${() => lab.send({ type: "seek", position: each.position + 1 })}">
          ${termChip(each.term)}<span>${each.says}</span>
        </button>
      </li>
    `
  );

/**
 * Open a demonstration in a new room, and navigate to it. The current page must show the same verdict when its URL is
 * opened again.
 * @param {import("./types.js").Demonstration & {harm?: Harm, terms?: Caption[], edition?: number}} demonstration
 * @param {string} [home] where the lab's logo leads, if not to the catalogue
 * @param {string} [backSays] the label of the way back, if that leads to no problem
 */
export async function showInLab({ title, caption, script, start, tab, harm, terms, edition }, home, backSays) {
  const { room, key } = await openRoom({ script, edition });
  saveInTab(`demonstration.${room}`, { title, caption, tab, back: location.href, backSays, home, harm, terms });
  location.assign(at(`/lab?demonstration=${start}#${new URLSearchParams({ room, key })}`));
}

/**
 * Play the stored run in which a variant harms a client.
 * @param {Lab} lab
 * @param {string} variant
 */
export async function showHarm(lab, variant) {
  const { title = variant, story: caption = "" } = knownVariant(variant) ?? {};
  try {
    const { script, start, ...harm } = await fetchDemonstration(variant);
    saveInTab("watched harm", true);
    await showInLab({ title, caption, script, start, tab: null, harm }, at("/"));
  } catch (error) {
    lab.notify({ says: error instanceof NoRoom ? error.message : t("The demonstration couldn't be loaded.") });
  }
}

/**
 * Say what the client has suffered once the run is there, with the broken property as the explanation.
 * @param {Harm} harm
 * @param {ViewModel} vm
 * @param {boolean} hasHappened
 */
function describeHarm({ says, property }, vm, hasHappened) {
  const violation = vm.violations.find((each) => each.property === property);
  const why = property && (violation || hasHappened) &&
    t("{property} is broken. {says}", {
      property: propertyName(property),
      says: violation?.says ?? t("Raft would answer because a majority of the servers can talk to each other."),
    });
  const suffered = hasHappened && (says ?? t("No client notices anything."));
  return html`
    <p class="${says ? "demonstration-harm" : "demonstration-why"}" role="status">${suffered}</p>
    <p class="demonstration-why">${(violation || says) && why}</p>
  `;
}

/**
 * A class's callbacks and texts for a demonstration that it watches together.
 * @typedef {object} Shared
 * @property {string} title
 * @property {string} caption
 * @property {unknown[]} exits the buttons that replace the link back to the problem
 * @property {boolean} follows somebody else controls the playback
 * @property {(play: () => void) => void} onReady called once the start is on the screen. `play` does nothing if
 *   playback has begun.
 */

/**
 * Create the panel that replaces the sandbox's introduction. Call `begin` once the lab is open.
 * @param {HTMLElement} root the lesson's section
 * @param {string} room
 * @param {number} start the position of the problem's situation
 * @param {Shared} [shared]
 * @returns {Promise<View & {begin: (lab: Lab) => void}>}
 */
export async function createDemonstration(root, room, start, shared) {
  await fetchSheet("demonstration");
  const {
    title = t("Demonstration"),
    caption = "",
    tab = null,
    back = at("/practice"),
    backSays = t("Back to the problem"),
    home = null,
    harm = null,
    terms = null,
  } = shared ??
    readFromTab(`demonstration.${room}`) ?? {};
  const panel = mount(html`<div class="demonstration"></div>`);
  const topTitle = terms ? t("Your logs") : title;
  const backLabel = terms ? t("Back to your logs") : harm ? t("Back to your cluster") : backSays;
  /** @type {Lab|null} */
  let lab = null;
  /**
   * The last position of the demonstration. The student may continue the run beyond it.
   * @type {{branch: string, position: number}|null}
   */
  let end = null;
  /** @type {"ready"|"playing"|"paused"|"ended"|null} */
  let state = null;
  /**
   * The term that was last scrolled into view.
   * @type {Caption|null}
   */
  let shownTerm = null;

  /** @param {{done?: number, outcome?: unknown, story?: unknown}} progress */
  function view({ done = 0, outcome, story }) {
    const { symbol, label, status } = STATES[state ?? "ready"];
    const isOver = state === "ended";
    const play = button(label, toggle, {
      look: !isOver && "primary",
      icon: symbol,
      "data-does": "watch",
      "aria-describedby": "demonstration-caption",
    });
    const exits = shared?.exits ??
      linkButton(backLabel, back, { look: isOver && "primary", icon: "chevl", "data-does": "back" });
    // The story is not a live region, because the lab's narrator already announces its events.
    return html`
      <span class="eyebrow">${t("Show me")}</span>
      <h1>${title}</h1>
      <p class="${classes("narr", harm && "long")}" id="demonstration-caption">${caption}</p>
      ${!shared?.follows && html`<div class="demonstration-buttons">${play}${exits}</div>`}
      <div class="demonstration-bar" aria-hidden="true" .style="--done: ${done.toFixed(3)}"></div>
      ${outcome}
      <ol class="${terms ? "demonstration-terms" : "demonstration-story"}">${story}</ol>
      ${!shared?.follows && html`<p class="muted" role="status">${state && status}</p>`}
    `;
  }

  function toggle() {
    if (!lab || !end) return;
    if (state === "playing") return lab.send({ type: "pause" });
    if (state === "ended") lab.send({ type: "seek", position: start });
    lab.send({ type: "play" });
  }

  /**
   * List the last notable events since the start.
   * @param {Lab} lab
   * @param {ViewModel} vm
   */
  function drawStory({ store, joined }, { branch, position }) {
    // In a longer run, acknowledgements would push out the events that matter.
    const isShort = joined - start <= MAX_SENTENCES;
    /** @type {string[]} */
    const sentences = [];
    for (let each = position; each > start && sentences.length < MAX_SENTENCES; each--) {
      const step = store.stepAt(branch, each);
      const isCounted = isShort && step?.events.some(({ kind }) => kind === "MatchAdvanced");
      if (step && isCounted) sentences.unshift(describeAcknowledgement(step));
      else if (step?.interesting) {
        sentences.unshift(...narrate(step, store.stateAt(branch, each), store.stateAt(branch, each - 1)));
      }
    }
    return sentences.slice(-MAX_SENTENCES).map((says) => html`<li>${says}</li>`);
  }

  /**
   * Prepare playback once the start is on the screen.
   * @param {Lab} lab
   */
  function prepare(lab) {
    const { playhead, uiState } = lab;
    // The rest of the run is not news, so the lab must not offer to skip it.
    uiState.seen = lab.joined;
    if (tab) lab.send({ type: "tab", tab });
    lab.send({ type: "panel", panel: "lesson" });
    /** @type {HTMLElement|null} */ (panel.querySelector("[data-does=watch]"))?.focus();
    shared?.onReady(() => state === "ready" && toggle());
    if (harm) uiState.harm = { ...harm, branch: playhead.branch };
    if (harm || terms) queueMicrotask(toggle);
    return { branch: playhead.branch, position: lab.joined };
  }

  /**
   * @param {Lab} lab
   * @param {ViewModel} vm
   * @param {number} last
   */
  function draw(lab, vm, last) {
    const { playhead, store } = lab;
    const isOver = playhead.live || playhead.position > last;
    const now = vm.playing
      ? "playing"
      : isOver
      ? "ended"
      : playhead.position === start && state !== "playing" && state !== "paused"
      ? "ready"
      : "paused";
    const from_us = store.timeOf(playhead.branch, start) ?? 0;
    const part = isOver ? 1 : (playhead.time_us - from_us) / Math.max(1, playhead.edge.time_us - from_us);
    if (now !== state) panel.dataset.state = state = now;
    const outcome = harm
      ? describeHarm(harm, vm, vm.branch === end?.branch && vm.position >= harm.position)
      : html`<p class="demonstration-harm">${vm.violations.at(0)?.says}</p>`;
    // The sentences about terms do not describe a branch that the student has made.
    const term = terms && vm.branch === end?.branch
      ? terms.findLast((/** @type {Caption} */ each) => each.position < vm.position) ?? terms[0]
      : null;
    const story = term ? drawTerms(lab, terms, term) : guard([vm.branch, vm.position], () => drawStory(lab, vm));
    render(view({ done: Math.max(0, part), outcome, story }), panel);
    if (term !== shownTerm) panel.querySelector("[aria-current]")?.scrollIntoView({ block: "nearest" });
    shownTerm = term;
  }

  return {
    begin(opened) {
      lab = opened;
      lab.uiState.setUpEnd = start;
      lab.uiState.prefersTerms = terms !== null;
      document.body.dataset.demonstration = "";
      if (home) document.querySelector("a.brand")?.setAttribute("href", home);
      root.setAttribute("aria-label", t("Show me"));
      render(view({}), panel);
      root.append(panel);
    },
    update(vm) {
      if (!lab || !vm.state) return;
      const { playhead, uiState } = lab;
      if (uiState.title !== topTitle) {
        uiState.title = topTitle;
        lab.changed();
      }
      if (!end && (lab.requestedPosition !== null || playhead.edge.position < lab.joined)) return;
      end ??= prepare(lab);
      // Stop on the point of the demonstration, instead of letting the cluster run on.
      if (playhead.replaying && playhead.branch === end.branch) lab.resumeAtEdge = false;
      draw(lab, vm, end.position);
    },
  };
}
