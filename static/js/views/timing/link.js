// The button that opens *Earlier or later?* for an action.

import { html } from "../../page/html.js";
import { t } from "../../words/translate.js";

/**
 * @param {import("../../types/view.js").Send} send
 * @param {number} position
 * @param {{subject?: number, look?: string}} [options]
 */
export function timingLink(send, position, { subject, look } = {}) {
  const open = () => send({ type: "open_timing", position, subject });
  return html`<button type="button" class="${look}" @click="${open}">${t("Earlier or later?")}</button>`;
}
