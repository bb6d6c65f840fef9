// The search form on the handbook's first page. It searches as the reader types, and loads the search on first use.

import { render } from "../page/html.js";
import { t } from "../words/translate.js";

/** @param {HTMLElement} page */
export function connectSearchForm(page) {
  const part = (/** @type {string} */ selector) => /** @type {HTMLElement} */ (page.querySelector(selector));
  const input = /** @type {HTMLInputElement} */ (part("input[name=q]"));
  const [status, results] = [part(".hb-status"), part(".hb-results")];
  /** @type {ReturnType<typeof import("./results.js").loadSearch>|null} */
  let loading = null;

  /**
   * Return the sentence about a query's results, and the results.
   * @param {string} query
   */
  async function find(query) {
    try {
      loading ??= import("./results.js").then((module) => module.loadSearch());
      const { count, parts } = await (await loading)(query);
      const none = t("No results for “{query}”. Try other words, or choose from the contents.", { query });
      return { count, parts, says: count ? t("{count:result|results} for “{query}”", { count, query }) : none };
    } catch {
      loading = null;
      return { count: 0, parts: [], says: t("The search couldn't be loaded. Search again to retry.") };
    }
  }

  async function update() {
    const query = input.value.trim();
    const { count, parts, says } = query ? await find(query) : { count: 0, parts: [], says: "" };
    if (query !== input.value.trim()) return;
    status.textContent = says;
    render(parts, results);
    part(".hb-browse").hidden = count > 0;
  }

  function search() {
    history.replaceState(null, "", input.value ? `?${new URLSearchParams({ q: input.value })}` : location.pathname);
    update();
  }

  // Unfinished Pinyin is no query.
  input.addEventListener("input", (event) => /** @type {InputEvent} */ (event).isComposing || search());
  input.addEventListener("compositionend", search);
  part("form").addEventListener("submit", (event) => {
    event.preventDefault();
    search();
  });
  // The static site has one file for all queries.
  input.value ||= new URLSearchParams(location.search).get("q")?.slice(0, input.maxLength) ?? "";
  update();
}
