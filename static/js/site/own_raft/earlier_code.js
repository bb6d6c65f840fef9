// The versions of a student's code that Start again or a file has replaced. They are kept in the browser's storage.

import { html, render } from "../../page/html.js";
import { readJson, writeJson } from "../../page/storage.js";
import { shownTimestamp } from "../../words/dates.js";
import { t } from "../../words/translate.js";

/** @typedef {{code: string, replaced_ms: number}} Version */

const MAX_VERSIONS = 10;

/**
 * Return the versions, the newest first.
 * @param {string} key
 * @returns {Version[]}
 */
function read(key) {
  const versions = readJson(key);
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
   * @param {string} key of the versions in the storage
   * @param {(code: string) => void} onChoose
   */
  constructor(select, key, onChoose) {
    this.key = key;
    this.select = select;
    select.addEventListener("change", () => {
      const code = select.value;
      select.selectedIndex = 0;
      onChoose(code);
    });
    addEventListener("storage", (event) => event.key === key && this.#draw());
    this.#draw();
  }

  /**
   * Keep a version, and return whether the storage took it.
   * @param {string} code
   */
  keep(code) {
    const versions = [{ code, replaced_ms: Date.now() }, ...read(this.key).filter((version) => version.code !== code)];
    const isStored = writeJson(this.key, versions.slice(0, MAX_VERSIONS));
    this.#draw();
    return isStored;
  }

  #draw() {
    const options = read(this.key).map((version) => html`<option .value="${version.code}">${label(version)}</option>`);
    this.select.hidden = options.length === 0;
    render(html`<option hidden selected>${t("Earlier code")}</option>${options}`, this.select);
  }
}
