// The "Save or share" menu of the top bar.

/** @import { Action, FileFormat, Send, ViewModel } from "../types/view.js" */

import { staticSite } from "../page/base.js";
import { html, icon } from "../page/html.js";
import { createPopup } from "../page/popup.js";
import { shownEnd, withOtherRun } from "../state/other_run.js";
import { maySaveWork } from "../state/view_model.js";
import { t } from "../words/translate.js";
import { EXTENSIONS, OFFLINE_FORMATS, PROGRAM_FORMATS, RUN_FORMATS, TOOL_FORMATS } from "./formats.js";

const FORMAT_NAMES = {
  trace: t("Trace"),
  script: t("Script"),
  offline: t("Offline page"),
  log: t("Log of your program"),
  svg: t("Space-time diagram"),
  shiviz: t("ShiViz"),
  tla: t("TLA+"),
  mermaid: t("Mermaid"),
  perfetto: t("Perfetto"),
  jsonl: t("All events"),
};

/**
 * @param {HTMLElement} button
 * @param {Send} send
 * @param {() => ViewModel|null} current
 */
export function createShareMenu(button, send, current) {
  const popup = createPopup(button, "exportm");

  /**
   * @param {string} symbol
   * @param {string} says
   * @param {Action} action
   */
  const item = (symbol, says, action, ending = "") =>
    popup.item(html`${icon(symbol)}<span>${says}</span><span class="faint mono">${ending}</span>`, () => send(action));

  /** @param {FileFormat} format */
  function download(format) {
    // In a lesson, a trace may lack points that the learner has earned on other branches.
    const vm = current();
    const says = format === "trace" && vm?.lesson && !shownEnd(vm) ? t("This branch as a trace") : FORMAT_NAMES[format];
    return item("download", says, { type: "export", format }, EXTENSIONS[format]);
  }

  function unfold() {
    fill(true);
    /** @type {HTMLElement|null} */ (popup.node.querySelector("[role=group] > li"))?.focus();
  }

  /** @param {boolean} isUnfolded whether to list the formats that few users need */
  function fill(isUnfolded) {
    const vm = current();
    const { edge, recorded, played, lesson, inAssignment, isPreview, puzzle, isSolution } = vm ? withOtherRun(vm) : {};
    // A file opens in another room, which would take the user out of a lesson or a class.
    const opensFiles = !recorded && !lesson && !inAssignment;
    const isSimulated = !recorded && !played;
    const savesWork = maySaveWork(vm ?? {});
    const formats = played ? PROGRAM_FORMATS : recorded ? OFFLINE_FORMATS : RUN_FORMATS;
    // A student who hands in another format than their saved work may lose points.
    const listed = savesWork ? [] : formats.filter((format) => !isSimulated || format !== "offline");
    const more = isUnfolded
      ? [...formats.filter((format) => !listed.includes(format)), ...TOOL_FORMATS].map(download)
      : html`<li role="menuitem" tabindex="-1" @click="${unfold}">${icon("dots")}<span>${
        t("More formats…")
      }</span></li>`;
    // Only a presenter adds a run from a class or a lesson.
    const isOwnRun = vm?.role === "control" && (inAssignment ? inAssignment.hasSlide : !lesson) && !puzzle;
    const addsToLecture = isOwnRun && isSimulated && !isPreview && !staticSite() && !document.body.dataset.inEditor;
    const makesPuzzle = isOwnRun && isSimulated && !isPreview && !inAssignment && !document.body.dataset.inEditor;
    const puzzleLabel = isSolution ? t("Share the puzzle with students…") : t("Make a puzzle…");
    const puzzleItem = makesPuzzle && item("flag", puzzleLabel, { type: "make_puzzle" });
    const linkLabel = isSolution
      ? t("Copy a link with the solution")
      : vm?.notes?.length && !isPreview
      ? t("Copy a link to this example")
      : t("Copy a link to this moment");
    const content = html`
      <p class="menu-h">
        <b>${t("Save or share")}</b>
        <span class="faint">${isPreview ? t("This preview") : t("{n:step|steps}", { n: edge?.position ?? 0 })}</span>
      </p>
      ${isSolution && html`
        <ul role="none">${puzzleItem}</ul>
        <p class="menu-note warns">${t("Everything below contains the solution.")}</p>
      `}
      <ul role="none">
        ${savesWork && item("download", t("Save my work…"), { type: "save_work" }, ".html")}
        ${!recorded && item("camera", t("Save a picture…"), { type: "save_picture" })}
        ${!recorded && item("link", linkLabel, { type: "copy_link" })}
        ${addsToLecture && item("users", t("Add to a lecture…"), { type: "add_to_lecture" })}
        ${!isSolution && puzzleItem}
        ${isSimulated && item("cast", t("Embed in a page or slides…"), { type: "embed" })}
        ${listed.map(download)}
      </ul>
      ${isSimulated && html`<ul role="group" aria-label="${t("Other formats")}">${more}</ul>`}
      ${opensFiles && html`<ul role="none">${item("export", t("Open a file…"), { type: "pick_file" })}</ul>`}
    `;
    popup.fill(t("Save or share"), content);
  }

  popup.onopen = () => fill(false);
  return popup;
}
