// Loads style sheets on demand.

import { el } from "./elements.js";

/** Load a style sheet. Resolves once it has loaded or failed, so that callers can avoid showing unstyled content. @param {string} name */
export async function fetchSheet(name) {
  // Offline pages have all style sheets inline.
  if (document.querySelector(`style[data-sheet="${name}"]`)) return;
  const { href } = new URL(`../../css/${name}.css`, import.meta.url);
  const sheet = el("link", { rel: "stylesheet", href });
  const dressed = new Promise((resolve) => {
    sheet.addEventListener("load", resolve);
    sheet.addEventListener("error", resolve);
  });
  document.head.append(sheet);
  await dressed;
}

/** Load the style sheets of practice problems, which the page lists in a `meta` element. */
export function fetchProblemSheets() {
  const names = document.querySelector("meta[name=problem-sheets]")?.getAttribute("content")?.split(",") ?? [];
  return Promise.all(names.map(fetchSheet));
}
