"""Restarting a lesson step in the state that its text assumes.

Going back to where the step began is not enough, because the learner may have changed the cluster before that. So a new
branch does the actions of the earlier steps again, as `lessons check` has proved them. The old branch stays.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from app.common.errors import RequestError
from app.lab.live import branching
from app.lab.live.directives import run_directive
from app.lab.live.guide import Guide
from app.lab.live.lesson_actions import line_now, moment_of, schedule_lab_moves
from app.lab.live.playback_clock import Moment
from app.lab.live.questions import submit_answer
from app.lab.live.room import Room
from app.learning.lessons import Step
from app.learning.lessons.acts import Act
from raft_core.phrase import Text, Texts
from raft_core.script import parse_directive
from raft_core.sim.intervention import Intervention

READING_US: Final = 1_000_000
"""The time between two actions, if the first one leaves the cluster running."""
MAX_WAIT_US: Final = 120_000_000


class Restarts(Texts):
    """Errors about restarting a step."""

    no_lesson = Text("This room has no lesson.")


class _Interrupted(Exception):  # noqa: N818 - control flow, not an error
    """The signal that the run has come to a question that the learner has not answered yet."""


async def restart_step(room: Room, guide: Guide, step: int) -> None:
    """Activate a new branch that ends at the start of a step. The caller must hold the write lock.

    A step that the learner has not reached on any branch is replaced by the last one reached.
    """
    old = room.branch
    steps = guide.scenario.steps[: min(step, guide.farthest_step)]
    began = guide.progress(old).began
    # The learner's own work stays up to the last step that has no actions to repeat.
    first = max((at + 1 for at, each in enumerate(steps) if _needs_own_work(each)), default=0)
    if first >= len(began):
        first, steps = len(began) - 1, ()
    room.clock.moment = None
    room.tell_pace(None)
    branching.fork(room, old, began[first], says=None)
    repetition = _Repetition(room, guide, _best_choices(room, guide))
    try:
        for at in range(first, len(steps)):
            await repetition.do_step(at, steps[at])
    except _Interrupted:
        return
    room.clock.hold("question" if guide.held(room.branch) is not None else None)


def _best_choices(room: Room, guide: Guide) -> dict[str, str | None]:
    """Return the learner's choices on all branches. A design that has succeeded replaces the others."""
    answers = [each for branch in room.session.timeline.branches.values() for each in guide.progress(branch).given]
    return {answer.question.id: answer.choice for answer in sorted(answers, key=lambda answer: bool(answer.correct))}


def _needs_own_work(step: Step) -> bool:
    return not step.acts and any(goal.required for goal in step.goals)


class _Repetition:
    """Does the actions of lesson steps on the active branch, without waiting for real time."""

    def __init__(self, room: Room, guide: Guide, designs: Mapping[str, str | None]) -> None:
        self._room = room
        self._guide = guide
        self._designs = designs
        self._is_running = False
        """Whether the last action left the cluster running."""

    async def do_step(self, at: int, step: Step) -> None:
        room, acts = self._room, step.acts
        if rewinds := [number for number, act in enumerate(acts) if act.rewinds]:
            # The actions before a rewind belong to a branch that the step abandons.
            acts, self._is_running = acts[rewinds[-1] + 1 :], False
            began = self._guide.progress(room.branch).began
            if at < len(began) and began[at] < room.branch.last_position:
                branching.fork(room, room.branch, began[at], says=None)
        for act in acts:
            if self._is_running:
                await self._play(Moment(time_us=room.branch.now_us + round(READING_US * step.pace)))
            await self._do(act)
        progress = self._guide.progress(room.branch)
        if self._is_running:
            await self._play(Moment(lambda _: progress.step > at, room.branch.now_us + MAX_WAIT_US))

    async def _do(self, act: Act) -> None:
        await self._repeat_design()
        for line in act.lines:
            if not await schedule_lab_moves(self._room, line):
                await self._intervene(line)
        if act.plays:
            moment = moment_of(self._room, act)
            self._is_running = moment is None
            if moment is not None:
                await self._play(moment)

    async def _intervene(self, line: str) -> None:
        room, branch = self._room, self._room.branch
        try:
            action = parse_directive(line_now(room, branch, branch.last_position, line))
        except RequestError:
            # As when the button is pressed, there may be no leader to crash.
            return
        refusal = action.refusal(room.session.world(branch)) if isinstance(action, Intervention) else None
        if refusal is None:
            await run_directive(room, branch, action)
        else:
            room.log.refused(branch, refusal.rule, action.directive)
            room.observe(refusal.rule, action.directive)

    async def _play(self, moment: Moment) -> None:
        room = self._room
        while not moment.has_come(room.session, room.branch):
            await self._repeat_design()
            if not await room.run(moment.time_us, lambda _: moment.has_come(room.session, room.branch)):
                return

    async def _repeat_design(self) -> None:
        """Choose the learner's design again if the run waits for one. Raises _Interrupted at any other question."""
        while (held := self._guide.held(self._room.branch)) is not None:
            if not held.is_per_branch or held.id not in self._designs:
                raise _Interrupted
            await submit_answer(self._room, self._guide, held.id, self._designs[held.id])
