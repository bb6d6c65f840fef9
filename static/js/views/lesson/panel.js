// The panel for a scenario of a lesson. Each update computes the step's status, draws it, and then scrolls to what is new.

import { html, icon, mount, render } from "../../page/html.js";
import { isProjecting } from "../../page/projector.js";
import { setData } from "../../page/shell.js";
import { exampleOrigin } from "../../state/branches.js";
import { hasFixedRun } from "../../state/fixed_run.js";
import { t } from "../../words/translate.js";
import { createFold } from "../fold.js";
import { markTargets } from "../pointing.js";
import { isAsking, isVoting } from "../../state/view_model.js";
import { LessonActs } from "./acts.js";
import { Bookmark } from "./bookmark.js";
import { Collapse } from "./collapse.js";
import { Disturbance } from "./disturbance.js";
import { canLookBackAt, figureButton, figureOf } from "./ending.js";
import { goalList } from "./goals.js";
import { lessonHead } from "./head.js";
import { pinMainButton } from "./main_button.js";
import { Conclusions } from "./moments.js";
import { attackGoals, madeMoves, moveButtons } from "./moves.js";
import { lightServers } from "./names.js";
import { afterLastStep, lessonNavigation } from "./navigation.js";
import { needsOf, partsOf } from "./needs.js";
import { conclusionNotice, lateResultNotice, moveCount, openingNotice, skippedNotice, timeNotice } from "./notices.js";
import { QuestionBox } from "./question.js";
import { bringIntoView, hiddenBelow, keepLinesWhole, scrollTowards, toTop } from "./reading.js";
import { Recall } from "./recall.js";
import { areMet, goalsOf, hasRequired, questionOf, resolveStep, scenarioOf } from "./scenario.js";
import { LessonSheet } from "./sheet.js";
import { LessonSpeech } from "./speech.js";
import { blockingReason, isTextPast, offersRestart, statusOf } from "./status.js";
import { StepText } from "./step_text.js";
import { timingExercise } from "./timing_exercise.js";
import { markEnglish, untranslatedNotice } from "./untranslated.js";
import { showTooltips } from "./words.js";

/**
 * @import { Template } from "../../page/html.js"
 * @import { Send, View, ViewModel } from "../../types/view.js"
 * @import { StepStatus } from "./status.js"
 */

/** The padding below the text, which may be out of view without hiding anything. */
const SLACK_PX = 8;

/**
 * @param {HTMLElement} root
 * @param {(template: Template) => void} draw draws into `root`
 * @param {Send} send
 * @param {import("./speech.js").Read} read
 * @returns {View}
 */
