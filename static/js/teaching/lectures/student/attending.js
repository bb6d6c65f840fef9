// The lab during a lecture: following, presenting, having control, or exploring alone.

/** @import { Ballot, LectureDocument, LectureFrame } from "../../../generated/lecture_frames.js" */
/** @import { Lab, Listeners } from "../../../room/lab.js" */
/** @import { Action, Answered, View, ViewModel } from "../../../types/view.js" */

import { at } from "../../../page/base.js";
import { mayProject, projectPage } from "../../../page/projector.js";
import { NoRoom } from "../../../room/session.js";
import { fetchSheet } from "../../../page/load_stylesheet.js";
import { foldLesson } from "../../../page/shell.js";
import { t } from "../../../words/translate.js";
import { ApiError, ask, withErrorNotice } from "../../../api/client.js";
import { dashboardOf, labOf, lecturePath, reviewOf } from "../../shared/addresses.js";
import { createBadge } from "./badge.js";
import { createBar } from "../../shared/status_bar.js";
import { confirmJump } from "../../../room/jumps.js";
import { courseCrumbs, courseUrl } from "../../shared/way_back.js";
import { Ballots, noteOn } from "./ballots.js";
import { LectureSocket } from "../socket.js";
import { fetchOpenLecture, openMove } from "../move_dialog.js";
import { ViewSharing } from "./view_sharing.js";
import { hasFixedRun } from "../../../state/fixed_run.js";
import { statusOf } from "./status.js";
import { applyFrame, lostCountdown, presents, scenarioTitle } from "../document.js";
import { setClock } from "../../../page/server_clock.js";
import { createCustomQuestion } from "./custom_question.js";
import { createLectureDemonstration } from "./demonstration.js";
import { createProblemOverlay } from "./problem_overlay.js";
import { openProblemChooser } from "../problem/chooser.js";
import { openRunChooser } from "../pose_puzzle.js";
import { lessonVote } from "./lesson_vote.js";
import { Clicker } from "../presenting/clicker.js";
import { shownResults } from "../presenting/moves.js";
import { stepsOf } from "../presenting/script.js";
import { createSlide } from "../presenting/slide.js";
import { saveFlashMessage, takeFlashMessage } from "./flash_message.js";
import { bringIntoView } from "../../../views/lesson/reading.js";
import { isPerBranch } from "../../../views/question/registry.js";

/**
 * Actions that are disabled for students who follow the presenter.
 * @type {Action["type"][]}
 */
const PAUSED = [
  "seek",
  "seek_time",
  "play",
  "pause",
  "step",
  "interesting",
  "stop",
  "speed",
  "live",
  "latest",
  "branch",
  "fork",
  "undo",
  "play_branch",
  "show_break",
  "show_moment",
  "watch_again",
];

/** Close the help and the command palette, which would cover a vote. */
function closeLabDialogs() {
  for (const dialog of document.querySelectorAll("#overlay dialog")) /** @type {HTMLDialogElement} */ (dialog).close();
}

