"""A room: one simulation session, its single writer and its viewers.

The session is modified under the write lock, in short slices, so that other rooms and viewers are served in between.
Changes reach the broadcast before the lock is released. Only the clock works without the lock: it never awaits within a
slice, and it runs no slice while the lock is held.
"""

from __future__ import annotations

import asyncio
import logging
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass
from time import monotonic
from typing import Final, Protocol

from app.checking.own_raft.processes import ProgramProcesses
from app.common.errors import RequestError
from app.common.languages import ENGLISH, Words
from app.common.monitoring.logging_json import LOGGER
from app.common.monitoring.metrics import Metrics
from app.common.security import new_token
from app.common.settings import Settings
from app.common.texts import Errors, Legal
from app.common.wire.browser import AnyBrowserFrame
from app.common.wire.server import (
    Error,
    FailedTest,
    GoalVerdict,
    PaceNow,
    Replay,
    RoomLimits,
    ServerFrame,
    Standing,
    Viewers,
    Welcome,
)
from app.common.wire.server import Question as QuestionFrame
from app.common.workers import Workers
from app.lab.live.analyses import Analyses
from app.lab.live.broadcast import Broadcast
from app.lab.live.guide import Guide
from app.lab.live.playback_clock import Because, Ending, PlaybackClock
from app.lab.live.puzzle_rules import PUZZLE, PuzzleRules
from app.lab.live.recording import GiveWay, header_of, script_of, trace_in_slices
from app.lab.live.shared_runs import SharedRuns
from app.lab.live.turns import wait_for_turn
from app.lab.live.viewer import Role, Viewer
from app.lab.saving.generations import Generations
from app.lab.saving.records import DirectiveRun
from app.lab.saving.room_log import NullRoomLog
from app.learning.lessons import Changes, Lesson, Question
from app.learning.lessons import Scenario as LessonScenario
from app.learning.lessons.fixed_run import FixedAction
from app.learning.lessons.marks import LEARNER
from app.learning.lessons.model import InTurns
from raft_core import ENGINE_VERSION
from raft_core.analysis.status.model import is_reported_stale
from raft_core.analysis.status.severity import is_unsafe
from raft_core.event import ClientCompleted
from raft_core.role import NEVER
from raft_core.script import format_scenario
from raft_core.session import Session
from raft_core.sim.scenario import Scenario
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch
from raft_core.trace.record import Extras, Header

SLICE_S: Final = 0.004
"""The time that the writer may compute before it yields to other tasks."""
FRAME_S: Final = 0.04
"""The minimum interval between frames, which limits them to 25 per second."""
KEPT_WORLDS: Final = 600
"""The maximum number of consecutive worlds that a branch retains.

Each takes about 5 KB with its step, and a server has hundreds of rooms. An older world is recomputed by replaying up to
64 steps.
"""


@dataclass(slots=True, frozen=True)
class Admitted:
    """A member of a lecture and their current role in a room."""

    member: str
    role: Role


class RoomOwner(Protocol):
    """The lecture or homework that a room belongs to. It controls access to the room."""

    def admit(self, room: str, key: str) -> Admitted | None:
        """Return the member and role for a room key, or None if the key is invalid."""

    def handle_frame(self, room: Room, viewer: Viewer, frame: AnyBrowserFrame) -> Awaitable[ServerFrame] | None:
        """Intercept a frame such as a vote, or return None to leave it to the room. May raise RequestError."""

    def asked(self, room: Room, question: QuestionFrame) -> None:
        """Handle a change in the state of a question."""

    def room_changed(self, room: Room) -> None:
        """Handle a change in the room that a dashboard may display."""

    def branch_author(self, room: str, branch: Branch) -> tuple[str, int | None]:
        """Return the pseudonym of a branch's author, and the last position inherited from the class's run."""

    def keeps(self, room: Room) -> bool:
        """Return whether the room should stay open without viewers."""


