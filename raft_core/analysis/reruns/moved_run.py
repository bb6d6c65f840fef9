"""A run in which one action happens at another time, while the other actions keep theirs."""

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

from raft_core.analysis.reruns.other_run import OtherRun
from raft_core.analysis.reruns.run import Run
from raft_core.sim.step import Step
from raft_core.sim.timeline import Recorded

if TYPE_CHECKING:
    from typing import Self


class MovedRun(OtherRun):
    """A fork that leaves out an action until `move` does it.

    `repeated` has the step of each action that was tried, by its original position, or None if it was refused.
    """

    def __init__(self, original: Run, position: int, later: list[Recorded]) -> None:
        super().__init__(original, position, later)
        self.repeated: dict[int, Step | None] = {}
        self.is_omitted = False

    def leave_out(self, gesture: Sequence[Recorded], last: int) -> None:
        """Don't repeat the records of an action, or those after a position."""
        omitted = {each.position for each in gesture}
        self._later = [each for each in self._later if each.position <= last and each.position not in omitted]

    def copy(self) -> "Self":
        """Return a run that continues independently from the end of this one."""
        twin = super().copy()
        twin.repeated = self.repeated.copy()
        return twin

    def play_until(self, time_us: int) -> Iterator[Step]:
        """Play everything that is due by a time. A `settle` that has begun by then is finished."""
        while self._later and self._later[0].time_us + self._delay_us <= time_us:
            yield from self._repeat_next()
        yield from self._advance(time_us)

    def move(self, gesture: Sequence[Recorded], time_us: int) -> Iterator[Step]:
        """Do an action at a time, and then the remaining ones. Actions of the same instant keep their order."""
        first = gesture[0]
        place = time_us, first.position
        while self._later and (self._later[0].time_us + self._delay_us, self._later[0].position) < place:
            yield from self._repeat_next()
        yield from self._advance_to(first) if time_us == first.time_us + self._delay_us else self._advance(time_us)
        for record in gesture:
            yield from self._do(record)
        yield from self._repeat_rest()

    def omit(self, gesture: Sequence[Recorded]) -> Iterator[Step]:
        """Do the remaining actions without the one that was left out."""
        self.is_omitted = True
        for record in gesture:
            self._match_request(record, None)
        yield from self._repeat_rest()

    def _repeat_rest(self) -> Iterator[Step]:
        while self._later:
            yield from self._repeat_next()

    def _match_request(self, record: Recorded, step: Step | None) -> None:
        super()._match_request(record, step)
        self.repeated[record.position] = step
