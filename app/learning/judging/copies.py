"""Detects copied runs by action times that two students are unlikely to match to the microsecond.

Students who follow a lesson produce identical runs, because its buttons stop the clock at fixed times. So do students
who step from event to event or type `run 300ms`. Only times that cannot be explained this way count as evidence.
"""

from __future__ import annotations

from typing import Final

from app.learning.lessons.designing import WHO as LESSON
from app.learning.lessons.marks import LAB
from raft_core.sim.world import World
from raft_core.trace.read import Trace

MIN_TIMED_ACTIONS: Final = 2
"""One such action is not enough: in a class of 250, some pair would hit the same microsecond by chance."""
MILLISECOND_US: Final = 1_000


class TimedActionCounter:
    """Counts the actions in a replay whose time the student chose by hand, while the clock was running."""

    def __init__(self, trace: Trace) -> None:
        given_until = trace.header.given_until
        own = [
            record
            for record in trace.records
            if record.who not in (LESSON, LAB) and (given_until is None or record.position > given_until)
        ]
        # All students who leave a class start at the moment at which the presenter paused it.
        self._times = {record.position: record.time_us for record in (own if given_until is None else own[1:])}
        self._acts = {record.position for record in trace.records}
        self._stops: set[int] = set()
        self.count = 0

    def observe(self, world: World) -> None:
        """Record the state after a step, and check the timing of the next action, if any."""
        if world.position in self._acts:
            self._stops.clear()
        # Time may have stopped at any step since the last action, and then run for a whole number of milliseconds.
        self._stops.add(world.time_us % MILLISECOND_US)
        time_us = self._times.get(world.position + 1)
        if time_us is None or time_us % MILLISECOND_US in self._stops:
            return
        # An overloaded server's clock stalls just before the next step, at the same time for every student.
        if time_us + 1 != world.copy().next_us():
            self.count += 1