export class Attending {
  /** @type {View[]} */
  views = [{ update: (vm) => this.#draw(vm) }];
  /** @type {Lab|null} */
  #lab = null;
  /**
   * The lab's original `send`, without the lecture's permission check.
   * @type {Lab["send"]}
   */
  #send = () => {};
  #over = "";
  /** @type {Set<string>} the questions that have been scrolled into view */
  #revealed = new Set();
  /** @type {ViewSharing|null} */
  #sharing = null;
  /** @type {Clicker|null} */
  #clicker = null;
  #slide = createSlide();
  /** @type {Ballots|null} */
  #ballots = null;
  /** @type {ReturnType<typeof createBadge>|null} */
  #badge = null;
  /** @type {boolean|undefined} */
  #wasProjected;
  /** @type {ReturnType<typeof createBar>|null} */
  #bar = null;
  /** @type {ReturnType<typeof createCustomQuestion>|null} */
  #quick = null;
  /** @type {ReturnType<typeof createProblemOverlay>|null} */
  #problem = null;
  /** @type {Awaited<ReturnType<typeof createLectureDemonstration>>|null} */
  #demonstration = null;
  /** The number of scenarios that the lecture had begun when this page was loaded. */
  #rounds;

  /**
   * @param {string} id
   * @param {LectureDocument} known
   * @param {boolean} alone
   */
  constructor(id, known, alone) {
    this.id = id;
    this.known = known;
    const own = alone ? (known.me.own ?? known.me.earlier) : null;
    this.alone = own !== null;
    /** @type {import("../../../room/session.js").Seat} */
    this.seat = { ...own ?? known.me.room };
    this.#rounds = known.head.rounds.length;
    this.line = new LectureSocket(id, {
      frame: (frame) => this.#onFrame(frame),
      line: (state, code) => this.#onConnection(state, code),
    });
  }

  /** Whether the class follows this user: the student with control, or else the presenter. */
  get #hasControl() {
    const { head, me } = this.known;
    return head.control === null ? presents(this.known) : head.control === me.id;
  }

  /** Whether this user is watching another member. */
  get follows() {
    return !this.alone && !this.#hasControl;
  }

  /** @returns {"class"|"alone"|"earlier"} */
  get #place() {
    if (!this.alone) return "class";
    return this.known.me.own?.room === this.seat.room ? "alone" : "earlier";
  }

