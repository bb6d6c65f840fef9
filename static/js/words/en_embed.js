// Text of the Embed dialog and of an embedded figure.

import { t, tc } from "./translate.js";

export const embed = {
  title: t("Embed a live figure"),
  about: t("Paste this HTML into a course page or slides. Each reader gets their own cluster. The figure has only the run, and nothing about you or a class."),
  sites: (/** @type {string} */ sites) => t("These sites may show it: {sites}", { sites }),
  noSites: t("No site may show the figure yet, so browsers will refuse to load it. Ask the server's operator to list yours, for example:"),
  shows: t("What it shows"),
  step: (/** @type {string} */ title) => t("This step: {title}", { title }),
  wholeRun: t("The whole run"),
  fromEvent: (/** @type {number} */ position) => t("The run from event {position}", { position }),
  replays: (/** @type {number} */ count) => t("It replays {count:event|events}, and then the reader can go on.", { count }),
  replaysNothing: t("It starts here, with nothing to replay. To include more, play it before you embed it."),
  html: t("The HTML of the figure"),
  copy: t("Copy the HTML"),
  copied: tc("embed", "Copied."),
  copyByHand: t("Copy the selected text."),
  preview: tc("embed", "Preview"),
  close: tc("embed", "Close"),
};

export const figure = {
  again: tc("puzzle", "Start again"),
  nextEvent: tc("puzzle", "Next event"),
  openLab: t("Open in the lab"),
  noRun: t("This address has no figure. Get one with Embed in the lab."),
};
