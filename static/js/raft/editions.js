/** The edition of a lesson's setup or a puzzle's script that names none, as in `raft_core.sim.scenario`. */
export const DEFAULT_LESSON_EDITION = 2;