class Search(Protocol):
    """A search for a counterexample in this room's cluster."""

    variant: str

    @property
    def runs(self) -> bool:
        """Whether the search is still running."""

    def cancel(self) -> None:
        """Stop the search."""


class Room:
    """A simulation session with its branches, clock and viewers. `control` and `watch` are its access keys."""

    def __init__(
        self,
        scenario: Scenario,
        settings: Settings,
        metrics: Metrics,
        title: str = "Sandbox",
        lesson: tuple[Lesson, LessonScenario] | None = None,
        workers: Workers | None = None,
        words: Words = ENGLISH,
        processes: ProgramProcesses | None = None,
    ) -> None:
        """Create a room. With `processes`, a student's program runs the servers and the room is not saved."""
        self.id = new_token()[:12]
        self.control = new_token()
        self.watch = new_token()
        self.title = title
        self.words = words
        self.settings = settings
        self.metrics = metrics
        self.processes = processes
        self.session = Session(scenario, KEPT_WORLDS, processes)
        self.script = format_scenario(scenario)
        self.edition = scenario.edition
        self.broadcast = Broadcast(self.session)
        self.clock = PlaybackClock(self)
        self.puzzle = PuzzleRules(self.session)
        self.guide = Guide(*lesson, self.session, words) if lesson is not None else None
        # A saved room keeps these names even if its lesson cannot be found, so that grades can report it as missing.
        self.lesson_name = self.guide.id if self.guide is not None else ""
        self.revision = lesson[0].revision.id if lesson is not None else ""
        self.workers = workers or Workers()
        self.shared_runs = SharedRuns()
        self.search: Search | None = None
        # The latest verdict on each branch in which a challenge's harm was done, for the offline page.
        self.reached_goals: dict[str, GoalVerdict] = {}
        self.replay: Replay | None = None
        # False if the room began with work that this server has not seen. Nothing done afterwards changes that.
        self.is_signable = True
        self.failed_test: FailedTest | None = None
        self.log = NullRoomLog()
        self.standing: Standing | None = None
        self.generations = Generations()
        self.answers = Analyses(self._wait_for_analysis_turn)
        self.viewers: set[Viewer] = set()
        self.owner: RoomOwner | None = None
        self.seen_at = monotonic()
        self.steps_taken = 0
        self.saved_steps = 0
        self.is_over = False
        self.is_running_script = False
        self._lock = asyncio.Lock()
        self._shown_violations: set[str] = set()
        self._log = logging.getLogger(f"{LOGGER}.room")
        self.observe()

    # Viewers.

    @property
    def branch(self) -> Branch:
        """The active branch."""
        return self.broadcast.active.branch

    def enter(self, role: Role, words: Words = ENGLISH, life: str = "", member: str | None = None) -> Viewer:
        """Add a viewer. Raises RequestError if the room is full or has ended.

        `life` is the name of the generation that a reconnecting browser last saw.
        """
        if self.is_over:
            raise RequestError("room_over", Errors.room_over())
        if len(self.viewers) >= self.settings.max_viewers:
            raise RequestError("room_full", Errors.room_full(), legal=Legal.most_viewers(self.settings.max_viewers))
        viewer = Viewer(role, self.broadcast, self.metrics, self.settings, words, self.give_way)
        viewer.member = member
        viewer.reply(self.welcome(role, words, life))
        if self.broadcast.waiting is not None:
            viewer.reply(self.broadcast.waiting)
        self.viewers.add(viewer)
        self.metrics.viewers.inc()
        self._count_viewers()
        return viewer

    def leave(self, viewer: Viewer) -> None:
        """Remove a viewer."""
        if viewer in self.viewers:
            self.viewers.remove(viewer)
            self.metrics.viewers.dec()
            self.seen_at = monotonic()
            self._count_viewers()
            if not self.viewers:
                self.answers.clear()

    def welcome(self, role: Role, words: Words = ENGLISH, life: str = "") -> Welcome:
        """Return the first frame to send to a viewer."""
        return Welcome(
            room=self.id,
            role=role,
            engine=ENGINE_VERSION,
            lesson=self.guide.document() if self.guide is not None else None,
            title=self.title,
            language=self.words.tag,
            script=self.script,
            stage_names=dict(self.guide.scenario.names) if self.guide is not None else {},
            branches=self.broadcast.branches(),
            branch=self.branch.id,
            pace=PaceNow(
                playing=self.clock.playing,
                speed=self.clock.speed,
                auto=self.clock.is_auto,
                rests=self.clock.moment is not None,
            ),
            limits=RoomLimits(steps=self.settings.max_steps),
            phrases=words.in_steps(),
            sentences=words.of_events(),
            replay=self.replay,
            life=self.generations.now.name,
            kept=self.generations.kept(life),
            edition=self.edition,
            is_played=self.processes is not None,
            has_notes=bool(self.session.notebook.on(self.branch)),
            has_puzzle=self.puzzle.terms is not None,
            failed_test=self.failed_test,
        )

    def header(self, branch: Branch) -> Header:
        """Return the header for a branch's trace."""
        participant, given_until = self.owner.branch_author(self.id, branch) if self.owner is not None else ("", None)
        return header_of(self.id, self.lesson_name, participant, given_until, self.revision)

    async def trace(self, branch: Branch, header: Header, extras: Extras | None, give_way: GiveWay) -> str:
        """Return a branch's trace as it is now, without blocking the event loop."""
        # The script does not determine the run of a student's program, so its digests cannot be shared.
        cache = self.shared_runs.digests() if self.processes is None else None
        return await trace_in_slices(self.session, branch, header, extras, give_way, cache)

    def announce(self) -> None:
        """Wake all viewers to send new frames."""
        for viewer in self.viewers:
            viewer.wake()

    def tell(self, frame: ServerFrame, kind: str, *, for_newcomers: bool = False) -> None:
        """Send a frame to every viewer, replacing any unsent frame of the same kind.

        See `Broadcast.post` for `for_newcomers`.
        """
        self.broadcast.post(frame, kind, for_newcomers=for_newcomers)
        self.announce()

    def _count_viewers(self) -> None:
        self.notify_owner()
        self.tell(Viewers(count=len(self.viewers)), "viewers")

    # Writing.

    @asynccontextmanager
    async def writing(self, *, tick: bool = False) -> AsyncIterator[None]:
        """Hold the write lock. On exit, commit the changes to the room's log and publish them to the viewers.

        With `tick`, the block only advances time, so the exit does not wait for the disk.
        """
        self.clock.catch_up()
        async with self._lock:
            if self.is_over:
                raise RequestError("room_over", Errors.room_over())
            try:
                # Publish the steps of an unfinished tick first, because the writer may switch branches.
                self._send_news()
                yield
                if tick:
                    self.publish_time()
                else:
                    await self.log.commit(self.branch)
            finally:
                if self.broadcast.active.flush():
                    self.announce()
                self.clock.look_again()

    @property
    def is_busy(self) -> bool:
        """Whether the write lock is held."""
        return self._lock.locked()

    def rest(self) -> None:
        """Log the position at which playback stopped, unless the current writer will do so."""
        if not self._lock.locked():
            self.log.mark_soon(self.branch, at_once=True)

    async def guard[T](self, work: Callable[[], Awaitable[T]]) -> T | None:
        """Run `work`. An unexpected exception ends this room without affecting the others."""
        try:
            return await work()
        except RequestError:
            raise
        except Exception as fault:  # noqa: BLE001 - after any error, the room's state cannot be trusted
            self.fail(fault)
            return None

    async def run(self, until_us: int | None, stop: Callable[[Step], bool], budget_s: float | None = None) -> bool:
        """Advance the active branch in slices, until `until_us` or, if that is None, until no step is due.

        The caller must hold the write lock. Returns whether the run ended early because `stop` returned true, playback
        was paused, or the budget was spent.
        """
        began = framed = monotonic()
        while (ending := self.run_slice(until_us, stop)) == "unfinished":
            if budget_s is not None and monotonic() - began > budget_s:
                return True
            if monotonic() - framed > FRAME_S and self.broadcast.active.flush():
                framed = monotonic()
                self.announce()
            await self.give_way()
        return ending == "stopped"

    @property
    def job_workers(self) -> Workers:
        """The workers for this room's jobs, which are public outside a lecture or homework."""
        return self.workers.for_visitor(None if self.owner is not None else self.workers.visitor or "")

    async def give_way(self) -> None:
        """Yield to other tasks between two slices of work. Rooms outside a lecture or homework share their turns."""
        await (asyncio.sleep(0) if self.owner is not None else wait_for_turn())

    async def _wait_for_analysis_turn(self) -> None:
        """Wait behind all other work. Public rooms have their own group, so that they cannot slow down a class."""
        await wait_for_turn("public analyses" if self.owner is None else "class analyses")

    def run_slice(self, until_us: int | None, stop: Callable[[Step], bool]) -> Ending:
        """Advance the active branch for at most `SLICE_S` seconds."""
        branch, deadline = self.branch, monotonic() + SLICE_S
        while True:
            self.check_steps()
            limit_us = self.next_due_us() if until_us is None else until_us
            step = self._advance(limit_us) if limit_us is not None else None
            if step is None:
                return "reached"
            if self.take(step) or stop(step):
                return "stopped"
            if monotonic() > deadline:
                self.log.follow(branch)
                return "unfinished"

    def _advance(self, until_us: int) -> Step | None:
        """Take the active branch's next step if it is due by a time. It may be an action of the lesson's fixed run."""
        branch, action, moment = self.branch, self._next_action(), self.clock.moment
        if action is None or moment is None:
            return self.session.advance(branch, until_us)
        branch.now_us = max(branch.now_us, min(action.time_us, until_us))
        if action.time_us > until_us:
            return None
        self.log.note_action(branch, DirectiveRun(branch=branch.id, directive=action.directive, who=moment.repeats_as))
        step = action.take(self.session, branch, moment.repeats_as)
        if step is None:
            self.clock.moment = None
            self.clock.hold("in_vain")
        return step

    def _next_action(self) -> FixedAction | None:
        moment, guide, branch = self.clock.moment, self.guide, self.branch
        if moment is None or not moment.repeats_as or guide is None or guide.left_run_at(branch) is not None:
            return None
        return (guide.scenario.run or {}).get(branch.last_position + 1)

    def publish_time(self) -> None:
        """Report the current simulated time to the journal and the viewers. Reports without new steps are throttled."""
        self.log.mark_soon(self.branch, at_once=not self.clock.playing)
        self._send_news()

    def end_tick(self) -> None:
        """Do what `publish_time` does, but write to idle viewers directly, because a tick leaves nothing half done."""
        self.log.mark_soon(self.branch, at_once=not self.clock.playing)
        stream = self.broadcast.active
        if stream.has_news() and stream.flush():
            for viewer in self.viewers:
                viewer.send_now()

    def _send_news(self) -> None:
        stream = self.broadcast.active
        if stream.has_news() and stream.flush():
            self.announce()

    def take(self, step: Step) -> bool:
        """Process the active branch's newest step, and return whether playback must pause."""
        self.broadcast.add(step)
        self.steps_taken += 1
        self.metrics.steps.inc()
        findings = self.session.checks(self.branch).findings
        self.clock.follow(step, is_violation=bool(findings) and findings[-1].position == step.position)
        if stops := self._breaks_something_new(step) and not self._has_stopping_point():
            self.clock.hold("violation")
        is_held = self.observe()
        if step.cause.intervention is not None:
            self._tell_intervention()
        return self._reaches_goal(step) or is_held or stops

    def _reaches_goal(self, step: Step) -> bool:
        """Judge a step of a student's puzzle, and pause playback if it reaches the goal."""
        if not self.puzzle.see(self.branch, step):
            return False
        self.tell_puzzle()
        if is_reached := self.puzzle.referee(self.branch).play.solved_at == step.position:
            self.clock.hold()
        return is_reached

    def solved_branch(self) -> Branch | None:
        """Return the branch with the most notes that solves a student's puzzle, preferably the active one."""
        branches = self.session.timeline.branches
        hidden = {parent.id for each in self.broadcast.replacements if (parent := branches[each].parent) is not None}
        return self.puzzle.best([self.branch, *(each for each in branches.values() if each.id not in hidden)])

    def tell_puzzle(self) -> None:
        """Send the puzzle, if there is one, and the verdict on the active branch to all viewers and to the owner."""
        if (terms := self.session.notebook.puzzle) is not None:
            frame = self.puzzle.frame(terms, self.branch, self.solved_branch(), self.words)
            self.tell(frame, PUZZLE, for_newcomers=True)
            self.notify_owner()

    def _has_stopping_point(self) -> bool:
        """Return whether a script, the lesson, an attack or a jump decides where the run stops, and no violation."""
        guide = self.guide
        is_planned = guide is not None and (guide.scenario.is_round or guide.visited.skipping is not None)
        return is_planned or self.is_running_script or self.clock.moment is not None

    def _tell_intervention(self) -> None:
        """Send what an intervention can change without changing a goal: whether the lesson expected it."""
        if self.guide is not None and self.guide.unexpected(self.branch):
            self.broadcast.post(self.guide.goals(self.branch), "goals", for_newcomers=True)
            if (held := self.guide.held(self.branch)) is not None:
                self.tell_question(held)

    def _breaks_something_new(self, step: Step) -> bool:
        findings = self.session.checks(self.branch).findings
        new = [finding for finding in findings if finding.position == step.position] if findings else ()
        # Any finding fails the test of a student's program, so its author wants to see each one.
        broken = {finding.property for finding in new if is_unsafe(finding) or self.processes is not None}
        # A stale local read harms its client without violating a property. Lessons choose their own stopping points.
        if self.guide is None and self._returns_stale_local_read(step):
            broken.add("stale_local_read")
        if fresh := broken - self._shown_violations:
            self._shown_violations |= fresh
        return bool(fresh)

    def _returns_stale_local_read(self, step: Step) -> bool:
        wrong_answers = self.broadcast.active.status.latest.wrong_answers
        if not wrong_answers:
            return False
        clients = self.session.world(self.branch).clients
        completed = [clients[event.client].recent[0] for event in step.events if type(event) is ClientCompleted]
        return any(each.read == "local" and is_reported_stale(wrong_answers, each.command) for each in completed)

    def expect_violation(self, name: str) -> None:
        """Prevent playback from pausing when the named property is violated."""
        self._shown_violations.add(name)

    def observe(self, refused_by: str = "", refused: str = "", who: str = LEARNER) -> bool:
        """Update the lesson from the active branch's latest state, and return whether a question blocks playback."""
        guide, branch = self.guide, self.branch
        if guide is None:
            return False
        step = guide.progress(branch).step
        changes = guide.observe(branch, refused_by, refused, who)
        for question in (*changes.questions, *changes.asked_again, *changes.disturbed):
            self.tell_question(question)
        if changes or changes.asked_again or branch.last_position == 0:
            self.broadcast.post(guide.goals(branch), "goals", for_newcomers=True)
            self.notify_owner()
        moment = self.clock.moment
        if moment is not None and moment.repeats_as and guide.progress(branch).void_at is not None:
            self.clock.moment = None
            self.clock.hold()
            self.tell_pace(None)
        if (held := guide.held(branch)) is not None:
            self.clock.hold_for(held)
        elif changes.figures:
            task = guide.scenario.steps[changes.figures[-1]].task
            self.clock.hold_for_figure(is_turn=isinstance(task, InTurns) and task.turn_us is not None)
        elif (changes and self._has_text_to_read(guide, changes, step)) or self._is_at_decision(guide):
            self.clock.hold_for_reading()
        return held is not None

    def _has_text_to_read(self, guide: Guide, changes: Changes, step_before: int) -> bool:
        """Return whether a verdict or a conclusion has just appeared. A conclusion waits for the end of an action."""
        progress = guide.progress(self.branch)
        decided = (question for question in changes.questions if progress.is_decided(question.id))
        if any(guide.stops_for_verdict(self.branch, question) for question in decided):
            return True
        finished = guide.scenario.steps[step_before : progress.step]
        return self.clock.moment is None and any(step.reveal and step.figure is None for step in finished)

    def _is_at_decision(self, guide: Guide) -> bool:
        """Return whether an attack has just reached the decision that does the harm, or that a repair changes."""
        test = guide.running_test(self.branch)
        decision = test.decision or test.difference if test is not None else None
        return decision is not None and decision.position == self.branch.last_position

    def tell_progress(self) -> None:
        """Send the goals and questions of a fixed run, in which an answer or a fork can end a step."""
        if self.guide is not None and self.guide.scenario.run is not None:
            for question in self.guide.asked(self.branch):
                self.tell_question(question)
            self.tell(self.guide.goals(self.branch), "goals", for_newcomers=True)

    def tell_question(self, question: Question) -> None:
        """Send the state of a question to all viewers and to the owner."""
        if self.guide is not None and not self.guide.visited.is_chosen_by_lab(self.branch.id, question):
            frame = self.guide.question(self.branch, question)
            self.broadcast.post(frame, f"question {question.id}", for_newcomers=True)
            if self.owner is not None:
                self.owner.asked(self, frame)
            self.announce()

    def check_steps(self, more: int = 0) -> None:
        """Pause playback and raise RequestError if the room has reached its step limit, or would with `more` steps."""
        if self.steps_taken + more >= self.settings.max_steps:
            self.clock.hold("limit")
            says = Errors.too_few_steps_left(f"{more:,}") if more else Errors.steps_limit(f"{self.steps_taken:,}")
            raise RequestError("steps_limit", says, legal=Legal.most_steps_of_room(f"{self.settings.max_steps:,}"))

    def next_due_us(self) -> int | None:
        """Return the simulated time of the active branch's next step, or None if no step is scheduled."""
        if (action := self._next_action()) is not None:
            return action.time_us
        due = self.session.next_due_us(self.branch)
        return due if due != NEVER else None

    def notify_owner(self) -> None:
        """Notify the room's owner of a change that a dashboard may display."""
        if self.owner is not None:
            self.owner.room_changed(self)

    def tell_pace(self, because: Because) -> None:
        """Send the playback state to all viewers."""
        self.tell(self.clock.frame(because), "pace")

    # Closing.

    def fail(self, fault: BaseException) -> None:
        """End the room after an internal error, and send the viewers a script that reproduces the run."""
        script = self._script_or_setup()
        self._log.error("fault", extra={"room": self.id, "script": script}, exc_info=fault)
        self.metrics.rooms_failed.inc()
        # Stop logging, so that restoring the room does not repeat the failing action.
        self.log = NullRoomLog()
        says = Errors.room_failed()
        self.close(Error(code="fault", says=says, script=script))

    def disconnect_viewers(self) -> None:
        """Pause playback and close all connections for a shutdown. Browsers reconnect after the restart."""
        self.clock.pause()
        self.rest()
        for viewer in self.viewers:
            viewer.end()

    def dismiss(self) -> None:
        """End the processes of a student's program. They start again when the run continues."""
        if self.processes is not None:
            self.processes.rest()

    def close(self, final_frame: Error) -> None:
        """End the room, and send a final frame to every viewer."""
        self.rest()
        self.is_over = True
        self.clock.stop()
        self.dismiss()
        if self.search is not None:
            self.search.cancel()
        for viewer in self.viewers:
            viewer.reply(final_frame)
            viewer.end()

    def _script_or_setup(self) -> str:
        """Return the active branch as a script, or only the setup if the session is too damaged for that."""
        try:
            return script_of(self.session, self.branch)
        except Exception:  # noqa: BLE001 - the original error is the one to report
            return self.script
