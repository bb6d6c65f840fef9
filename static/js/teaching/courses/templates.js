// Small templates that the pages of a course and the editor share.

import { classes, html, icon, live } from "../../page/html.js";

/**
 * @typedef {object} Options
 * @property {string|false} [look] a class besides `btn`
 * @property {string} [subject] what the control acts on, which tells screen readers the controls of different rows apart
 */

/** @param {string} label @param {() => unknown} click @param {Options} [options] */
export const button = (label, click, { look, subject } = {}) =>
  html`
    <button class="${classes("btn", look)}" type="button" aria-label="${subject && `${label}: ${subject}`}"
      @click="${click}">${label}</button>
  `;

/** Return a link that looks like a button. @param {string} label @param {string} href @param {Options} [options] */
export const link = (label, href, { look, subject } = {}) =>
  html`
    <a class="${classes("btn", look)}" href="${href}"
      aria-label="${subject && `${label}: ${subject}`}">${label}</a>
  `;

/** @param {string} href @param {string} label */
export const backLink = (href, label) => html`<a class="course-back" href="${href}">${icon("chevl")}${label}</a>`;

/** Return the entries of a `select`. @param {string[][]} pairs values and labels @param {string} selected */
export const menuEntries = (pairs, selected) =>
  pairs.map(([value, label]) =>
    html`<option value="${value}" .selected="${live(value === selected)}">${label}</option>`
  );

/** Return a notice about something that has gone wrong or soon will. @param {string} title @param {string} text */
export const warning = (title, text) => html`<p class="strip err"><b>${title}</b><span>${text}</span></p>`;

/** Return the text that takes the place of an empty list. @param {string} text */
export const emptyList = (text) => html`<p class="card course-empty">${text}</p>`;

/** Join facts into one line, leaving out the falsy ones. @param {unknown[]} facts */
export const factLine = (facts) => facts.filter(Boolean).join(" · ");

/** Return the heading of a row in a list, with facts below it. @param {unknown} title @param {unknown[]} facts */
export const rowTitle = (title, facts) =>
  html`
    <div class="course-title">
      <h3>${title}</h3>
      <p class="muted">${factLine(facts)}</p>
    </div>
  `;
