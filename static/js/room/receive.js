// Applies frames from the server to the lab.

/** @import { ServerFrame } from "../generated/frames.js" */
/** @import { Lab } from "./lab.js" */

import { opensExample, receiveNotes } from "./actions/notes.js";
import { forgetActsFrom, isBeginner } from "./actions/lesson.js";
import { continueIntervention, reportFailure, showAnswer, UNDO } from "./actions/interventions.js";
import { adoptPace } from "./actions/playback.js";
import { followOtherRun, receiveOtherRun } from "./actions/other_run.js";
import { sync } from "./actions/requests.js";
import { receiveTiming } from "./actions/timing.js";
import { precedes, withAct } from "./acted.js";
import { ask, NO_STOP, PAUSED, REFUSAL, WAIT } from "./lab.js";
import { setPhrases, translate } from "../raft/phrases.js";
import { citation } from "../raft/citations.js";
import { isInventing } from "../state/view_model.js";
import { enumeration } from "../words/punctuation.js";
import { t } from "../words/translate.js";

/** @import { Search } from "../generated/frames.js" */

const FATAL_ERRORS = new Set(["fault", "idle", "stopping", "evicted", "room_over", "unknown_room", "bad_key"]);

/**
 * Handle a server restart. Steps that the server had not saved are dropped, and may happen differently now.
 * @param {Lab} lab
 * @param {Record<string, number>} kept
 */
function handleRestart(lab, kept) {
  const { uiState, store, playhead } = lab;
  store.cut(kept);
  uiState.questions = new Map();
  uiState.standing = null;
  if (!(playhead.branch in kept)) lab.resumeFrom = null;
  else if (playhead.live || playhead.position > playhead.edge.position) playhead.toEdge();
}

/**
 * @param {Lab} lab
 * @param {Extract<ServerFrame, {type: "welcome"}>} frame
 */
function welcome(lab, frame) {
  const { uiState, store, playhead } = lab;
  if (frame.kept) handleRestart(lab, frame.kept);
  setPhrases({ ...frame.phrases, ...frame.sentences }, globalThis.document?.documentElement.lang);
  store.setBranches(frame.branches);
  uiState.life = frame.life;
  uiState.ending = null;
  uiState.opensStep = null;
  uiState.role = frame.role;
  uiState.lesson = frame.lesson;
  uiState.title = frame.title;
  uiState.names = frame.stage_names;
  adoptPace(lab, frame.pace);
  uiState.rests = frame.pace.rests === true;
  uiState.replay = frame.replay;
  uiState.played = frame.is_played ?? false;
  uiState.failedTest = frame.failed_test ?? null;
  uiState.edition = { own: frame.edition, newest: frame.newest_edition };
  const last = frame.branches.find(({ id }) => id === frame.branch)?.last_position ?? 0;
  const back = lab.resumeFrom !== null;
  // After a reconnect, keep the current position unless the room has switched to another branch.
  if (back && playhead.branch === frame.branch) return;
  playhead.switchTo(frame.branch);
  lab.joined = last;
  if (back) return;
  const requested = opensExample(lab, frame) ? 0 : lab.source.begins;
  const begins = frame.failed_test?.branch === frame.branch ? frame.failed_test.position : requested;
  if (begins === null || begins >= last) return;
  lab.requestedPosition = begins;
  ask(lab, { type: "seek", branch: frame.branch, position: begins });
}

/**
 * Translate violation messages into the page's language, in place.
 * @param {import("../raft/phrases.js").Spoken[]|undefined} violations
 */
function translateViolations(violations) {
  for (const violation of violations ?? []) violation.says = translate(violation);
}

/**
 * @param {Lab} lab
 * @param {Extract<ServerFrame, {type: "keyframe"}>} frame
 */
