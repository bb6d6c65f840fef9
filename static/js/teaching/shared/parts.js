// Small elements that the pages of courses, classes and homework share.

/** @import { Attributes, Child } from "../../page/elements.js" */

import { el, icon } from "../../page/elements.js";

/** @param {Child|Child[]} label @param {(event: MouseEvent) => unknown} click @param {Attributes} [attributes] */
export const button = (label, click, attributes = {}) =>
  el("button", { class: "btn", type: "button", on: { click }, ...attributes }, ...[label].flat());

/** @param {string} name @param {string} label @param {Parameters<typeof button>[1]} click @param {Attributes} [attributes] */
export const iconButton = (name, label, click, attributes = {}) =>
  button(icon(name), click, { class: "btn ghost icon", "aria-label": label, title: label, ...attributes });

/** Create a link that downloads a file. @param {string} label @param {string} href @param {Attributes} [attributes] */
export const downloadLink = (label, href, attributes = {}) =>
  el("a", { href, download: "", ...attributes }, icon("download"), label);

/** Create a notice across the page. @param {string} title @param {string} text @param {...Child} actions */
export const strip = (title, text, ...actions) =>
  el("p", { class: "strip" }, el("b", {}, title), el("span", {}, text), ...actions);

/** Create the content of a page that has nothing else to show. @param {string} title @param {string} text @param {...Child} links */
export function emptyPage(title, text, ...links) {
  const ways = links.length > 0 && el("p", { class: "hero-a" }, ...links);
  return el("div", { class: "oops" }, el("h1", {}, title), el("p", { class: "oops-t" }, text), ways);
}

/** Create a field's explanation. @param {string} text @param {Attributes} [attributes] */
export const hint = (text, attributes = {}) => el("p", { class: "field-h", ...attributes }, text);

/** Create a secondary paragraph. @param {string} text */
export const muted = (text) => el("p", { class: "muted" }, text);
