// The versions of a student's code that Start again or a file has replaced. They are kept in the browser's storage.

import { html, render } from "../../page/html.js";
import { readJson, writeJson } from "../../page/storage.js";
import { shownTimestamp } from "../../words/dates.js";
import { t } from "../../words/translate.js";

/** @typedef {{code: string, replaced_ms: number}} Version */

const KEY = "orbital-raft.own-raft.earlier";
const MAX_VERSIONS = 10;

/**
 * Return the versions, the newest first.
 * @returns {Version[]}
 */
function read() {
  const versions = readJson(KEY);
  return Array.isArray(versions) ? versions.filter((each) => typeof each?.code === "string") : [];
}

/** @param {Version} version */
function label({ code, replaced_ms }) {
  const when = shownTimestamp(replaced_ms / 1000);
  return t("{when}, {count:line|lines}", { when, count: code.trimEnd().split("\n").length });
}

export class EarlierCode {
  /**
   * @param {HTMLSelectElement} select
   * @param {(code: string) => void} onChoose
   */
  constructor(select, onChoose) {
    this.select = select;
    select.addEventListener("change", () => {
      const code = select.value;
      select.selectedIndex = 0;
      onChoose(code);
    });
    addEventListener("storage", ({ key }) => key === KEY && this.#draw());
    this.#draw();
  }

  /**
   * Keep a version, and return whether the storage took it.
   * @param {string} code
   */
  keep(code) {
    const versions = [{ code, replaced_ms: Date.now() }, ...read().filter((version) => version.code !== code)];
    const isStored = writeJson(KEY, versions.slice(0, MAX_VERSIONS));
    this.#draw();
    return isStored;
  }

  #draw() {
    const options = read().map((version) => html`<option .value="${version.code}">${label(version)}</option>`);
    this.select.hidden = options.length === 0;
    render(html`<option hidden selected>${t("Earlier code")}</option>${options}`, this.select);
  }
}