  /** Whether this user's view is broadcast to the class. */
  get #leads() {
    const { head } = this.known;
    return !this.alone && head.follow_me && !head.ended && this.#hasControl;
  }

  /** Whether this user runs the lecture's votes. */
  get #polls() {
    return !this.alone && presents(this.known);
  }

  /**
   * The user's own answers, or null if the user answers for the room.
   * @returns {Ballot[]|null}
   */
  get #votes() {
    const { me } = this.known;
    return this.alone || me.control || presents(this.known) ? null : me.ballots;
  }

  /**
   * Wrap the lab's listeners to intercept frames from the room.
   * @param {Listeners} listeners
   * @returns {Listeners}
   */
  between(listeners) {
    this.#ballots = new Ballots((question) => listeners.frame({ type: "question", ...question }));
    return {
      connection: listeners.connection,
      frame: (frame) => {
        if (frame.type === "question") {
          // The class answers instead of the presenter.
          const polled = this.#polls && !isPerBranch(frame);
          this.#ballots?.receive(polled ? { ...frame, polled } : frame, this.#votes);
          if (this.#polls) this.#refresh();
          return;
        }
        if (frame.type === "welcome") this.#ballots?.reset();
        if (this.#sharing && (frame.type === "welcome" || frame.type === "branches")) {
          this.#sharing.activeBranch = frame.branch;
        }
        listeners.frame(frame);
        if (frame.type === "welcome") this.#refresh();
        // A hidden tab does not draw.
        if (document.hidden) this.#sharing?.catchUp();
      },
    };
  }

  /**
   * Bring a lesson's question into view when its vote opens, closes or is revealed, whatever the student is looking at.
   * @param {ViewModel} vm
   */
  #revealQuestion(vm) {
    const { voting } = this.known.head;
    if (!voting || !vm.held || !this.#votes) return;
    const key = JSON.stringify([voting, vm.inAssignment?.splits.has(voting.question)]);
    const step = stepsOf(vm.lesson).find(({ id }) => id === this.#lab?.uiState.needs?.step);
    if (step?.question !== voting.question || this.#revealed.has(key)) return;
    this.#revealed.add(key);
    this.#send({ type: "side", side: null });
    this.#send({ type: "panel", panel: "lesson" });
    foldLesson(false);
    if (!voting.closed) closeLabDialogs();
    // Wait until the lesson step has been drawn.
    requestAnimationFrame(() =>
      requestAnimationFrame(() => bringIntoView(document.querySelector("#lesson .predict"), true))
    );
  }

  /**
   * Not available in a lecture, where the presenter restarts a scenario by moving the class to it.
   * @type {(() => void)|undefined}
   */
  beginAnew = undefined;
  /** The server collects the work of a lecture. */
  saveWork = undefined;

  /**
   * Load the panel of the demonstration that the class is watching, if there is one. Call this before the lab opens.
   */
  async loadDemonstration() {
    const { head: { demonstration }, view } = this.known;
    if (!demonstration || this.alone) return;
    this.seat.at = view?.position ?? demonstration.start;
    this.#demonstration = await createLectureDemonstration(this.known, demonstration, {
      lead: () => this.#sharing?.lead(),
      run: (request) => withErrorNotice(this.#lab, request),
    });
    this.views.push(this.#demonstration);
  }

  /** @param {Lab} lab */
  begin(lab) {
    this.#lab = lab;
    document.body.dataset.class = this.id;
    this.#send = lab.send;
    lab.send = (action) => this.#act(action);
    const sharing = this.#sharing = new ViewSharing(lab, this.#send, {
      mayLead: () => this.#leads,
      mayFollow: () => !this.alone && this.known.head.follow_me,
      publish: (view) => this.line.show(view, this.seat.room),
    });
    this.#clicker = new Clicker(lab, {
      known: () => this.known,
      isPresenting: () => this.#polls && this.#hasControl && !this.known.head.ended,
      sharing,
      post: (path, body) => ask("POST", lecturePath(this.id, path), body),
      chooseScenario: this.#actions.goOn,
      hasExamples: async () => Boolean((await fetchOpenLecture(this.id))?.replaceable.length),
    });
    document.getElementById("lesson")?.append(this.#slide.node, this.#clicker.node);
    const top = /** @type {HTMLElement} */ (document.getElementById("top"));
    this.#badge = createBadge(top, this.id, () => withErrorNotice(lab, () => openProblemChooser(this.id)));
    this.#problem = createProblemOverlay(this.id);
    this.#demonstration?.begin(lab);
    this.#quick = createCustomQuestion(
      (question, choice) => void this.#ask("/answer", { question, choice }),
      (question, seconds) => void this.#ask("/vote", { question, seconds }),
      () => this.#hideResults(),
    );
    this.#bar = createBar(top);
    sharing.receive(this.known.view);
    this.#refresh();
    this.line.connect();
    const says = takeFlashMessage();
    if (says) lab.notify({ says });
  }

  /** Reload after the class has moved to another scenario, or to or from a demonstration. */
  #followMove() {
    const { head, lesson } = this.known;
    const title = scenarioTitle(lesson);
    if (head.rounds.length !== this.#rounds) {
      saveFlashMessage(
        presents(this.known)
          ? t("The class is now at {title}.", { title })
          : t("{name} took the class to {title}.", { name: head.presenter, title }),
      );
    }
    location.reload();
  }

  /**
   * Return to the class after the presenter has called everyone back or given this user control.
   * @param {boolean} control
   */
  #comeBack(control) {
    if (!this.alone) return;
    saveFlashMessage(
      control
        ? t("{name} handed you control.", { name: this.known.head.presenter })
        : t("{name} called everyone back. Your own run is saved.", { name: this.known.head.presenter }),
    );
    location.assign(labOf(this.id));
  }

  /** @param {Action} action */
  #act(action) {
    const lab = /** @type {Lab} */ (this.#lab);
    if (this.follows && this.known.head.follow_me && PAUSED.includes(action.type)) {
      return lab.notify({ says: this.#whyNot });
    }
    if (action.type === "read" && action.turned) {
      if (this.follows && this.known.head.follow_me && this.known.view?.step) lab.notify({ says: this.#whyNot });
      this.#hideResults();
    }
    this.#send(action);
  }

  /** Take the results of the presenter's own question off all screens. */
  #hideResults() {
    const question = shownResults(this.known)?.question;
    if (question && this.#polls) void this.#ask("/reveal", { question, revealed: false });
  }

  /** @param {ViewModel} vm */
  #draw(vm) {
    const { head } = this.known;
    // An example can begin with a note, which the class and the review must get before the presenter's first input.
    if (!this.known.view && vm.judged && vm.edge.position === 0 && hasFixedRun(vm.lesson)) this.#sharing?.lead();
    this.#sharing?.update(vm);
    this.#revealQuestion(vm);
    if (this.#polls) this.#clicker?.update(vm);
    const isWall = Boolean(vm.projector && vm.inAssignment?.hasSlide);
    if (vm.projector !== this.#wasProjected) this.#badge?.update(this.known);
    this.#wasProjected = vm.projector;
    document.body.toggleAttribute("data-wall", isWall);
    document.body.toggleAttribute("data-slide", isWall && Boolean(vm.lesson) && !head.demonstration);
    if (isWall) this.#slide.update(vm, this.known, this.#lab?.uiState.needs?.step);
    else this.#slide.clear();
  }

  get #whyNot() {
    const { head } = this.known;
    if (head.frozen && !presents(this.known)) return t("The lecture is frozen. Nobody can act until it resumes.");
    if (!this.follows) return "";
    if (presents(this.known)) {
      return t("{name} has control. Take it back to make changes yourself.", { name: head.control_name ?? "" });
    }
    return head.follow_me
      ? t("Explore alone to do this yourself. Your controls are paused while you follow.")
      : t("Only the person in control can act. Explore alone to try it yourself.");
  }

  /** @param {LectureFrame} frame */
  #onFrame(frame) {
    const before = this.known;
    this.known = applyFrame(before, frame) ?? before;
    if (frame.type === "over" && frame.code === "removed") this.#over = frame.says;
    if (!this.alone && this.known.me.room.room !== this.seat.room) return this.#followMove();
    if (frame.type === "call") return this.#comeBack(frame.control);
    if (frame.type === "view" || frame.type === "class") {
      this.#sharing?.receive(this.known.view, frame.type === "class");
    }
    this.#announceControl(before);
    const lost = lostCountdown(before, frame);
    if (lost) this.#lab?.notify({ says: lost });
    if (!presents(this.known) && this.known.head.asks && !before.head.asks) closeLabDialogs();
    this.#refresh();
  }

  /**
   * @param {"open"|"lost"|"ended"} state
   * @param {number} code
   */
  #onConnection(state, code) {
    if (state === "ended" && !this.known.head.ended && !this.#over) {
      this.#over = code === 4401 ? t("You're no longer in this lecture.") : t("This lecture no longer exists.");
    }
    this.#refresh();
  }

  /** @param {LectureDocument} before */
  #announceControl(before) {
    const { head, me } = this.known;
    if (before.me.control === me.control) return;
    this.#lab?.notify({
      says: me.control
        ? t("{name} handed you control.", { name: head.presenter })
        : t("{name} took control back.", { name: head.presenter }),
    });
    this.#sharing?.yield();
  }

  /** Update the lab from the current state of the lecture. */
  #refresh() {
    const lab = this.#lab;
    if (!lab) return;
    const { head, me, splits } = this.known;
    const teaches = presents(this.known);
    const mayAct = (this.alone || teaches || me.control) && (teaches || !head.frozen) && !head.ended && !this.#over;
    const standing = statusOf(this.known, this.#place, this.#over, this.#actions);
    const asked = lab.uiState.questions.get(head.voting?.question ?? "");
    lab.uiState.role = mayAct ? "control" : "watch";
    lab.uiState.inAssignment = {
      votes: this.follows && me.role === "learner" && !head.frozen && !head.ended && !head.voting?.closed,
      showsLetters: this.follows && me.role === "learner",
      hasSlide: !this.alone && me.role !== "learner",
      follows: this.follows && head.follow_me,
      whyNot: this.#whyNot,
      begins: t("Waiting for {name} to press play.", { name: head.presenter }),
      splits: this.alone ? new Map() : this.#splits(splits),
      vote: this.alone || head.ended
        ? null
        : lessonVote(this.known, isPerBranch(asked), (path, body) => this.#ask(path, body)),
      noteOn: teaches ? undefined : (question) => this.#place === "earlier" ? "" : noteOn(question, me, this.alone),
      goOn: teaches && !head.ended ? this.#actions.goOn : null,
      confirmJump: this.alone && !teaches ? confirmJump : undefined,
      parents: head.course ? courseCrumbs(head.course, teaches) : undefined,
    };
    this.#ballots?.refresh(this.#votes);
    this.#badge?.update(this.known);
    this.#quick?.update(this.known);
    this.#problem?.update(this.known, !this.#over);
    const wayBack = head.course && head.ended
      ? { href: courseUrl(head.course, teaches), says: t("Back to the course") }
      : null;
    if (standing && this.#bar?.update(standing, wayBack)) lab.speak(`${standing.title}. ${standing.text}`);
    else if (!standing) this.#bar?.update(null);
    lab.changed();
  }

  /** @type {Map<string, {look: string, answered: Answered}>} */
  #drawn = new Map();

  /**
   * Return the revealed results by question. Unchanged results keep their identity.
   * @param {LectureDocument["splits"]} splits
   * @returns {Map<string, Answered>}
   */
  #splits(splits) {
    const revealed = splits.filter(({ revealed }) => revealed);
    return new Map(revealed.map(({ question, answered, first_answered, bars }) => {
      const look = JSON.stringify([answered, bars]);
      const known = this.#drawn.get(question);
      const now = known?.look === look ? known : {
        look,
        answered: {
          answered,
          first_answered,
          bars: bars.map((bar) => (bar.choice === null ? { ...bar, says: t("Skipped") } : bar)),
        },
      };
      this.#drawn.set(question, now);
      return [question, now.answered];
    }));
  }

  #actions = {
    explore: () => this.#ask("/explore", this.#displayedPosition(), { alone: "1" }),
    back: () => this.#ask("/return", {}, {}),
    hand: () => this.#ask("/hand", { up: !this.known.me.hand }),
    giveBack: () => this.#ask("/control", { member: null }),
    take: () => this.#ask("/control", { member: null }),
    thaw: () => this.#ask("", { frozen: false }),
    dashboard: () => location.assign(dashboardOf(this.id)),
    showRun: () => openRunChooser(this.known),
    review: () => location.assign(reviewOf(this.id)),
    goOn: () => withErrorNotice(this.#lab, () => openMove(this.id, this.known)),
  };

  /** Return the position on screen, where exploring alone starts. */
  #displayedPosition() {
    const playhead = this.#lab?.playhead;
    return playhead && !playhead.live ? { branch: playhead.branch, position: playhead.target } : {};
  }

  /**
   * @param {string} path
   * @param {Record<string, unknown>} body
   * @param {Record<string, string>} [then] the query of the lab URL to open afterwards
   */
  #ask(path, body, then) {
    return withErrorNotice(this.#lab, async () => {
      await ask(path ? "POST" : "PATCH", lecturePath(this.id, path), body);
      if (then) location.assign(labOf(this.id, then));
    });
  }
}

/**
 * @param {string} id
 * @param {URLSearchParams} fields the URL's query parameters
 * @returns {Promise<Attending>}
 * @throws {NoRoom} if the lecture does not exist or the user is not a member
 */
export async function attendLecture(id, fields) {
  await Promise.all([
    fetchSheet("lecture_lab"),
    fetchSheet("lecture_move"),
    fetchSheet("lecture_slide"),
    fetchSheet("link_dialog"),
  ]);
  if (fields.get("mode") === "projector" && mayProject()) projectPage(true);
  try {
    const known = await ask("GET", lecturePath(id));
    setClock(known.now_ms);
    const attending = new Attending(id, known, fields.has("alone"));
    await attending.loadDemonstration();
    return attending;
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    const says = error.fullMessage;
    throw new NoRoom(says, error.code === "unreachable", { href: at("/join"), says: t("Join a lecture") });
  }
}
