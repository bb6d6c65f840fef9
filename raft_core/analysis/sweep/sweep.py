"""The sweep, which moves one action through the moments near it and collects the outcomes of one subject."""

from bisect import bisect_left
from collections.abc import Iterator
from itertools import chain, islice, zip_longest
from typing import Final

from raft_core.analysis.facts.actions import list_actions
from raft_core.analysis.facts.durations import timing_of
from raft_core.analysis.facts.reach import leaders_of
from raft_core.analysis.reruns.moved_run import MovedRun
from raft_core.analysis.reruns.run import Run
from raft_core.analysis.sweep.gaps import find_range, list_gaps
from raft_core.analysis.sweep.outcomes import SweepOutcome, is_settled, judge_outcome
from raft_core.analysis.sweep.row import BandRow
from raft_core.analysis.sweep.subjects import NEARBY_STEPS, SweepSubject
from raft_core.analysis.sweep.texts import Bands, Sweeps
from raft_core.analysis.why.dropped import list_dropped
from raft_core.analysis.work import Work, run_through
from raft_core.phrase import Phrase
from raft_core.settings import CLIENT_TIMEOUT_US
from raft_core.sim import intervention as actions
from raft_core.sim.timeline import KEEP_EVERY, Recorded

WITHOUT_TIMERS: Final = (
    actions.Crash,
    actions.Pause,
    actions.CutLink,
    actions.Isolate,
    actions.Partition,
    actions.HealLink,
    actions.HealEverything,
)
"""The actions that have the same effect anywhere between two events.

Any other may start a timer or send a message, so that every microsecond gives another run.
"""

MAX_ROW_STEPS: Final = 15_000
"""The limit on work: the number of steps that are simulated for one row."""
MAX_ELECTION_TIMEOUTS: Final = 4
MAX_CLIENT_TIMEOUTS: Final = 2
MAX_WAITING_STEPS: Final = 1_000
"""The limits on waiting for a subject after the last action: the sum of these timeouts, and this many steps."""
STEPS_BETWEEN_FORKS: Final = 8
"""The least distance between the forks that are kept, from which the moments after them are played."""


def list_gestures(run: Run) -> list[list[Recorded]]:
    """Return the records of each action that can be moved.

    A change of rules can't, because each row has its own rules. A student's program can't be forked.
    """
    found = list_actions(run.session.timeline, run.branch) if run.world().external is None else []
    return [each.records for each in found if each.kind != "rule"]


def find_gesture(run: Run, position: int) -> list[Recorded]:
    """Return the records of the action at a position. Raises ValueError if there is none that can be moved."""
    for gesture in list_gestures(run):
        if gesture[0].position <= position <= gesture[-1].position:
            return gesture
    raise ValueError(Sweeps.not_movable())


