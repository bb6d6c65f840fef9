// The join page: with a code and a name, a link that contains the code, or a ticket for another device.

import { html, mount } from "../../../page/html.js";
import { t } from "../../../words/translate.js";
import { ask, onRejection, withErrorIn } from "../../../api/client.js";
import { labOf, lecturePath, reviewOf } from "../../shared/addresses.js";
import { byId, FieldError, input, listenToForm } from "../../shared/form.js";
import { confirmButton } from "../../shared/confirm_button.js";
import { createIdentityField } from "../../shared/identity_field.js";
import { enterThroughCourse } from "../../shared/way_back.js";

const LETTERS = 6;
/**
 * The name picker or the field for an identifier, if the lecture has a roster.
 * @type {ReturnType<typeof createIdentityField>|null}
 */
let who = null;

/** @param {{accepts: import("../../shared/identity_field.js").Kind[], names: string[]}} found */
function askWho({ accepts, names }) {
  who?.node.remove();
  const typed = /** @type {HTMLElement} */ (input("name").closest(".field"));
  typed.hidden = names.length > 0 || accepts.length > 1 || accepts[0] !== "name";
  who = typed.hidden
    ? createIdentityField({
      accepts,
      says: t("If you were in the lecture before, ask your instructor to let you back in."),
      names,
    })
    : null;
  if (who) typed.before(who.node);
}

/**
 * Normalize a typed code to the form K7F-2QX.
 * @param {string} typed
 */
function codeOf(typed) {
  const letters = typed.toUpperCase().replaceAll(/[^\p{L}\p{N}]/gu, "");
  return letters.length > 3 ? `${letters.slice(0, 3)}-${letters.slice(3)}` : letters;
}

/** @param {string} id */
const enter = (id) => location.assign(labOf(id));

/**
 * Replace the hint below the code.
 * @param {unknown} content
 */
const say = (content) => byId("code-says").replaceChildren(mount(html`<span>${content}</span>`));

/** Look up the typed code and show its lecture. Existing members get a link back to it. */
async function look() {
  const code = codeOf(input("code").value);
  const found = code.length === LETTERS + 1 ? await ask("POST", "/classes/look", { code }).catch(() => null) : null;
  if (!found || codeOf(input("code").value) !== code) return;
  if (found.ended) return location.replace(reviewOf(found.class));
  if (found.course) {
    return found.you ? location.replace(labOf(found.class)) : enterThroughCourse(found.course, found.class);
  }
  const about = t("{title}, with {presenter}.", { title: found.title, presenter: found.presenter });
  askWho(found.you ? { accepts: ["name"], names: [] } : found);
  if (!found.you) return say(found.locked ? `${about} ${t("It is locked. Nobody new can join.")}` : about);
  async function forget() {
    const { requested } = await ask("POST", lecturePath(found.class, "/forget"), {});
    if (requested) say(t("You've asked your instructor to delete your work. It counts until they agree."));
    else say(t("You left the lecture, and your work in it was deleted."));
  }
  const leave = () => onRejection(forget, (error) => say(error.fullMessage));
  say(html`
    ${about}${" "}${t("You joined as {name}.", { name: found.you })}${" "}
    <a href="${labOf(found.class)}">${t("Go back to it")}</a>
    ${confirmButton(t("Leave it and delete my work"), t("Click again to delete it"), leave)}
  `);
  if (!input("name").value) input("name").value = found.you;
}

async function join() {
  const code = codeOf(input("code").value);
  const name = who ? who.value() : input("name").value.trim();
  if (!code) throw new FieldError("code", t("Enter the lecture code."));
  if (!name && who) throw new FieldError("who", t("Tell us who you are."));
  if (!name) throw new FieldError("name", t("Enter a name for the class to see."));
  const request = ask("POST", "/classes/join", { code, name, picked: who?.picked(), sure: who?.confirmed() });
  const asGuest = t("Check it for typos. To join as a guest, enter a name for the class to see and press Join twice.");
  const joined = await (who?.answer(request, asGuest) ?? request);
  if (joined) enter(joined.class);
}

/**
 * Rejoin a lecture on another device.
 * @param {string} ticket such as ID.TICKET
 */
function comeBack(ticket) {
  const [id, secret] = [ticket.slice(0, ticket.indexOf(".")), ticket.slice(ticket.indexOf(".") + 1)];
  return withErrorIn(
    byId("trouble"),
    () => ask("POST", lecturePath(id, "/back"), { ticket: secret }).then(() => enter(id)),
  );
}

function begin() {
  const given = decodeURIComponent(location.hash.slice(1));
  if (given.startsWith("ticket=")) {
    // Remove the single-use ticket from the address bar, where others could read it.
    history.replaceState(null, "", location.pathname);
    return void comeBack(given.slice("ticket=".length));
  }
  if (given) input("code").value = codeOf(given);
  if (input("code").value) input("name").focus();
  void look();
}

input("code").addEventListener("input", () => void look());
addEventListener("hashchange", begin);
listenToForm(byId("join"), t("Joining"), {
  unknown_code: "code",
  class_locked: "code",
  class_full: "code",
  bad_name: "name",
}, join);
begin();
