// Small templates that the pages of courses, classes and homework share.

import { html } from "../../page/html.js";

/** Return the content of a page that has nothing else to show. @param {string} title @param {string} text @param {unknown} [links] */
export const emptyPage = (title, text, links) =>
  html`
    <div class="oops">
      <h1>${title}</h1>
      <p class="oops-t">${text}</p>
      ${links && html`<p class="hero-a">${links}</p>`}
    </div>
  `;

/** Return an explanation in a form. @param {unknown} text */
export const hint = (text) => html`<p class="field-h">${text}</p>`;

/** Return a secondary paragraph. @param {unknown} text */
export const muted = (text) => html`<p class="muted">${text}</p>`;
