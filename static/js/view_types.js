// Types of what the views are given, and of what they ask for. Nothing here runs.

/**
 * @import { Branch, Goal, Lesson, Question, Replay, Search, Standing, Why } from "./frames.js"
 * @import { State, Step, Violation } from "./state_types.js"
 */

/** @typedef {"rules"|"setup"} Side a panel that takes the lesson's place */

/**
 * What is selected. A link's id is "S1-S2", the lower server first.
 * @typedef {(
 *   {kind: "server", id: string} | {kind: "link", id: string} | {kind: "message", id: string} |
 *   {kind: "entry", id: string, server: string, index: number} |
 *   {kind: "event", id: string, position: number}
 * )} Selection
 */

/** What a menu is of: something that can be selected, or a part of a cluster that was cut off, as "S1,S5". @typedef {Selection|{kind: "region", id: string}} MenuTarget */

/** @typedef {"compare"|"state"|"why"|"safety"|"metrics"} Tab `compare` stands in the place of `state` while two branches are compared */

/** @typedef {import("./views/formats.js").FileFormat} FileFormat */

/**
 * What a recording says of itself, in a page that has no room behind it.
 * @typedef {object} Recorded
 * @property {string} source the file, or the room, that it was made of
 * @property {{position: number, says: string}|null} difference where it parts from its replay; null: it was executed again and is the same
 * @property {number} recorded_s seconds since 1970; 0 when nobody says
 * @property {number} exported_s
 * @property {string} engine
 * @property {number} steps
 * @property {Imported|null} [imported] it is the log of another implementation, and nothing was executed
 */

/**
 * A log of another implementation: its form, what it calls each server, what it was checked for, and how much of that is broken.
 * Of more than nine servers only those with a name here are drawn. `waits` says why nothing more happens at the end.
 * `program` is what a lesson calls the program that printed it; "" elsewhere.
 * @typedef {{program: string, form: string, nodes: Record<string, string>, judged: string[], findings: number, servers: number, waits: string[], failed?: string}} Imported
 */

/**
 * Everything a view is given. Objects keep their identity while they do not change, so a
 * view compares references; `steps` only ever grows, so compare its length as well.
 * @typedef {object} ViewModel
 * @property {State|null} state the cluster at `position`; null until the first keyframe
 * @property {State|null} previous the cluster one step before, where it is known
 * @property {State|null} [origin] the cluster before the first of the steps, where it is known
 * @property {number} time_us display time, between the time of this step and of the next
 * @property {number} [rate] simulated time in real time, while it runs by itself; 0: it stands, or is moved by hand
 * @property {number} [at_ms] when it is `time_us`, on the clock of the page
 * @property {number} position
 * @property {string} branch
 * @property {Branch[]} branches
 * @property {Step|null} step the step that led to `position`
 * @property {Step[]} steps
 * @property {{position: number, time_us: number}} edge
 * @property {boolean} playing
 * @property {number} speed
 * @property {ReadonlySet<string>|null} [shown] the parts of the lab that the lesson has brought in; null: all of them
 * @property {string|null} [paused] the action in the text that somebody paused before its end
 * @property {boolean} [rests] time comes to rest by itself, where the lesson says
 * @property {ReadonlySet<string>} [acted] the actions in the text that were done, as step and number
 * @property {string|null} [showing] the action in the text that is being shown again
 * @property {number} [actedAt] the position of the last action in the text
 * @property {number[]} [began] where each step of the lesson began on this branch
 * @property {boolean} live
 * @property {boolean} held a question holds playback
 * @property {Selection|null} selection
 * @property {Selection|null} hover
 * @property {Tab} tab
 * @property {"ring"|"spacetime"} [view] what the stage shows
 * @property {string|null} [reading] the step of the lesson that is read, if the user turned to one
 * @property {"select"|"partition"} [tool] what a press on the stage does
 * @property {{branch: string, steps: Step[]}|null} [compare] the branch that this one is compared with
 * @property {Side|null} [side] the panel that stands in the lesson's place
 * @property {Search|null} [search]
 * @property {Replay|null} [replay]
 * @property {boolean} [played] a student's program plays the servers
 * @property {{own: number, newest: number}} edition of the rules: this run's, and that of new runs
 * @property {Standing|null} [standing] why nothing can be done to the cluster
 * @property {Why|null} why
 * @property {Goal[]} goals
 * @property {string} [judged] the branch whose goals these are
 * @property {Question|null} question the open one, else the one that was told last
 * @property {ReadonlyMap<string, Question>} [questions] every one that was asked, by id
 * @property {import("./raft/picking.js").Picking|null} [picking] what is to be picked on the stage or in the logs
 * @property {Lesson|null} lesson
 * @property {string} title
 * @property {Record<string, string>} names server to station
 * @property {"control"|"watch"} role
 * @property {Recorded|null} [recorded] this is a recording: nothing can be done to the cluster
 * @property {"light"|"dark"} theme
 * @property {string} client the client picked in the strip
 * @property {Connection} connection
 * @property {{says: string, script: string|null}|null} [ending] why the room is over; with its script when a fault of the program ended it
 * @property {Violation[]} violations
 * @property {boolean} calm motion is reduced
 * @property {boolean} [projector] laid out for a room: large, and with little beside the cluster
 * @property {number} viewers
 * @property {InClass|null} [inClass]
 * @property {number} behind steps received after `position` that were never shown
 */

