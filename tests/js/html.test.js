// The two ways in which the templates differ from lit-html's own.

import assert from "node:assert/strict";
import { html, nothing } from "../../static/js/page/html.js";

Deno.test("line breaks are no spaces, except inside a tag", () => {
  // deno-fmt-ignore
  const { strings } = html`
    <p id="${1}"
      hidden>
      ${2} ${3}
    </p>
  `;
  assert.deepEqual([...strings], ['<p id="', '"\n      hidden>', " ", "</p>"]);
});

Deno.test("null, undefined and false are omitted, but zero is not", () => {
  assert.deepEqual(html`${null}${undefined}${false}${0}`.values, [nothing, nothing, nothing, 0]);
  assert.deepEqual(html`${[0, [false]]}`.values, [[0, [nothing]]]);
});

Deno.test("a template keeps its identity, so that its elements are reused", () => {
  const bold = (/** @type {string} */ text) => html`<b>${text}</b>`;
  assert.equal(bold("one").strings, bold("two").strings);
});
