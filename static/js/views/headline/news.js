// Describes the last event that mattered in one sentence, or the current step while the user steps through the run by hand.

/** @import { Entry, Event, Server, State } from "../../generated/state.js" */
/** @import { ViewModel } from "../../types/view.js" */
/** @import { Item } from "./news_index.js" */

import { committedEntry, committedIn, committedIndex } from "../../raft/committed.js";
import { leadersOf, MANUAL_FAILOVER } from "../../raft/members.js";
import {
  describeAction,
  describeEvent,
  describeTraffic,
  isToldAsAction,
  narrate,
  sentenceOf,
} from "../../raft/narrate.js";
import { list } from "../../words/punctuation.js";
import { describeFinding, harmOf, isUnsafe } from "../../raft/properties.js";
import { t } from "../../words/translate.js";
import { countUpTo, createFold, stepAt } from "../fold.js";
import { entryAt, lastIndex } from "../logs/model.js";
import { describeChange } from "../../raft/membership_sentences.js";
import { changeMarker } from "../../state/unchanged.js";
import { keepsHarm } from "../../state/verdict.js";
import { hidesCounts, isFreePlay, isInventing, usesPlainWords } from "../../state/view_model.js";
import { describeCount, nameEntry } from "./counts.js";
import { beginIndex, takeStep } from "./news_index.js";
import { describePrompt } from "./prompt.js";

/**
 * @typedef {object} News
 * @property {string} says
 * @property {number} position the step that the sentence is about, or 0 if nothing has mattered yet
 * @property {boolean} alarming whether it reports harm
 * @property {import("../../generated/state.js").Violation} [departure] the finding that it reports, if that is no harm
 * @property {{position: number, client: string}} [request] the step of the request that was harmed
 * @property {boolean} [isHarm] whether it reports harm to a client
 * @property {boolean} [isKept] whether it stays until the user dismisses it
 * @property {boolean} [isCount] whether it counts towards a majority
 * @property {{server: string, index?: number}} [counter] the server whose count it is about, and the counted entry
 */

/**
 * @typedef {Pick<ViewModel, "branch"|"steps"|"position"|"state"|"origin"|"stateAt"|"shown"|"awaitsAnswer"|"stepping"> &
 *   Partial<ViewModel>} Run
 */

/** The number of items to try, because some turn out to be routine once their state is known. */
const MAX_TRIES = 120;

/**
 * Return the entries with a client's command in a range of a log.
 * @param {State|null} state
 * @param {string} id
 * @param {number} first
 * @param {number} last
 */
function commandsIn(state, id, first, last) {
  const server = state?.servers[id];
  const entries = Array.from({ length: last - first + 1 }, (_, at) => server && entryAt(server, first + at));
  return /** @type {Entry[]} */ (entries.filter((entry) => entry?.kind === "command"));
}

/**
 * Return the index and the term of a server's last entry.
 * @param {State|null} state
 * @param {string} id
 */
function logEnd(state, id) {
  const server = state?.servers[id];
  return server && `${lastIndex(server)} ${entryAt(server, lastIndex(server))?.term}`;
}

/**
 * Return whether a leader is replicating a request of its own term, which matters more than a refusal.
 * @param {Server} [leader]
 */
function hasOpenRequest(leader) {
  const last = leader?.log.entries.at(-1);
  return leader && last && last.kind !== "noop" && last.term === leader.term && last.index > leader.commit_index;
}

/**
 * Describe the end of a request without the client's name, which a round does not introduce.
 * @param {string} outcome
 * @param {string} id
 */
function describeReply(outcome, id) {
  if (outcome === "ok") return t("{id} answered the read.", { id });
  return outcome === "refused" ? t("{id} refused the client's request.", { id }) : t("The client got no answer.");
}

/**
 * Return the sentence of a step's action, unless the name of a repair's variant would say whether it is Raft's rule.
 * @param {Item["step"]} step
 * @param {Run} run
 */
export function tellAction(step, run) {
  const isRepair = step.events.some(({ kind }) => kind === "SettingChanged") &&
    [...run.questions?.values() ?? []].some(({ repair }) => repair?.test);
  return isRepair ? t("The repair is in effect.") : describeAction(step, run.stateAt?.(step.position));
}

/**
 * Describe an event, or return null if it is routine after all.
 * @param {Item} item
 * @param {Event} event
 * @param {Run} run
 * @returns {string|null}
 */
