// Loads the strip *Earlier or later?* when it is first opened.

/** @import { Send, View } from "../../types/view.js" */

import { fetchSheet } from "../../page/load_stylesheet.js";
import { createLazyView } from "../lazy.js";

/**
 * @param {HTMLElement} timeline whose place the strip takes
 * @param {Send} send
 * @returns {View}
 */
export function createTiming(timeline, send) {
  const strip = createLazyView(async () => {
    const [{ createStrip }] = await Promise.all([import("./strip.js"), fetchSheet("timing")]);
    return createStrip(timeline, send);
  });
  let isUsed = false;
  return {
    update(vm) {
      isUsed ||= Boolean(vm.timing);
      if (isUsed) strip.update(vm);
    },
  };
}
