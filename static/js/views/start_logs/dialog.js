// The dialog that holds the editor for starting logs. The editor is loaded on first use.

/** @import { Send } from "../../types/view.js" */
/** @import { StartEditor, Watch } from "./editor.js" */

import { html, mount } from "../../page/html.js";
import { fetchSheet } from "../../page/load_stylesheet.js";
import { t } from "../../words/translate.js";

/**
 * @param {Send} send
 * @param {Watch|null} watch null if leaving the page to watch a run would lose the user's input
 */
export function createEditorDialog(send, watch) {
  const label = t("Start from any logs");
  const node =
    /** @type {HTMLDialogElement} */ (mount(html`<dialog class="start-logs" aria-label="${label}"></dialog>`));
  /** @type {StartEditor|null} */
  let editor = null;

  // The lab's shortcuts would act on the run behind the editor.
  node.addEventListener("keydown", (event) => event.stopPropagation());

  /** Return the editor, or null after saying that it can't be loaded. */
  async function load() {
    const files = Promise.all([import("./editor.js"), fetchSheet("start_logs"), fetchSheet("vote_table")]);
    const loaded = await files.catch(() => send({ type: "toast", says: t("The server can't be reached.") }));
    return loaded ? editor ??= new loaded[0].StartEditor(node, send, () => node.close(), watch) : null;
  }

  return { node, load };
}
