// The tally under the logs: how many servers hold the leader's newest entry or have voted, and how many are needed.

/** @import { Circle, Question } from "../raft/quorum.js" */
/** @import { State } from "../types/state.js" */
/** @import { View } from "../types/view.js" */

import { el, termClass } from "../page/elements.js";
import { html, render } from "../page/html.js";
import { questionsOf } from "../raft/quorum.js";
import { isUnknown } from "../raft/unknown.js";
import { changeMarker } from "../state/unchanged.js";
import { t, tc } from "../words/translate.js";
import { entryAt, isCommitted } from "./logs/model.js";
import { markTargets } from "./pointing.js";

/** The number of tallies shown at once: enough for both sides of a partition. */
const MAX_TALLIES = 2;

/** Format the count of one group of voters, or of both groups of a joint configuration. @param {Circle[]} circles */
function share(circles) {
  const [first, second] = circles.map(({ yes, stands }) =>
    tc("tally", "{number} of {of}", { number: yes, of: stands.size })
  );
  return second ? t("{first} old and {second} new", { first, second }) : first;
}

/**
 * Describe a tally. An entry's copies are counted as far as the leader has heard of them.
 * @param {Question} question
 * @param {{isAsked?: boolean, isCommitted?: boolean, isRival?: boolean}} [context] whether a question is open, the entry is committed in
 * fact, and another tally is about a different entry at the same index
 */
export function describeQuestion({ kind, asker: id, term, index, circles, decided, blocked }, context = {}) {
  const [first, second] = circles.map(({ needed }) => needed);
  const needed = second === undefined ? String(first) : t("{first} and {second}", { first, second });
  const values = { id, term, index, needed, share: share(circles) };
  if (context.isAsked && !decided) {
    return kind === "index"
      ? t("{id} counts entry {index} on {share} servers.", values)
      : kind === "vote"
      ? t("{id} has {share} votes in term {term}.", values)
      : t("{id} has {share} pre-votes.", values);
  }
  if (kind === "prevote") return t("{id} has {share} pre-votes. It needs {needed}.", values);
  if (kind === "vote") {
    return decided
      ? t("{id} won term {term} with {share} votes.", values)
      : t("{id} has {share} votes in term {term}. It needs {needed}.", values);
  }
  if (decided) return t("Entry {index} is committed. {id} counts {share} copies.", values);
  if (context.isCommitted) return t("Entry {index} is committed, but {id} does not know it yet.", values);
  if (context.isRival) return t("{id} has a different entry {index}, on {share} servers. It needs {needed}.", values);
  return blocked
    ? t("{id} counts entry {index} on {share} servers, but it is from an old term.", values)
    : t("{id} counts entry {index} on {share} servers. It needs {needed}.", values);
}

/**
 * Return whether the entry of a tally is committed, whatever its leader knows.
 * @param {State} state @param {Pick<Question, "asker"|"index">} question
 */
export function isCommittedInFact(state, { asker, index }) {
  const entry = entryAt(state.servers[asker], index);
  // Once safety is broken, an equal entry may be another one: two leaders of one term write the same no-op.
  return entry !== undefined && state.violations.length === 0 && isCommitted(state, entry);
}

/** Draw one pip for each voter, with its number. @param {Circle} circle */
function pips({ stands }) {
  const drawn = [...stands].map(([id, stand]) => html`<i data-stand="${stand}"><b>${id.replace(/^S/, "")}</b></i>`);
  return html`<span class="tally-pips" aria-hidden="true">${drawn}</span>`;
}

/** @param {State} state */
function tallies(state) {
  const known = questionsOf(state).filter(({ asker }) => !isUnknown(state.servers[asker], "quorum"));
  return known.filter(({ circles }) => circles.length > 0).slice(0, MAX_TALLIES);
}

/**
 * @param {HTMLElement} parent
 * @param {Element|null} before the child to insert it before
 * @returns {View}
 */
export function createTally(parent, before) {
  const list = el("ul", { class: "tally", "data-target": "majority" });
  const node = el("section", { class: "tally-box", "aria-label": t("Majority") }, list);
  parent.insertBefore(node, before);
  /** @type {unknown[]} */
  let inputs = [];

  /** @param {State} state @param {boolean} isAsked */
  function draw(state, isAsked) {
    const questions = tallies(state);
    const texts = questions.map((question) => {
      const isRival = question.kind === "index" && question.index === questions[0].index &&
        question.term !== questions[0].term;
      return describeQuestion(question, { isAsked, isRival, isCommitted: isCommittedInFact(state, question) });
    });
    const items = questions.map(({ term, circles }, at) =>
      html`<li class="${termClass(term)}">${circles.map(pips)}<span>${texts[at]}</span></li>`
    );
    render(items, list);
  }

  return {
    update(vm) {
      if (!vm.state) return;
      const isAsked = Boolean(vm.held || vm.awaitsAnswer);
      const now = [vm.state.links, changeMarker(vm.state.servers), isAsked];
      if (now.some((input, at) => input !== inputs[at])) draw(vm.state, isAsked);
      inputs = now;
      markTargets(node, vm);
    },
  };
}
