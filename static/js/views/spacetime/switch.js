// Switches the stage between the ring and the space-time view, which is loaded on first use.

/** @import { Send, ViewModel } from "../../types/view.js" */

import { fetchSheet } from "../../page/load_stylesheet.js";
import { t } from "../../words/translate.js";

/** The redraw interval of the space-time view during playback. */
const REDRAW_EVERY_MS = 30;

/**
 * Load the view and its style sheet. Wait for both, to avoid a flash of unstyled content.
 * @param {HTMLElement} stage
 * @param {Send} send
 */
async function fetchSpaceTime(stage, send) {
  const styled = fetchSheet("spacetime");
  const { createSpaceTime } = await import("./spacetime.js");
  await styled;
  return createSpaceTime(stage, send);
}

/**
 * @param {HTMLElement} stage
 * @param {Send} send
 */
export function createStageSwitch(stage, send) {
  /** @type {import("./spacetime.js").SpaceTime|null} */
  let spaceTime = null;
  /** @type {Promise<void>|null} */
  let loading = null;
  /** @type {ViewModel|null} */
  let last = null;
  let drawn_ms = 0;

  function load() {
    loading ??= fetchSpaceTime(stage, send).then((view) => {
      spaceTime = view;
      if (last?.view === "spacetime") spaceTime.update(last);
    }, (error) => {
      // Allow a retry the next time the view is opened.
      loading = null;
      send({ type: "view", view: "ring" });
      send({ type: "toast", says: t("The space-time view couldn't be loaded. Try again.") });
      reportError(error);
    });
  }

  return {
    /**
     * @param {ViewModel} vm
     * @returns {boolean} whether the next frame will look different
     */
    update(vm) {
      const grows = vm.view === "spacetime" && Boolean(vm.rate);
      const soon = vm.at_ms !== undefined && vm.at_ms - drawn_ms < REDRAW_EVERY_MS;
      if (grows && soon && last?.view === vm.view && last?.selection === vm.selection) return true;
      drawn_ms = vm.at_ms ?? 0;
      last = vm;
      if (document.body.dataset.view !== vm.view) document.body.dataset.view = vm.view;
      if (vm.view !== "spacetime") return false;
      if (spaceTime) spaceTime.update(vm);
      else load();
      return grows;
    },
  };
}
