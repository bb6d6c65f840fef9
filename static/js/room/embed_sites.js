// The part of the Embed dialog that says which sites may show the figure, and lets an instructor allow their own.

import { ask, hasInstructorKey, onRejection } from "../api/client.js";
import { staticSite } from "../page/base.js";
import { button } from "../page/buttons.js";
import { html } from "../page/html.js";
import { enumeration } from "../words/punctuation.js";
import { t } from "../words/translate.js";

/**
 * Return the origin of a typed address. Anything else is returned unchanged, and the server refuses it.
 * @param {string} typed
 */
function originOf(typed) {
  const address = typed.includes("://") ? typed : `https://${typed}`;
  return URL.canParse(address) ? new URL(address).origin : typed;
}

/**
 * Load the allowed sites. `query` names the chosen ones, and the figure's address needs it.
 * @param {() => void} changed
 */
export async function loadSites(changed) {
  if (staticSite()) return { query: () => "", draw: () => html`<p class="muted">${t("Any site can embed it.")}</p>` };
  const listed = document.body.dataset.embedOrigins?.split(" ").filter(Boolean) ?? [];
  /** @type {string[]|null} null unless the user is an instructor */
  let own = null;
  /** @type {Set<string>} */
  let chosen = new Set();
  let trouble = "";

  /** @param {() => Promise<unknown>} action */
  async function attempt(action) {
    trouble = "";
    await onRejection(action, (error) => {
      trouble = error.fullMessage;
      if (error.code === "instructor_only") own = null;
    });
  }

  async function load() {
    own = await ask("GET", "/embed-sites");
    chosen = new Set(own?.slice(-1));
  }

  /** @param {string} key */
  const signIn = (key) => ask("POST", "/instructor", { key }).then(load);

  /** @param {string} typed */
  async function allow(typed) {
    const origin = originOf(typed);
    own = await ask("POST", "/embed-sites", { origin });
    chosen = new Set([origin]);
  }

  /** @param {string} origin */
  async function remove(origin) {
    own = await ask("DELETE", `/embed-sites?${new URLSearchParams({ origin })}`);
    chosen.delete(origin);
  }

  /** @param {string} origin */
  function drawSite(origin) {
    function toggle() {
      if (!chosen.delete(origin)) chosen.add(origin);
      changed();
    }
    const drop = () => attempt(() => remove(origin)).then(changed);
    return html`
      <li>
        <label><input type="checkbox" .checked="${chosen.has(origin)}" @change="${toggle}">${origin}</label>
        ${button(t("Remove"), drop, { look: "sm ghost", subject: origin })}
      </li>
    `;
  }

  /** Draw the field for a site's address, or for the instructor key if that is still needed. */
  function drawForm() {
    const [label, type, says, send] = own
      ? [t("Your site's address"), "text", t("Allow this site"), allow]
      : [t("Instructor key"), "password", t("Sign in"), signIn];
    async function submit(/** @type {SubmitEvent} */ event) {
      event.preventDefault();
      const field = /** @type {HTMLInputElement} */ (/** @type {HTMLFormElement} */ (event.target).elements[0]);
      await attempt(() => send(field.value.trim()));
      if (!trouble || !own) field.value = "";
      changed();
    }
    return html`
      <form @submit="${submit}">
        <label>${label}<input class="input" type="${type}" required autocapitalize="off" spellcheck="false"></label>
        <button class="btn" type="submit">${says}</button>
      </form>
    `;
  }

  function describe() {
    const sites = [...new Set([...listed, ...chosen])];
    if (sites.length > 0) return t("These sites can embed it: {sites}", { sites: enumeration(sites) });
    return own
      ? t("No site may show the figure yet. Paste the address of any page on yours.")
      : t("No site may show the figure yet. To allow yours, sign in with the instructor key.");
  }

  await attempt(async () => await hasInstructorKey() && await load());
  return {
    query: () => (chosen.size > 0 ? `?${new URLSearchParams([...chosen].map((origin) => ["site", origin]))}` : ""),
    draw: () =>
      html`
        <fieldset class="embed-sites">
          <legend>${t("Where it appears")}</legend>
          <p class="${listed.length + chosen.size > 0 ? "muted" : "embed-warning"}" role="status">${describe()}</p>
          <ul>${own?.map(drawSite)}</ul>
          ${drawForm()}
          <p class="embed-warning" role="alert" ?hidden="${!trouble}">${trouble}</p>
        </fieldset>
      `,
  };
}
