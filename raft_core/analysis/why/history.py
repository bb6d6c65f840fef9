"""Searches in the past of a branch.

A timeline computes old steps again when they are read. So these searches bisect its worlds, and read only short
stretches of steps.
"""

from collections.abc import Callable, Iterator
from copy import copy
from dataclasses import dataclass
from itertools import count
from typing import Final, TypeAlias, TypeVar

from raft_core.analysis.facts.events import find_event
from raft_core.analysis.reruns.run import Run
from raft_core.analysis.work import Work
from raft_core.event import BecameLeader, ElectionStarted
from raft_core.ids import NOBODY, ServerId
from raft_core.log import Log
from raft_core.node import Node
from raft_core.role import LEADER
from raft_core.sim.intervention import Crash, Intervention, Wipe
from raft_core.sim.step import Step
from raft_core.sim.timeline import KEEP_EVERY
from raft_core.sim.world import World

T = TypeVar("T")
Condition: TypeAlias = Callable[[World], bool]
Kinds: TypeAlias = tuple[type[Intervention], ...]

MAX_STEPS_READ: Final = 256
"""The length of a stretch, which covers an election timeout among nine servers."""
MAX_LOOKUPS: Final = 200
"""The number of worlds and stretches of old steps that one subject may need. Each can take a millisecond."""
STEPS_PER_PIECE: Final = 64
"""The number of old steps that `History.search` may compute before it yields."""


class _PieceEndedError(Exception):
    """A search has used up the steps of its piece."""


@dataclass(slots=True)
class _Piece:
    """The steps that a search may still compute before it yields, or None outside a search."""

    steps_left: int | None = None

    def spend(self, steps: int) -> None:
        if self.steps_left is not None:
            if self.steps_left <= 0:
                raise _PieceEndedError
            self.steps_left -= steps


class SearchLimitError(Exception):
    """The search for a cause would keep other rooms waiting."""


@dataclass(slots=True, frozen=True)
class LeaderPeriod:
    """A server's time as the leader of a term. `ended` is the first position at which it no longer leads, if any."""

    leader: ServerId
    term: int
    elected: int
    ended: int | None


