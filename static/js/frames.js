// Types of what crosses the wire between the server and the browser. Nothing here runs.

/**
 * @import { Said, State, Step } from "./state_types.js"
 */

/**
 * @typedef {object} Branch
 * @property {string} id "main", "A", "B", ...
 * @property {string} name
 * @property {string|null} parent
 * @property {number} fork_position
 * @property {number} last_position
 * @property {number} time_us
 */

/** @typedef {{id: string, title: string, languages: string[], [key: string]: unknown}} Lesson what the room says of its lesson */

/** @typedef {{id: string, question: string, says: string, holds: boolean, section: string, left_out: boolean, operands: Record<string, unknown>}} Clause */

/** @typedef {{rule: string, title: string, holds: boolean, value: unknown, clauses: Clause[]}} Verdict */

/** @typedef {{position: number, time_us: number, kind: string, says: string}} ChainLink */

/** @typedef {{what: string, yours: string, reference: string}} Compared what a student's program decided, and Figure 2 in its place */

/**
 * What a student's program was told in a step, what it said, and what it printed. `waits`: the answer takes effect when the disk has what was written.
 * @typedef {{told: string, said: string, stderr: string, waits: boolean, compared: Compared[], verdicts: Verdict[]}} Played
 */

/**
 * @typedef {object} Why
 * @property {number} request
 * @property {string} branch
 * @property {number} position
 * @property {number} time_us
 * @property {string|null} server
 * @property {string} headline
 * @property {string} text
 * @property {string|null} source
 * @property {Verdict[]} verdicts
 * @property {ChainLink[]} chain oldest first; the last one is the event itself
 * @property {Played|null} [played] where a student's program decided
 * @property {boolean} [bare] the verdicts are left out: a long recording holds those of some events only
 */

/** @typedef {{id: string, title: string, required: boolean, met: boolean, partial: string|null, met_at_position: number|null, met_at_us: number|null, lost: boolean, late?: string|null, missed_at_position?: number|null, missed_at_us?: number|null}} Goal */

/** @typedef {{branch: string, position: number, headline: string, verdict: Verdict|null}} Decided the step that decided a question */

/**
 * A question; what is answered and what came true are lines of text, whatever the kind.
 * @typedef {object} Question
 * @property {string} id
 * @property {"predict"|"pick"|"order"|"number"|"design"} kind
 * @property {string|null} branch the one that a design belongs to
 * @property {number} stage
 * @property {string} prompt
 * @property {{id: string, says: string}[]} options to choose from, or to be put in order
 * @property {"servers"|"entries"|null} picks
 * @property {string[]} candidates what may be picked: S1, or S1:4
 * @property {string} unit
 * @property {string} tolerance
 * @property {"open"|"locked"|"right"|"wrong"} state
 * @property {string|null} chosen
 * @property {string|null} came_true
 * @property {boolean} [missed] a class went on before this member answered
 * @property {boolean} [polled] it is the class that answers
 * @property {string|null} feedback
 * @property {number|null} position
 * @property {boolean} again another design may be tried
 * @property {Decided|null} decided
 * @property {string|null} [decided_on] the branch whose run decided it
 */

/**
 * @typedef {object} Welcome
 * @property {string} room
 * @property {"control"|"watch"} role
 * @property {string} engine
 * @property {Lesson|null} lesson
 * @property {string} title
 * @property {string} language the one that its lesson is in
 * @property {Record<string, string>} phrases what is said in steps, in the language of the page, by key
 * @property {Record<string, string>} [sentences] for what happens in events, in the language of the page, by key
 * @property {string} script
 * @property {Record<string, string>} stage_names
 * @property {Branch[]} branches
 * @property {string} branch
 * @property {{playing: boolean, speed: number}} pace
 * @property {{steps: number}} limits
 * @property {number} edition of the rules that the run follows
 * @property {number} newest_edition that of new runs
 * @property {boolean} [is_played] a student's program plays the servers
 * @property {Replay|null} replay
 * @property {string} life of the room: another one begins when the server loads it again
 * @property {Record<string, number>|null} kept up to where what was received in an earlier life holds; null: all of it
 */

/**
 * How far the search for a break is.
 * @typedef {object} Search
 * @property {"running"|"found"|"not_found"|"cancelled"|"failed"} state
 * @property {string} variant
 * @property {number} seed
 * @property {number} schedules
 * @property {number} of
 * @property {number} seconds
 * @property {string|null} says
 * @property {import("./state/phrases.js").Said|null} [said]
 * @property {string|null} property
 * @property {number|null} interventions
 * @property {string|null} branch shows what was found
 * @property {number|null} position of the step that breaks the property
 */

/**
 * Why a room is read-only; without a reason, it no longer is.
 * @typedef {object} Standing
 * @property {"disk_full"|"journal"|"other_engine"|"differs"|null} reason
 * @property {string} engine
 * @property {string|null} kept_engine
 * @property {number|null} position up to which it could be replayed
 */

/**
 * What a room that was opened from a trace says of it.
 * @typedef {object} Replay
 * @property {boolean} verified
 * @property {string} says
 * @property {number|null} position the first that differs
 * @property {number} steps
 * @property {number} interventions
 * @property {number} answers
 * @property {number} findings
 * @property {string} participant
 * @property {number} created
 */

/**
 * Frames the server sends.
 * @typedef {(
 *   ({type: "welcome"} & Welcome) |
 *   {type: "keyframe", branch: string, position: number, time_us: number, state: State} |
 *   {type: "steps", branch: string, steps: Step[], time_us: number, quiet_us?: number|null} |
 *   {type: "branches", branches: Branch[], branch: string, because: string|null} |
 *   {type: "pace", playing: boolean, speed: number, because: null|"question"|"violation"|"limit"|"in_vain", rests?: boolean} |
 *   ({type: "standing"} & Standing) |
 *   {type: "accepted", request: number, branch: string, position: number} |
 *   {type: "refused", request: number, rule: string, says: string, section: string|null} |
 *   {type: "error", request: number|null, code: string, says: string, where: string|null, legal: string|string[]|null, script?: string|null} |
 *   ({type: "why"} & Why) |
 *   {type: "goals", branch: string, goals: Goal[], step: number, points: number, possible_points: number, began?: number[]} |
 *   ({type: "question"} & Question) |
 *   {type: "viewers", count: number} |
 *   ({type: "search"} & Search)
 * )} ServerFrame
 */

/**
 * Frames the browser sends; `request` is filled in by the socket.
 * @typedef {(
 *   {type: "intervene", directive: string, branch: string, position: number|null} |
 *   {type: "act", text: string, speed: number, branch: string, position: number|null} |
 *   {type: "play", speed: number} | {type: "pause"} |
 *   {type: "step", count: number} | {type: "next_interesting"} |
 *   {type: "select_branch", branch: string} | {type: "rename_branch", branch: string, name: string} |
 *   {type: "seek", branch: string, position: number} | {type: "resume", branch: string, position: number} |
 *   {type: "explain", branch: string, position: number, server: string|null} |
 *   {type: "answer", question: string, choice: string|null} |
 *   {type: "find_break", variant: string, seed: number} | {type: "cancel_search"} | {type: "sync"} |
 *   {type: "fork", branch: string, position: number}
 * )} BrowserFrame
 */

export {};
