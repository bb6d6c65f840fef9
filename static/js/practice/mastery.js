// Mastery and the choice of the next problem, computed from the attempts that this browser has saved.

/**
 * @typedef {{summary: string, needed: number, window: number, minutes?: number}} Level
 * @typedef {{name: string, title: string, outcomes: number[], levels: Level[], first_version?: number}} ProblemType
 * @typedef {{outcomes: {number: number}[], types: ProblemType[], core?: Choice[]}} Syllabus the document of
 *   `GET /api/practice`
 */

/**
 * A finished problem. `review` is the misconception that the problem was chosen to expose. A `posed` problem
 * was part of a lesson, so the student didn't choose its level.
 * @typedef {{type: string, level: number, seed: number, version?: number, correct: boolean, misconception?: string,
 *   review?: string, posed?: boolean}} Attempt
 */

/** @typedef {{type: string, level: number, misconception?: string}} Choice what to practise next */

/** The number of other problems before a misconception comes back. */
export const REVIEW_GAP = 2;
/** After this many wrong answers in a row, an easier level is suggested if it is not mastered. */
const MAX_FAILURES = 3;

/**
 * Return a student's progress in one level. Later mistakes do not undo mastery.
 * @param {Attempt[]} attempts oldest first
 * @param {ProblemType} type
 * @param {number} level
 */
export function levelProgress(attempts, type, level) {
  const { needed, window } = type.levels[level - 1];
  const results = attempts.filter((each) => each.type === type.name && each.level === level).map((each) =>
    each.correct
  );
  const correctUpTo = (/** @type {number} */ end) =>
    results.slice(Math.max(0, end - window), end).filter(Boolean).length;
  const mastered = results.some((_, index) => correctUpTo(index + 1) >= needed);
  return { mastered, recent: results.slice(-window), correct: correctUpTo(results.length), needed, window };
}

/**
 * Count the levels of an outcome, and those that are mastered.
 * @param {Attempt[]} attempts
 * @param {Syllabus} syllabus
 * @param {number} outcome
 */
export function outcomeStanding(attempts, { types }, outcome) {
  const own = types.filter(({ outcomes }) => outcomes.includes(outcome));
  /**
   * Return for each level of a version whether the attempts up to that version master it.
   * @param {number} version
   */
  const levelsOf = (version) => {
    const made = attempts.filter((each) => (each.version ?? 1) <= version);
    return own.filter((type) => (type.first_version ?? 1) <= version)
      .flatMap((type) => type.levels.map((_, index) => levelProgress(made, type, index + 1).mastered));
  };
  const levels = levelsOf(Infinity);
  // A type that a release adds does not undo the mastery of an outcome.
  const versions = [Infinity, ...own.map((type) => (type.first_version ?? 1) - 1)];
  const mastered = versions.map(levelsOf).some((each) => each.length > 0 && each.every(Boolean));
  return { done: levels.filter(Boolean).length, total: levels.length, mastered };
}

/**
 * Count the levels of the core set that are mastered, and the minutes that the others take.
 * @param {Attempt[]} attempts
 * @param {Syllabus} syllabus
 */
export function coreStanding(attempts, { types, core = [] }) {
  const left = core.flatMap(({ type: name, level }) => {
    const type = types.find((each) => each.name === name);
    const isDone = !type ||
      type.levels.some((_, index) => index + 1 >= level && levelProgress(attempts, type, index + 1).mastered);
    return isDone ? [] : [type.levels[level - 1].minutes ?? 0];
  });
  return { done: core.length - left.length, total: core.length, minutes: left.reduce((sum, each) => sum + each, 0) };
}

/**
 * Return the oldest misconception that the student showed a few problems ago, and that has not come back since.
 * @param {Attempt[]} attempts
 * @param {Syllabus} syllabus
 * @returns {Choice|null}
 */
export function dueReview(attempts, { types }) {
  /** @type {Map<string, number>} */
  const shownAt = new Map();
  attempts.forEach(({ type, misconception, review }, index) => {
    if (review) shownAt.delete(review);
    if (misconception && !shownAt.has(misconception) && types.some(({ name }) => name === type)) {
      shownAt.set(misconception, index);
    }
  });
  const [index] = shownAt.values();
  if (index === undefined || attempts.length - 1 - index < REVIEW_GAP) return null;
  const { type, level, misconception } = attempts[index];
  return { type, level, misconception };
}

/**
 * Return the misconception that the next problem of a level must expose: the latest one since the last correct answer
 * there.
 * @param {Attempt[]} attempts
 * @param {{type: string, level: number}} choice
 */
export function openMisconception(attempts, { type, level }) {
  const last = attempts.findLast((each) =>
    each.type === type && each.level === level && (each.correct || each.misconception)
  );
  return last?.correct ? undefined : last?.misconception;
}

/**
 * Choose the most useful next problem: a review that is due, then the level in progress, then the core set, then the
 * easiest level that is not mastered, in the order of the course. Once everything is mastered, it is the hardest level
 * of the type that was practised longest ago.
 * @param {Attempt[]} attempts
 * @param {Syllabus} syllabus
 * @param {Choice} [current] the level in progress; by default that of the last problem that was neither a review
 *   nor posed by a lesson
 * @returns {Choice}
 */
export function chooseNext(attempts, syllabus, current = attempts.findLast(({ review, posed }) => !review && !posed)) {
  const review = dueReview(attempts, syllabus);
  if (review) return review;
  const open = syllabus.types.flatMap((type) => {
    const levels = type.levels.map((_, index) => ({
      type: type.name,
      level: index + 1,
      ...levelProgress(attempts, type, index + 1),
    }));
    // A student who has mastered a harder level learns little from an easier one.
    return levels.map((each) => ({ ...each, surpassed: levels.slice(each.level).some(({ mastered }) => mastered) }));
  }).filter(({ mastered }) => !mastered);
  const find = (/** @type {number} */ offset) =>
    open.find(({ type, level }) => type === current?.type && level === current.level + offset);

  const inProgress = find(0);
  const isStuck = inProgress && inProgress.recent.length >= MAX_FAILURES &&
    !inProgress.recent.slice(-MAX_FAILURES).includes(true);
  const easiest = open.toSorted((a, b) => Number(a.surpassed) - Number(b.surpassed) || a.level - b.level).at(0);
  const inCore = open.find((each) =>
    !each.surpassed && syllabus.core?.some(({ type, level }) => type === each.type && level === each.level)
  );
  const chosen = (isStuck && find(-1)) || inProgress || inCore || easiest;
  if (chosen) return { type: chosen.type, level: chosen.level };
  const lastPractised = (/** @type {ProblemType} */ { name }) => attempts.findLastIndex(({ type }) => type === name);
  const [oldest] = syllabus.types.toSorted((a, b) => lastPractised(a) - lastPractised(b));
  return { type: oldest.name, level: oldest.levels.length };
}