function describe({ step, followsFailure }, event, run) {
  // Without its count, a read would leave the reply to an earlier request on screen.
  if (event.kind === "ReadRegistered" && run.awaitsAnswer) return t("{id} received a read.", { id: event.server });
  // The stage names the rule.
  if (step.action?.kind === "rule" && keepsHarm(run) && run.stateAt?.(step.position)?.settings.variant.length) {
    return t("A rule is broken on purpose.");
  }
  if (isToldAsAction(event, step)) return tellAction(step, run);
  // These events only change a count. A refusal would replace that count, so it is shown only when paused at its step.
  if (["VoteCounted", "MatchAdvanced", "ReadRegistered"].includes(event.kind)) return null;
  if (event.kind === "VoteRefused" && (run.playing || run.position !== step.position)) return null;
  const [state, previous] = [step.position, step.position - 1].map((position) => run.stateAt?.(position) ?? null);
  // A beginner meets elections before terms.
  const hasTerms = !usesPlainWords(run);
  // With a manual failover, a person names the leader, and nobody is elected.
  const isAppointed = state?.settings.variant.includes(MANUAL_FAILOVER);
  const id = "server" in event ? event.server ?? "" : "";
  switch (event.kind) {
    case "BecameLeader":
      return hasTerms && !isAppointed ? sentenceOf(event) : t("{id} is now the leader.", { id });
    case "ElectionStarted":
      if (isAppointed) return null;
      if (!hasTerms) return t("{id} is trying to become the leader.", { id });
      if (followsFailure && !run.awaitsAnswer) {
        return `${t("Nobody has won term {old}.", { old: event.term - 1 })} ${sentenceOf(event)}`;
      }
      if (step.cause.kind === "timer") return `${t("{id} hasn't heard from a leader.", { id })} ${sentenceOf(event)}`;
      break;
    case "EntriesRejected":
      if (run.playing && hasOpenRequest(state?.servers[event.leader])) return null;
      // Once the follower's log has changed, it may have the entry that it lacked.
      if (!hasTerms || isAppointed || logEnd(state, id) !== logEnd(run.state, id)) return null;
      // The reason could answer the step's question.
      if (run.awaitsAnswer) return sentenceOf(event);
      break;
    case "PreVoteStarted":
      if (run.state?.servers[id]?.role === "follower") return null;
      break;
    case "MessageDelivered":
      return hasTerms && !isAppointed ? describeTraffic(event, step, state, previous) : null;
    case "VoteRefused":
      if (!hasTerms || isAppointed) return null;
      // The reason could answer the step's question.
      if (run.awaitsAnswer) return sentenceOf(event);
      break;
    case "SteppedDown":
      if (event.said?.key === "because.not_in_configuration") {
        return t("{id} committed its own removal and stepped down.", { id });
      }
      // Two leaders of one term can depose each other.
      if (event.said?.key === "because.other_leader" && run.state && leadersOf(run.state).length === 0) {
        return t("{id} is no longer the leader.", { id });
      }
      // The term that it saw may be over, and then it appears nowhere in the picture.
      if (!hasTerms || (state?.servers[id]?.term ?? Infinity) < (run.state?.servers[id]?.term ?? 0)) {
        return t("{id} is no longer the leader.", { id });
      }
      break;
    case "ConfigurationAppended":
      if (!hasTerms) {
        return t("The cluster now has {n:server|servers}.", { n: event.voters.length + event.learners.length });
      }
      if (!state || step.action?.kind === "other") break;
      if (previous?.servers[id].configuration.outgoing_voters.length) {
        const values = { id, ids: list(event.voters) };
        return state.servers[id].configuration.outgoing_voters.length
          ? t("{id} starts another change, to {ids}.", values)
          : t("{id} leaves the joint configuration and proposes just {ids}.", values);
      }
      return t("{id} proposes {change}.", { id, change: describeChange(state, id, event.index) });
    case "EntriesAppended": {
      const entry = commandsIn(state, id, event.first_index, event.last_index).at(-1);
      return entry ? sentenceOf(event, { indices: nameEntry(entry) }) : null;
    }
    case "CommitAdvanced": {
      if (state?.servers[id]?.role === "follower" && step.cause.message?.type === "AppendEntries") {
        const last = hasTerms && commandsIn(state, id, event.old + 1, event.new).at(-1);
        return last
          ? t("{id} is back and has learned that {command} is committed.", { id, command: nameEntry(last) })
          : null;
      }
      // A restarted leader also passes the entries that were committed before its crash.
      const known = previous ? committedIndex(previous) : 0;
      const entries = commandsIn(state, id, Math.max(event.old, known < event.new ? known : 0) + 1, event.new);
      const change = previous?.servers[id]?.log.entries.findLast(({ kind, index }) =>
        kind === "configuration" && index > Math.max(1, event.old) && index <= event.new
      );
      if (previous && change && hasTerms) {
        const what = describeChange(previous, id, change.index);
        if (change.index <= known) return t("{id} has learned that {change} is committed.", { id, change: what });
        return sentenceOf(event, { indices: what });
      }
      if (entries.length > 0 && !hasTerms) {
        return t("{id} acknowledged {what}.", { id, what: list(entries.map(nameEntry)) });
      }
      if (entries.length > 1) return sentenceOf(event, { indices: t("{n:command|commands}", { n: entries.length }) });
      if (entries.length > 0) {
        const says = sentenceOf(event, { indices: nameEntry(entries[0]) });
        const committed = state && committedIn(state);
        const isVoid = committed && committedEntry(committed, entries[0].index)?.failed;
        return isVoid ? `${says} ${t("The condition is false, so nothing changes.")}` : says;
      }
      return null;
    }
    case "EntriesTruncated": {
      const lost = commandsIn(previous, id, event.first_index, event.last_index);
      if (lost.length !== 1) break;
      // The client may have sent the command to the new leader too.
      const command = JSON.stringify(lost[0].data);
      if (run.state?.servers[id].log.entries.some(({ data }) => JSON.stringify(data) === command)) {
        return t("{id} replaced its entry {index} with the leader's.", { id, index: lost[0].index });
      }
      const own = step.events.find((one) => one.kind === "SteppedDown");
      if (own && hasTerms) {
        const values = { id, term: state?.servers[id].term ?? own.term, command: nameEntry(lost[0]) };
        return t("{id} accepts the newer term {term} and discards {command}.", values);
      }
      return sentenceOf(event, { indices: nameEntry(lost[0]) });
    }
    case "ClientRetried": {
      // A client that finds no leader asks again and again. That is news only once a leader takes the request.
      const appended = step.events.find((one) => one.kind === "EntriesAppended");
      const entry = appended && commandsIn(state, appended.server, appended.first_index, appended.last_index).at(-1);
      if (!entry) {
        // While a leader could have answered, the timeouts are the only explanation of the wait.
        const asked = previous?.clients[event.client]?.operation?.server;
        const isDetour = !run.lesson && asked && id && state?.status?.availability?.verdict === "commits";
        return isDetour ? t("The client got no answer from {id} and tries {other}.", { id: asked, other: id }) : null;
      }
      return t("The client retries and sends {command} to {id}.", {
        command: nameEntry(entry),
        id: appended.server,
      });
    }
    case "ClientCompleted":
      // The commit of a write has been reported already.
      if (event.outcome === "ok" && state?.clients[event.client]?.recent[0]?.op !== "get") return null;
      if (isInventing(run)) return describeReply(event.outcome, id);
  }
  return describeEvent(event, run.state);
}

