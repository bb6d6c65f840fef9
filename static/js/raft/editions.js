/** The edition of the rules that lessons and practice problems use, as in `raft_core.sim.scenario`. */
export const LESSON_EDITION = 2;
