// Offers saved rosters for reuse in new lectures.

import { ask } from "../../api/client.js";
import { html, render } from "../../page/html.js";
import { t } from "../../words/translate.js";
import { input } from "./form.js";

/** @typedef {{title: string, students: number, text: string}} Known */

/**
 * Fill the picker with the saved lists. Requires the instructor key.
 * @param {(text: string) => void} onPick
 */
export async function offerSavedRosters(onPick) {
  const known = /** @type {Known[]} */ (await ask("GET", "/lists").catch(() => []));
  const picker = input("lists");
  const options = known.map(({ title, students }, i) =>
    html`<option value="${i}">${t("{title}, {n:student|students}", { title, n: students })}</option>`
  );
  picker.hidden = known.length === 0;
  picker.onchange = () => onPick(picker.value === "" ? "" : known[Number(picker.value)].text);
  render(html`<option value="">${t("Paste a list below")}</option>${options}`, picker);
}
