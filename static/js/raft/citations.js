// Formats references to the Raft paper and the dissertation.

import { t } from "../words/translate.js";

/** @param {string} section */
export function citation(section) {
  if (/^\d/.test(section)) return `§${section}`;
  if (section.startsWith("diss.")) {
    return t("dissertation §{section}", { section: section.replace(/^diss\.\s*/, "") });
  }
  return section.startsWith("Figure ") ? t("Figure {figure}", { figure: section.slice(7) }) : section;
}

/** @param {string} section */
export function citationTitle(section) {
  if (section.startsWith("diss.")) {
    return t("Section {section} of Ongaro's dissertation", { section: section.replace(/^diss\.\s*/, "") });
  }
  if (section.startsWith("raft-dev")) {
    return t("Ongaro's correction to his dissertation, on the raft-dev mailing list, July 2015");
  }
  if (section.startsWith("Figure ")) {
    return t("Figure {figure} of the Raft paper, extended version", { figure: section.slice(7) });
  }
  return /^\d/.test(section)
    ? t("Section {section} of the Raft paper, extended version", { section })
    : t("{section} of the Raft paper, extended version", { section });
}
