// Types for the state of an open lab and for the interfaces between its parts.

/** @import { Playhead } from "../state/playhead.js" */
/** @import { Store } from "../state/store.js" */
/** @import { UiState } from "../state/view_model.js" */
/** @import { BrowserFrame, ServerFrame } from "../generated/frames.js" */
/** @import { Action, Anchor, Connection, FileFormat, MenuTarget, Send } from "../types/view.js" */

/**
 * A notification at the top of the page, or beside what the user clicked.
 * @typedef {object} Notice
 * @property {string} says
 * @property {string} [rule] the rule that refused the action, or the location of an input error
 * @property {string[]} [lines] values in the script's notation
 * @property {{says: string, does: () => void}} [action] a button in the notification
 * @property {string} [about] the subject; the notice replaces an earlier one with the same subject
 * @property {Anchor} [at] the place to show it
 * @property {boolean} [stays] keep it until it is closed or another persistent notice replaces it
 */

/** @typedef {{branch: string, preview?: import("../state/other_run.js").PreviewRequest|null}} RunName */

/**
 * The source of server frames and the target of requests: a room's socket, or a recording.
 * @typedef {object} Source
 * @property {() => void} connect start delivering frames
 * @property {() => void} retry
 * @property {(frame: BrowserFrame) => number|null} send return the request number, 0 for an unnumbered frame, or null
 *   if it cannot be sent
 * @property {(format: FileFormat, run: RunName) => {href: string, name: string}} file return a run's download link
 * @property {number|null} begins the position to show first
 * @property {PageActions|null} pageActions actions that share the run or open another room; null for a recording
 */

/**
 * @typedef {object} PageActions
 * @property {(lab: Lab) => Promise<void>} copyScript
 * @property {(lab: Lab) => Promise<void>} copyLink
 * @property {(lab: Lab) => Promise<void>} embed
 * @property {(lab: Lab, stateFrom?: import("../types/view.js").StateFrom) => Promise<void>} savePicture
 * @property {(send: Send) => void} pickFile
 * @property {(wanted: Record<string, string>, failed: (says: string) => void) => Promise<void>} open
 * @property {(file: File, failed: (says: string) => void) => Promise<void>} openLog open a log from another Raft
 *   implementation
 * @property {(lab: Lab) => Promise<void>} saveWork
 * @property {(lab: Lab) => Promise<void>} addToLecture
 * @property {(lab: Lab) => Promise<void>} makePuzzle
 * @property {(file: {name: string, traces: string[]}, failed: (says: string) => void) => Promise<void>} openWork
 * @property {(lab: Lab, variant: string) => Promise<void>} openChallenge
 * @property {(lab: Lab, variant: string) => Promise<void>} playHarm
 * @property {() => void} beginAnew restart the lesson
 */

/**
 * @typedef {object} Listeners
 * @property {(frame: ServerFrame) => void} frame
 * @property {(connection: Connection) => void} connection
 */

/**
 * A script that is being sent.
 * @typedef {object} Intervention
 * @property {string} text
 * @property {string[]} lines those that have not been sent yet
 * @property {RunName["preview"]} [preview] the preview that its queries are about
 * @property {string} [branch] the branch on which it began
 * @property {number} [first] the position of the first line, once it is accepted
 * @property {Anchor} [at]
 * @property {boolean} [isWhole] whether its time passes in full, even if safety breaks meanwhile
 * @property {(step: {branch: string, position: number}) => void} [accepted] called with the step of the last line
 * @property {() => void} [refused]
 * @property {boolean} [isHeldBack] whether it applies to a moment at which an open message has stopped the screen
 */

/**
 * An action button in the lesson text: its ID, whether it expects a refusal, and its number of interventions.
 * @typedef {{id: string, tries: boolean, lines: number}} LessonAction
 */

/**
 * The result of a lesson action: a range of a branch, or the notice of its refusal. `to` is set once playback stops.
 * @typedef {{branch: string, from: number, to?: number}|Notice} ActionResult
 */

/**
 * @typedef {object} Lab
 * @property {Store} store
 * @property {Playhead} playhead
 * @property {UiState} uiState
 * @property {Source} source
 * @property {(action: Action) => void} send
 * @property {() => void} changed request a redraw
 * @property {() => void} grown signal new steps, which are drawn when the playhead reaches them
 * @property {(notice: Notice) => void} notify
 * @property {(about?: string) => void} dismiss close the persistent notices, or the notice about one subject
 * @property {(says: string) => void} speak announce text in the polite live region
 * @property {(target: MenuTarget, at: Anchor, isFull?: boolean) => void} openMenu
 * @property {(target: MenuTarget, at: Anchor, prompt: import("../input/menus.js").AnyPrompt) => void} openPrompt
 * @property {(request: import("../types/view.js").Request, at?: Anchor) => void} sendRequest
 * @property {() => void} openHelp
 * @property {() => void} openPalette
 * @property {Map<number, Intervention>} interventions the unanswered interventions, by request number
 * @property {{skipsToEdge: boolean, resumesRoom: boolean}|null} heldFor how to continue the playback that an open menu
 *   has stopped
 * @property {boolean} [hasOfferedPlay] whether a notice has said that a challenge is paused
 * @property {boolean} isSpeedUnsent whether the room has yet to learn of a speed that was chosen during a pause
 * @property {Map<number, LessonAction>} pendingActions pending lesson actions, by request number
 * @property {Map<number, import("../types/view.js").WhySubject>} askedSubjects what the unanswered requests for an
 *   explanation are about, by request number
 * @property {Action[]} deferred playback commands that wait for the server to confirm an answer
 * @property {Map<string, LessonAction>} acceptedActions accepted lesson actions, by branch and position of their last
 *   line
 * @property {Map<string, ActionResult>} done the result of each lesson action, by its ID
 * @property {{branch: string, position: number, intervention: number|undefined}|null} rewound the position that the
 *   last lesson action rewound to, and the position of the last intervention at that time
 * @property {number|null} evidence the position that a question, a goal, Why or Safety linked to
 * @property {boolean} [jumpsToStop] whether new steps lead to a requested stop, and are not played
 * @property {boolean} undoing whether the next branch comes from an undo
 * @property {number|null} requestedPosition a position requested from the server, shown when it arrives
 * @property {number|null} requestedTime_us a time whose history was requested from the server, shown when it arrives
 * @property {number} joined the run's last position when this viewer joined
 * @property {boolean} resumeAtEdge resume the live run when replay reaches the edge
 * @property {{branch: string, position: number}|null} resumeFrom the last position received before the connection was
 *   lost
 */

/** The `about` value of the toast shown when a lesson action times out while waiting for an event. */
export const WAIT = "wait";
/** The `about` value of the toast that says that a challenge is paused. Playing or acting again closes it. */
export const PAUSED = "paused";
/**
 * The `about` value of the toast shown when a server refuses a request. The next action closes it, because its reason
 * may no longer hold.
 */
export const REFUSAL = "refusal";
/** The `about` value of the toast that says that stepping has nowhere to go. Stepping or acting again closes it. */
export const NO_STOP = "no_stop";

/**
 * Send a frame to the source.
 * @param {Lab} lab
 * @param {BrowserFrame} frame
 * @returns {boolean} false if it cannot be sent, for example while disconnected
 */
export function ask(lab, frame) {
  return lab.source.send(frame) !== null;
}

export {};
