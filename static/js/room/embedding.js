// The Embed dialog, which gives the HTML of a live figure for another site.

import { at, staticSite } from "../page/base.js";
import { button, iconButton, linkButton } from "../page/buttons.js";
import { showDialog } from "../page/dialog.js";
import { html, icon, render } from "../page/html.js";
import { fetchSheet } from "../page/load_stylesheet.js";
import { shownRun } from "../state/other_run.js";
import { enumeration } from "../words/punctuation.js";
import { t, tc } from "../words/translate.js";
import { figureFragment, snippetOf } from "./figure.js";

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
  const { lesson, needs, began, title, pace } = lab.uiState;
  const { position, last: end, preview } = shownRun(lab);
  const run = {
    title,
    from: 0,
    to: end,
    speed: pace.auto ? /** @type {const} */ ("auto") : pace.speed,
    views: [],
    targets: [],
  };
  /** @type {Choice[]} */
  const choices = [{ label: t("The whole run"), figure: run }];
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
  return [{ label: t("This step: {title}", { title: figure.title }), figure }, ...choices];
}

/** Say which sites may show the figure. */
function drawSites() {
  if (staticSite()) return html`<p class="muted">${t("Any site can embed it.")}</p>`;
  const sites = document.body.dataset.embedOrigins?.split(" ").filter(Boolean) ?? [];
  if (sites.length > 0) {
    return html`<p class="muted">${t("These sites can embed it: {sites}", { sites: enumeration(sites) })}</p>`;
  }
  const warning = t(
    "No site may show the figure yet, so browsers will refuse to load it. Ask the server's operator to add your site, for example:",
  );
  return html`
    <p class="embed-warning" role="note">
      ${icon("alert")}
      <span>${warning}${" "}<code>${"orbital-raft serve --embed-origins SITE"}</code></span>
    </p>
  `;
}

/**
 * @param {Lab} lab
 * @param {string} script the run on the screen
 */
export async function showEmbedDialog(lab, script) {
  const choices = listChoices(lab);
  const urls = await Promise.all(
    choices.map(async ({ figure }) =>
      location.origin + at("/embed") + await figureFragment(script, lab.uiState.edition.own, figure)
    ),
  );
  if (!document.querySelector("link[href$='/embed_dialog.css']")) await fetchSheet("embed_dialog");
  const introduction = t(
    "Paste this HTML into a course page or slides. Each reader gets their own cluster. The figure contains only the run, with nothing about you or a class.",
  );
  const selectAll = (/** @type {{target: HTMLTextAreaElement}} */ { target }) => target.select();
  let chosen = 0;
  const snippet = () => snippetOf(urls[chosen], choices[chosen].figure.title);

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
      render(content(), dialog);
    };
    return html`<label><input type="radio" name="embed" .checked="${
      index === chosen
    }" @change="${choose}">${label}</label>`;
  }

  function content(status = "") {
    const { from, to } = choices[chosen].figure;
    const note = to > from
      ? t("It replays {count:event|events}, and then the reader can continue.", { count: to - from })
      : t("It starts here, with nothing to replay. To include more, play the run before you embed it.");
    return html`
      <header>
        <h2>${t("Embed a live figure")}</h2>
        ${iconButton("cross", tc("embed", "Close"), () => dialog.close())}
      </header>
      <p>${introduction}</p>
      ${drawSites()}
      <fieldset>
        <legend>${t("What it shows")}</legend>
        ${choices.map(option)}
        <p class="muted">${note}</p>
      </fieldset>
      <textarea class="input mono" readonly rows="5" aria-label="${t("The figure's HTML")}" .value="${snippet()}"
        @focus="${selectAll}"></textarea>
      <footer>
        ${button(t("Copy the HTML"), copy, { look: "primary", icon: "copy" })}
        ${linkButton(tc("embed", "Preview"), urls[chosen], { target: "_blank", rel: "noopener" })}
        <span class="muted" role="status">${status}</span>
      </footer>
    `;
  }

  const dialog = showDialog("embed-dialog", content());
}