function keyframe(lab, frame) {
  const { playhead, store } = lab;
  translateViolations(frame.state.violations);
  if (frame.outline) {
    for (const { delta } of frame.outline.steps) translateViolations(delta.violations);
    store.addOutline(frame.branch, frame.outline, frame.position);
  }
  store.addKeyframe(
    frame.branch,
    { ...frame.state, status: frame.status },
    frame.time_us,
    frame.committed,
    frame.lamps,
  );
  if (lab.requestedPosition === frame.position) {
    lab.requestedPosition = null;
    // On joining, the keyframe may arrive before the steps that follow it.
    playhead.seek(frame.position, { past: frame.position < lab.joined });
    // The position precedes the history sent on joining, so request the steps that follow it.
    if (!store.stepAt(frame.branch, frame.position + 1) && !store.isOutlined(frame.branch, frame.position + 1)) {
      ask(lab, { type: "resume", branch: frame.branch, position: frame.position });
    }
  } else if (playhead.live && store.stateAt(playhead.branch, playhead.position) === null) playhead.toEdge();
}

/**
 * @param {Lab} lab
 * @param {Extract<ServerFrame, {type: "steps"}>} frame
 */
function steps(lab, frame) {
  const { playhead } = lab;
  for (const { delta } of frame.steps) translateViolations(delta.violations);
  const fresh = lab.store.addSteps(frame.branch, frame.steps, frame.time_us, frame.quiet_us);
  if (lab.requestedTime_us !== null && playhead.seekTime(lab.requestedTime_us)) lab.requestedTime_us = null;
  // Skip the steps that happened before this viewer joined, or on the way to a stop.
  const skips = playhead.position < lab.joined || lab.jumpsToStop;
  if (skips && playhead.live && !lab.uiState.pace.playing) playhead.toEdge();
  if (lab.resumeFrom === null) return;
  lab.resumeFrom = null;
  lab.uiState.connection = { state: "open", retry_at_ms: null, caught_up: fresh.length };
  lab.speak(t("Reconnected, {n:new event|new events}", { n: fresh.length }));
}

/**
 * @param {Lab} lab
 * @param {Extract<ServerFrame, {type: "branches"}>} frame
 */
function branches(lab, frame) {
  const { playhead, store } = lab;
  const came = { branch: playhead.branch, position: playhead.target };
  const { undoing } = lab;
  lab.undoing = false;
  store.setBranches(frame.branches);
  if (frame.branch !== playhead.branch) {
    const next = frame.branches.find(({ id }) => id === frame.branch);
    const continues = next?.replaces_parent && next.parent === playhead.branch;
    // Until its first step arrives, the branch would show the time of the step before.
    if (continues) store.addSteps(next.id, [], next.time_us);
    // On the new branch, the selected event's position belongs to another event or to none.
    const { selection } = lab.uiState;
    if (selection?.kind === "event" && !store.isShared(frame.branch, came.branch, selection.position)) {
      lab.uiState.selection = null;
    }
    playhead.switchTo(frame.branch);
    if (!isBeginner(lab)) tickActs(lab, frame.branch);
  }
  // The notice is for the user who has acted, and a viewer could not use its button.
  if (lab.uiState.role !== "control") return;
  // Until the lesson introduces the timeline, users do not know about branches: they have only restarted a step.
  if (!frame.because || (lab.uiState.shown && !lab.uiState.shown.has("timeline"))) return;
  const goBack = () => {
    ask(lab, { type: "select_branch", branch: came.branch });
    forgetActs(lab, came.branch);
    playhead.switchTo(came.branch);
    playhead.seek(came.position);
    lab.changed();
  };
  const says = undoing ? t("Undone.") : frame.because;
  const action = came.branch === frame.branch
    ? undefined
    : { says: undoing ? t("Bring it back") : t("Undo"), does: goBack };
  lab.notify({ says, action, about: UNDO });
}

/**
 * @param {Lab} lab
 * @param {Extract<ServerFrame, {type: "pace"}>} frame
 */
