"""Replays a trace against a scenario's goals and questions, using the recorded answers."""

from __future__ import annotations

import re
from dataclasses import dataclass
from time import monotonic
from typing import Final

from app.learning.explain.sentences import Steps, headline
from app.learning.judging.copies import TimedActionCounter
from app.learning.judging.results import LeaderTenure
from app.learning.lessons.answers import AnswerRefused, Answers
from app.learning.lessons.model import Scenario
from app.learning.lessons.progress import Progress
from app.learning.lessons.recorded import RecordedAnswers
from raft_core.check import Checks
from raft_core.ids import NOBODY, SERVER_NAMES
from raft_core.phrase import Text, Texts
from raft_core.script import View
from raft_core.script.predicate.view import leader
from raft_core.sim.step import Step
from raft_core.sim.world import World
from raft_core.trace.read import Trace
from raft_core.trace.record import Declined

_METRIC: Final = re.compile(r"metrics\.\w", re.IGNORECASE)
REPLAY_TIMEOUT_S: Final = 120.0
"""The time limit for replaying one trace. A trace from a room takes a fraction of a second."""
CLOCK_CHECK_INTERVAL: Final = 1_024


class Replays(Texts):
    """Reasons why a replay ends early."""

    too_slow = Text("replaying it took more than {seconds} s, so it was stopped")


class TooLongError(Exception):
    """A replay exceeded its time limit."""


@dataclass(slots=True)
class _Leading:
    server: int
    term: int
    from_us: int


class LessonReplay:
    """A replay observer that updates the lesson's progress and supplies the recorded answers.

    `says` describes each position at which the progress changed. `refused_answers` lists the errors for invalid
    answers. `timed_acts` counts the manually timed actions.
    """

    def __init__(self, scenario: Scenario, trace: Trace, detailed: bool = False) -> None:
        self.progress: Final = Progress(scenario, Answers())
        self.progress.skip(trace.skipped)
        # Predicates occur in many fields of goals and questions. A match in a text only costs time.
        self.needs_metrics: Final = _METRIC.search(repr(scenario.steps)) is not None
        self.given: Final = {answer.question: answer for answer in trace.answers}
        self.says: Final[dict[int, str]] = {0: Steps.begins()}
        self.refused_answers: Final[list[str]] = []
        self.timed_acts: Final = TimedActionCounter(trace)
        self._recorded = RecordedAnswers(trace.answers)
        self._detailed = detailed
        self._view: View | None = None
        self._step: Step | None = None
        self._reigns: list[LeaderTenure] = []
        self._leading: _Leading | None = None
        self._now_us = 0
        self._deadline = monotonic() + REPLAY_TIMEOUT_S

    def __call__(self, world: World, checks: Checks, step: Step | None) -> None:
        """Observe the initial state or the state after a step."""
        position, time_us = world.position, world.time_us
        self._step = step
        if position % CLOCK_CHECK_INTERVAL == 0 and monotonic() > self._deadline:
            raise TooLongError(Replays.too_slow(round(REPLAY_TIMEOUT_S)))
        if not self.progress.is_over:
            self._observe(world, checks, step)
        if self._detailed and (step is None or step.interesting):
            self._watch_leader(world)
        self.timed_acts.observe(world)
        self._now_us = time_us

    def _observe(self, world: World, checks: Checks, step: Step | None) -> None:
        """Update the progress and answer the open question, if any."""
        if self._view is None:
            self._view = View(world, checks)
        changes = self.progress.observe(self._view, world.position, world.time_us, step)
        if changes and step is not None:
            self.says[step.position] = headline(step)
        if self.progress.held is not None or self.progress.repairable is not None:
            is_answered = self._answer(world.position)
            if is_answered and self.progress.scenario.run is not None:
                self._observe(world, checks, step)

    def refuse(self, world: World, checks: Checks, declined: Declined) -> None:
        """Update the progress after a rejected action."""
        view = View(world, checks, declined.rule)
        if self.progress.observe(view, world.position, world.time_us, self._step, declined.who):
            self.says.setdefault(world.position, f"“{declined.directive}” was refused.")
        self._answer(world.position)

    def leader_periods(self) -> list[LeaderTenure]:
        """Return the periods during which each server was the leader."""
        last = self._leading
        if last is None:
            return self._reigns
        return [*self._reigns, LeaderTenure(SERVER_NAMES[last.server], last.term, last.from_us, self._now_us)]

    def _answer(self, position: int) -> bool:
        given = self._recorded.due(self.progress, position)
        if given is None:
            return False
        try:
            self.progress.answer(
                given.question, given.choice or given.late_choice or None, is_late=bool(given.late_choice)
            )
        except AnswerRefused as error:
            self.refused_answers.append(str(error))
        return True

    def _watch_leader(self, world: World) -> None:
        now = leader(world)
        term = world.server(now).node.current_term if now != NOBODY else 0
        last = self._leading
        if last is not None and (last.server, last.term) == (now, term):
            return
        if last is not None:
            self._reigns.append(LeaderTenure(SERVER_NAMES[last.server], last.term, last.from_us, world.time_us))
        self._leading = _Leading(now, term, world.time_us) if now != NOBODY else None
