// The two ways in which a user gives files to a page: the browser's dialog, and drag and drop.

import { html, mount } from "../page/html.js";

/**
 * Let the user choose files.
 * @param {string} accept
 * @param {(files: File[]) => unknown} open
 */
export function chooseFiles(accept, open) {
  const input = /** @type {HTMLInputElement} */ (mount(html`<input type="file" accept="${accept}" multiple hidden>`));
  input.addEventListener("change", () => {
    open([...input.files ?? []]);
    input.remove();
  });
  document.body.append(input);
  input.click();
}

/**
 * Take files that are dropped anywhere on the page.
 * @param {string} says shown while files are dragged over it
 * @param {(files: File[]) => unknown} open
 */
export function acceptDrops(says, open) {
  const carriesFile = (/** @type {DragEvent} */ event) => event.dataTransfer?.types.includes("Files") === true;
  const sign = mount(html`<div class="dropsign" hidden>${says}</div>`, document.body);
  addEventListener("dragover", (event) => {
    if (!carriesFile(event)) return;
    event.preventDefault();
    sign.hidden = false;
  });
  addEventListener("dragleave", (event) => {
    if (event.relatedTarget === null) sign.hidden = true;
  });
  addEventListener("drop", (event) => {
    if (!carriesFile(event)) return;
    event.preventDefault();
    sign.hidden = true;
    open([...event.dataTransfer?.files ?? []]);
  });
}
