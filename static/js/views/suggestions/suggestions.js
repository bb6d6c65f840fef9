// One suggestion at a time in a corner of the sandbox. A click lists all of them, to pick another or to hide them.

/** @import { State } from "../../types/state.js" */
/** @import { Send, View, ViewModel } from "../../types/view.js" */

import { classes, html, icon, mount, render } from "../../page/html.js";
import { createPopup } from "../../page/popup.js";
import { loadPreference, save } from "../../page/shell.js";
import { statusOf } from "../../raft/status.js";
import { groupsOf } from "../../raft/links.js";
import { leaderOf, leadersOf } from "../../raft/members.js";
import { changeMarker } from "../../state/unchanged.js";
import { t, tc } from "../../words/translate.js";
import { createOwnActionCounter } from "./own_actions.js";
import { createTriedFinder } from "./tried.js";

/** The suggestions, in an order in which each one prepares the next. */
const SUGGESTIONS = [
  { id: "elect", title: t("See a leader elected"), how: t("Try: press Play, and watch the timers.") },
  { id: "write", title: t("Get a write acknowledged"), how: t("Try: press Write, and watch the logs.") },
  { id: "stale", title: t("Make a leader stale"), how: t("Try: drag the leader away from the others.") },
  { id: "heal", title: t("Heal the network"), how: t("Try: drag the old leader back.") },
  { id: "crash", title: t("Replace a crashed leader"), how: t("Try: click the leader, and crash it.") },
  { id: "why", title: t("Ask why"), how: t("Try: click “Why?” beside the sentence above.") },
  { id: "split", title: t("Split a vote"), how: t("Try: pause, time out two followers, and play.") },
  { id: "fork", title: t("Change the past"), how: t("Try: rewind, and do something else there.") },
  { id: "compare", title: t("Compare two branches"), how: t("Try: press Compare to see both histories.") },
  { id: "break", title: t("Break a rule"), how: t("Try: break a rule, and find what goes wrong.") },
];

/**
 * The suggestions that need a working cluster, with the number of servers that each one needs.
 * @type {Record<string, number>}
 */
const SERVERS_NEEDED = { elect: 1, write: 1, stale: 3, heal: 2, crash: 3, split: 3 };

/**
 * Return what to do first, if a suggestion does not fit the cluster as it is.
 * @param {string} id
 * @param {State} state
 * @param {boolean} isBegun
 * @returns {string|null}
 */
export function prerequisiteOf(id, state, isBegun) {
  if (!(id in SERVERS_NEEDED)) return null;
  if (Object.keys(state.servers).length < SERVERS_NEEDED[id]) return t("Try: add servers, until there are three.");
  const isSplit = groupsOf(state).length > 1;
  if (id === "heal" && isSplit) {
    const isLeaderAway = leadersOf(state).some(([leader]) => !groupsOf(state)[0].includes(leader));
    return isLeaderAway ? null : t("Try: drag the servers back together.");
  }
  if (statusOf(state).availability?.verdict === "stuck") return t("Try: ask why there is no progress.");
  if (isBegun) return null;
  if (id === "heal") return t("Try: drag a server away, and then back.");
  return ["stale", "crash"].includes(id) && !leaderOf(state) ? t("Try: play until there is a leader.") : null;
}

export const areSuggestionsHidden = () =>
  loadPreference("suggestions") === "off" || document.querySelector(".suggestion.ignored") !== null;

/** @param {boolean} hidden */
export function hideSuggestions(hidden) {
  save("suggestions", hidden ? "off" : null);
  document.querySelector(".suggestion")?.classList.toggle("off", hidden);
  document.querySelector(".suggestion")?.classList.remove("ignored");
}

/**
 * Return what to do next for a suggestion.
 * @param {typeof SUGGESTIONS[number]} suggestion
 * @param {State} state
 * @param {boolean} isBegun
 * @param {boolean} isPlaying
 */
function instruction({ id, how }, state, isBegun, isPlaying) {
  const first = prerequisiteOf(id, state, isBegun);
  if (first) return first;
  if (id === "elect" && leaderOf(state)) return t("Try: click the leader, and crash it.");
  if (!isPlaying) return isBegun ? t("Now press Play, and watch what happens.") : how;
  if (id === "elect") return t("Now watch what the servers do.");
  return !isBegun ? how : id === "heal" ? t("Now watch its log.") : t("Now watch what the servers do.");
}