function pace(lab, frame) {
  // An action stops without notice. The next one would seem to start late, with its messages already on their way.
  if (lab.uiState.rests && !frame.playing) lab.store.takeBackQuietTime(lab.playhead.branch);
  if (frame.playing) lab.dismiss(PAUSED);
  // A room that has stopped by itself stays stopped when a menu closes.
  const hasEnded = !frame.playing && (frame.because !== null || (lab.uiState.rests && !frame.rests));
  if (lab.heldFor && hasEnded) lab.heldFor.resumesRoom = false;
  adoptPace(lab, frame);
  lab.uiState.opensStep = frame.opens_step ?? null;
  lab.uiState.rests = frame.rests === true;
  lab.uiState.paused = null;
  const [id, last] = [...lab.done].at(-1) ?? [];
  if (id && last && "from" in last && last.to === undefined && !frame.playing) {
    // An action ends when playback stops as planned, not when a question or a pause interrupts it.
    if (!frame.rests) last.to = lab.store.edge(last.branch).position;
    else if (frame.because === null) lab.uiState.paused = { id, branch: last.branch };
  }
  if (frame.because === "limit") {
    lab.notify({ says: t("This run has reached its step limit. To continue, rewind and do something different.") });
  }
  if (frame.because === "in_vain") handleActionTimeout(lab);
  // The headline names a violation, unless that would give away the answer to the step's question.
  if (frame.because === "violation" && lab.uiState.needs?.awaitsAnswer && !isInventing(lab.uiState)) {
    lab.notify({ says: t("The simulation has paused. Continue with the step.") });
  }
}

/**
 * Unmark the last lesson action because the event that it waited for did not happen.
 * @param {Lab} lab
 */
function handleActionTimeout(lab) {
  const last = [...lab.done.keys()].at(-1);
  lab.done.delete(last ?? "");
  lab.uiState.acted = new Set([...lab.uiState.acted].filter((id) => id !== last));
  // The run has changed, so allow the step to be restarted.
  lab.uiState.actedAt = 0;
  lab.notify({
    says: t("The simulation has paused because the expected event didn't happen. You can restart this step."),
    about: WAIT,
    stays: true,
  });
}

/**
 * Mark exactly those lesson actions as done that are in a branch's history.
 * @param {Lab} lab
 * @param {string} branch
 */
function tickActs({ uiState, done, store }, branch) {
  const elsewhere = [...uiState.acted].filter((id) => !("from" in (done.get(id) ?? {})));
  const here = [...done].filter(([, one]) => "from" in one && store.isShared(branch, one.branch, one.from + 1));
  // The actions before a `rewind` are on the branch that it left.
  const left = [...uiState.acted].filter((id) => elsewhere.some((later) => precedes(id, later)));
  uiState.acted = new Set([...left, ...elsewhere, ...here.map(([id]) => id)]);
}

/**
 * Unmark the lesson actions that are not in a branch's history. Trying another design forks at the question, so later
 * actions must be repeated.
 * @param {Lab} lab
 * @param {string} branch
 */
function forgetActs({ uiState, done, store }, branch) {
  uiState.acted = new Set([...uiState.acted].filter((id) => {
    const one = done.get(id);
    return !one || !("from" in one) || store.isShared(branch, one.branch, one.from + 1);
  }));
}

/**
 * @param {Lab} lab
 * @param {string} id
 * @param {import("./lab.js").ActionResult} done
 */
function noteDone(lab, id, done) {
  lab.uiState.acted = withAct(lab.uiState.acted, id);
  lab.done.delete(id);
  lab.done.set(id, done);
}

/** @param {Search} search */
function describeSearchResult(search) {
  if (search.state === "failed") return t("The search ended early. {says}", { says: search.says ?? "" });
  return search.state === "found"
    ? t("The search found a run that violates a property. {says}", { says: search.says })
    : t("The search is over. It didn't find a run that violates a property.");
}

/**
 * Update the search status. When the search finds a violation, seek to the start of its branch.
 * @param {Lab} lab
 * @param {Extract<ServerFrame, {type: "search"}>} frame
 */
