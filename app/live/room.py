"""A room: one session with one writer, and everybody who watches it.

Whatever changes the session happens under the writer's lock, in short slices, so that other rooms and all viewers are
served in between. What changed is in the broadcast before the lock is given back. The clock alone needs no lock: it
never waits within a slice, and takes none while somebody holds the lock.
"""

from __future__ import annotations

import asyncio
import logging
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass
from time import monotonic
from typing import Final, Protocol, TypeVar

from app.errors import RequestError
from app.languages import ENGLISH, Words
from app.lessons import Lesson, Question
from app.lessons import Scenario as LessonScenario
from app.live.broadcast import Broadcast
from app.live.guide import Guide
from app.live.playback_clock import Because, Ending, PlaybackClock
from app.live.recording import header_of, script_of
from app.live.viewer import Role, Viewer
from app.monitoring.logging_json import LOGGER
from app.monitoring.metrics import Metrics
from app.own_raft.processes import ProgramProcesses
from app.persistence.generations import Generations
from app.persistence.room_log import NullRoomLog
from app.security import new_token
from app.settings import Settings
from app.texts import Errors, Legal
from app.wire.browser import AnyBrowserFrame
from app.wire.server import Error, PaceNow, Replay, RoomLimits, ServerFrame, Standing, Viewers, Welcome
from app.wire.server import Question as QuestionFrame
from app.workers import Workers
from raft_core import ENGINE_VERSION
from raft_core.role import NEVER
from raft_core.script import format_scenario
from raft_core.session import Session
from raft_core.sim.settings import Scenario
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch
from raft_core.trace.record import Header

SLICE_S: Final = 0.004
"""How long the writer may compute before other tasks get a turn."""
FRAME_S: Final = 0.04
"""Frames are made at most this often: 25 a second."""
KEPT_WORLDS: Final = 600
"""Worlds that a branch keeps at most at full density. With its step, each takes some 5 KB, and a server has hundreds of
rooms. Older ones are reached by taking up to 64 steps again."""

T = TypeVar("T")


@dataclass(slots=True, frozen=True)
class Admitted:
    """A member of the class, and what the room allows that member now."""

    member: str
    role: Role


class RoomOwner(Protocol):
    """The class or homework that a room belongs to: it decides who may enter and what they may do."""

    def admit(self, room: str, key: str) -> Admitted | None:
        """The member to whom a key to a room belongs, and what it allows; None for an invalid key."""

    def handle_frame(self, room: Room, viewer: Viewer, frame: AnyBrowserFrame) -> Awaitable[ServerFrame] | None:
        """What the class itself makes of a frame, such as a ballot; None leaves it to the room. Raises RequestError."""

    def asked(self, room: Room, question: QuestionFrame) -> None:
        """How a question stands in a room."""

    def stir(self, room: Room) -> None:
        """Something happened in a room that a dashboard may show."""

    def whose(self, room: str, branch: Branch) -> tuple[str, int | None]:
        """Whose the trace of a branch is, as a pseudonym, and up to which position it is the class's."""

    def keeps(self, room: Room) -> bool:
        """Whether the room is still wanted when nobody is in it."""


class Search(Protocol):
    """A search for a counterexample in this room's cluster."""

    variant: str

    @property
    def runs(self) -> bool:
        """Whether it still runs."""

    def cancel(self) -> None:
        """Stop it."""


