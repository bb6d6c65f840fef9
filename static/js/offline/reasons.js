// Answers Why requests from a recording, which has one row per step and stores each distinct verdict once.

/** @import { Branch, ChainLink, DecisionFigure, Played, Verdict, Why } from "../generated/frames.js" */
/** @import { Store } from "../state/store.js" */

const MAX_CHAIN_LENGTH = 40;

/**
 * The explanation of a step, or of one server's part in it. `verdicts` is absent if the recording omits them.
 * @typedef {{server?: string|null, headline: string, text: string, source?: string|null, verdicts?: number[],
 *   played?: Played, line?: string}} Said
 */

/**
 * @typedef {Said & {led: number|null, of?: Record<string, Said>, decision?: number}} Row `led` is the position of the
 *   step that caused this one
 */

/** @typedef {{branch: string, first: number, rows: Row[]}} Rows the rows of one branch after its fork */

/** @typedef {{verdicts: Verdict[], decisions: DecisionFigure[]}} Tables what the rows refer to by number */

export class Reasons {
  /** @type {Map<string, Rows>} */
  #rows;

  /**
   * @param {Rows[]} rows
   * @param {Tables} tables
   * @param {Pick<Store, "stepAt">} store
   * @param {Branch[]} branches
   */
  constructor(rows, { verdicts, decisions }, store, branches) {
    this.#rows = new Map(rows.map((each) => [each.branch, each]));
    this.verdicts = verdicts;
    this.decisions = decisions;
    this.store = store;
    this.branches = new Map(branches.map((branch) => [branch.id, branch]));
  }

  /**
   * Return the row for a position, from the branch itself or from an ancestor.
   * @param {string} id
   * @param {number} position
   * @returns {Row|null}
   */
  #row(id, position) {
    let branch = this.branches.get(id);
    while (branch?.parent && position <= branch.fork_position) branch = this.branches.get(branch.parent);
    const own = branch && this.#rows.get(branch.id);
    return own?.rows[position - own.first] ?? null;
  }

  /**
   * @param {string} branch
   * @param {number} position
   * @returns {ChainLink[]}
   */
  #chain(branch, position) {
    /** @type {ChainLink[]} */
    const links = [];
    for (let at = /** @type {number|null} */ (position); at !== null && links.length < MAX_CHAIN_LENGTH;) {
      const row = this.#row(branch, at);
      const step = this.store.stepAt(branch, at);
      if (!row || !step) break;
      links.push({ position: at, time_us: step.time_us, kind: step.cause.kind, says: row.headline });
      at = row.led;
    }
    return links.reverse();
  }

  /**
   * Return the decision of a step, or null if it has none.
   * @param {string} branch
   * @param {number} position
   */
  decision(branch, position) {
    return this.decisions[this.#row(branch, position)?.decision ?? -1] ?? null;
  }

  /**
   * Build the `why` frame that a live room would send.
   * @param {string} branch
   * @param {number} position
   * @param {string|null} server
   * @param {number} request
   * @returns {{type: "why"} & Why|null} null if the recording does not contain the position
   */
  why(branch, position, server, request) {
    const row = this.#row(branch, position);
    if (!row) return null;
    const said = (server && row.of?.[server]) || row;
    return {
      type: "why",
      request,
      branch,
      position,
      time_us: this.store.stepAt(branch, position)?.time_us ?? 0,
      server: said.server ?? null,
      headline: said.headline,
      text: said.text,
      source: said.source ?? null,
      verdicts: (said.verdicts ?? []).map((at) => this.verdicts[at]),
      chain: this.#chain(branch, position),
      bare: said.verdicts === undefined,
      played: said.played ?? null,
      line: said.line,
      arrivals: null,
      answers: null,
    };
  }
}
