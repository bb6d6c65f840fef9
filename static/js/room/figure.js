// The address and the HTML of an embedded figure. The address is a share link with the fields that say what to show.

/**
 * @typedef {object} Figure
 * @property {string} title
 * @property {number} from the position to show first
 * @property {number} to the position at which playback pauses
 * @property {number|"auto"} speed
 * @property {string[]} views the views of a lesson step, the most important one first
 * @property {string[]} targets the things to point at
 * @property {string[]} [subjects] what the stage is about
 */

const WIDTH = 800;
const HEIGHT = 450;
export const MAX_TITLE_LENGTH = 200;

/**
 * Return the fields that follow the share link in a figure's URL fragment. The link has the first position.
 * @param {Figure} figure
 */
export function figureFields({ title, to, speed, views, targets, subjects = [] }) {
  const fields = Object.entries({
    to: String(to),
    speed: String(speed),
    views: views.join(" "),
    targets: targets.join(" "),
    subjects: subjects.join(" "),
    title,
  });
  return new URLSearchParams(fields.filter(([, value]) => value));
}

/**
 * Parse what a URL fragment asks to show. Instructors may edit it, so every field has a default.
 * @param {string} fragment
 * @returns {Figure}
 */
export function parseFigure(fragment) {
  const fields = new URLSearchParams(fragment.replace(/^#/, ""));
  const names = (/** @type {string} */ name) => fields.get(name)?.split(" ").filter(Boolean) ?? [];
  const position = (/** @type {string} */ name) =>
    /^\d{1,9}$/.test(fields.get(name) ?? "") ? Number(fields.get(name)) : null;
  const speed = Number(fields.get("speed"));
  return {
    title: (fields.get("title") ?? "").slice(0, MAX_TITLE_LENGTH),
    from: position("at") ?? Infinity,
    to: position("to") ?? Infinity,
    speed: speed >= 0.1 && speed <= 20 ? speed : "auto",
    views: names("views"),
    targets: names("targets"),
    subjects: names("subjects"),
  };
}

/**
 * Return the HTML for another page. A lazy frame opens no room until a reader scrolls to it.
 * @param {string} url
 * @param {string} title
 */
export function snippetOf(url, title) {
  const quoted = (/** @type {string} */ text) =>
    `"${text.replaceAll("&", "&amp;").replaceAll('"', "&quot;").replaceAll("<", "&lt;")}"`;
  return `<iframe src=${quoted(url)} title=${
    quoted(title)
  } width="${WIDTH}" height="${HEIGHT}" loading="lazy" style="max-width: 100%; border: 1px solid #ccc"></iframe>`;
}