/**
 * @param {ReadonlySet<string>} tried
 * @param {(at: number) => void} pick
 * @param {() => void} hide
 */
function menu(tried, pick, hide) {
  const done = html`${icon("check")}<span class="vh">${t("done")}</span>`;
  /**
   * @param {string} title
   * @param {() => void} click
   */
  const item = (title, click, isDone = false) =>
    html`<li role="menuitem" tabindex="-1" @click="${click}"><span>${title}</span>${isDone && done}</li>`;
  const items = SUGGESTIONS.map(({ id, title }, at) => item(title, () => pick(at), tried.has(id)));
  return html`
    <ul role="none">${items}</ul>
    <ul role="none">${item(t("Hide the suggestions"), hide)}</ul>
  `;
}

/**
 * @param {HTMLElement} stage
 * @param {Send} send
 * @param {EventTarget} actions gets a "directive" event for each of the user's actions
 * @returns {View}
 */
export function createSuggestions(stage, send, actions) {
  const findTried = createTriedFinder();
  const look = classes("suggestion", areSuggestionsHidden() && "off");
  const root = mount(
    html`<button class="${look}" type="button" hidden data-keep-clear></button>`,
    stage,
  );
  const popup = createPopup(root, "suggestions", document.getElementById("overlay") ?? stage);
  /** @type {{vm: ViewModel} & ReturnType<typeof findTried>} */
  let last;
  /**
   * The values on which the text depends.
   * @type {unknown[]}
   */
  let drawn = [];
  /** The suggestion that the user picked from the list, and the number carried out at that time. */
  let picked = { at: -1, tried: 0 };
  /** Whether a click starts time. The first suggestion is to press Play, and looks like the button for that. */
  let plays = false;
  /** The ID of the suggestion that is shown. */
  let shown = "";
  /** Whether the suggestions still go away by themselves. They stay for a user who opens their list or restores them. */
  let mayHide = true;
  const isIgnoredAfter = createOwnActionCounter();

  function draw() {
    const { vm: { state, playing }, met, begun } = last;
    const stays = picked.at >= 0 && (picked.tried === met.size || !met.has(SUGGESTIONS[picked.at].id));
    const next = stays ? SUGGESTIONS[picked.at] : SUGGESTIONS.find(({ id }) => !met.has(id));
    const says = next && state
      ? instruction(next, state, Boolean(begun[next.id]) && !met.has(next.id), playing)
      : t("You have tried everything on the list.");
    shown = next?.id ?? "";
    plays = says === SUGGESTIONS[0].how;
    root.setAttribute("aria-haspopup", plays ? "false" : "menu");
    const of = SUGGESTIONS.length;
    const number = next && tc("suggestion", "{number} of {of}", { number: Math.min(met.size + 1, of), of });
    render(html`<span>${says}</span><span class="faint">${number}</span>`, root);
  }

  /** @param {number} at */
  function pick(at) {
    popup.close();
    picked = { at, tried: last.met.size };
    draw();
  }

  function hide() {
    popup.close();
    hideSuggestions(true);
  }

  popup.onopen = () => {
    mayHide = false;
    popup.fill(t("Things to try"), menu(last.met, pick, hide));
  };
  actions.addEventListener("directive", (event) => {
    if (!mayHide || !isIgnoredAfter(shown, /** @type {CustomEvent<string>} */ (event).detail)) return;
    mayHide = false;
    root.classList.add("ignored");
  });
  root.addEventListener("click", () => plays ? send({ type: "play" }) : popup.toggle());

  return {
    update(vm) {
      const { state } = vm;
      const isSandbox = state !== null && !vm.lesson && !vm.recorded && !vm.failedTest && !vm.inClass &&
        vm.role === "control";
      // The suggestions rely on timers that run, and speak of what a single server cannot see.
      const isStudying = Boolean(vm.viewpoint) || vm.isDiagnosing || vm.answer?.names_decision;
      root.toggleAttribute("hidden", !isSandbox || state.settings.timers === "manual" || Boolean(isStudying));
      if (!isSandbox) return;
      last = { vm, ...findTried(vm) };
      const now = [
        changeMarker(state.servers),
        state.links,
        state.settings,
        vm.playing,
        last.met.size,
        ...Object.values(last.begun),
      ];
      if (now.some((one, i) => one !== drawn[i])) draw();
      drawn = now;
    },
  };
}
