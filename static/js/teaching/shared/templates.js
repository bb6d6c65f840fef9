// Small templates that the pages of courses, lectures and homework share.

import { html, render } from "../../page/html.js";

/**
 * Draw a whole page, in place of the placeholder heading that the server sent.
 * @param {unknown} content
 * @param {Element} main
 */
export function renderPage(content, main) {
  main.querySelector(":scope > h1.vh")?.remove();
  render(content, main);
}

/**
 * Return the content of a page that has nothing else to show.
 * @param {string} title
 * @param {string} text
 * @param {unknown} [links]
 */
export const emptyPage = (title, text, links) =>
  html`
    <div class="oops">
      <h1>${title}</h1>
      <p class="oops-t">${text}</p>
      ${links && html`<p class="hero-a">${links}</p>`}
    </div>
  `;

/**
 * Return an explanation in a form.
 * @param {unknown} text
 */
export const hint = (text) => html`<p class="field-h">${text}</p>`;

/**
 * Return a secondary paragraph.
 * @param {unknown} text
 */
export const muted = (text) => html`<p class="muted">${text}</p>`;

/**
 * Return a notice across the page.
 * @param {string} title
 * @param {string} text
 * @param {unknown} [action]
 */
export const strip = (title, text, action) => html`<p class="strip"><b>${title}</b><span>${text}</span>${action}</p>`;

/**
 * Return a notice about something that has gone wrong or soon will.
 * @param {string} title
 * @param {string} text
 */
export const warning = (title, text) => html`<p class="strip err"><b>${title}</b><span>${text}</span></p>`;