/**
 * Return the finding of a step that matters most: harm before a departure, and a property that held until then.
 * @param {Item["step"]} step
 * @param {Run} run
 */
function mainFinding({ position, delta: { violations = [] } }, run) {
  const earlier = new Set(run.stateAt?.(position - 1)?.violations.map(({ property }) => property));
  const worst = violations.some(isUnsafe) ? violations.filter(isUnsafe) : violations;
  return worst.find(({ property }) => !earlier.has(property)) ?? worst[0];
}

/**
 * @param {Item["step"]} step
 * @param {Run} run
 */
function describeViolation(step, run) {
  if (!isInventing(run)) return describeFinding(mainFinding(step, run));
  const says = step.delta.violations?.map(harmOf).find(Boolean);
  return says ? t("Safety broken: {says}", { says }) : null;
}

/**
 * Describe an event or a violation, or return null if it is routine after all.
 * @param {Item} item
 * @param {Run} run
 */
export const describeItem = (item, run) =>
  item.event ? describe(item, item.event, run) : describeViolation(item.step, run);

/**
 * Describe a cluster in which nothing has mattered yet.
 * @param {State} state
 */
function describeStart(state) {
  const [[leader] = []] = leadersOf(state);
  const n = Object.keys(state.servers).length;
  if (n === 1) return "";
  if (leader) return t("{id} leads term {term}.", { id: leader, term: state.servers[leader].term });
  const isNew = Object.values(state.servers).every(({ log }) => log.entries.length === 0 && log.snapshot.index === 0);
  return isNew
    ? t("{n:server|servers}, and no leader yet.", { n })
    : t("{n:server|servers}, and no leader now.", { n });
}

