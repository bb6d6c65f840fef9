// A frame source backed by a recording. It answers read-only requests and rejects all others.

/** @import { Branch, BrowserFrame, ServerFrame } from "../generated/frames.js" */
/** @import { FileFormat, Recorded } from "../types/view.js" */
/** @import { Lab, Listeners, Source } from "../room/lab.js" */
/** @import { Answers } from "./answers.js" */
/** @import { Rows } from "./reasons.js" */

import { findAnswers } from "./answers.js";
import { Reasons } from "./reasons.js";

/** @typedef {{branch: string, format: FileFormat, name: string, text: string}} SavedFile */

/**
 * A line of a recording: its metadata, a frame that a viewer would have received, or data for answering requests.
 * @typedef {(
 *   {type: "recorded"} & Recorded |
 *   {type: "reasons"} & Rows |
 *   ({type: "verdicts"} & import("./reasons.js").Tables) |
 *   {type: "answers"} & Answers |
 *   {type: "file"} & SavedFile |
 *   ServerFrame
 * )} Line
 */

export class Recording {
  /** @type {ServerFrame[]} */
  #frames = [];
  /** @type {Rows[]} */
  #rows = [];
  /** @type {import("./reasons.js").Tables} */
  #tables = { verdicts: [], decisions: [] };
  /** @type {Answers} */
  #answers = { rows: [], withheld: [] };
  /** @type {SavedFile[]} */
  #files = [];
  /** @type {Branch[]} */
  #branches = [];
  /**
   * The recording's metadata.
   * @type {Recorded}
   */
  about = { source: "", difference: null, recorded_s: 0, exported_s: 0, engine: "", steps: 0 };

  /** @param {string} text JSON Lines */
  constructor(text) {
    for (const line of text.split("\n")) if (line) this.#take(JSON.parse(line));
  }

  /** @param {Line} line */
  #take(line) {
    if (line.type === "recorded") this.about = line;
    else if (line.type === "reasons") this.#rows.push(line);
    else if (line.type === "verdicts") this.#tables = line;
    else if (line.type === "answers") this.#answers = line;
    else if (line.type === "file") this.#files.push(line);
    else {
      this.#frames.push(line);
      if (line.type === "welcome") this.#branches = line.branches;
    }
  }

  /**
   * Return a source that delivers all frames of this recording on connect.
   * @param {Lab} lab
   * @param {Listeners} listeners
   * @returns {Source}
   */
  playedTo(lab, listeners) {
    const reasons = new Reasons(this.#rows, this.#tables, lab.store, this.#branches);
    return {
      connect: () => {
        for (const frame of this.#frames) listeners.frame(frame);
      },
      retry: () => {},
      send: (frame) => this.#answer(frame, reasons, listeners, lab.store),
      file: (format, { branch }) => this.#file(format, branch),
      begins: null,
      pageActions: null,
    };
  }

  /**
   * @param {BrowserFrame} frame
   * @param {Reasons} reasons
   * @param {Listeners} listeners
   * @param {Lab["store"]} store
   * @returns {number|null}
   */
  #answer(frame, reasons, listeners, store) {
    if (frame.type === "explain") {
      const why = reasons.why(frame.branch, frame.position, frame.server, 0);
      if (why) listeners.frame({ ...why, ...findAnswers(this.#answers, frame, store) });
      return why && 0;
    }
    if (frame.type === "find_decision") {
      const { branch, position } = frame;
      const decision = this.#answers.withheld.includes(branch) ? null : reasons.decision(branch, position);
      listeners.frame({ type: "decision", request: 0, branch, position, decision });
      return 0;
    }
    if (frame.type === "select_branch") {
      listeners.frame({ type: "branches", branches: this.#branches, branch: frame.branch, because: null });
      return 0;
    }
    return null;
  }

  /**
   * @param {FileFormat} format
   * @param {string} branch
   */
  #file(format, branch) {
    const file = this.#files.find((each) => each.format === format && each.branch === branch);
    return { href: URL.createObjectURL(new Blob([file?.text ?? ""], { type: "text/plain" })), name: file?.name ?? "" };
  }
}