class Sweep:
    """The outcomes of a subject for the moments of an action. `rows` can be read whenever `fill` has yielded.

    The first row has the run's own rules. If one of them is changed, a second row has Raft's, unless the sweep is
    without `compares`. No run goes on after `deadline_us`, unless a `settle` does.
    """

    def __init__(self, run: Run, gesture: list[Recorded], subject: SweepSubject, *, compares: bool = True) -> None:
        # The copy keeps the checkpoints that the forks need.
        self._run = Run(run.session.copy(), run.branch, run.status)
        self.gesture, self.subject = gesture, subject
        self._last = min(run.branch.last_position, gesture[-1].position + NEARBY_STEPS)
        self._records = [each for each in run.session.timeline.recorded(run.branch) if each.position <= self._last]
        world = run.world(gesture[0].position - 1)
        timing, action_us = timing_of(world), gesture[0].time_us
        timeout_us = timing.longest_timeout_us
        margin_us = max(timing.heartbeat_us, 2 * (timing.latency_us + timing.fsync_us))

        # The range covers the action and the subject, as far as that is within an election timeout, and a round trip.
        first_us = max(min(action_us, subject.start_us), action_us - timeout_us)
        last_us = min(max(action_us, subject.end_us or 0), action_us + timeout_us)
        self._start_us, self._end_us = max(0, first_us - margin_us), last_us + margin_us

        # A run that settles early must not miss what the original went on to show.
        harms = run.status.at(self._last).harms
        began_us = subject.start_us if subject.position <= self._last else 0
        self._earliest_end_us = max([began_us, *(each.time_us for each in harms)])
        quiet_us = max(self._end_us, self._records[-1].time_us, self._earliest_end_us)
        client_timeouts = (each.timeout_us for each in run.world(self._last).clients.values())
        client_us = max(client_timeouts, default=CLIENT_TIMEOUT_US[world.settings.timing])
        self.deadline_us = quiet_us + MAX_ELECTION_TIMEOUTS * timeout_us + MAX_CLIENT_TIMEOUTS * client_us

        positions = run.list_settings_changes(self._last)
        self._changed_at = next((each for each in positions if run.world(each).settings.variant), None)
        starts_timer = not isinstance(gesture[-1].intervention, WITHOUT_TIMERS)
        kinds = (False, True) if compares and self._changed_at is not None else (False,)
        self.rows = [BandRow(is_raft=is_raft, starts_timer=starts_timer) for is_raft in kinds]
        self._forks: dict[BandRow, dict[int, MovedRun]] = {}

    def fill(self) -> Work[None]:
        """Try moments until every row is complete or has reached the limit. Yield after one step of each row."""
        yield from islice(self._fill_rows(), MAX_ROW_STEPS)

    def play(self, row: BandRow, time_us: int | None) -> Work[MovedRun]:
        """Return the run with the action at a time within a row's bands, or without it, played until it has settled."""
        forks, until_us = self._forks[row], self.gesture[0].time_us if time_us is None else time_us
        moved = forks[max(each for each in forks if each <= until_us)].copy()
        position = moved.run.branch.last_position
        yield from run_through(moved.play_until(until_us - 1))
        if moved.run.branch.last_position >= position + STEPS_BETWEEN_FORKS:
            forks[until_us] = moved.copy()
        yield from run_through(moved.omit(self.gesture) if time_us is None else moved.move(self.gesture, time_us))
        for step in islice(moved.play_until(self.deadline_us), MAX_WAITING_STEPS):
            if step.time_us >= self._earliest_end_us and is_settled(moved.run):
                break
            yield
        return moved

    def judge(self, moved: MovedRun) -> SweepOutcome:
        """Return the outcome of a run that `play` has returned."""
        if not moved.is_omitted and not all(moved.repeated[each.position] for each in self.gesture):
            return SweepOutcome(Bands.impossible())
        return judge_outcome(moved, self.subject, self._start_us)

    def list_notes(self, moved: MovedRun) -> Iterator[Phrase]:
        """Yield what the outcome doesn't say: who leads in the end if the winner doesn't, and the dropped actions."""
        winners, leaders = moved.run.checks.leaders, leaders_of(moved.run.world())
        won = min((each for each in winners if each >= self.subject.term), default=0) if self.subject.term else 0
        if won and not leaders:
            yield Sweeps.no_leader_left()
        elif won and (leader := leaders[0].node).current_term != won:
            yield Sweeps.later_leader(server=leader.name, term=leader.current_term)
        yield from list_dropped(moved, self._last)

    def _fill_rows(self) -> Work[None]:
        own, *others = self.rows
        position = yield from self._find_fork_position()
        yield from self._run.session.prepare_fork(self._run.branch, position)
        later = [each for each in self._records if each.position > position]
        yield from self._plan(own, MovedRun(self._run, position, later))
        trying = self._try_moments(own)
        # The first band does not wait for the other row.
        yield from own.fill_first(trying)
        rows = [trying, *(chain(self._plan_raft(row, position), self._try_moments(row)) for row in others)]
        for _ in zip_longest(*rows):
            yield

    def _find_fork_position(self) -> Work[int]:
        """Return the last position before the range that is not inside a `settle`."""
        run, last = self._run, self.gesture[0].position - 1
        # These worlds are cached.
        kept = range(KEEP_EVERY, last + 1, KEEP_EVERY)
        world = run.world(KEEP_EVERY * bisect_left(kept, self._start_us, key=lambda each: run.world(each).time_us))
        position = world.position
        while position < last:
            world, _ = run.session.timeline.successor(run.branch, world)
            if world.time_us >= self._start_us:
                break
            position += 1
        while position and run.step(position + 1).is_settling:
            position -= 1
            yield
        return position

    def _plan_raft(self, row: BandRow, position: int) -> Work[None]:
        """Plan the row in which no rule was ever changed, so that it has no harm from before the range."""
        first = max(1, min(position + 1, self._changed_at or 0))
        yield from self._plan(row, (yield from MovedRun.with_raft(self._run, first)))

    def _plan(self, row: BandRow, without: MovedRun) -> Work[None]:
        """Find a row's gaps. The first row also limits the range, which both rows share."""
        action_us = self.gesture[0].time_us
        without.leave_out(self.gesture, self._last)
        yield from run_through(without.play_until(self._start_us - 1))
        self._forks[row] = {self._start_us: without.copy()}
        gaps = yield from list_gaps(without, self.gesture[0], self._start_us, self._end_us)
        if not row.is_raft:
            self._start_us, self._end_us = yield from find_range(without, self.gesture, gaps, self._end_us)
        row.plan(gaps, action_us, self._start_us, self._end_us)

    def _try_moments(self, row: BandRow) -> Work[None]:
        while (time_us := row.choose_moment()) is not None:
            row.outcomes[time_us] = self.judge((yield from self.play(row, time_us)))
            yield
