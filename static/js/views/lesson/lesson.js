// The lesson panel: one step of the narrative, its question, its goals, its hints. Without a lesson: things to try.

import { at } from "../../page/base.js";
import { isProjecting } from "../../page/projector.js";
import { words } from "../../words/en_panels.js";
import { el, icon, setAttribute, setText } from "../elements.js";
import { createFold } from "../fold.js";
import { LessonActs } from "./acts.js";
import { drawGoals, drawPips } from "./goals.js";
import { keepCommands, lightServers, linkServers } from "./names.js";
import { linkWords, tellWords } from "./words.js";
import { LessonLinks } from "./links.js";
import { QuestionBox } from "./question.js";
import { bring, goOn, hiddenBelow, keepEquations, keepLinesWhole, moveRest, toTop } from "./reading.js";
import { RecordingPanel } from "./recording.js";
import { SandboxPanel } from "./sandbox.js";

/**
 * @import { Goal, Lesson, Question } from "../../frames.js"
 * @import { Send, View, ViewModel } from "../../view_types.js"
 */

/**
 * A step of a scenario, as the room tells it.
 * @typedef {object} LessonStep
 * @property {string} id
 * @property {string} title
 * @property {string} html rendered by the server from the lesson's Markdown, raw HTML off
 * @property {string[]} goals
 * @property {string|null} question
 * @property {number} [pace] how fast time runs in it
 * @property {string[]} [shows] the parts of the lab that come in with it
 * @property {number|null} [begins_ms] its first action is done by itself after that
 * @property {string[]} hints HTML like the narrative
 * @property {string} [reveal] HTML, shown once the goals are met
 *
 * @typedef {{id: string, title: string, steps: LessonStep[], number?: number, of?: number, next?: {id: string, title: string, lesson?: string}|null}} Scenario
 */

class LessonPanel {
  #eyebrow = el("span", { class: "eyebrow" });
  #anew = el("button", { class: "btn ghost icon sm anew", type: "button", "aria-label": words.lesson.anew, title: words.lesson.anew }, icon("restart"));
  #title = el("h1");
  #steps = el("div", { class: "steps", role: "img" });
  #stepTitle = el("h2", { class: "step-title" });
  #narrative = el("div", { class: "narr" });
  /** What is left to do after the question. */
  #rest = el("div", { class: "narr rest" });
  #goalsHead = el("h2", { class: "lh" }, words.lesson.goals, " ", el("span", { class: "num faint" }));
  #goals = el("ul", { class: "goals" });
  #hints = el("div", { class: "hints" });
  #reveal = el("div", { class: "narr reveal", hidden: true });
  #again = el("button", { class: "hintb", type: "button", hidden: true }, icon("restart"), words.lesson.stepAgain);
  #elsewhere = el("p", { class: "elsewhere", hidden: true });
  /** The picture is not of the step that is read. */
  #then = el("p", { class: "elsewhere", hidden: true });
  /** How a prediction of an earlier step fared. */
  #late = el("p", { class: "elsewhere", hidden: true });
  #pips = el("span", { class: "pips", role: "img" });
  #back = el("button", { class: "btn ghost", type: "button" }, icon("chevl"), words.lesson.back);
  #nextLabel = el("span", {}, words.lesson.next);
  #next = el("button", { class: "btn next", type: "button" }, this.#nextLabel, icon("chevr"));
  /** Stands in for a locked Next while an action is paused, because the action's own button may be out of sight. */
  #goOn = el("button", { class: "btn primary", type: "button", hidden: true }, icon("play"), words.lesson.goOn);
  #why = el("p", { class: "nextwhy", role: "status" });
  /** Over the lower edge of the text, when something that must not be missed lies below it. */
  #more = el("button", { class: "more", type: "button", hidden: true }, words.lesson.more, icon("chevd"));
  #links = new LessonLinks();
  /** Where the recordings of the scenario are; null in an offline page. @type {string|null} */
  #place = null;
  #question;
  #acts;
  #body;

