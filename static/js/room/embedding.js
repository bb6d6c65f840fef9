// The Embed dialog, which gives the HTML of a live figure for another site.

import { at } from "../page/base.js";
import { button, iconButton, linkButton } from "../page/buttons.js";
import { showDialog } from "../page/dialog.js";
import { html, render } from "../page/html.js";
import { fetchSheet } from "../page/load_stylesheet.js";
import { notesOn } from "../state/notes.js";
import { shownRun } from "../state/other_run.js";
import { t, tc } from "../words/translate.js";
import { loadSites } from "./embed_sites.js";
import { figureFields, MAX_TITLE_LENGTH, snippetOf } from "./figure.js";
import { fragmentOf } from "./share.js";

/**
 * @import { Lab } from "./lab.js"
 * @import { Scenario } from "../views/lesson/scenario.js"
 * @import { Figure } from "./figure.js"
 */

/** @typedef {{label: string, figure: Figure}} Choice */

/**
 * Return the parts of the current run that can be embedded, the likeliest first.
 * @param {Lab} lab
 * @returns {Choice[]}
 */
function listChoices(lab) {
  const { lesson, needs, began, notebook, pace } = lab.uiState;
  const { position, last: end, preview } = shownRun(lab);
  const title = notebook?.title || lab.uiState.title;
  const isExample = !preview && notebook && notesOn(lab.store, notebook, lab.playhead.branch).length > 0;
  const run = {
    title,
    from: 0,
    to: end,
    speed: pace.auto ? /** @type {const} */ ("auto") : pace.speed,
    views: [],
    targets: [],
  };
  /** @type {Choice[]} */
  const choices = [{ label: isExample ? t("The whole example") : t("The whole run"), figure: run }];
  if (position > 0) {
    choices.push({
      label: t("The run from event {position}", { position }),
      figure: { ...run, from: position },
    });
  }
  const steps = /** @type {Scenario|undefined} */ (lesson?.scenario)?.steps ?? [];
  const index = steps.findIndex(({ id }) => id === needs?.step);
  if (preview || index < 0 || index >= began.length) return choices;
  const { title: stepTitle, views, targets, subjects } = steps[index];
  const figure = {
    ...run,
    title: stepTitle || title,
    from: began[index],
    to: began[index + 1] ?? end,
    views,
    targets,
    subjects,
  };
  const step = { label: t("This step: {title}", { title: figure.title }), figure };
  return isExample ? [...choices, step] : [step, ...choices];
}

/**
 * @param {Lab} lab
 * @param {string} script the run on the screen
 */
export async function showEmbedDialog(lab, script) {
  const choices = listChoices(lab);
  const { own: edition } = lab.uiState.edition;
  const links = await Promise.all(choices.map(({ figure }) => fragmentOf(script, edition, figure.from)));
  const redraw = () => render(content(), dialog);
  const sites = await loadSites(redraw);
  if (!document.querySelector("link[href$='/embed_dialog.css']")) await fetchSheet("embed_dialog");
  const introduction = t(
    "Paste this HTML into a course page or slides. Each reader gets their own cluster. The figure contains only the run, with nothing about you or a class.",
  );
  const selectAll = (/** @type {{target: HTMLTextAreaElement}} */ { target }) => target.select();
  let chosen = 0;
  /** @type {string|null} null until the user edits it */
  let caption = null;
  const figure = () => ({ ...choices[chosen].figure, title: caption ?? choices[chosen].figure.title });
  const url = () => `${location.origin}${at("/embed")}${sites.query()}${links[chosen]}&${figureFields(figure())}`;
  // A frame needs a title for screen readers.
  const snippet = () => snippetOf(url(), figure().title || "Orbital Raft");

  /** @param {{target: HTMLInputElement}} event */
  function editCaption({ target }) {
    caption = target.value;
    redraw();
  }

  async function copy() {
    try {
      await navigator.clipboard.writeText(snippet());
      render(content(tc("embed", "Copied.")), dialog);
    } catch {
      // Pages without HTTPS have no clipboard.
      dialog.querySelector("textarea")?.focus();
      render(content(t("Copy the selected text.")), dialog);
    }
  }

  /**
   * @param {Choice} choice
   * @param {number} index
   */
  function option({ label }, index) {
    const choose = () => {
      chosen = index;
      redraw();
    };
    return html`<label><input type="radio" name="embed" .checked="${
      index === chosen
    }" @change="${choose}">${label}</label>`;
  }

  function content(status = "") {
    const { title, from, to } = figure();
    const note = to > from
      ? t("It replays {count:event|events}, and then the reader can continue.", { count: to - from })
      : t("It starts here, with nothing to replay. To include more, play the run before you embed it.");
    return html`
      <header>
        <h2>${t("Embed a live figure")}</h2>
        ${iconButton("cross", tc("embed", "Close"), () => dialog.close())}
      </header>
      <p>${introduction}</p>
      <label>${t("Caption")}<input class="input" maxlength="${MAX_TITLE_LENGTH}" .value="${title}"
        @input="${editCaption}"></label>
      <fieldset>
        <legend>${t("What it shows")}</legend>
        ${choices.map(option)}
        <p class="muted">${note}</p>
      </fieldset>
      ${sites.draw()}
      <textarea class="input mono" readonly rows="5" aria-label="${t("The figure's HTML")}" .value="${snippet()}"
        @focus="${selectAll}"></textarea>
      <footer>
        ${button(t("Copy the HTML"), copy, { look: "primary", icon: "copy" })}
        ${linkButton(tc("embed", "Preview"), url(), { target: "_blank", rel: "noopener" })}
        <span class="muted" role="status">${status}</span>
      </footer>
    `;
  }

  const dialog = showDialog("embed-dialog", content());
}
