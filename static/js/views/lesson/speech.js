// Reads the lesson to screen readers: the text of a new step, and each explanation as it appears.

/** @typedef {(says: string, isNewStep: boolean) => void} Read passes a text of the lesson to screen readers */

/** @param {Element} node */
const textOf = (node) => (node.textContent ?? "").replace(/\s+/g, " ").trim();

export class LessonSpeech {
  #speak;
  #step = "";
  /**
   * The explanations of this step that have been read.
   * @type {Set<string>}
   */
  #read = new Set();

  /** @param {Read} read */
  constructor(read) {
    this.#speak = read;
  }

  /**
   * @param {string} step identifies the current step
   * @param {Element} text the step's text
   * @param {(HTMLElement|null)[]} explanations the question's feedback and the conclusion, which may be absent or
   *   hidden
   */
  update(step, text, explanations) {
    const isFirst = this.#step === "";
    const isNew = step !== this.#step;
    this.#step = step;
    if (isNew) this.#read.clear();
    const fresh = explanations.flatMap((node) => node && !node.hidden ? [textOf(node)] : [])
      .filter((says) => says && !this.#read.has(says));
    for (const says of fresh) this.#read.add(says);
    // A screen reader reads a new page from its top anyway.
    if (isFirst || (!isNew && fresh.length === 0)) return;
    this.#speak((isNew ? [textOf(text), ...fresh] : fresh).join(" "), isNew);
  }
}
