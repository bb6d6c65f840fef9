// Sentences about a changed setting.

import { capital, withSemicolons } from "../words/punctuation.js";
import { t } from "../words/translate.js";
import { knownVariant } from "./rulebook.js";

/** @param {string} names the variants, separated by commas */
function describeVariants(names) {
  if (!names || names === "none") return t("All the rules match the paper again.");
  // An offline page has no rulebook, but a variant's name is made of words too.
  const titles = names.split(",").map((name) => knownVariant(name)?.title ?? capital(name.replaceAll("_", " ")));
  return t("A rule is broken on purpose: {titles}.", { titles: withSemicolons(titles) });
}

/** @type {Record<string, (value: string) => string>} */
const SENTENCES = {
  variant: describeVariants,
  timers: (value) => value === "manual" ? t("Timers now fire only by hand.") : t("Timers now run automatically."),
  network: (value) => value === "manual" ? t("Messages now move only by hand.") : t("Messages now move automatically."),
  noop: (value) =>
    value === "on"
      ? t("A new leader now appends an empty entry.")
      : t("A new leader no longer appends an empty entry."),
  blocking_disk: (value) =>
    value === "on"
      ? t("A server now does nothing else while it waits for its disk.")
      : t("A server now keeps working while it waits for its disk."),
  fsync: (value) => t("A write to disk now takes {value}.", { value }),
  latency: (value) => t("A message now takes {value}.", { value }),
  loss: (value) => t("The network now loses {value} of messages.", { value }),
  duplicate: (value) => t("The network now duplicates {value} of messages.", { value }),
};

/**
 * @param {string} key
 * @param {string} value as in Raft script
 */
export function describeSetting(key, value) {
  const shown = value.replace("..", "–");
  return SENTENCES[key]?.(shown) ??
    t("{setting} is now {value}.", { setting: capital(key.replaceAll("_", " ")), value: shown });
}
