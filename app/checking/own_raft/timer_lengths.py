"""The times that a program gives Figure 2's two timers, compared with those that its `start` input named."""

from __future__ import annotations

import json
from collections import defaultdict
from typing import Final

from raft_core.programs.moment import ProgramState
from raft_core.programs.timer_units import format_span
from raft_core.settings import Settings

MIN_EQUAL_TIMERS: Final = 20
"""The number of equal election timeouts from which a program is not drawing them at random."""
FAR: Final = 10
"""The factor by which a heartbeat interval has to be too short to be reported. A shorter one is allowed."""


class TimerLengths:
    """The range of times, in microseconds, that each timer was set to in a run."""

    def __init__(self) -> None:
        self._spans: dict[str, list[tuple[int, int]]] = defaultdict(list)
        # The timers that have run out without an effect. A program may use them only to look at its clock.
        self._polled: set[str] = set()
        self._settings: Settings | None = None

    def note(self, settings: Settings, moment: ProgramState) -> None:
        """Record the timers that an answer sets."""
        self._settings = settings
        if not moment.answer.send and (fired := json.loads(moment.line).get("timer")):
            self._polled.add(fired)
        for name, span in moment.answer.timers.items():
            if span is not None:
                self._spans[name].append(span)

    def describe(self) -> list[str]:
        """Return a sentence for each timer whose times are not like those of the cluster."""
        if self._settings is None:
            return []
        sentences = []
        (low, high), heartbeat = self._settings.election_timeout, self._settings.heartbeat
        if "election" not in self._polled and (spans := self._spans["election"]):
            shortest, longest = min(each[0] for each in spans), max(each[1] for each in spans)
            is_fixed = shortest == longest and len(spans) >= MIN_EQUAL_TIMERS
            if is_fixed or 2 * longest < low or shortest > high:
                sentences.append(
                    f"The election timer was always set to {format_span(shortest, longest)}. The cluster's election "
                    f"timeout is a random time from {format_span(low, high)}."
                )
        if "heartbeat" not in self._polled and (spans := self._spans["heartbeat"]):
            shortest, longest = min(each[0] for each in spans), max(each[1] for each in spans)
            if shortest >= low or FAR * longest < heartbeat:
                sentences.append(
                    f"The heartbeat timer was always set to {format_span(shortest, longest)}, not to "
                    f"{format_span(heartbeat, heartbeat)}."
                )
        return sentences
