"""Replay of a room's notes to restore its state."""

from __future__ import annotations

import asyncio
import contextlib
import logging
from collections.abc import Iterator, Sequence
from time import monotonic
from typing import Final

from app.common.errors import RequestError
from app.common.monitoring.logging_json import LOGGER
from app.lab.live.branching import activate, fork, fork_for_step, reopen, replace
from app.lab.live.lesson_actions import read_plan
from app.lab.live.questions import answered
from app.lab.live.room import Room
from app.lab.live.skipping import begin_skipping, end_skipping
from app.lab.live.turns import wait_for_turn
from app.lab.saving import notes as kinds
from app.lab.saving.digests import Digests
from app.lab.saving.notes import Edge, Note
from app.learning.lessons.marks import LEARNER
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
    classes and homework their priority in the meantime.
    """

    def __init__(self, room: Room, notes: Sequence[Note], *, is_urgent: bool = False) -> None:
        self._room = room
        self._is_urgent = is_urgent
        self._notes = notes
        self.digests = Digests()
        self._unasked: list[Note] = []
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

    async def _redo(self, note: Note, index: int) -> None:
        if note.kind == kinds.RESTORED:
            self._end_skipping()
            return
        room, data = self._room, note.data
        branch = room.broadcast.stream(data["branch"]).branch
        if "at" in data:
            await self._reach(branch, note.edge)
        match note.kind:
            case kinds.DID:
                await self._do(branch, note, index)
            case kinds.REFUSED:
                self._refuse(branch, note)
            case kinds.ANSWERED:
                self._answer(branch, note)
            case kinds.PLANNED:
                room.session.plan(branch, read_plan(data["moves"]), data["who"])
            case kinds.SKIPPING if room.guide is not None:
                begin_skipping(room, Skipped(frozenset(data["goals"]), frozenset(data["questions"])))
            case kinds.SKIPPED if room.guide is not None:
                end_skipping(room, data.get("step"))
            case kinds.FORKED:
                self._fork(branch, note)
            case kinds.BRANCH_SELECTED:
                activate(room, branch)
            case kinds.REOPENED:
                reopen(room, branch)
            case kinds.NAMED:
                branch.name = data["name"]
            case kinds.DESIGNS if room.guide is not None:
                room.guide.resume_planned_actions(branch)
            case _:
                pass

    def _fork(self, branch: Branch, note: Note) -> None:
        room, data = self._room, note.data
        if data.get("replaces"):
            new_branch = replace(room, branch, data["position"])
        elif data.get("opens_step"):
            new_branch = fork_for_step(room, branch, data["position"])
        else:
            new_branch = fork(room, branch, data["position"], says=None)
        if new_branch.id != data["id"]:
            raise ReplayDiverged(branch.last_position, f"branch {data['id']} is now {new_branch.id}")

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

    async def _do(self, branch: Branch, note: Note, index: int) -> None:
        action = parse_directive(note.data["directive"])
        if isinstance(action, Intervention):
            done = self._room.session.intervene(branch, action, note.data["who"])
            if isinstance(done, Step):
                await self._take(branch, done)
        elif isinstance(action, Settle):
            # The directive may have been interrupted. The next note gives the position at which it stopped.
            until = next((later.edge.position for later in self._following(branch, index)), None)
            if until == branch.last_position:
                return
            count = action.count if until is None else until - branch.last_position
            with contextlib.suppress(RuntimeError):
                for step in self._room.session.settle(branch, count):
                    await self._take(branch, step)

    def _following(self, branch: Branch, index: int) -> Iterator[Note]:
        later = self._notes[index + 1 :]
        return (note for note in later if "at" in note.data and note.data["branch"] == branch.id)

    def _refuse(self, branch: Branch, note: Note) -> None:
        """Repeat a refusal. It may trigger a question whose answer a room's first notes list before it."""
        self._room.observe(note.data["rule"], note.data["directive"], note.data.get("who", LEARNER))
        for early in [each for each in self._unasked if each.edge.position == note.edge.position]:
            self._unasked.remove(early)
            self._answer(branch, early)

    def _answer(self, branch: Branch, note: Note) -> None:
        room, data = self._room, note.data
        if room.guide is None:
            return
        try:
            # The note says whether an answer was late, so that those of earlier versions keep their points.
            time_s, is_late = data.get("answered_s"), data.get("is_late", False)
            question = room.guide.answer(branch, data["question"], data["choice"], time_s, is_late=is_late)
        except RequestError:
            self._unasked.append(note)
            return
        if data.get("told"):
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