/**
 * Return a sentence about the leaders of earlier terms that are still up, or "".
 * @param {Event} event
 * @param {State} state
 */
function describeStaleLeaders(event, state) {
  if (event.kind !== "BecameLeader") return "";
  const stale = leadersOf(state).filter(([, { term }]) => term < event.term).map(([id]) => id);
  if (stale.length > 1) return t("{ids} don't know yet.", { ids: list(stale) });
  return stale.length > 0 ? t("{id} doesn't know yet.", { id: stale[0] }) : "";
}

/**
 * @param {{server: string, term: number}} election
 * @param {State} state
 */
const isStandingAgain = ({ server, term }, { servers }) =>
  servers[server]?.role === "candidate" && servers[server].term > term;

/** Create a function that returns the news at a run's playhead. */
export function createNewsFinder() {
  /** @type {State|null} */
  let origin = null;
  const fold = createFold(() => beginIndex(origin), takeStep);
  /**
   * The last sentence, which needs the states around its step.
   * @type {{key: unknown[], item: Item|null, says: string, isCount?: boolean, counter?: News["counter"]}}
   */
  let found = { key: [], item: null, says: "" };

  /**
   * @param {Item[]} items the newest first
   * @param {Run} run
   */
  function search(items, run) {
    const { setUpEnd = 0 } = run;
    const mayCount = !hidesCounts(run) && run.state && !run.state.settings.variant.includes(MANUAL_FAILOVER);
    for (const item of items) {
      const { step, event } = item;
      if (event && step.position <= setUpEnd && setUpEnd <= run.position) break;
      const count = event && mayCount && run.state && describeCount(event, run.state);
      if (count) return { item, says: count.says, isCount: true, counter: count };
      // A violation would give away the answer to the step's question.
      const isHidden = run.awaitsAnswer || step.position <= (run.dismissedAt ?? 0);
      const says = !event && isHidden ? null : describeItem(item, run);
      if (says) return { item, says };
    }
    return { item: null, says: "" };
  }

  /**
   * @param {Run} run
   * @returns {News}
   */
  function findNews(run) {
    if (!run.state) return { says: "", position: 0, alarming: false };
    origin = run.origin ?? null;
    const { items } = fold.sync(`${run.branch} ${origin?.position}`, run.steps);
    const count = countUpTo(items, run.position, ({ step }) => step.position);
    // A sentence can become false without a newer item, when a log, a term, a role or a tally changes.
    const stoppedAt = run.playing ? null : run.position;
    const key = [
      items[count - 1],
      run.awaitsAnswer,
      run.dismissedAt,
      hidesCounts(run),
      run.shown,
      changeMarker(run.state.servers),
      stoppedAt,
    ];
    if (key.some((part, at) => part !== found.key[at])) {
      found = { key, ...search(items.slice(Math.max(0, count - MAX_TRIES), count).reverse(), run) };
    }
    const { item, says, isCount, counter } = found;
    const step = run.stepping && (isCount || item?.step.position !== run.position)
      ? stepAt(run.steps, run.position)
      : null;
    if (step) {
      const [said] = narrate(step, run.state, run.stateAt?.(step.position - 1));
      return { says: said, position: step.position, alarming: false };
    }
    if (!item) return { says: describeStart(run.state), position: 0, alarming: false };
    if (isCount) return { says, position: item.step.position, alarming: false, isCount, counter };
    // The later elections of a candidate that cannot win are left out, so the sentence must not name a term.
    if (item.event?.kind === "ElectionStarted" && isStandingAgain(item.event, run.state)) {
      const again = t("{id} keeps asking for votes.", { id: item.event.server });
      return { says: again, position: item.step.position, alarming: false, counter: { server: item.event.server } };
    }
    const { position } = item.step;
    if (item.event === null) {
      const finding = mainFinding(item.step, run);
      return { says, position, ...isUnsafe(finding) ? { alarming: true } : { alarming: false, departure: finding } };
    }
    const stale = run.awaitsAnswer ? "" : describeStaleLeaders(item.event, run.state);
    return { says: `${says} ${stale}`.trim(), position, alarming: false };
  }

  /**
   * @param {Run} run
   * @returns {News}
   */
  return (run) => {
    const news = findNews(run);
    const isStart = news.position === 0 && run.state && leadersOf(run.state).length === 0;
    const isWaiting = run.live && (run.playing || isStart) && isFreePlay(run) && !news.alarming &&
      !news.departure;
    const prompt = isWaiting && run.state && describePrompt(run.state);
    return prompt ? { ...news, says: isStart ? prompt : `${news.says} ${prompt}` } : news;
  };
}