  #at = 0;
  /** The step that the user last turned to. @type {string|null} */
  #turned = null;
  /** The user asks why Next is locked. */
  #asksWhy = false;
  #begun = false;
  /** The steps in which something was done before the page was loaded, as long as nobody has looked what. @type {Set<string>|null} */
  #before = null;
  /** @type {Set<string>} the questions that were asked, each with the branch that a design belongs to */
  #asked = new Set();
  /** @type {Set<string>} the questions whose answer was locked in, and not decided yet */
  #locked = new Set();
  /** The branch on show, and all that were there when it was drawn. */
  #run = "";
  /** @type {Set<string>} */
  #runs = new Set();
  /** @type {Map<string, number>} hints opened, by step */
  #opened = new Map();
  /** @type {ViewModel|null} */
  #vm = null;
  #drawn = "";
  /** The step whose end was on show, or not yet, when it was last looked at. */
  #read = "";
  #farthest = 0;
  /** The branch on which each step was done, by its id. @type {Map<string, string>} */
  #doneOn = new Map();
  #parts = "";
  /** What the step on show has set the speed to. */
  #pace = 1;
  /** When somebody last acted on the cluster. */
  #touched = createFold(() => ({ last: 0 }), (touched, { cause, position }) => {
    if (cause.kind === "intervention") touched.last = position;
  });

  /**
   * @param {HTMLElement} root
   * @param {Send} send
   */
  constructor(root, send) {
    this.send = send;
    this.#acts = new LessonActs(send);
    this.#question = new QuestionBox(send);
    this.#anew.addEventListener("click", () => send({ type: "begin_anew" }));
    const head = el("div", { class: "lesson-head taught" }, el("div", { class: "eyebrow-row" }, this.#eyebrow, this.#anew), this.#title, this.#steps, this.#stepTitle);
    this.#body = el("div", { class: "lesson-body", tabindex: 0 }, this.#elsewhere, this.#then, this.#narrative, this.#question.node, this.#rest, this.#goalsHead, this.#goals, this.#late, this.#reveal, this.#hints, this.#again);
    const nav = el("div", { class: "lesson-nav" }, this.#back, this.#pips, this.#next, this.#goOn, this.#why, this.#more);
    root.append(head, this.#body, nav);
    this.#back.addEventListener("click", () => this.#go(this.#at - 1));
    this.#next.addEventListener("click", () => this.#forward());
    this.#goOn.addEventListener("click", () => this.#acts.paused?.click());
    this.#again.addEventListener("click", () => {
      const step = scenarioOf(this.#vm?.lesson ?? null)?.steps[this.#at];
      if (step) send({ type: "act", text: "rewind", step: step.id, id: "" });
    });
    // a page that changes under a pointer at rest is not asked anything
    this.#next.addEventListener("pointermove", ({ movementX, movementY }) => {
      if (!this.#asksWhy && (movementX || movementY)) this.#explainNext(true);
    });
    this.#next.addEventListener("pointerleave", () => this.#explainNext(false));
    this.#next.addEventListener("blur", () => this.#explainNext(false));
    lightServers(this.#body, send);
    tellWords(this.#body);
    keepLinesWhole(this.#body, () => this.#end(), () => this.#tellMore());
    this.#more.addEventListener("click", () => goOn(this.#body, this.#toRead() ?? this.#end(), Boolean(this.#vm?.calm)));
    this.#body.addEventListener("scroll", () => this.#body.classList.toggle("scrolled", this.#body.scrollTop > 0), { passive: true });
  }

  /** @param {ViewModel} vm */
  update(vm) {
    const scenario = scenarioOf(vm.lesson);
    if (!vm.lesson || !scenario) return;
    this.#vm = vm;
    for (const question of vm.questions?.values() ?? []) {
      this.#take(question, scenario, vm);
      this.#tellLate(question, scenario);
    }
    if (!this.#begun && vm.goals.length > 0) this.#resume(scenario, vm.goals);
    this.#followPage(scenario, vm.reading ?? null);
    const step = scenario.steps[this.#at];
    const key = `${vm.lesson.id}/${scenario.id}/${this.#at}`;
    const isNew = key !== this.#drawn;
    if (isNew) this.#drawStep(vm.lesson, scenario, step);
    this.#showParts(scenario.steps);
    this.#drawn = key;
    if (!this.#before && vm.goals.length > 0) {
      const open = scenario.steps.findIndex((one) => !isDone(goalsOf(one, vm.goals)));
      const taken = vm.edge.position > 0 && vm.role === "control" && !vm.recorded ? scenario.steps.slice(0, open < 0 ? undefined : open + 1) : [];
      this.#before = new Set(taken.map(({ id }) => id));
    }
    this.#lookAgain(scenario, vm);
    if (this.#before?.delete(step.id)) this.#acts.recall(step.id, vm.branch);
    const question = questionOf(step, vm);
    const isDecided = question ? question.state === "right" || question.state === "wrong" : isDone(goalsOf(step, vm.goals));
    const turn = this.#acts.update(vm, !isDecided);
    setAttribute(this.#body, "aria-busy", vm.pending ? "true" : null);
    const left = this.#acts.left;
    if (question && left && !this.#rest.firstChild && !vm.recorded && (question.state === "open" || this.#acts.begun)) moveRest(this.#narrative, this.#rest, left);
    const goals = goalsOf(step, vm.goals);
    // until the first action, the learner is still reading
    this.#question.update(question, vm, isNew || (this.#acts.some && !this.#acts.begun), isDone(goals), this.#acts.pressed);
    setAttribute(/** @type {Element} */ (this.#body.closest(".lab")), "data-asks", this.#question.asks);
    // Next must not lead back to a design that failed from one that the learner tries after it
    const hasFailed = question?.kind === "design" && question.state === "wrong";
    if (vm.judged === vm.branch && isDone(goals) && !hasFailed && goals.some(({ required }) => required)) this.#doneOn.set(step.id, vm.branch);
    // what the cluster is to do would give the answer away
    const secret = this.#keepsSecret(step);
    this.#goalsHead.hidden = goals.length === 0 || secret;
    this.#goals.hidden = secret;
    setText(/** @type {Element} */ (this.#goalsHead.lastElementChild), words.lesson.met(goals.filter((goal) => goal.met).length, goals.length));
    // without actions in the text, there is no sign that a step has begun
    const begun = !this.#acts.some || this.#acts.begun;
    drawGoals(this.#goals, goals, vm, begun, this.send);
    drawPips(this.#pips, goals, begun);
    const isAsked = !vm.recorded && question?.state === "open";
    // what it says beside Next takes room from the text
    this.#drawNav(scenario, goals);
    this.#showReveal(Boolean(step.reveal) && (isDone(goals) || this.#doneElsewhere !== null) && !isAsked && !this.#acts.unfinished, vm.calm);
    // a new step is read from the top
    if (turn && !isNew && this.#reveal.hidden) bring(this.#question.newVerdict ?? turn, vm.calm, turn);
    if (turn || (!this.#more.hidden && !this.#toRead())) this.#tellMore();
    // what was done by hand, or before the page was loaded, may have put the end of the step out of reach, too
    const touched = this.#acts.begun || this.#touched.sync(vm.branch, vm.steps).last > Math.max(vm.actedAt ?? 0, vm.began?.[this.#at] ?? Infinity);
    // an open hint may ask for it even when the step is done
    const isOver = isDone(goals) && !this.#opened.has(step.id);
    const hasBegun = (vm.began?.length ?? 0) > this.#at;
    this.#again.hidden = vm.role !== "control" || !this.#acts.some || isOver || !touched || !hasBegun;
    this.#tellBranch(scenario, vm);
    this.#tellMoment(step, vm);
    // a run that was opened from a file has no address at which to start over
    this.#anew.hidden = vm.role === "watch" || !new URLSearchParams(location.search).has("scenario");
  }

  /** An earlier run has its own ticks: what the text did there is looked up. @param {Scenario} scenario @param {ViewModel} vm */
  #lookAgain(scenario, { branch, branches }) {
    if (branch !== this.#run && this.#runs.has(branch)) this.#before = new Set(scenario.steps.map(({ id }) => id));
    this.#run = branch;
    this.#runs = new Set(branches.map(({ id }) => id));
  }

  /** Whether the question of a step is still to be answered; with actions in the text nobody needs goals to go by. @param {LessonStep} step */
  #keepsSecret(step) {
    const question = this.#vm && !this.#vm.recorded ? questionOf(step, this.#vm) : null;
    return question ? question.state === "open" : Boolean(step.question && this.#acts.some && !this.#vm?.recorded);
  }

  /**
   * The panel moves down to what a step comes to, but not past a verdict that the reader has yet to see.
   * @param {boolean} shown
   * @param {boolean} calm
   */
  #showReveal(shown, calm) {
    if (!shown) this.#read = this.#drawn;
    if (this.#reveal.hidden === !shown) return;
    this.#reveal.hidden = !shown;
    if (shown && this.#drawn === this.#read) bring(this.#question.newVerdict ?? this.#reveal, calm, this.#reveal);
    this.#read = this.#drawn;
  }

  /** The branch on which the step on show was done, while another one is looked at: what somebody has done stays done. */
  get #doneElsewhere() {
    const step = scenarioOf(this.#vm?.lesson ?? null)?.steps[this.#at];
    const branch = this.#doneOn.get(step?.id ?? "") ?? null;
    return this.#vm?.recorded || branch === this.#vm?.branch ? null : branch;
  }

  /** Where the text of the step ends. */
  #end() {
    return [this.#reveal, this.#rest].find((part) => part.offsetHeight > 0) ?? this.#narrative;
  }

  /** What must not be missed: a question that holds the run, the end of a step that is done, or else the next button. */
  #toRead() {
    if (this.#question.isOpen) return this.#question.node;
    return this.#next.classList.contains("ready") ? this.#end() : this.#body.querySelector(".act.next");
  }

  #tellMore() {
    const due = this.#toRead();
    this.#more.hidden = !due || hiddenBelow(this.#body, due) === 0;
    // Next does not call for attention while the conclusion is out of sight
    this.#more.parentElement?.classList.toggle("has-more", !this.#more.hidden);
  }

  /**
   * A question that opens brings its step to the front, so that nobody waits for a question they cannot see. But who
   * takes the lesson reads first what the step on show tells in the end, and Next leads on to the question.
   * @param {Question} question
   * @param {Scenario} scenario
   * @param {ViewModel} vm
   */
  #take(question, scenario, vm) {
    const asked = `${question.id} ${question.branch ?? ""}`;
    const known = this.#asked.has(asked);
    this.#asked.add(asked);
    if (known || question.state !== "open") return;
    const at = scenario.steps.findIndex((step) => step.question === question.id);
    const readsFirst = this.#begun && at > this.#at && vm.role === "control" && !vm.recorded;
    if (at >= 0 && at !== this.#at && !readsFirst) this.#go(at, false);
    this.#begun = true;
  }

  /** If a prediction is decided after the reader has left its step, the reader learns it in the current step. @param {Question} question @param {Scenario} scenario */
  #tellLate({ id, state, chosen, branch }, scenario) {
    const asked = `${id} ${branch ?? ""}`;
    const wasLocked = this.#locked.delete(asked);
    if (state === "locked" && chosen !== null) this.#locked.add(asked);
    const at = scenario.steps.findIndex((step) => step.question === id);
    if (!wasLocked || state === "locked" || state === "open" || at === this.#at) return;
    const go = el("button", { type: "button", class: "evlink", on: { click: () => this.#go(at) } }, words.lesson.goToStep(at + 1));
    const says = words.lesson.decidedLate(at + 1, state === "right");
    this.#late.replaceChildren(says, " ", go);
    this.#late.hidden = false;
    this.send({ type: "toast", says });
  }

  /**
   * After coming back, the learner continues at the first step that is not done, or at the last when all are.
   * @param {Scenario} scenario
   * @param {Goal[]} goals
   */
  #resume(scenario, goals) {
    this.#begun = true;
    const open = scenario.steps.findIndex((step) => !isDone(goalsOf(step, goals)));
    const isOver = open < 0 && !this.#vm?.recorded && goals.some(({ required }) => required);
    const next = isOver ? scenario.steps.length - 1 : open;
    if (next > 0 && this.#vm && this.#vm.edge.position > 0) this.#at = Math.min(next, stepBefore(scenario.id) ?? next);
    rememberStep(scenario.id, this.#at);
  }

  /** In a class a page is turned for everybody who follows. @param {Scenario} scenario @param {string|null} reading */
  #followPage(scenario, reading) {
    if (reading === this.#turned) return;
    this.#turned = reading;
    const at = scenario.steps.findIndex(({ id }) => id === reading);
    if (at >= 0 && at !== this.#at) this.#turnTo(at);
  }

  /** @param {number} at */
  #turnTo(at) {
    this.#at = at;
    rememberStep(scenarioOf(this.#vm?.lesson ?? null)?.id, at);
    // the pointer still rests on Next, and asks nothing
    this.#asksWhy = false;
    this.#begun = true;
    this.#late.hidden = true;
    toTop(this.#body);
  }

  /** @param {number} at @param {boolean} [turned] by hand, as opposed to by the lesson */
  #go(at, turned = true) {
    this.#turnTo(at);
    const step = scenarioOf(this.#vm?.lesson ?? null)?.steps[at];
    if (step) this.send({ type: "read", step: step.id, turned });
    if (this.#vm) this.update(this.#vm);
  }

  #forward() {
    const scenario = scenarioOf(this.#vm?.lesson ?? null);
    if (!scenario) return;
    if (!this.#vm?.recorded && this.#firstThing()) {
      this.#explainNext(true);
      // below a long question, what is to be done next may be out of sight
      bring(this.#body.querySelector(".act.next"), Boolean(this.#vm?.calm));
    }
    else if (this.#at < scenario.steps.length - 1) {
      // the next step goes on from now, whatever was looked at meanwhile
      if (this.#doneElsewhere !== null) this.send({ type: "branch", branch: this.#doneElsewhere });
      else if (!this.#vm?.recorded && !this.#vm?.live) this.send({ type: "live" });
      this.#go(this.#at + 1);
    }
    else if (this.#vm?.inClass) this.#vm.inClass.goOn?.();
    else location.assign(scenario.next && this.#vm?.lesson ? at(`/lab?${new URLSearchParams({ lesson: scenario.next.lesson ?? this.#vm.lesson.id, scenario: scenario.next.id })}`) : at("/"));
  }

  /** The first goal that keeps Next shut. */
  #missing() {
    const step = scenarioOf(this.#vm?.lesson ?? null)?.steps[this.#at];
    return step && this.#vm && this.#doneElsewhere === null ? goalsOf(step, this.#vm.goals).find((goal) => goal.required && !goal.met) ?? null : null;
  }

  /** What is missing before Next: an answer, a goal, or the first action of all; "" when nothing is. */
  #firstThing() {
    const step = scenarioOf(this.#vm?.lesson ?? null)?.steps[this.#at];
    if (this.#waiting() === this.#at) return words.lesson.answerFirst;
    const missing = this.#missing();
    if (missing) return step && this.#keepsSecret(step) ? words.lesson.goOnFirst : words.lesson.notYet(missing.title);
    // without a goal a step is done when its last action has come to rest
    if (step?.goals.length === 0 && this.#acts.begun && (this.#vm?.pending || (this.#vm?.playing && this.#vm.rests))) return words.lesson.acts.wait;
    const act = this.#vm?.edge.position === 0 ? this.#acts.next : null;
    return act ? words.lesson.firstMissing(act) : "";
  }

  /** @param {boolean} shown */
  #explainNext(shown) {
    this.#asksWhy = shown;
    const first = shown && !this.#vm?.recorded ? this.#firstThing() : "";
    const waits = this.#waiting();
    const says = waits > this.#at ? words.lesson.waits(waits + 1, waits === this.#at + 1) : "";
    setText(this.#why, first || says);
  }

  /** The step whose question is open and holds the run; -1 when none does. */
  #waiting() {
    const open = this.#vm?.held ? this.#vm.question : null;
    return open ? scenarioOf(this.#vm?.lesson ?? null)?.steps.findIndex(({ question }) => question === open.id) ?? -1 : -1;
  }

  /**
   * @param {Lesson} lesson
   * @param {Scenario} scenario
   * @param {LessonStep} step
   */
  #drawStep(lesson, scenario, step) {
    setText(this.#eyebrow, words.lesson.eyebrow(lesson.title, scenario.number, scenario.of));
    setText(this.#title, scenario.title);
    setAttribute(this.#steps, "aria-label", words.lesson.stepOf(this.#at + 1, scenario.steps.length));
    this.#steps.replaceChildren(...scenario.steps.map((_, i) => el("i", { class: i < this.#at ? "d" : i === this.#at ? "c" : null })));
    setText(this.#stepTitle, step.title);
    this.#stepTitle.hidden = step.title === scenario.title;
    this.#narrative.innerHTML = step.html;
    this.#rest.replaceChildren();
    this.#reveal.innerHTML = step.reveal ?? "";
    this.#place = this.#vm?.recorded ? null : `${lesson.id}/${scenario.id}`;
    this.#links.open(this.#body, this.#place);
    linkServers(this.#body);
    keepCommands(this.#body);
    keepEquations(this.#body);
    // a recording has nothing to press, and no page beside it
    if (!this.#vm?.recorded) {
      linkWords(this.#body);
      this.#acts.begin(this.#narrative, step);
    }
    this.#drawHints(step);
    const pace = step.pace ?? 1;
    if (pace !== this.#pace && this.#vm?.role === "control") this.send({ type: "speed", value: pace });
    this.#pace = pace;
  }

  /** After going back and acting there, the branch may not have come as far as the text. @param {Scenario} scenario @param {ViewModel} vm */
  #tellBranch(scenario, vm) {
    const behind = vm.recorded ? -1 : scenario.steps.findIndex((step, at) => at < this.#at && !isDone(goalsOf(step, vm.goals)));
    const key = String(behind);
    if (this.#elsewhere.dataset.key === key) return;
    this.#elsewhere.dataset.key = key;
    this.#elsewhere.hidden = behind < 0;
    const go = el("button", { type: "button", class: "evlink", on: { click: () => this.#go(behind) } }, words.lesson.goToStep(behind + 1));
    this.#elsewhere.replaceChildren(words.lesson.notHere(behind + 1), " ", go);
    if (behind >= 0) toTop(this.#body);
  }

  /** Who turns back reads an earlier step beside the picture of now, unless they want to see how it was. @param {LessonStep} step @param {ViewModel} vm */
  #tellMoment(step, { recorded, live, shown, branch, steps, began }) {
    // beginners who have done nothing since see the end of the step already
    const same = live && shown && !shown.has("tools") && this.#touched.sync(branch, steps).last <= (began?.[this.#at + 1] ?? 0);
    const turnedBack = !recorded && this.#at < this.#farthest && !same;
    const key = turnedBack ? `${step.id} ${live}` : "";
    if (this.#then.dataset.key === key) return;
    this.#then.dataset.key = key;
    this.#then.hidden = !turnedBack;
    const see = () => this.send(live ? { type: "show_end", step: step.id } : { type: "live" });
    const { moment } = words.lesson;
    this.#then.replaceChildren(live ? moment.isNow : moment.isPast, " ", el("button", { type: "button", class: "evlink", on: { click: see } }, live ? moment.seePast : moment.seeNow));
  }

  /**
   * What has come in stays, also on the way back. Who reads a recording gets everything. So do a class and a projector if the
   * lesson comes to the inspector: what the presenter looks at there is shown to all.
   * @param {LessonStep[]} steps
   */
  #showParts(steps) {
    this.#farthest = Math.max(this.#farthest, this.#at);
    const all = this.#vm?.recorded || ((this.#vm?.inClass || isProjecting()) && steps.some(({ shows }) => shows?.includes("inspector")));
    const parts = steps[0].shows?.length && !all ? steps.slice(0, this.#farthest + 1).flatMap(({ shows }) => shows ?? []) : null;
    const now = parts?.join(" ") ?? "";
    if (now === this.#parts) return;
    this.#parts = now;
    this.send({ type: "shows", parts });
  }

  /** Hints open one at a time, and are counted. @param {LessonStep} step */
  #drawHints(step) {
    const opened = this.#opened.get(step.id) ?? 0;
    const shown = step.hints.slice(0, opened).map((hint) => {
      const text = el("div", { class: "hint" });
      text.innerHTML = hint;
      this.#links.open(text, this.#place);
      linkServers(text);
      keepCommands(text);
      keepEquations(text);
      if (!this.#vm?.recorded) this.#acts.offer(text, step.id);
      return text;
    });
    const more = el("button", { class: "hintb", type: "button" }, icon("bulb"), words.lesson.hint(opened, step.hints.length));
    more.addEventListener("click", () => {
      this.#opened.set(step.id, opened + 1);
      this.#drawHints(step);
      if (this.#vm) this.update(this.#vm);
      bring(this.#hints.children[opened], Boolean(this.#vm?.calm));
    });
    more.hidden = opened >= step.hints.length;
    this.#hints.replaceChildren(...shown, more);
  }

  /**
   * @param {Scenario} scenario
   * @param {Goal[]} goals
   */
  #drawNav(scenario, goals) {
    this.#back.disabled = this.#at === 0;
    // a recording is read like a book
    const reads = Boolean(this.#vm?.recorded);
    const done = reads || ((isDone(goals) || this.#doneElsewhere !== null) && !this.#firstThing());
    const last = this.#at === scenario.steps.length - 1;
    // in a class, the way to the next scenario must not lead out of the class: the presenter takes everybody along
    const inClass = this.#vm?.inClass;
    this.#goOn.hidden = done || !this.#acts.paused || Boolean(this.#vm?.held);
    this.#next.hidden = !this.#goOn.hidden || ((reads || Boolean(inClass && !inClass.goOn)) && last);
    setText(this.#nextLabel, !last ? words.lesson.next : inClass?.goOnSays ?? (scenario.next || inClass ? words.lesson.nextScenario : words.lesson.finish));
    setAttribute(this.#next, "title", last && scenario.next && !inClass?.goOnSays ? scenario.next.title : null);
    setAttribute(this.#next, "aria-disabled", done ? null : "true");
    this.#next.classList.toggle("ready", done);
    this.#next.classList.toggle("alone", !this.#body.querySelector(".act.next"));
    this.#pips.classList.toggle("away", last);
    this.#explainNext(this.#asksWhy && !done);
  }
}

/** Notes the step on show, for a reload. @param {string|undefined} scenario @param {number} at */
function rememberStep(scenario, at) {
  history.replaceState({ ...history.state, step: { scenario, at } }, "");
}

/** Which step of a scenario was on show before the page was loaded again; null when that is not known. @param {string} scenario @returns {number|null} */
function stepBefore(scenario) {
  const { step } = history.state ?? {};
  return step?.scenario === scenario ? step.at : null;
}

const PANELS = { lesson: LessonPanel, recording: RecordingPanel, sandbox: SandboxPanel };

/**
 * @param {Lesson|null} lesson
 * @returns {Scenario|null}
 */
function scenarioOf(lesson) {
  const scenario = /** @type {Scenario|undefined} */ (lesson?.scenario);
  return scenario && scenario.steps.length > 0 ? scenario : null;
}

/**
 * @param {LessonStep} step
 * @param {Goal[]} goals
 */
function goalsOf(step, goals) {
  return step.goals.flatMap((id) => goals.find((goal) => goal.id === id) ?? []);
}

/**
 * What became of the question of a step, to show it again on the way back; a design is that of its branch.
 * @param {LessonStep} step
 * @param {ViewModel} vm
 */
function questionOf(step, vm) {
  const question = vm.questions?.get(step.question ?? "") ?? null;
  return question?.branch && question.branch !== vm.branch ? null : question;
}

/**
 * @param {Goal[]} goals
 */
function isDone(goals) {
  return goals.every((goal) => goal.met || !goal.required);
}

/**
 * @param {HTMLElement} root
 * @param {Send} send
 * @returns {View}
 */
export function createLesson(root, send) {
  const rail = () => send({ type: "rail", side: "lesson" });
  root.append(
    el("button", { class: "railbtn", type: "button", "aria-label": words.lesson.unfold, on: { click: rail } }, icon("rail")),
    el("button", { class: "btn ghost icon foldbtn", type: "button", "aria-label": words.lesson.fold, on: { click: rail } }, icon("cross")),
  );
  /** What the panel put there; others have put something there too. @type {Element[]} */
  let own = [];
  /** @type {View|null} */
  let panel = null;
  let kind = "";
  return {
    update(vm) {
      if (!vm.lesson && !vm.state) return;
      const wanted = vm.lesson ? "lesson" : vm.recorded ? "recording" : "sandbox";
      if (wanted !== kind) {
        // on a tablet the lesson lies over the stage, so it begins folded
        if (kind === "" && matchMedia("(min-width: 641px) and (max-width: 1000px)").matches) rail();
        kind = wanted;
        for (const node of own) node.remove();
        const before = new Set(root.children);
        panel = new PANELS[wanted](root, send);
        own = [...root.children].filter((node) => !before.has(node));
      }
      panel?.update(vm);
    },
  };
}
