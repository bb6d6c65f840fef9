// The picture and the fields of one part of a problem, in one state: open for answers, read-only, or judged.

import { html, keyed } from "../page/html.js";
import { PICTURES, WIDGETS } from "./registry.js";

/** @import { Controls, Field, Mark, Part, Response, Verdict, Widget, WidgetContext } from "./types.js" */

let formCount = 0;

/**
 * Return whether this version of the page has the picture and all widgets of a part.
 * @param {Part} part
 */
export const canDraw = ({ picture, fields }) => picture.kind in PICTURES && fields.every(({ kind }) => kind in WIDGETS);

/**
 * Return the fields that are asked, given the values of earlier fields. It mirrors `Field.applies_to` in Python.
 * @param {Field[]} fields
 * @param {Response} values
 */
export function askedFields(fields, values) {
  /** @type {Field[]} */
  const asked = [];
  const holds = (/** @type {[string, unknown]} */ [name, value]) =>
    asked.some((field) => field.name === name) && JSON.stringify(values[name]) === JSON.stringify(value);
  for (const field of fields) if (!field.only_if || holds(field.only_if)) asked.push(field);
  return asked;
}

/**
 * @param {Part} part
 * @param {{response: Response|null, verdict: Verdict|null, marks?: Mark[], onChange?: (values: Response) => void} &
 *   Pick<WidgetContext, "disabled"|"redraw"|"preview"|"hints"|"submit">} state
 */
export function createForm(part, { response, marks = [], onChange, ...host }) {
  const { verdict, disabled } = host;
  const id = `problem-${++formCount}`;
  const values = { ...response };
  const answers = { ...response };
  const solution = verdict?.correct && response ? response : verdict?.solution;
  const shown = verdict?.picture ?? part.picture;
  const picture = PICTURES[shown.kind](shown, { marks: verdict?.marks ?? marks, verdict });
  /**
   * The widgets as they were last drawn.
   * @type {Map<Field, Widget>}
   */
  const widgets = new Map();
  /** @type {Record<string, any>} */
  const widgetStates = {};
  const focus = (/** @type {string} */ selector) =>
    /** @type {HTMLElement|null} */ (document.querySelector(`#${id} ${selector}`))?.focus();

  /** @param {Field} field */
  function isVisible(field) {
    // Without a student or a verdict, as on a worksheet, any field may be needed.
    if (disabled && !response && !verdict) return true;
    return [answers, solution ?? {}].some((each) => askedFields(part.fields, each).includes(field));
  }

  /**
   * Return a field's label and widget, and add to the picture's controls.
   * @param {Field} field
   * @param {Controls} controls
   */
  function drawField(field, controls) {
    const { name } = field;
    const widget = WIDGETS[field.kind](field, {
      ...host,
      id: `${id}-${name}`,
      part,
      picture,
      taken: controls,
      value: values[name],
      solution: solution?.[name],
      remember: (create) => widgetStates[name] ??= create(),
      change(value, selector) {
        values[name] = value;
        onChange?.(values);
        host.redraw();
        if (selector) focus(`[data-field="${name}"] ${selector}`);
      },
    });
    widgets.set(field, widget);
    Object.assign(controls, widget.controls);
    if (!disabled) answers[name] = "answer" in widget ? widget.answer : values[name];
    return html`<legend>${field.label}</legend>${widget.view}`;
  }

  return {
    view() {
      /** @type {Controls} */
      const controls = {};
      widgets.clear();
      const fields = part.fields.map((field) => {
        const content = isVisible(field) && drawField(field, controls);
        return html`<fieldset class="problem-field" data-field="${field.name}" ?hidden="${!content}">${content}</fieldset>`;
      });
      const drawing = html`<div class="problem-picture">${picture.draw(controls)}</div>`;
      return keyed(id, html`<div class="problem-form" id="${id}">${drawing}${fields}</div>`);
    },
    /** @returns {Response} */
    response: () => Object.fromEntries(askedFields(part.fields, answers).map(({ name }) => [name, answers[name]])),
    /** Return the first field that is asked and has no value. */
    missing: () => askedFields(part.fields, answers).find(({ name }) => answers[name] === undefined),
    /** Return whether to submit the response. A widget may ask the student first. */
    async confirm() {
      for (const widget of [...widgets.values()]) if (await widget.confirm?.() === false) return false;
      return true;
    },
    /** @param {Field} field */
    focus: (field) =>
      focus(widgets.get(field)?.focus ?? `[data-field="${field.name}"] :is(input, select, button, [tabindex])`),
    destroy() {
      for (const widget of widgets.values()) widget.destroy?.();
      picture.destroy?.();
    },
  };
}
