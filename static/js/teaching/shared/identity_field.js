// The identity field: a picker if there is a roster, or else a text field.

import { ApiError } from "../../api/client.js";
import { html, mount, render } from "../../page/html.js";
import { t } from "../../words/translate.js";
import { control, field } from "./fields.js";

/** @typedef {"name"|"id"|"login"|"email"} Kind */

/**
 * @typedef {object} Asked
 * @property {Kind[]} accepts the kinds of value that students enter; the label names the first
 * @property {string} says
 * @property {string[]} names the unclaimed names on the roster; empty for a text field
 */

const UNLISTED = "\n";
const LABELS = {
  name: t("Your name"),
  id: t("Your student ID"),
  login: t("Your login"),
  email: t("Your email address"),
};
const FALLBACKS = {
  id: "",
  login: t("If the roster doesn't have that, enter your login."),
  email: t("If the roster doesn't have that, enter your email address."),
  name: t("If the roster has only your name, enter your full name."),
};
const REPLACEMENTS = {
  id: t("If the roster has your student ID, enter that instead."),
  login: t("If the roster has your login, enter that instead."),
  email: t("If the roster has your email address, enter that instead."),
  name: "",
};
const EMAIL = { type: "email", autocomplete: "email", maxlength: 100 };
const IDENTIFIER = { autocomplete: "off", autocapitalize: "none", maxlength: 100 };

/**
 * Create a field with the ID `who`. `picked` returns whether the name was chosen from the list.
 * Pass the request that sends its `value` through `answer`, which asks namesakes for their identifier.
 * @param {Asked} asked
 */
export function createIdentityField({ accepts: [kind, ...others], says, names }) {
  const isOnlyKind = others.length === 0;
  const [label, attributes] = [
    kind === "name" && !isOnlyKind ? t("Your full name") : LABELS[kind],
    isOnlyKind && kind === "name" ? {} : isOnlyKind && kind === "email" ? EMAIL : IDENTIFIER,
  ];
  const hint = [...others.map((each) => (kind === "name" ? REPLACEMENTS : FALLBACKS)[each]), says].join(" ");
  const node = mount(html`<div class="who-fields"></div>`);
  const state = { picked: names.length > 0 ? "" : UNLISTED, typed: "", proof: "" };
  /** The server's request to one of several namesakes, once it has made one. */
  let proofLabel = "";
  /** The unlisted identity that the student was warned about. Submitting it again confirms it. */
  let warned = "";
  const choices = [
    ["", t("Choose your name")],
    ...names.toSorted(new Intl.Collator(undefined, { numeric: true }).compare).map((name) => [name, name]),
    [UNLISTED, t("My name isn't on the list")],
  ];
  const focus = (/** @type {string} */ id) => document.getElementById(id)?.focus();
  function onInput() {
    proofLabel = state.proof = "";
    draw();
  }

  function draw() {
    const common = { id: "who", "aria-describedby": "who-says", onInput };
    const besidePicker = names.length > 0 && { id: "who-else", "aria-label": label };
    const text = { ...common, name: "who", maxlength: 60, autocomplete: "name", ...attributes, ...besidePicker };
    const content = html`
      <div class="field">
        <label for="who">${label}</label>
        ${names.length > 0 && control(state, "picked", { ...common, choices, onChange: () => focus("who-else") })}
        ${state.picked === UNLISTED && control(state, "typed", text)}
        <p class="field-h" id="who-says">${hint}</p>
      </div>
      ${proofLabel && field(proofLabel, state, "proof", { id: "who-proof", maxlength: 190 })}
    `;
    render(content, node);
  }

  function value() {
    const name = state.picked === UNLISTED ? state.typed.trim() : state.picked;
    return name && state.proof.trim() ? `${name} (${state.proof.trim()})` : name;
  }

  draw();
  return {
    node,
    picked: () => state.picked !== UNLISTED && state.picked !== "",
    confirmed: () => value() === warned,
    value,
    /**
     * Return a request's response, or null if the student must first say which namesake they are.
     * @param {Promise<any>} request
     * @param {string} confirmation how to continue under an identity that is not on the roster
     */
    answer: (request, confirmation) =>
      request.catch((error) => {
        if (error.code === "not_listed") {
          warned = value();
          throw new ApiError(error.code, error.message, `${error.advice} ${confirmation}`);
        }
        const asksForProof = error instanceof ApiError && error.code === "namesake" && !proofLabel;
        if (asksForProof) proofLabel = error.message;
        draw();
        focus("who-proof");
        if (!asksForProof) throw error;
        return null;
      }),
  };
}
