// Types of what the server tells of homework.

/** @typedef {{met: number, goals: number}} Taken how far a scenario is */

/**
 * What everybody knows of it. Times are in seconds since 1970.
 * @typedef {object} Task
 * @property {string} homework its id
 * @property {string} code
 * @property {string} title
 * @property {{id: string, title: string}} lesson
 * @property {{id: string, title: string, minutes: number}[]} scenarios
 * @property {number|null} due
 * @property {"name"|"id"|"email"} asks how students say who they are
 * @property {number} late_per_day percent
 * @property {number} unsigned percent
 * @property {boolean} open
 * @property {boolean} in_course whether it opens from a course on a learning platform, and only there
 */

/** @typedef {Task & {you: string, taken: Record<string, Taken>, handed_in: number|null, ahead: boolean, files: number}} Own as one of its students sees it */

/**
 * @typedef {object} Row a student as the instructor sees them
 * @property {string} id
 * @property {string} identity
 * @property {string} name
 * @property {boolean} listed
 * @property {Record<string, Taken>} taken
 * @property {number|null} handed_in
 * @property {number} late days
 * @property {boolean} ahead
 * @property {number} files
 * @property {string} section of the course, as its platform calls it
 * @property {{given: number, possible: number, told_at: number|null, trouble: string, refusal: string}|null} score the score for the gradebook of the platform
 */

/** @typedef {Task & {students: Row[], missing: string[], listed: number, expires_at: number}} Results */

export {};
