// One suggestion at a time in a corner of the sandbox. A click lists all of them, to pick another or to hide them.
// While a rule is changed, the goal of its challenge takes that place.

/** @import { Send, View, ViewModel } from "../../types/view.js" */

import { classes, html, icon, mount, render } from "../../page/html.js";
import { createPopup } from "../../page/popup.js";
import { loadPreference, save } from "../../page/shell.js";
import { nameGoal } from "../../raft/challenges.js";
import { changeMarker } from "../../state/unchanged.js";
import { t, tc } from "../../words/translate.js";
import { instruction, SUGGESTIONS } from "./advice.js";
import { createOwnActionCounter } from "./own_actions.js";
import { createTriedFinder } from "./tried.js";

export const areSuggestionsHidden = () =>
  loadPreference("suggestions") === "off" || document.querySelector(".suggestion.ignored") !== null;

/** @param {boolean} hidden */
export function hideSuggestions(hidden) {
  save("suggestions", hidden ? "off" : null);
  document.querySelector(".suggestion")?.classList.toggle("off", hidden);
  document.querySelector(".suggestion")?.classList.remove("ignored");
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
  /** Whether the suggestion fits the cluster as it is. */
  let fits = true;
  const isIgnoredAfter = createOwnActionCounter();

  /** @param {import("../../raft/challenges.js").Challenge} challenge */
  function drawGoal({ goal, success }) {
    const says = success?.harm === goal
      ? t("Goal reached: {goal}", { goal: nameGoal(goal) })
      : t("Goal: {goal}", { goal: nameGoal(goal) });
    [fits, shown, plays] = [true, "", false];
    root.setAttribute("aria-haspopup", "false");
    render(html`<span>${says}</span><span class="faint">${success ? t("What next?") : t("Hints")}</span>`, root);
  }

  function draw() {
    const { vm: { state, playing, challenge }, met, begun } = last;
    root.classList.toggle("goal", Boolean(challenge));
    if (challenge) return drawGoal(challenge);
    const stays = picked.at >= 0 && (picked.tried === met.size || !met.has(SUGGESTIONS[picked.at].id));
    const next = stays ? SUGGESTIONS[picked.at] : SUGGESTIONS.find(({ id }) => !met.has(id));
    const says = next && state
      ? instruction(next, state, Boolean(begun[next.id]) && !met.has(next.id), playing)
      : t("You've tried everything on the list.");
    fits = says !== null;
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
    if (!mayHide || last?.vm.challenge || !isIgnoredAfter(shown, /** @type {CustomEvent<string>} */ (event).detail)) {
      return;
    }
    mayHide = false;
    root.classList.add("ignored");
  });
  root.addEventListener("click", () => {
    if (last.vm.challenge) send({ type: "side", side: "rules" });
    else if (plays) send({ type: "play" });
    else popup.toggle();
  });

  return {
    update(vm) {
      const { state } = vm;
      const isSandbox = state !== null && !vm.lesson && !vm.recorded && !vm.failedTest && !vm.inAssignment &&
        vm.role === "control";
      // The suggestions rely on timers that run, and speak of what a single server cannot see.
      const isStudying = Boolean(vm.viewpoint) || vm.isDiagnosing || vm.answer?.names_decision;
      if (!isSandbox) return void root.toggleAttribute("hidden", true);
      last = { vm, ...findTried(vm) };
      const now = [
        changeMarker(state.servers),
        state.links,
        state.settings,
        state.status,
        vm.playing,
        vm.challenge,
        last.met.size,
        ...Object.values(last.begun),
      ];
      if (now.some((one, i) => one !== drawn[i])) draw();
      drawn = now;
      root.toggleAttribute("hidden", state.settings.timers === "manual" && !vm.challenge);
      root.classList.toggle("absent", !fits || Boolean(isStudying));
    },
  };
}
