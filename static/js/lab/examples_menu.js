// The menu beside the run's name, which gives the run a title and lists this browser's examples.

/** @import { StoredExample } from "../room/examples.js" */
/** @import { Send, View } from "../types/view.js" */

import { NOTE_LIMITS } from "../generated/frames.js";
import { at } from "../page/base.js";
import { button, iconButton, linkButton } from "../page/buttons.js";
import { showDialog } from "../page/dialog.js";
import { html, icon, mount, render } from "../page/html.js";
import { forgetExample, listExamples, openExample, storeExample } from "../room/examples.js";
import { NoRoom } from "../room/session.js";
import { mayAnnotate } from "../state/view_model.js";
import { shownTimestamp } from "../words/dates.js";
import { clauses } from "../words/punctuation.js";
import { t, tc } from "../words/translate.js";

/**
 * @param {string} title the run's
 * @param {Send} send
 */
function showExamples(title, send) {
  const examples = listExamples();
  /** @type {Set<StoredExample>} */
  const removed = new Set();

  /** @param {StoredExample} example */
  async function open(example) {
    try {
      await openExample(example);
    } catch (error) {
      if (!(error instanceof NoRoom)) throw error;
      render(content(error.message), dialog);
    }
  }

  /** @param {StoredExample} example */
  function drawExample(example) {
    const subject = example.title || t("Untitled");
    const isRemoved = removed.has(example);
    function toggle() {
      if (removed.delete(example)) storeExample(example);
      else if (removed.add(example)) forgetExample(example);
      render(content(), dialog);
    }
    const facts = clauses([t("{n:note|notes}", { n: example.notes }), shownTimestamp(example.saved_s)]);
    return html`
      <li>
        <button type="button" class="example" ?disabled="${isRemoved}" @click="${() => open(example)}">
          <b>${subject}</b><span>${example.says}</span><span class="muted">${facts}</span>
        </button>
        ${button(isRemoved ? t("Undo") : tc("example", "Remove"), toggle, { look: "sm ghost", subject })}
      </li>
    `;
  }

  const content = (trouble = "") =>
    html`
      <header><h2>${t("Your examples")}</h2>${iconButton(
        "cross",
        tc("example", "Close"),
        () => dialog.close(),
      )}</header>
      <form method="dialog">
        <label for="run-title">${t("This run's title")}</label>
        <input id="run-title" class="input" autofocus maxlength="${NOTE_LIMITS.title}" value="${title}"
          @change="${(/** @type {{target: HTMLInputElement}} */ { target }) =>
            send({ type: "rename_run", title: target.value })}">
        ${button(tc("example", "Save"), null, { look: "primary", type: "submit" })}
      </form>
      <p class="muted">${t("This browser keeps each run that you give a title or a note.")}</p>
      <ul>${examples.map(drawExample)}</ul>
      <p role="alert">${trouble}</p>
      <footer>${linkButton(t("New sandbox"), at("/lab"), { icon: "plus" })}</footer>
    `;

  const dialog = showDialog("examples", content());
}

/**
 * @param {HTMLElement} top the top bar
 * @param {Send} send
 * @returns {View}
 */
export function createExamplesMenu(top, send) {
  let title = "";
  const hasExamples = listExamples().length > 0;
  const label = t("Title and examples");
  const node = mount(button(html`<span>${label}</span>${icon("chevd")}`, () => showExamples(title, send), {
    look: "sm ghost examples-button",
    title: label,
    "aria-label": label,
    "aria-haspopup": "dialog",
    hidden: true,
  }));
  top.querySelector("nav")?.after(node);
  return {
    update(vm) {
      title = vm.exampleTitle ?? "";
      const isEmpty = !hasExamples && !title && !vm.notes?.length && vm.edge.position === 0;
      const isHidden = isEmpty || !vm.state || !mayAnnotate(vm) ||
        Boolean(vm.lesson || vm.puzzle || vm.projector || vm.challenge);
      if (node.hidden !== isHidden) node.hidden = isHidden;
    },
  };
}
