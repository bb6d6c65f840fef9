// Sentences about quorums and commits, for the State tab, the stage and screen readers.

/** @import { Quorum, State } from "../state_types.js" */
/** @import { Circle } from "./quorum.js" */

import { nextCommit, votersWho } from "./quorum.js";
import { quorum as words } from "../words/en.js";

/** Describe how many servers must agree. @param {Quorum[]} quorums */
export function describeQuorums([first, second]) {
  if (second) return words.joint(first.needed, first.voters.length, second.needed, second.voters.length);
  return (first.needed * 2 > first.voters.length ? words.majority : words.noMajority)(first.voters.length, first.needed);
}

/** Describe a tally, such as "2 of 5, need 3". @param {Circle[]} circles */
export function describeTally(circles) {
  const [first, second] = circles.map(({ yes, needed, stands }) => words.count(yes, stands.size, needed));
  return second ? words.oldAndNew(first, second) : first;
}

/** Explain what a leader needs for its next commit. @param {State} state @param {string} id */
export function describeNextCommit(state, id) {
  const { first, committable } = nextCommit(state, id);
  if (!first) return words.allCommitted;
  const { term, log } = state.servers[id];
  const sentences = first.blocked ? [words.oldTerm(first.index, first.term)] : [];
  if (!committable) return [...sentences, log.entries.at(-1)?.term === term ? words.stuck : words.waitsForTerm(term)].join(" ");
  const { index, circles } = committable;
  if (first.blocked) sentences.push(words.commitsWith(index));
  sentences.push(words.isOn(index, votersWho(circles, "yes")));
  const [missing, missingNew] = circles.map(({ yes, needed }) => Math.max(0, needed - yes));
  if (missing > 0 || missingNew > 0) sentences.push(circles.length > 1 ? words.needsBoth(describeTally(circles)) : words.moreCopies(missing));
  return sentences.join(" ");
}
