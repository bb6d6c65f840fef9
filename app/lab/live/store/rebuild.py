"""Replay of a room's notes to restore its state."""

from __future__ import annotations

import asyncio
import contextlib
import logging
from collections.abc import Iterator, Sequence
from time import monotonic
from typing import Final, assert_never

from app.common.errors import RequestError
from app.common.monitoring.logging_json import LOGGER
from app.lab.live.branching import activate, fork, fork_for_step, reopen, replace
from app.lab.live.lesson_actions import read_plan
from app.lab.live.notes import redo_notes
from app.lab.live.questions import answered
from app.lab.live.room import Room
from app.lab.live.skipping import begin_skipping, end_skipping
from app.lab.live.turns import wait_for_turn
from app.lab.saving.digests import Digests
from app.lab.saving.notes import Note
from app.lab.saving.records import (
    BranchForked,
    BranchNamed,
    BranchReopened,
    BranchSelected,
    DesignsResumed,
    DirectiveRefused,
    DirectiveRun,
    Edge,
    EdgeReached,
    EdgeRecord,
    MovesPlanned,
    NoteDeleted,
    NotesPacked,
    QuestionAnswered,
    RoomOpened,
    RoomRestored,
    RunAnnotated,
    SkippingBegan,
    SkippingEnded,
)
from app.learning.lessons.marks import LEARNER
from app.storage.typed_records import ABSENT
from raft_core.script import Settle, parse_directive
from raft_core.sim.intervention import Intervention
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch
from raft_core.trace.record import Skipped

SLICE_S: Final = 0.004
DIGEST_EVERY: Final = 200
"""The number of steps between digest updates. A branch discards old steps, so they must be hashed promptly."""


class ReplayDiverged(ValueError):  # noqa: N818 - named after what happened
    """The replay differs from the saved run at `position`."""

    def __init__(self, position: int, says: str) -> None:
        super().__init__(f"position {position}: {says}")
        self.position = position
        self.says = says


