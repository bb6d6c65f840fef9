// The fields of the Set up panel for each server's election timeout and each link's delay.

/** @import { Form, SetupDraft } from "./setup_draft.js" */

import { html, live } from "../../page/html.js";
import { t } from "../../words/translate.js";

/**
 * @param {SetupDraft} draft
 * @param {Form} form
 */
export function ownTimeFields(draft, { servers, times, is_whiteboard }) {
  /**
   * @param {string} name a server or a link
   * @param {string} label
   */
  function field(name, label) {
    // An answer about another field must not replace what is being typed.
    const focused = document.activeElement;
    const typed = focused instanceof HTMLInputElement && focused.name === name ? focused.value : null;
    const text = String(typed ?? draft.changes.get(name) ?? draft.problems.get(name)?.value ?? times[name] ?? "");
    const set = (/** @type {{target: HTMLInputElement}} */ { target }) => draft.change({ [name]: target.value });
    return html`
      <label>${name.replace("-", "–")}<input class="input mono" name="${name}" maxlength="40" aria-label="${label}"
        aria-invalid="${String(draft.problems.has(name))}" .value="${live(text)}" @change="${set}"></label>
    `;
  }

  const timeouts = servers.map((id) => field(id, t("{id}'s election timeout", { id })));
  const delays = servers.flatMap((a, place) =>
    servers.slice(place + 1).map((b) => field(`${a}-${b}`, t("Delay between {a} and {b}", { a, b })))
  );
  const unused = is_whiteboard && html`<p class="faint">${t("These times have no effect on the whiteboard.")}</p>`;
  return html`
    <details class="own-times">
      <summary>${t("Give a server its own timeout")}</summary>
      <p class="faint">${t("For example 170ms, or 2s..3s.")}</p>
      ${unused}<div>${timeouts}</div>
    </details>
    <details class="own-times" ?hidden="${delays.length === 0}">
      <summary>${t("Give a link its own delay")}</summary>
      <p class="faint">${t("For example 30ms, or 5ms..20ms. It applies in both directions.")}</p>
      ${unused}<div>${delays}</div>
    </details>
  `;
}
