"""The bands of one set of rules: the moments that were tried, grouped by their outcomes."""

from bisect import bisect_left, bisect_right
from dataclasses import dataclass
from itertools import groupby, pairwise, takewhile
from typing import Final

from raft_core.analysis.sweep.gaps import Gap
from raft_core.analysis.sweep.outcomes import SweepOutcome
from raft_core.analysis.work import Work
from raft_core.phrase import Phrase

COARSE_PARTS: Final = 4
"""The number of parts into which the range is divided before any border is looked for."""
SAMPLE_PARTS: Final = 16
PRECISION_US: Final = 1_000
"""For an action that starts a timer: the parts of the range that are also tried, and the precision of a border."""


@dataclass(slots=True, frozen=True)
class Band:
    """A period with one outcome. It ends where the next band starts, and only the last one includes its end.

    `border` names the event at its start. It is None for the first band, and where no such event is known.
    """

    start_us: int
    end_us: int
    outcome: SweepOutcome
    border: Phrase | None


class BandRow:
    """The outcomes so far, by the time of the action. The row `is_raft` if it replaces the run's changed rules."""

    def __init__(self, *, is_raft: bool, starts_timer: bool) -> None:
        self.is_raft = is_raft
        self.outcomes: dict[int, SweepOutcome] = {}
        self._starts_timer = starts_timer
        self._gaps: dict[int, Gap] = {}
        self._moments: list[int] = []
        self._action_us = self._end_us = 0

    def plan(self, gaps: list[Gap], action_us: int, start_us: int, end_us: int) -> None:
        """Choose the moments to try in a range."""
        self._gaps = {gap.start_us: gap for gap in gaps if start_us <= gap.start_us <= end_us}
        self._action_us, self._end_us = action_us, end_us
        moments = {start_us, action_us, *self._gaps}
        if self._starts_timer:
            moments |= {start_us + (end_us - start_us) * part // SAMPLE_PARTS for part in range(SAMPLE_PARTS + 1)}
        self._moments = sorted(moments)

    @property
    def is_sample(self) -> bool:
        """Whether a moment that was not tried may have another outcome than its band."""
        return self._starts_timer or not self.outcomes or len(self.outcomes) < len(self._moments)

    @property
    def moments(self) -> list[int]:
        """The times to try, in order. Each gap between two events has one."""
        return self._moments

    @property
    def events(self) -> list[tuple[int, Phrase]]:
        """The times and names of the events in the range, in the run without the action."""
        return [(time_us, says) for time_us, gap in self._gaps.items() if (says := gap.describe_start())]

    @property
    def bands(self) -> list[Band]:
        """The bands according to the moments that have been tried."""
        tried = sorted(self.outcomes)
        starts = [next(times) for _, times in groupby(tried, self.outcomes.get)]
        previous = {later: earlier for earlier, later in pairwise(tried)}
        return [
            Band(start, end, self.outcomes[start], self._name_border(previous.get(start), start))
            for start, end in pairwise([*starts, self._end_us])
        ]

    def fill_first(self, filling: Work[None]) -> Work[None]:
        """Advance the work that fills this row until it has an outcome. It can then play any moment of its range."""
        if not self.outcomes:
            yield from takewhile(lambda _: not self.outcomes, filling)

    def clamp(self, time_us: int) -> int:
        """Return the time in the row's range that is closest to another."""
        return max(self._moments[0], min(time_us, self._end_us))

    def choose_moment(self) -> int | None:
        """Return the next time to try, or None if all are done: first a few across the range, then the borders."""
        moments = self._moments
        coarse = (moments[(len(moments) - 1) * part // COARSE_PARTS] for part in range(COARSE_PARTS + 1))
        for time_us in (self._action_us, *coarse):
            if time_us not in self.outcomes:
                return time_us
        widest: list[int] = []
        for earlier, later in pairwise(sorted(self.outcomes)):
            between, differs = self._list_between(earlier, later), self.outcomes[earlier] != self.outcomes[later]
            if differs and between:
                return between[len(between) // 2]
            if differs and self._starts_timer and later - earlier > PRECISION_US:
                # Most borders are events, which one more run confirms.
                return later - 1 if later in self._gaps else (earlier + later) // 2
            widest = max(widest, between, key=len)
        return widest[len(widest) // 2] if widest else None

    def _list_between(self, earlier: int, later: int) -> list[int]:
        return self._moments[bisect_right(self._moments, earlier) : bisect_left(self._moments, later)]

    def _name_border(self, earlier: int | None, start_us: int) -> Phrase | None:
        if earlier is None or self._list_between(earlier, start_us):
            return None
        if self._starts_timer and start_us - earlier > PRECISION_US:
            return None
        gap = self._gaps.get(start_us)
        return gap.describe_start() if gap else None
