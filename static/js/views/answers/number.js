// A field for a number, for the questions of lessons and the fields of practice problems.

import { attributes, guard, html } from "../../page/html.js";

const NUMBER = /^-?\d{1,9}(?:\.\d{1,6})?$/;

/**
 * Normalize a typed number, or return null if it is invalid. Spaces are ignored and a decimal comma is accepted.
 * @param {string} typed
 */
export function parseNumber(typed) {
  const text = typed.replaceAll(/\s/g, "").replace(",", ".");
  return NUMBER.test(text) ? text : null;
}

/**
 * @typedef {object} NumberField
 * @property {string} label
 * @property {string|number|null|undefined} initial read only once, so that drawing does not interrupt typing
 * @property {number} [highest] accept only the whole numbers from 0 to this
 * @property {RegExp} [pattern] accept only the numbers that match this
 * @property {boolean} disabled
 * @property {(number: string|null) => void} change receives null while the text is invalid
 */

/** @param {NumberField} field */
export function numberInput({ label, initial, highest, pattern, disabled, change }) {
  const isWhole = highest !== undefined;
  const kind = isWhole
    ? { class: "num", type: "number", inputmode: "numeric", min: 0, max: highest, required: true }
    : { class: "input mono", type: "text", inputmode: "decimal", autocomplete: "off", maxlength: 18 };
  const width = isWhole ? `width: ${Math.max(4.5, String(highest).length * .7 + 1.8)}em` : "";
  const read = (/** @type {{target: HTMLInputElement}} */ { target }) => {
    const typed = !target.validity.valid ? null : isWhole ? target.value : parseNumber(target.value);
    const number = typed !== null && pattern?.test(typed) !== false ? typed : null;
    target.ariaInvalid = number === null && target.value !== "" ? "true" : null;
    change(number);
  };
  return html`
    <input ${attributes(kind)} .style="${width}" value="${guard([], () => initial)}" aria-label="${label}"
      ?disabled="${disabled}" @input="${read}" />
  `;
}