/**
 * What being in a class changes in the lab.
 * @typedef {object} InClass
 * @property {boolean} votes questions are answered without having the control
 * @property {string} whyNot why nothing can be done now
 * @property {string} begins who lets the run begin, in words for who cannot
 * @property {(() => void)|null} goOn takes the class to another scenario; null for who may not
 * @property {{question: string, node: HTMLElement, closes: boolean}|null} [vote] an open vote; who may close it does not answer
 * @property {string} [goOnSays] where that leads, if it is no other scenario
 * @property {ReadonlyMap<string, Answered>} splits how the class answered, by question, once the presenter reveals it
 */

/** @typedef {{answered: number, bars: {says: string, count: number, right: boolean|null}[]}} Answered */

/** @typedef {{state: "open"|"lost"|"ended", retry_at_ms: number|null, caught_up: number|null, restarting?: boolean}} Connection */

/**
 * What a view may ask for.
 * @typedef {(
 *   {type: "shows", parts: string[]|null} |
 *   {type: "directive", text: string} | {type: "act", text: string, step: string, id: string} | {type: "show_end", step: string} |
 *   {type: "recall", step: string, acts: {id: string, text: string, ticked?: boolean}[]} |
 *   {type: "select", selection: Selection|null} | {type: "hover", selection: Selection|null} |
 *   {type: "seek", position: number, evidence?: boolean} | {type: "seek_time", time_us: number} |
 *   {type: "play"} | {type: "pause"} | {type: "step", by: 1|-1} | {type: "interesting", by: 1|-1} |
 *   {type: "speed", value: number} | {type: "live"} |
 *   {type: "branch", branch: string} | {type: "rename", branch: string, name: string} | {type: "fork", position?: number} | {type: "undo"} |
 *   {type: "read", step: string, turned: boolean} | {type: "tab", tab: Tab} | {type: "view", view: "ring"|"spacetime"|"other"} |
 *   {type: "tool", tool: "select"|"partition"} |
 *   {type: "compare", branch: string|"previous"|null} | {type: "explain", position: number, server: string|null} |
 *   {type: "answer", question: string, choice: string|null} |
 *   {type: "menu", target: MenuTarget, at: {x: number, y: number}} |
 *   {type: "export", format: FileFormat} |
 *   {type: "copy", text: string} | {type: "copy_script"} | {type: "copy_link"} | {type: "pick_file"} | {type: "begin_anew"} |
 *   {type: "open", wanted: Record<string, string>, failed: (says: string) => void} |
 *   {type: "open_log", file: File, failed: (says: string) => void} | {type: "theme"} | {type: "help"} | {type: "palette"} |
 *   {type: "describe"} | {type: "projector"} | {type: "keys", on: boolean} | {type: "sound", on: boolean} | {type: "motion", calm: boolean} |
 *   {type: "toast", says: string} | {type: "client", client: string} |
 *   {type: "panel", panel: Panel} | {type: "rail", side: "lesson"|"inspector"} | {type: "retry"} |
 *   {type: "side", side: Side|null} | {type: "find_break", variant: string, seed: number} | {type: "cancel_search"} |
 *   {type: "play_branch", branch: string} | {type: "show_break", branch: string, position: number}
 * )} Action
 */

/** @typedef {"lesson"|"logs"|"state"|"why"|"safety"} Panel one of the phone's five tabs */

/** @typedef {(action: Action) => void} Send */

/** @typedef {{update: (vm: ViewModel) => boolean|void}} View it says true when it wants the next frame as well */

export {};