export function createLessonPanel(root, draw, send, read) {
  const body = mount(html`<div class="lesson-body" tabindex="0"></div>`);
  const bookmark = new Bookmark(send);
  const recall = new Recall();
  const acts = new LessonActs(send);
  const text = new StepText(acts);
  const questionBox = new QuestionBox(send, () => update(status.vm));
  const conclusions = new Conclusions();
  const disturbance = new Disturbance();
  const sheet = new LessonSheet();
  const collapse = new Collapse(body);
  const speech = new LessonSpeech(read);
  const interventions = createFold(() => /** @type {number[]} */ ([]), (positions, { cause, position }) => {
    if (cause.kind === "intervention") positions.push(position);
  });
  /**
   * The status at the last update.
   * @type {StepStatus}
   */
  let status;
  /** The step whose text is shown, or "" to show it again. */
  let shownStep = "";
  /**
   * The IDs of the step's goals that have been shown as unmet.
   * @type {Set<string>}
   */
  const unmet = new Set();
  let [showsReason, hasMore, scrolls, hidesPrompt] = [false, false, false, false];
  /** The playback speed and the needs that were last sent. */
  let [pace, sentNeeds] = [1, ""];
  let requested = new URLSearchParams(location.search).get("step") || null;
  /** Whether the room is opening the requested step, which then starts again. */
  let isOpeningRequested = false;

  lightServers(body, send);
  showTooltips(body);
  body.addEventListener("scroll", () => body.classList.toggle("scrolled", body.scrollTop > 0), { passive: true });
  // Otherwise an action that is pressed before the goals arrive would look like progress from before a reload.
  body.addEventListener("click", ({ target }) => {
    if (/** @type {Element} */ (target).closest("button.act")) bookmark.beginIfNew(status.scenario, status.vm);
  }, { capture: true });

  /** @param {ViewModel} vm */
  function update(vm) {
    const { lesson } = vm;
    const scenario = scenarioOf(lesson);
    if (!lesson || !scenario) return;
    bookmark.update(scenario, vm);
    // After a reload, the first goals name an opening that is long past.
    if (status?.vm.judged && vm.opening?.number !== status.vm.opening?.number) {
      recall.schedule(scenario.steps.slice(0, bookmark.at));
      if (isOpeningRequested) [shownStep, isOpeningRequested] = ["", false];
    }
    const step = scenario.steps[bookmark.at];
    const path = `${lesson.id}/${scenario.id}`;
    const isNew = shownStep !== `${path}/${step.id}`;
    shownStep = `${path}/${step.id}`;
    // A step that starts by itself must wait, if another one is about to be opened.
    if (isNew) beginStep(requested ? { ...step, begins_ms: null } : step, vm.recorded ? null : path, vm);
    const isOpened = vm.opening?.number !== status?.vm.opening?.number;
    if (isNew && status?.vm.judged && bookmark.farthest > status.farthest && !isOpened) acts.setScene();
    if (recall.take(step, scenario, vm)) acts.recall(step.id, vm.branch);

    const [goals, question] = [goalsOf(step, vm), questionOf(step, vm)];
    const isDecided = question ? question.state === "right" || question.state === "wrong" : areMet(goals);
    const isOnItsWay = Boolean(step.figure) && !status?.ending && bookmark.at === bookmark.farthest;
    const nextAction = acts.update(vm, !isDecided || (isOnItsWay && acts.begun));
    acts.hideLater(vm, Boolean(step.question && !question && !step.solution), vm.began?.[bookmark.at] ?? 0);
    if (question && !vm.recorded && (question.state === "open" || acts.begun)) text.splitAtQuestion();

    /** @type {StepStatus|undefined} */
    const before = status;
    status = statusOf({ vm, lesson, scenario }, bookmark, acts, conclusions, interventions.sync(vm.branch, vm.steps));
    // Until the first action, the learner is still reading.
    questionBox.update(status, isNew || !status.hasBegun || acts.isSettingScene, acts.pressed);
    const isNewlyDisturbed = disturbance.update(status);
    for (const { id, met } of goals) if (!met) unmet.add(id);
    showsReason &&= before?.at === status.at && blockingReason(status, acts) !== "";

    drawBody();
    drawFrame();
    if (!before) keepLinesWhole(body, () => toRead() ?? text.end, measureMore);
    if (before?.at !== status.at || (status.skipped >= 0 && status.skipped !== before.skipped)) toTop(body);
    collapseFinished();
    // Do not scroll in a new step, which is read from the top.
    if (!isNew) scrollToNews(before, isNewlyDisturbed, nextAction);
    if (isNew || nextAction || status.question !== before?.question || (hasMore && !toRead())) measureMore();
    sendNeeds();
    if (vm.judged && vm.role === "control" && !vm.recorded) openRequestedStep();
    speech.update(shownStep, text.narrative, [questionBox.node.querySelector(".feedback"), text.conclusion]);
  }

  /**
   * @param {import("./scenario.js").LessonStep} step
   * @param {string|null} path
   * @param {ViewModel} vm
   */
  function beginStep(step, path, vm) {
    text.show(step, path);
    collapse.reset();
    unmet.clear();
    const value = step.pace ?? 1;
    if (value !== pace && vm.role === "control") send({ type: "speed", value: value === 1 ? "auto" : value });
    pace = value;
  }

  function drawBody() {
    const { vm, step } = status;
    const mayRestart = !disturbance.isShown && offersRestart(status, acts, text.hints.length > 0);
    const hints = html`<div class="hints">${text.hints}${!step.moves?.length && text.hintButton(step, openHint)}</div>`;
    const content = html`
      ${untranslatedNotice(status)}
      ${skippedNotice(status, go, open)}
      ${timeNotice(status, send)}
      ${collapse.node}
      ${text.narrative}
      ${questionBox.node}
      ${text.rest}
      ${disturbance.notice(status, restartStep)}
      ${step.moves?.length ? attackGoals(exampleOrigin(status.vm) ? [] : status.goals) : goalList(status, unmet, send)}
      ${drawMoves()}
      ${moveCount(status)}
      ${lateResultNotice(status, go)}
      ${text.conclusion}
      ${conclusionNotice(status, send)}
      ${timingExercise(status, send)}
      ${figureButton(status, send)}
      ${sheet.update(status)}
      ${!(step.moves?.length && status.isReached) && hints}
      <button class="hintb" type="button" ?hidden="${!mayRestart}" @click="${restartStep}">
        ${icon("restart")}${t("Start this step again")}
      </button>
    `;
    render(content, body);
    setData(text.narrative, "caption", isTextPast(status) ? t("At the start of this step:") : null);
    text.rest.classList.toggle("asking", isAsking(vm) && (status.waiting === status.at || isVoting(vm)) && !vm.pending);
    text.conclusion.toggleAttribute("hidden", !status.showsConclusion);
    body.classList.toggle("moved-on", Boolean(status.ending?.figure && !status.ending.isShown && !vm.showing));
    root.classList.toggle("only-follows", Boolean(vm.inAssignment?.follows) && hasFixedRun(vm.lesson));
    if (Boolean(body.ariaBusy) !== Boolean(vm.pending)) body.ariaBusy = vm.pending ? "true" : null;
    const lab = /** @type {HTMLElement} */ (root.closest(".lab"));
    setData(lab, "asks", questionBox.asks);
    // The question is about this code, so it is the evidence until the figure.
    lab.toggleAttribute("data-code", step.html.includes("<pre") && Boolean(status.question) && !status.ending);
    lab.toggleAttribute("data-own-vote", Boolean(status.question?.repair && status.question.ballot));
    markTargets(body, vm);
  }

  function drawMoves() {
    const { vm, step, at, moves } = status;
    const [start, end] = vm.began?.slice(at) ?? [];
    // A branch that tests a repair has skipped this step.
    if (!step.moves?.length || start === undefined || end <= start + 1) return null;
    return html`${moves && moveButtons(moves, { vm, start, restart: restartStep, send })}${madeMoves(vm, start)}`;
  }

  function drawFrame() {
    const back = () => lookBack(status.at - 1);
    const readOn = () => scrollTowards(body, toRead() ?? text.end, status.vm.calm);
    const resume = () => acts.paused ? acts.paused.click() : send({ type: "play" });
    // Below the growing list of moves, this button would be out of view.
    const hint = Boolean(status.step.moves?.length) && !status.isReached && text.hintButton(status.step, openHint);
    const saveWork = () => send({ type: "save_work" });
    const pinned = pinMainButton(body, scrolls);
    const prompt = hidesPrompt && questionBox.isOpen ? status.question?.prompt : null;
    const shown = { showsReason, hasMore, hint, pinned, prompt, isUnsent: questionBox.hasUnsentVote };
    const controls = { ...shown, back, forward, resume, readOn, explain, saveWork };
    const navigation = lessonNavigation(status, acts, controls);
    draw(html`${lessonHead(status, send, open)}${body}${navigation}${openingNotice(status.vm)}`);
    markEnglish(root, status);
  }

  function collapseFinished() {
    const { goals, question, showsConclusion } = status;
    const met = goals.filter((goal) => goal.met).map(({ title }) => title);
    const isReached = hasRequired(goals) && status.isReached;
    // Until its goals are reached, a text may ask for something that has no button.
    const hasActionsLeft = text.narrative.querySelector(".act:not(.done, .goes, .sent), a.watch:not(.done)") !== null;
    const isTextDone = acts.begun ? !hasActionsLeft && (isReached || question !== null || showsConclusion) : isReached;
    const hidden = [...body.querySelectorAll(":scope > :not(.sofar, .hintb)")].map((part) => part.matches("[hidden]"));
    const content = [hidden, met.length, questionBox.node.textContent, acts.ready?.textContent].join();
    const isEnded = status.ending !== null && !status.vm.recorded && (showsConclusion || question !== null);
    collapse.update(content, acts.some ? acts.finished : met, isTextDone, isEnded);
  }

  /**
   * Scroll to what has just appeared, but not past an unread verdict.
   * @param {StepStatus} before
   * @param {boolean} isNewlyDisturbed
   * @param {Element|null} nextAction
   */
  function scrollToNews(before, isNewlyDisturbed, nextAction) {
    const { vm, showsConclusion } = status;
    const news = showsConclusion ? !before.showsConclusion && text.conclusion : !acts.isSettingScene && nextAction;
    if (isNewlyDisturbed) bringIntoView(body.querySelector(".disturbed"), vm.calm);
    else if (news) bringIntoView(questionBox.newVerdict ?? news, vm.calm, news);
  }

  /**
   * Return the element that the learner must see: an open question, the end of a completed step, or else the next
   * action.
   */
  function toRead() {
    if (questionBox.isOpen) return questionBox.node;
    const due = blockingReason(status, acts) ? acts.ready : text.end;
    return [due, questionBox.node.querySelector(".feedback")].find((part) => part && hiddenBelow(body, part) > 0) ??
      due;
  }

  function measureMore() {
    const due = toRead();
    hasMore = due !== null && hiddenBelow(body, due) > 0;
    scrolls = !isProjecting() && body.scrollHeight > body.clientHeight + body.clientTop + SLACK_PX;
    const prompt = questionBox.node.querySelector("#question");
    // The question's copy takes room from the text, which must not be the reason for showing it.
    const taken = root.querySelector(".coming-question")?.clientHeight ?? 0;
    hidesPrompt = scrolls && prompt !== null && hiddenBelow(body, prompt) > taken;
    drawFrame();
  }

  function sendNeeds() {
    const [parts, needs] = [partsOf(status), needsOf(status, text)];
    const now = JSON.stringify([parts, needs]);
    if (now === sentNeeds) return;
    sentNeeds = now;
    send({ type: "shows", parts, needs });
  }

  /** @param {boolean} isWanted */
  function explain(isWanted) {
    if (isWanted === showsReason) return;
    showsReason = isWanted;
    // A blur event can be caused by drawing, which must finish first.
    queueMicrotask(drawFrame);
  }

  /** @param {number} at */
  function go(at) {
    bookmark.go(status.scenario, at, true);
    update(status.vm);
    focusTitle();
  }

  /** Open the step that the page's address names. A reload then stays where the learner is. */
  function openRequestedStep() {
    if (requested === null) return;
    const [step, url] = [resolveStep(status.scenario, requested), new URL(location.href)];
    [requested, isOpeningRequested] = [null, true];
    url.searchParams.delete("step");
    history.replaceState(history.state, "", url);
    // Actions must not be sent in the middle of drawing.
    queueMicrotask(() => send({ type: "open_step", step, isFromAddress: true }));
  }

  /**
   * Open a step at its start.
   * @param {number} at
   * @returns {void}
   */
  function open(at) {
    if (status.vm.recorded) return lookBack(at);
    send({ type: "open_step", step: status.scenario.steps[at].id });
    if (at === status.at) shownStep = "";
    focusTitle();
  }

  /**
   * Turn to a step that has been played, and show its figure.
   * @param {number} at
   */
  function lookBack(at) {
    const { vm, scenario } = status;
    const figure = figureOf(scenario.steps[at], vm);
    // A student can still earn the points of a skipped step's goals.
    if (vm.inAssignment?.confirmJump && vm.skipped?.includes(scenario.steps[at].id)) return open(at);
    if (figure && !vm.inAssignment?.follows) {
      send({ type: "show_moment", branch: figure.branch, position: figure.position });
    }
    go(at);
  }

  function forward() {
    const { vm, at, isLast, doneElsewhere } = status;
    if (blockingReason(status, acts)) {
      explain(true);
      // A long question may have pushed the next action out of view.
      return bringIntoView(acts.ready, vm.calm);
    }
    if (isLast) return afterLastStep(status).follow?.();
    if (canLookBackAt(at + 1, status.scenario.steps, vm)) return lookBack(at + 1);
    // Start the next step at the live edge, on the branch where this step was completed.
    if (vm.latest && at < status.farthest) send({ type: "latest" });
    else if (doneElsewhere !== null) send({ type: "branch", branch: doneElsewhere });
    else if (!vm.recorded && !vm.live) send({ type: "live" });
    go(at + 1);
  }

  function restartStep() {
    const { scenario, step, at } = status;
    send({ type: "act", text: "rewind", step: step.id, id: "" });
    recall.schedule(scenario.steps.slice(0, at));
    bookmark.reopen(step);
    shownStep = "";
    focusTitle();
  }

  function openHint() {
    const { vm, step, at, moves, interventions } = status;
    const hint = text.openHint(step);
    if (moves) vm.inAssignment?.onHint?.(step.id, text.hints.length);
    // A solution begins where the step does, and one that is played in turns allows no other moves before it.
    const isSolution = moves && text.hints.length > step.hints.length;
    if (isSolution && (interventions.at(-1) ?? 0) > (vm.began?.[at] ?? Infinity)) return restartStep();
    update(vm);
    bringIntoView(hint, status.vm.calm);
  }

  function focusTitle() {
    const title = root.querySelector(".taught .step-title:not([hidden])") ?? root.querySelector(".taught h1");
    /** @type {HTMLElement} */ (title).focus({ preventScroll: true });
  }

  return { update };
}
