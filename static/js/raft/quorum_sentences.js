// Sentences about quorums and commits, for the State tab, the stage and screen readers.

/** @import { Quorum, State } from "../generated/state.js" */
/** @import { Circle } from "./quorum.js" */

import { nextCommit, votersWho } from "./quorum.js";
import { count } from "../words/numbers.js";
import { list } from "../words/punctuation.js";
import { t } from "../words/translate.js";

/**
 * Describe how many servers must agree.
 * @param {Quorum[]} quorums
 */
export function describeQuorums([first, second]) {
  if (second) {
    return t("Joint: {oldNeeded} of {oldVoters} old and {newNeeded} of {newVoters} new voters", {
      oldNeeded: first.needed,
      oldVoters: first.voters.length,
      newNeeded: second.needed,
      newVoters: second.voters.length,
    });
  }
  const n = first.voters.length;
  return first.needed * 2 > n
    ? t("{n:voter|voters}, majority {majority}", { n, majority: first.needed })
    : t("{n:voter|voters}, quorum {needed}", { n, needed: first.needed });
}

/**
 * Describe a tally, such as "2 of 5, need 3".
 * @param {Circle[]} circles
 */
export function describeTally(circles) {
  const [first, second] = circles.map(({ yes, needed, stands }) =>
    t("{yes} of {voters}, need {needed}", { yes, voters: stands.size, needed })
  );
  return second ? t("old {first}; new {second}", { first, second }) : first;
}

/**
 * @param {number} index
 * @param {string[]} holders
 */
const describeHolders = (index, holders) =>
  holders.length > 0
    ? t("Entry {index} is known to be on {holders}.", { index: count(index), holders: list(holders) })
    : t("No voter is known to have entry {index} yet.", { index: count(index) });

/** @param {number} missing */
const describeMissingCopies = (missing) =>
  missing === 1 ? t("One more copy will commit it.") : t("{missing} more copies will commit it.", { missing });

/**
 * Explain what a leader needs for its next commit.
 * @param {State} state
 * @param {string} id
 */
export function describeNextCommit(state, id) {
  const { first, committable } = nextCommit(state, id);
  if (!first) return t("Everything in the log is committed.");
  const { term, log } = state.servers[id];
  const sentences = first.blocked
    ? [
      t("Entry {index} is from term {term}, so counting its copies can't commit it.", {
        index: count(first.index),
        term: first.term,
      }),
    ]
    : [];
  if (!committable) {
    return [
      ...sentences,
      log.entries.at(-1)?.term === term
        ? t("With the changed rule, later entries can't commit either.")
        : t("The log has no entry from term {term} yet.", { term }),
    ].join(" ");
  }
  const { index, circles } = committable;
  if (first.blocked) sentences.push(t("It commits together with entry {index}.", { index: count(index) }));
  sentences.push(describeHolders(index, votersWho(circles, "yes")));
  const [missing, missingNew] = circles.map(({ yes, needed }) => Math.max(0, needed - yes));
  if (missing > 0 || missingNew > 0) {
    sentences.push(
      circles.length > 1
        ? t("It needs a majority in each group of voters: {tally}.", { tally: describeTally(circles) })
        : describeMissingCopies(missing),
    );
  }
  return sentences.join(" ");
}
