// Generated from wire.lti by `make frame-types`. Do not edit.

/**
 * A request to send the scores again that were refused for one reason.
 * @typedef {object} Resend
 * @property {string} refusal
 */

/**
 * A request to dismiss one of a link's warnings.
 * @typedef {object} Dismiss
 * @property {"past_due"|"copied"|"invalid_due"|"no_column"} warning
 */

/**
 * The names of the students whose scores are not retried, for one reason.
 * @typedef {object} RefusedScores
 * @property {string} refusal
 * @property {string[]} students
 */

/**
 * A linked assignment. It is `edited` if the link was given other content after students had started.
 *
 * `retrying` counts the scores that failed and are sent again, and `error` describes one of those failures.
 * @typedef {object} LinkStatus
 * @property {string} assignment
 * @property {string} title
 * @property {boolean} edited
 * @property {("past_due"|"copied"|"invalid_due"|"no_column")[]} warnings
 * @property {number} retrying
 * @property {string} error
 * @property {RefusedScores[]} refused
 */

/**
 * The links of a course. `platform` is "" if the course is not on a platform.
 * @typedef {object} PlatformStatus
 * @property {string} platform
 * @property {LinkStatus[]} links
 */

export {};