function searched(lab, frame) {
  const { uiState, playhead } = lab;
  const before = uiState.search;
  if (frame.says) frame.says = translate({ says: frame.says, said: frame.said });
  uiState.search = frame;
  if (frame.branch !== null) uiState.harm = frame;
  if (frame.state === "running" || before?.state !== "running") return;
  if (frame.state === "found" && frame.branch !== null) {
    playhead.switchTo(frame.branch);
    uiState.seen = playhead.edge.position;
    lab.send({ type: "seek", position: 0 });
  }
  if (frame.state === "found") lab.speak(t("Found. {says}", { says: frame.says ?? "" }));
  if (uiState.side !== "rules") {
    lab.notify({
      says: describeSearchResult(frame),
      action: { says: t("Look"), does: () => lab.send({ type: "side", side: "rules" }) },
    });
  }
}

/** @param {string|string[]|null} legal */
function legalWords(legal) {
  if (!legal || legal.length === 0) return "";
  return t("Expected {what}.", { what: Array.isArray(legal) ? enumeration(legal) : legal });
}

/**
 * @param {Lab} lab
 * @param {Extract<ServerFrame, {type: "error"}>} frame
 */
function error(lab, frame) {
  lab.pendingActions.delete(frame.request ?? -1);
  if (frame.request === lab.uiState.otherRun?.request) lab.uiState.otherRun = null;
  // The final error of a room that has ended or does not exist, or the reason why it admits nobody for now.
  const isRefused = lab.uiState.life === "" && !lab.uiState.recorded;
  if (frame.request === null && (FATAL_ERRORS.has(frame.code) || isRefused)) {
    lab.uiState.ending = { says: frame.says, script: frame.script ?? null };
    return;
  }
  // For other errors, `where` is the name of a field in the frame, which means nothing to the user.
  const where = frame.code === "bad_directive" ? frame.where : null;
  // While a question is open, `legal` lists types of frames.
  const legal = frame.code === "question_open" ? null : frame.legal;
  if (frame.code === "nothing_left") return lab.notify({ says: frame.says, about: NO_STOP });
  if (frame.code === "unknown_step") return lab.notify({ says: frame.says, stays: true });
  reportFailure(lab, frame.request, { says: frame.says, rule: [where, legalWords(legal)].filter(Boolean).join(" ") });
}

/**
 * @param {Lab} lab
 * @returns {(frame: ServerFrame) => void}
 */
