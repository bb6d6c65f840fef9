// The lines of *What happened*: each action, and each event that made a headline. Repeats share one line.

/** @import { Event, Step } from "../../generated/state.js" */
/** @import { ViewModel } from "../../types/view.js" */
/** @import { Index, Item } from "../headline/news_index.js" */

import { isSettingUp } from "../../raft/challenges.js";
import { harmTo } from "../../raft/harm.js";
import { isUnsafe } from "../../raft/properties.js";
import { hasRulebook } from "../../raft/rulebook.js";
import { isFreePlay, isInventing, usesPlainWords } from "../../state/view_model.js";
import { t } from "../../words/translate.js";
import { createFold } from "../fold.js";
import { describeItem, tellAction } from "../headline/news.js";
import { beginIndex, takeStep } from "../headline/news_index.js";

/**
 * @typedef {object} Line
 * @property {Step} step the first of its repeats, or the last step of an action
 * @property {"action"|"event"|"departure"|"harm"} kind
 * @property {string} says
 * @property {number} count the number of repeats
 * @property {number} period
 * @property {{server: string, last: "open"|"won"|"lost"}} [elections] whose elections it counts, and how the last ended
 */

/**
 * @typedef {object} Story
 * @property {Index} index
 * @property {Line[]} lines
 * @property {Map<string, Line>} latest the last line about each subject
 * @property {number} period increases with each fault and each new leader, after which a repeat is news again
 */

/**
 * Return the text of a line.
 * @param {Line} line
 */
export function textOf({ says, count: n, elections }) {
  if (n === 1) return says;
  if (!elections) return t("{says} (and {n} more like it)", { says, n: n - 1 });
  const values = { id: elections.server, n };
  if (elections.last === "won") return t("{id} started {n} elections and won only the last.", values);
  return elections.last === "lost"
    ? t("{id} started {n} elections and lost them all.", values)
    : t("{id} started {n} elections and hasn't won any yet.", values);
}

/**
 * Add a line, or count it as a repeat of the last one about its subject.
 * @param {Story} story
 * @param {string} subject
 * @param {Omit<Line, "count"|"period">} line
 */
function addEvent(story, subject, line) {
  const known = story.latest.get(subject);
  if (known?.period === story.period) return void known.count++;
  const added = { ...line, count: 1, period: story.period };
  story.lines.push(added);
  story.latest.set(subject, added);
}

/**
 * Add an action, in place of its earlier lines.
 * @param {Story} story
 * @param {Step} step
 * @param {ViewModel} vm
 */
function addAction(story, step, vm) {
  const at = story.lines.findLastIndex(({ kind }) => kind === "action");
  if (story.lines[at]?.step.action?.first === step.action?.first) story.lines.splice(at, 1);
  if (step.action?.kind !== "request") story.period++;
  story.lines.push({ step, kind: "action", says: tellAction(step, vm), count: 1, period: story.period });
}

/**
 * Update the count of a server's elections. The headline leaves out those of a candidate that can't win.
 * @param {Story} story
 * @param {Event} event
 * @param {Step} step
 * @param {boolean} isListed whether the step has been added as a line or a repeat
 */
function followElections({ latest }, event, step, isListed) {
  if (!("server" in event)) return;
  const subject = `ElectionStarted ${event.server}`;
  const line = latest.get(subject);
  if (!line?.elections) return;
  if (event.kind === "ElectionStarted") {
    if (step.action || line.elections.last === "won") {
      if (line.elections.last === "open") line.elections.last = "lost";
      return void latest.delete(subject);
    }
    line.count += Number(!isListed);
    line.elections.last = "open";
  } else if (line.elections.last === "open") {
    if (event.kind === "BecameLeader") line.elections.last = "won";
    const givesUp = event.kind === "RoleChanged" && event.old === "candidate" && event.new !== "leader";
    if (givesUp || event.kind === "ServerCrashed") line.elections.last = "lost";
  }
}

/**
 * Add the line of a headline that is no action.
 * @param {Story} story
 * @param {Item} item
 * @param {string} says
 */
function addNews(story, { step, event }, says) {
  if (!event) {
    const findings = step.delta.violations ?? [];
    const subject = [...new Set(findings.map(({ property }) => property))].join();
    return addEvent(story, subject, { step, says, kind: findings.some(isUnsafe) ? "harm" : "departure" });
  }
  if (event.kind !== "ElectionStarted" && event.kind !== "PreVoteStarted") {
    return addEvent(story, says, { step, says, kind: "event" });
  }
  const subject = `${event.kind} ${event.server}`;
  const earlier = story.latest.get(subject)?.elections;
  if (earlier?.last === "open") earlier.last = "lost";
  /** @type {Line["elections"]} */
  const elections = event.kind === "ElectionStarted" ? { server: event.server, last: "open" } : undefined;
  addEvent(story, subject, { step, says, kind: "event", elections });
}

/** Create a function that returns the lines of a run's branch, oldest first. It reads each step only once. */
export function createLineFinder() {
  /** @type {ViewModel} */
  let vm;
  let wording = "";
  /**
   * The sentences by their events or findings. Each needs an old state, and branches share most of them.
   * @type {WeakMap<Event|Step, string|null>}
   */
  let known = new WeakMap();

  /** @param {Item} item */
  function describe(item) {
    const [key, { position }] = [item.event ?? item.step, item.step];
    if (known.has(key)) return known.get(key) ?? null;
    const state = vm.stateAt?.(position) ?? null;
    // The headline of a playing run leaves out refused votes.
    const says = describeItem(item, { ...vm, state, position, playing: true, awaitsAnswer: false });
    if (state) known.set(key, says);
    return says;
  }

  /**
   * @param {Story} story
   * @param {Step} step
   */
  function take(story, step) {
    const count = story.index.items.length;
    takeStep(story.index, step);
    const items = story.index.items.slice(count);
    const main = items.find(({ event }) => event);
    const news = main ? describe(main) : null;
    if (step.action && !isSettingUp(vm.challenge, step)) addAction(story, step, vm);
    else if (main && news) addNews(story, main, news);
    const isListed = Boolean(news) && main?.event?.kind === "ElectionStarted";
    for (const event of step.events) followElections(story, event, step, isListed);
    if (step.events.some(({ kind }) => kind === "BecameLeader")) story.period++;
    const finding = items.find(({ event }) => !event);
    const found = finding && describe(finding);
    if (finding && found) addNews(story, finding, found);
    for (const harm of step.status?.harms ?? []) {
      const state = harm.client && harm.position === step.position && vm.stateAt?.(step.position);
      const says = state && harmTo(state, harm)?.says;
      if (says) addEvent(story, says, { step, says, kind: "harm" });
    }
  }

  /** @returns {Story} */
  const begin = () => ({ index: beginIndex(vm?.origin ?? null), lines: [], latest: new Map(), period: 0 });
  const fold = createFold(begin, take);

  /** @param {ViewModel} run */
  return (run) => {
    vm = run;
    const wanted = `${usesPlainWords(vm)} ${isInventing(vm)} ${
      isFreePlay(vm)
    } ${hasRulebook()} ${vm.challenge?.variant}`;
    if (wanted !== wording) [wording, known] = [wanted, new WeakMap()];
    return fold.sync(`${vm.branch} ${vm.origin?.position} ${wording}`, vm.steps).lines;
  };
}