class History:
    """A branch up to a position. Its methods raise SearchLimitError once they have looked up too much."""

    def __init__(self, run: Run, position: int) -> None:
        session, branch = run.session, run.branch
        self._timeline, self._branch = session.timeline, branch
        self._leaders = session.checks(branch).leaders
        self._worlds: dict[int, World] = {}
        self._steps: dict[int, Step] = {}
        self._periods: dict[int, LeaderPeriod | None] = {}
        self._lookups = count(1)
        self._piece = _Piece()
        self.position = position
        self.records = [record for record in self._timeline.recorded(branch) if record.position <= position]
        self.committed_log = session.checks(branch).committed_log
        self.run, self.status = run, run.status

    def until(self, position: int) -> "History":
        """Return the history up to an earlier position. It shares this one's caches and its limit."""
        if position == self.position:
            return self
        earlier = copy(self)
        earlier.position, earlier._periods = position, {}
        earlier.records = [record for record in self.records if record.position <= position]
        return earlier

    def search(self, find: Callable[[], T]) -> Work[T]:
        """Call a function without side effects that reads this history, in short pieces.

        Each piece calls it again, and gets further, since the worlds and steps of the earlier calls are cached.
        """
        while True:
            self._piece.steps_left = STEPS_PER_PIECE
            try:
                return find()
            except _PieceEndedError:
                pass
            finally:
                self._piece.steps_left = None
            yield

    def world(self, position: int) -> World:
        """Return the world at a position."""
        if position not in self._worlds:
            near = range(position - 1, position - position % KEEP_EVERY, -1)
            earlier = next((self._worlds[at] for at in near if at in self._worlds), None)
            self._piece.spend(position - earlier.position if earlier else position % KEEP_EVERY)
            self._count_lookup()
            self._worlds[position] = self._timeline.world(self._branch, position, earlier)
        return self._worlds[position]

    def step(self, position: int) -> Step:
        """Return the step that led to a position above 0."""
        if position not in self._steps:
            before = self.world(position - 1)
            self._piece.spend(1)
            if position % KEEP_EVERY == 0:
                self._count_lookup()
            self._worlds[position], self._steps[position] = self._timeline.successor(self._branch, before)
        return self._steps[position]

    def node(self, server: ServerId, position: int) -> Node:
        """Return a server's state at a position."""
        return self.world(position).server(server).node

    def find_node(self, server: ServerId) -> Node | None:
        """Return a server's last state, or None if there is no such server."""
        found = self.world(self.position).servers[server]
        return found.node if found is not None else None

    def steps(self, first: int, last: int) -> Iterator[Step]:
        """Yield the steps at some positions, as far as one stretch reaches."""
        return map(self.step, range(max(first, 1), min(last, first + MAX_STEPS_READ) + 1))

    def find_start(self, holds: Condition, last: int, first: int = 0) -> int:
        """Return the position at which a condition became true that holds at `last`, or else `first`."""
        if holds(self.world(first)):
            return first
        while last - first > 1:
            middle = (first + last) // 2
            # These worlds are cached.
            middle -= middle % KEEP_EVERY if middle - middle % KEEP_EVERY > first else 0
            first, last = (first, middle) if holds(self.world(middle)) else (middle, last)
        return last

    def find_end(self, client: str, serial: int) -> int:
        """Return the position at which a request ended, or 0 if it has not."""

        def has_ended(world: World) -> bool:
            recent = world.clients[client].recent if client in world.clients else ()
            return bool(recent) and recent[0].command.serial_number >= serial

        return self.find_start(has_ended, self.position) if has_ended(self.world(self.position)) else 0

    def find_action(self, kinds: Kinds, holds: Condition, last: int) -> int:
        """Return the position of the latest action of some kinds that made a condition true, or 0."""
        for record in reversed(self.records):
            at = record.position
            is_candidate = at <= last and isinstance(record.intervention, kinds)
            if is_candidate and holds(self.world(at)) and not holds(self.world(at - 1)):
                return at
        return 0

    def is_committed(self, log: Log, index: int) -> bool:
        """Return whether a log's entry is committed by now, whatever its server knows."""
        committed = self.committed_log
        if index > self.status.committed_index_at(self.position) or committed.term_at(index) != log.term_at(index):
            return False
        # Two leaders of one term write different entries with the same index and term.
        return (
            index <= max(log.base_index, committed.base_index) or committed.entry(index).data == log.entry(index).data
        )

    def find_last_crash(self, server: ServerId) -> int:
        """Return the position of a server's latest crash, or 0."""
        return max((each.position for each in self.records if each.intervention == Crash(server)), default=0)

    def find_wipes(self, server: ServerId, first: int = 0) -> list[int]:
        """Return the positions after `first` at which a server lost its disk."""
        return [each.position for each in self.records if each.position > first and each.intervention == Wipe(server)]

    def find_term(self, server: ServerId, term: int) -> int:
        """Return the position at which a server reached a term that it has at the end."""
        return self.find_start(_is_above(server, term - 1), self.position)

    def list_led_terms(self, last: int, leader: ServerId = NOBODY) -> list[int]:
        """Return the terms up to `last` that have any leader, or a given one, at some time of the branch, in order."""
        return sorted(term for term, each in self._leaders.items() if term <= last and leader in (NOBODY, each))

    def period_of(self, term: int) -> LeaderPeriod | None:
        """Return the period of a term's leader, if it has had one."""
        if term not in self._periods:
            self._periods[term] = self._find_period(term, self._leaders.get(term, NOBODY))
        return self._periods[term]

    def list_periods(self, term: int) -> Iterator[LeaderPeriod]:
        """Yield the period of a term's leader, and those of any further leaders that a changed rule has given it."""
        if period := self.period_of(term):
            yield period
            rivalries = (each for each in self.run.checks.findings if each.property == "election_safety")
            rivals = {server for each in rivalries for server in each.servers} - {period.leader}
            yield from filter(None, (self._find_period(term, rival) for rival in sorted(rivals)))

    def newest_period(self, position: int) -> LeaderPeriod | None:
        """Return the period of the latest leader that was elected by a position."""
        latest = max(server.node.current_term for server in self.world(position).members())
        for term in reversed(self.list_led_terms(latest)):
            if (period := self.period_of(term)) and period.elected <= position:
                return period
        return None

    def next_period(self, term: int) -> LeaderPeriod | None:
        """Return the period of the first leader of a later term."""
        return next(filter(None, (self.period_of(later) for later in sorted(self._leaders) if later > term)), None)

    def find_candidate(self, server: ServerId, term: int, position: int) -> tuple[ServerId, int]:
        """Return whose election first took a server above a term, and its position. The result may be NOBODY."""
        while _is_above(server, term)(self.world(position)):
            if not (position := self.find_start(_is_above(server, term), position)):
                break
            step = self.step(position)
            if find_event(step, ElectionStarted, server):
                return server, position
            if step.cause.flight is None:
                break
            server, position = step.cause.flight.message.source, step.cause.flight.sent_at_position
        return NOBODY, position

    def _count_lookup(self) -> None:
        if next(self._lookups) > MAX_LOOKUPS:
            raise SearchLimitError

    def _find_period(self, term: int, leader: ServerId) -> LeaderPeriod | None:
        if leader == NOBODY:
            return None
        # A server's term only grows, until it loses its disk.
        wipes = self.find_wipes(leader)
        lives = zip([0, *wipes], [*(wipe - 1 for wipe in wipes), self.position], strict=True)
        periods = (self._find_period_between(leader, term, first, last) for first, last in lives)
        return next(filter(None, periods), None)

    def _find_period_between(self, leader: ServerId, term: int, first: int, last: int) -> LeaderPeriod | None:
        if not _is_above(leader, term - 1)(self.world(last)):
            return None
        stood = self.find_start(_is_above(leader, term - 1), last, first)
        wins = (step.position for step in self.steps(stood, last) if find_event(step, BecameLeader, leader))
        elected = stood if leads(self.world(stood), leader, term) else next(wins, None)
        if elected is None or not leads(self.world(elected), leader, term):
            return None
        if leads(self.world(last), leader, term):
            return LeaderPeriod(leader, term, elected, None)
        ended = self.find_start(lambda world: not leads(world, leader, term), last, elected)
        return LeaderPeriod(leader, term, elected, ended)


def leads(world: World, server: ServerId, term: int) -> bool:
    """Return whether a server is up and the leader of a term."""
    found = world.servers[server]
    return found is not None and found.up and found.node.role.kind == LEADER and found.node.current_term == term


def is_leader(world: World, server: ServerId) -> bool:
    """Return whether a server leads. Under a changed rule, it can do so in a term that it has not won."""
    return leads(world, server, world.server(server).node.current_term)


def _is_above(server: ServerId, term: int) -> Condition:
    return lambda world: (found := world.servers[server]) is not None and found.node.current_term > term
