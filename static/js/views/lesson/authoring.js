// The status box shown while a lesson is being authored. It reports changed files and the problems that the lesson check found.

import { at } from "../../page/base.js";
import { t, tc } from "../../words/translate.js";
import { html, mount, render } from "../../page/html.js";

/** @import { Lesson } from "../../generated/frames.js" */

const POLL_MS = 1500;

/** @typedef {{revision: string, broken: string[], problems: string[]}} State */

/** @param {HTMLElement} root */
export function createAuthoring(root) {
  const node = mount(
    html`<aside class="authoring" aria-label="${t("Authoring")}" aria-live="polite" hidden></aside>`,
    root,
  );
  let address = "";
  let restartUrl = "";
  let opened = "";

  /**
   * @param {string} text
   * @param {string[]} mistakes
   * @param {boolean} changed
   */
  function show(text, mistakes, changed) {
    const content = html`
      <p>${text}</p>
      <a class="btn sm" href="${restartUrl}" ?hidden="${!changed}" @click="${restart}">${tc(
        "authoring anew",
        "Open it again",
      )}</a>
      <ul class="mistakes mono">${mistakes.map((mistake) => html`<li>${mistake}</li>`)}</ul>
    `;
    render(content, node);
    node.classList.toggle("wrong", mistakes.length > 0);
  }

  /** @param {State} state */
  function take(state) {
    opened ||= state.revision;
    const changed = state.revision !== opened;
    if (state.broken.length > 0) return show(t("It can no longer be opened:"), state.broken, false);
    const found = state.problems.length > 0
      ? t("The check found {n:problem|problems}:", { n: state.problems.length })
      : t("The check found no problems.");
    show([changed ? t("The lesson has changed.") : "", found].filter(Boolean).join(" "), state.problems, changed);
  }

  async function poll() {
    try {
      const response = await fetch(address);
      if (response.ok) take(await response.json());
    } catch {
      show(t("The server can't be reached."), [], false);
    }
    setTimeout(poll, POLL_MS);
  }

  /** @param {Event} event */
  function restart(event) {
    // Browsers do not reload when only the fragment changes.
    event.preventDefault();
    history.replaceState(null, "", restartUrl);
    location.reload();
  }

  return {
    /**
     * Start polling the status of a lesson.
     * @param {Lesson|null} lesson
     */
    watch(lesson) {
      const scenario = /** @type {{id: string}|undefined} */ (lesson?.scenario);
      if (!lesson || !scenario || address) return;
      address = at(`/api/authoring/${encodeURIComponent(lesson.id)}/${encodeURIComponent(scenario.id)}`);
      restartUrl = at(`/lab?${new URLSearchParams({ lesson: lesson.id, scenario: scenario.id })}`);
      node.hidden = false;
      show(t("Checking"), [], false);
      poll();
    },
  };
}