class Room:
    """One session, its branches, its pace, its viewers. `control` and `watch` are the keys to it."""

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
        """With a company, a student's program plays the servers, and the room ends with this server."""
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
        self.guide = Guide(*lesson, self.session, words) if lesson is not None else None
        # A saved room keeps these names even if its lesson cannot be found, so that grades can say what is missing.
        self.lesson_name = self.guide.id if self.guide is not None else ""
        self.revision = lesson[0].revision.id if lesson is not None else ""
        self.workers = workers or Workers()
        self.search: Search | None = None
        self.replay: Replay | None = None
        self.log = NullRoomLog()
        self.standing: Standing | None = None
        self.generations = Generations()
        self.viewers: set[Viewer] = set()
        self.host: RoomOwner | None = None
        self.seen_at = monotonic()
        self.steps_taken = 0
        self.saved_steps = 0
        self.is_over = False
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
        """Let another viewer in, who may have been here in another life. Raises RequestError when the room is full."""
        if self.is_over:
            raise RequestError("room_over", Errors.room_over())
        if len(self.viewers) >= self.settings.max_viewers:
            raise RequestError("room_full", Errors.room_full(), legal=Legal.most_viewers(self.settings.max_viewers))
        viewer = Viewer(role, self.broadcast, self.metrics, self.settings, words)
        viewer.member = member
        viewer.reply(self.welcome(role, words, life))
        self.viewers.add(viewer)
        self.metrics.viewers.inc()
        self._count_viewers()
        return viewer

    def leave(self, viewer: Viewer) -> None:
        """A viewer is gone."""
        if viewer in self.viewers:
            self.viewers.remove(viewer)
            self.metrics.viewers.dec()
            self.seen_at = monotonic()
            self._count_viewers()

    def welcome(self, role: Role, words: Words = ENGLISH, life: str = "") -> Welcome:
        """The first frame for a viewer."""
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
            pace=PaceNow(playing=self.clock.playing, speed=self.clock.speed),
            limits=RoomLimits(steps=self.settings.max_steps),
            phrases=words.in_steps(),
            sentences=words.of_events(),
            replay=self.replay,
            life=self.generations.now.name,
            kept=self.generations.kept(life),
            edition=self.edition,
            is_played=self.processes is not None,
        )

    def header(self, branch: Branch) -> Header:
        """The header of a branch's trace: of which lesson it is, whose, and from where on."""
        participant, given_until = self.host.whose(self.id, branch) if self.host is not None else ("", None)
        return header_of(self.id, self.lesson_name, participant, given_until, self.revision)

    def announce(self) -> None:
        """Wake every viewer: something is new."""
        for viewer in self.viewers:
            viewer.wake()

    def tell(self, frame: ServerFrame, kind: str, *, for_newcomers: bool = False) -> None:
        """Send a frame to every viewer, in place of an unsent one of the same kind.

        Viewers who join later learn most of it from the welcome. Frames that it does not cover are `for_newcomers`.
        """
        self.broadcast.post(frame, kind, for_newcomers=for_newcomers)
        self.announce()

    def _count_viewers(self) -> None:
        self.stir()
        self.tell(Viewers(count=len(self.viewers)), "viewers")

    # Writing.

    @asynccontextmanager
    async def writing(self, *, tick: bool = False) -> AsyncIterator[None]:
        """Hold the writer's lock. Afterwards everything that happened is in the room's log and in the broadcast.

        A `tick` does no more than the clock does, so it does not wait for the disk.
        """
        self.clock.catch_up()
        async with self._lock:
            if self.is_over:
                raise RequestError("room_over", Errors.room_over())
            try:
                # A long tick may have left steps that are in no frame yet, and the writer may turn to another branch.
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
        """Whether somebody holds the writer's lock."""
        return self._lock.locked()

    def rest(self) -> None:
        """Time stands still: how far it has come is noted, unless somebody writes and does so."""
        if not self._lock.locked():
            self.log.mark_soon(self.branch, at_once=True)

    async def guard(self, work: Callable[[], Awaitable[T]]) -> T | None:
        """Do something with the session; a fault of the program in it ends this room, and no other."""
        try:
            return await work()
        except RequestError:
            raise
        except Exception as fault:  # noqa: BLE001 - whatever it is, the room's state can no longer be trusted
            self.fail(fault)
            return None

    async def run(self, until_us: int | None, stop: Callable[[Step], bool], budget_s: float | None = None) -> bool:
        """Advance the active branch under the writer's lock, in slices; without a time, as long as anything is due.

        Returns whether it stopped before the time was reached: `stop` said so, the room holds, or the budget is spent.
        """
        began = framed = monotonic()
        while (ending := self.run_slice(until_us, stop)) == "unfinished":
            if budget_s is not None and monotonic() - began > budget_s:
                return True
            if monotonic() - framed > FRAME_S and self.broadcast.active.flush():
                framed = monotonic()
                self.announce()
            await asyncio.sleep(0)
        return ending == "stopped"

    def run_slice(self, until_us: int | None, stop: Callable[[Step], bool]) -> Ending:
        """Advance the active branch until other tasks need a turn."""
        branch, deadline = self.branch, monotonic() + SLICE_S
        while True:
            self.check_steps()
            limit_us = self.next_due_us() if until_us is None else until_us
            step = self.session.advance(branch, limit_us) if limit_us is not None else None
            if step is None:
                return "reached"
            if self.take(step) or stop(step):
                return "stopped"
            if monotonic() > deadline:
                self.log.follow(branch)
                return "unfinished"

    def publish_time(self) -> None:
        """Let the journal and the viewers know how far time has run. If nothing happened, that can wait."""
        self.log.mark_soon(self.branch, at_once=not self.clock.playing)
        self._send_news()

    def _send_news(self) -> None:
        stream = self.broadcast.active
        if stream.has_news() and stream.flush():
            self.announce()

    def take(self, step: Step) -> bool:
        """Take in the active branch's newest step. Whether playback has to hold here."""
        self.broadcast.add(step)
        self.steps_taken += 1
        self.metrics.steps.inc()
        # where a lesson says up to which moment time runs, it runs that far
        if stops := self._breaks_something_new(step) and self.clock.moment is None:
            self.clock.hold("violation")
        return self.observe() or stops

    def _breaks_something_new(self, step: Step) -> bool:
        findings = self.session.checks(self.branch).findings
        if not findings:
            return False
        fresh = {finding.property for finding in findings if finding.position == step.position} - self._shown_violations
        self._shown_violations |= fresh
        return bool(fresh)

    def expect_violation(self, name: str) -> None:
        """Do not stop for that property when it breaks; somebody asked for it."""
        self._shown_violations.add(name)

    def observe(self, refused_by: str = "", refused: str = "") -> bool:
        """Let the lesson see the edge of the active branch. Whether a question holds playback there."""
        guide, branch = self.guide, self.branch
        if guide is None:
            return False
        changes = guide.observe(branch, refused_by, refused)
        for question in (*changes.questions, *changes.asked_again):
            self.tell_question(question)
        if changes or branch.last_position == 0:
            self.broadcast.post(guide.goals(branch), "goals", for_newcomers=True)
            self.stir()
        if (held := guide.held(branch)) is not None:
            self.clock.hold_for(held)
        return held is not None

    def tell_question(self, question: Question) -> None:
        """Tell everybody how a question stands."""
        if self.guide is not None:
            frame = self.guide.question(self.branch, question)
            self.broadcast.post(frame, f"question {question.id}", for_newcomers=True)
            if self.host is not None:
                self.host.asked(self, frame)
            self.announce()

    def check_steps(self) -> None:
        """Raises RequestError when the room may take no more steps."""
        if self.steps_taken >= self.settings.max_steps:
            self.clock.hold("limit")
            says = Errors.steps_limit(f"{self.steps_taken:,}")
            raise RequestError("steps_limit", says, legal=Legal.most_steps_of_room(f"{self.settings.max_steps:,}"))

    def next_due_us(self) -> int | None:
        """When the active branch's next step is due; None when nothing ever happens by itself."""
        due = self.session.next_due_us(self.branch)
        return due if due != NEVER else None

    def stir(self) -> None:
        """Tell the room's owner that something happened which a dashboard may show."""
        if self.host is not None:
            self.host.stir(self)

    def tell_pace(self, because: Because) -> None:
        """Tell everybody whether time runs."""
        self.tell(self.clock.frame(because), "pace")

    # The end.

    def fail(self, fault: BaseException) -> None:
        """Our mistake: everybody gets the script of what was done, and the room is over."""
        script = self._script_or_setup()
        self._log.error("fault", extra={"room": self.id, "script": script}, exc_info=fault)
        self.metrics.rooms_failed.inc()
        # The room must not repeat what led to the fault when it is replayed.
        self.log = NullRoomLog()
        says = Errors.room_failed()
        self.close(Error(code="fault", says=says, script=script))

    def disconnect_viewers(self) -> None:
        """The server stops: stop the clock and end every connection; browsers reconnect to the next server."""
        self.clock.hold()
        self.rest()
        for viewer in self.viewers:
            viewer.end()

    def dismiss(self) -> None:
        """End the processes of a student's program. They start again when the run continues."""
        if self.processes is not None:
            self.processes.rest()

    def close(self, last_word: Error) -> None:
        """End the room: every viewer gets a last frame."""
        self.rest()
        self.is_over = True
        self.clock.stop()
        self.dismiss()
        if self.search is not None:
            self.search.cancel()
        for viewer in self.viewers:
            viewer.reply(last_word)
            viewer.end()

    def _script_or_setup(self) -> str:
        """What was done, as a script; of a session that is beyond even that, how it began."""
        try:
            return script_of(self.session, self.branch)
        except Exception:  # noqa: BLE001 - the fault that ends the room is the one to report
            return self.script