class Rebuilding:
    """A replay of notes in a new room that is not yet registered.

    The room's owner is set later, because it must not be notified of replayed questions. `is_urgent` gives the rooms of
    lectures and homework their priority in the meantime.
    """

    def __init__(self, room: Room, notes: Sequence[Note], *, is_urgent: bool = False) -> None:
        self._room = room
        self._is_urgent = is_urgent
        self._notes = notes
        self.digests = Digests()
        self._unasked: list[QuestionAnswered] = []
        self._slice_began = monotonic()

    @property
    def unasked(self) -> int:
        """The number of saved answers that the room's lesson did not ask for."""
        return len(self._unasked)

    async def run(self) -> ReplayDiverged | None:
        """Replay all notes. Stop at the first divergence and return it, or return None if there is none."""
        try:
            return await self._redo_all()
        finally:
            self._end_skipping()

    def _end_skipping(self) -> None:
        """Give the lesson back to the learner, in case the server stopped while the lab was playing it."""
        if self._room.guide is not None and self._room.guide.visited.skipping is not None:
            end_skipping(self._room, None)

    async def _redo_all(self) -> ReplayDiverged | None:
        async with self._room.writing():
            for index, note in enumerate(self._notes):
                try:
                    await self._redo(note, index)
                except ReplayDiverged as diverged:
                    return diverged
                except Exception as fault:
                    # A different engine version may fail anywhere, and the room should still open.
                    log = logging.getLogger(f"{LOGGER}.keeping")
                    log.warning("cannot be replayed", extra={"room": self._room.id, "note": note}, exc_info=fault)
                    return ReplayDiverged(self._room.branch.last_position, f"{note.kind} cannot be replayed: {fault}")
        return None

    async def _redo(self, note: Note, index: int) -> None:  # noqa: C901 - one case for each kind
        record = note.read()
        if isinstance(record, RoomRestored):
            self._end_skipping()
        if isinstance(record, RoomRestored | RoomOpened | NotesPacked | None):
            return
        room = self._room
        branch = room.broadcast.stream(record.branch).branch
        if isinstance(record, EdgeRecord):
            await self._reach(branch, record.edge)
        match record:
            case DirectiveRun():
                await self._do(branch, record, index)
            case DirectiveRefused():
                self._refuse(branch, record)
            case QuestionAnswered():
                self._answer(branch, record)
            case MovesPlanned():
                room.session.plan(branch, read_plan(record.moves), record.who)
            case SkippingBegan():
                if room.guide is not None:
                    begin_skipping(room, Skipped(frozenset(record.goals), frozenset(record.questions)))
            case SkippingEnded():
                if room.guide is not None:
                    end_skipping(room, None if record.step is ABSENT else record.step)
            case BranchForked():
                self._fork(branch, record)
            case BranchSelected():
                activate(room, branch)
            case BranchReopened():
                reopen(room, branch)
            case BranchNamed():
                branch.name = record.name
            case RunAnnotated() | NoteDeleted():
                redo_notes(room, branch, record)
            case DesignsResumed():
                if room.guide is not None:
                    room.guide.resume_planned_actions(branch)
            case EdgeReached():
                pass
            case _:
                assert_never(record)

    def _fork(self, branch: Branch, record: BranchForked) -> None:
        if record.replaces:
            new_branch = replace(self._room, branch, record.position)
        elif record.opens_step:
            new_branch = fork_for_step(self._room, branch, record.position)
        else:
            new_branch = fork(self._room, branch, record.position, says=None)
        if new_branch.id != record.id:
            raise ReplayDiverged(branch.last_position, f"branch {record.id} is now {new_branch.id}")

    async def _reach(self, branch: Branch, edge: Edge) -> None:
        """Advance a branch to a recorded position and time. Raises ReplayDiverged if the steps differ."""
        room, session = self._room, self._room.session
        while branch.last_position < edge.position:
            step = session.advance(branch, edge.time_us)
            if step is None:
                raise ReplayDiverged(branch.last_position + 1, "nothing more happens where something did")
            await self._take(branch, step)
        if branch.last_position > edge.position:
            raise ReplayDiverged(edge.position + 1, "something more happens where nothing did")
        if edge.time_us > branch.now_us:
            # Scheduled actions that were refused in the original run are refused again here.
            if session.advance(branch, edge.time_us - 1) is not None:
                raise ReplayDiverged(edge.position + 1, "something more happens where nothing did")
            branch.now_us = edge.time_us
        if edge.check and self.digests.at_the_edge(branch, edge.since).digest != edge.check:
            raise ReplayDiverged(edge.position, "it went otherwise up to here")
        if room.branch is branch:
            room.broadcast.active.flush()

    async def _do(self, branch: Branch, record: DirectiveRun, index: int) -> None:
        action = parse_directive(record.directive)
        if isinstance(action, Intervention):
            done = self._room.session.intervene(branch, action, record.who)
            if isinstance(done, Step):
                await self._take(branch, done)
        elif isinstance(action, Settle):
            # The directive may have been interrupted. The next note gives the position at which it stopped.
            until = next((later.edge.position for later in self._following(branch, index)), None)
            if until == branch.last_position:
                return
            limits = (action.count, None if until is None else until - branch.last_position)
            count = min((each for each in limits if each is not None), default=None)
            with contextlib.suppress(RuntimeError):
                for step in self._room.session.settle(branch, count):
                    await self._take(branch, step)

    def _following(self, branch: Branch, index: int) -> Iterator[EdgeRecord]:
        later = (note.read() for note in self._notes[index + 1 :])
        return (record for record in later if isinstance(record, EdgeRecord) and record.branch == branch.id)

    def _refuse(self, branch: Branch, record: DirectiveRefused) -> None:
        """Repeat a refusal. It may trigger a question whose answer a room's first notes list before it."""
        self._room.observe(record.rule, record.directive, LEARNER if record.who is None else record.who)
        for early in [each for each in self._unasked if each.edge.position == record.edge.position]:
            self._unasked.remove(early)
            self._answer(branch, early)

    def _answer(self, branch: Branch, record: QuestionAnswered) -> None:
        room = self._room
        if room.guide is None:
            return
        try:
            # The record says whether an answer was late, so that those of earlier versions keep their points.
            question = room.guide.answer(
                branch, record.question, record.choice, record.answered_s, is_late=record.is_late
            )
        except RequestError:
            self._unasked.append(record)
            return
        if record.told:
            room.tell_question(question)
        else:
            answered(room, question)

    async def _take(self, branch: Branch, step: Step) -> None:
        self._room.take(step)
        if step.position % DIGEST_EVERY == 0:
            self.digests.at_the_edge(branch)
        if monotonic() - self._slice_began > SLICE_S:
            await (asyncio.sleep(0) if self._is_urgent else wait_for_turn())
            self._slice_began = monotonic()