export function createReceive(lab) {
  const { uiState } = lab;
  /** @type {{[Type in ServerFrame["type"]]: (frame: Extract<ServerFrame, {type: Type}>) => void}} */
  const handlers = {
    welcome: (frame) => welcome(lab, frame),
    keyframe: (frame) => keyframe(lab, frame),
    steps: (frame) => steps(lab, frame),
    branches: (frame) => branches(lab, frame),
    pace: (frame) => pace(lab, frame),
    standing: (frame) => void (uiState.standing = frame.reason === null ? null : frame),
    accepted: (frame) => {
      if (frame.says) return showAnswer(lab, frame);
      const { request, branch, position, followed } = frame;
      if (request === uiState.syncRequest) {
        uiState.syncRequest = null;
        for (const action of lab.deferred.splice(0)) lab.send(action);
        return;
      }
      const act = lab.pendingActions.get(request);
      lab.pendingActions.delete(request);
      // An action that a question interrupted ends no later than where the next one begins.
      const last = [...lab.done.values()].at(-1);
      if (act && last && "from" in last) last.to ??= Math.max(last.from, position - act.lines);
      if (act?.id) noteDone(lab, act.id, { branch, from: position - act.lines });
      if (act) Object.assign(uiState, { actedAt: position, paused: null });
      if (act?.lines) lab.acceptedActions.set(`${branch} ${position}`, act);
      if (act) lab.dismiss(UNDO);
      if (act || lab.interventions.has(request)) [REFUSAL, PAUSED, NO_STOP].forEach((about) => lab.dismiss(about));
      // A line that lets time pass is no move, so it must not dismiss a harm that happens in that time.
      const line = lab.interventions.get(request)?.text;
      if (line && !/^(run|settle|step)\b[^;\n]*$/.test(line)) uiState.movedAt = position;
      continueIntervention(lab, { request, branch, position, followed });
    },
    refused: (frame) => {
      const act = lab.pendingActions.get(frame.request);
      lab.pendingActions.delete(frame.request);
      // A `try` action is expected to be refused, so it counts as done. Its subject is the rule, which it cites.
      const notice = { says: frame.says, rule: act?.tries && frame.section ? citation(frame.section) : undefined };
      if (act?.tries && act.id) noteDone(lab, act.id, notice);
      reportFailure(lab, frame.request, { ...notice, lines: frame.lines, about: REFUSAL });
    },
    error: (frame) => error(lab, frame),
    why: (frame) => {
      Object.assign(uiState, { why: frame, answeredSubject: lab.askedSubjects.get(frame.request) });
      lab.askedSubjects.delete(frame.request);
      followOtherRun(lab);
    },
    decision: (frame) => void (uiState.foundDecision = frame),
    other_run: (frame) => receiveOtherRun(lab, frame),
    alternative: ({ original }) => {
      // The new branch arrives after this reply.
      lab.deferred.push({ type: "live" });
      if (uiState.comparesOtherRun) lab.deferred.push({ type: "compare", branch: original });
      uiState.comparesOtherRun = false;
      sync(lab);
    },
    goal_verdict: (frame) => void (uiState.goalVerdict = frame),
    near_miss: (frame) => void (uiState.nearMissReply = frame),
    // The bands of a strip that has been closed since.
    timing: () => {},
    diagnosis: (frame) => void (uiState.diagnosis = { ...frame, drawn: frame.attempts.length - 1 }),
    goals: (frame) => {
      const { opening, skipped, latest, shown_outcomes: shownOutcomes, locked_answers: lockedAnswers, unasked } = frame;
      if (opening && uiState.judged && opening.number !== uiState.opening?.number) forgetActsFrom(lab, opening.step);
      Object.assign(uiState, { opening, skipped, latest, shownOutcomes, lockedAnswers, unasked });
      uiState.goals = frame.goals;
      uiState.leftAt = frame.left_at;
      uiState.judged = frame.branch;
      uiState.began = frame.began ?? [];
      // Only after the last step is the current one beyond those that have begun. A rewind does not undo that.
      uiState.isComplete ||= frame.step === frame.began?.length;
      uiState.figures = frame.figures ?? [];
      uiState.unexpected = frame.unexpected ?? [];
    },
    question: (frame) => {
      const before = uiState.questions.get(frame.id)?.branch;
      if (before && frame.branch && before !== frame.branch) forgetActs(lab, frame.branch);
      uiState.questions = new Map(uiState.questions).set(frame.id, frame);
      uiState.told = frame.id;
      if (frame.is_skipped) uiState.questions = new Map([...uiState.questions].filter(([id]) => id !== frame.id));
    },
    // The socket keeps heartbeats to itself.
    heartbeat: () => {},
    notes: (frame) => receiveNotes(lab, frame),
    puzzle: (frame) => void (uiState.puzzle = frame),
    viewers: (frame) => void (uiState.viewers = frame.count),
    search: (frame) => searched(lab, frame),
  };
  return (frame) => {
    // During playback, new steps are drawn when the playhead reaches them.
    const grows = frame.type === "steps" && lab.playhead.live && uiState.pace.playing && lab.resumeFrom === null;
    if (frame.type === "other_run") translateViolations(frame.end.state.violations);
    if (!receiveTiming(lab, frame)) /** @type {(frame: any) => void} */ (handlers[frame.type])(frame);
    if (!grows) lab.changed();
    else if (frame.steps.length > 0 || lab.playhead.rate === 0) lab.grown();
  };
}
