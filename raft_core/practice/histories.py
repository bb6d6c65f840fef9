"""Histories that leave a cluster with different logs.

A generator searches among many histories, so they are planned on tuples of terms, which is fast. `replay` then runs the
chosen one in the simulator, and fails unless it produces the same logs.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import reduce
from typing import Final, TypeAlias

from raft_core.configuration import Configuration
from raft_core.explore.seeded_random import SeededRandom
from raft_core.ids import NOBODY, ServerId, server_name
from raft_core.log import Log
from raft_core.machine import Machine
from raft_core.node import Durable, Node
from raft_core.practice.recorder import BY_HAND, PAUSE, Recorder, ScriptFailedError
from raft_core.script import RunFor
from raft_core.settings import CLIENT_TIMEOUT_US
from raft_core.sim.setup import seeded_entry
from raft_core.snapshot import Snapshot

Terms: TypeAlias = tuple[int, ...]
"""One log, as the terms of its entries."""
Logs: TypeAlias = tuple[Terms, ...]
"""The logs of S1, S2 and so on."""

MAX_ENTRIES: Final = 8
SETTINGS: Final = f"{BY_HAND} noop=off max_append_entries=1 max_inflight=1"
"""With one entry per message and no no-op, as in Figure 2, a leader can stop after any entry."""


@dataclass(frozen=True)
class LeadersTerm:
    """One term: a leader is elected, appends entries, replicates part of its log, and crashes.

    `replicated` maps each follower that it reaches to the last index that it sends there.
    """

    leader: ServerId
    appended: int
    replicated: Mapping[ServerId, int]

    def apply(self, logs: Logs, term: int) -> Logs:
        """Return the logs after this term."""
        own = logs[self.leader - 1] + (term,) * self.appended
        after = list(logs)
        after[self.leader - 1] = own
        for follower, index in self.replicated.items():
            # A follower truncates its log only if there is a conflict (Figure 2, AppendEntries, rule 3).
            if logs[follower - 1][:index] != own[:index]:
                after[follower - 1] = own[:index]
        return tuple(after)


@dataclass(frozen=True)
class TermHistory:
    """The terms 1, 2 and so on of a cluster, and the logs that they leave."""

    terms: tuple[LeadersTerm, ...]
    logs: Logs

    @classmethod
    def empty(cls, size: int) -> "TermHistory":
        """Return the history of a new cluster."""
        return cls((), ((),) * size)

    @classmethod
    def from_terms(cls, size: int, terms: Sequence[LeadersTerm]) -> "TermHistory":
        """Return the history with these terms."""
        return reduce(TermHistory.then, terms, cls.empty(size))

    def then(self, leadership: LeadersTerm) -> "TermHistory":
        """Return the history with one more term."""
        return TermHistory((*self.terms, leadership), leadership.apply(self.logs, len(self.terms) + 1))


def log_end(log: Terms) -> tuple[int, int]:
    """Return the term and index of the last entry. Of two logs, the one with the greater end is more up to date."""
    return log[-1] if log else 0, len(log)


def common_length(one: Terms, other: Terms) -> int:
    """Return the length of the longest prefix that two logs share."""
    length, limit = 0, min(len(one), len(other))
    while length < limit and one[length] == other[length]:
        length += 1
    return length


def electable(logs: Logs) -> list[ServerId]:
    """Return the servers whose logs are at least as up to date as those of a majority (5.4.1)."""
    ends = [log_end(log) for log in logs]
    threshold = sorted(ends)[len(logs) // 2]
    return [server for server, end in enumerate(ends, 1) if end >= threshold]


def random_histories(
    random: SeededRandom, size: int, terms: range, max_entries: int = MAX_ENTRIES
) -> Iterator[TermHistory]:
    """Yield an endless series of histories whose number of terms is in `terms`."""
    while True:
        history = TermHistory.empty(size)
        reach = random.between(20, 60)
        for term in range(1, terms.stop):
            history = history.then(_random_leadership(random, history.logs, 85 if term == 1 else reach, max_entries))
            if term in terms:
                yield history


def _random_leadership(random: SeededRandom, logs: Logs, reach: int, max_entries: int) -> LeadersTerm:
    """Plan a term in which the leader reaches each follower with a probability of `reach` percent."""
    leader = random.pick(electable(logs))
    length = len(logs[leader - 1])
    appended = min(random.pick((0, 1, 1, 1, 2, 2, 3)), max_entries - length)
    last = length + appended
    followers = [server for server in range(1, len(logs) + 1) if server != leader and random.happens(reach)]
    return LeadersTerm(leader, appended, {each: max(0, last - random.pick((0, 0, 1, 1, 2))) for each in followers})


def contested_histories(random: SeededRandom, size: int, terms: range, agreed: int) -> Iterator[TermHistory]:
    """Yield histories like Figure 8: after `agreed` committed entries, leaders alternate and reach few followers."""
    servers = range(1, size + 1)
    while True:
        leader, history = random.pick(servers), TermHistory.empty(size)
        if agreed:
            slow, *others = random.shuffled([each for each in servers if each != leader])
            replicated = {slow: random.between(0, agreed)} | dict.fromkeys(others, agreed)
            history = history.then(LeadersTerm(leader, agreed, replicated))
        while len(history.terms) + 1 < terms.stop:
            logs = history.logs
            leader = random.pick([server for server in electable(logs) if server != leader])
            own = logs[leader - 1]
            last = min(len(own) + random.between(1, 2), MAX_ENTRIES)
            replicated = {
                each: random.between(min(common_length(logs[each - 1], own) + 1, last), last)
                for each in servers
                if each != leader and random.happens(18)
            }
            history = history.then(LeadersTerm(leader, last - len(own), replicated))
            if len(history.terms) in terms:
                yield history


def nodes_with(logs: Logs) -> list[Node]:
    """Create followers with these logs and no vote, for evaluating rules without running a cluster."""
    snapshot = Snapshot.from_machine(Machine(), 0, 0, Configuration(tuple(range(1, len(logs) + 1)), (), ()))
    term = max((log[-1] for log in logs if log), default=0)
    nodes = []
    for server, terms in enumerate(logs, 1):
        log = Log()
        for index, entry_term in enumerate(terms, 1):
            log.append(seeded_entry(index, entry_term))
        nodes.append(Node(server, Durable(term, NOBODY, log, snapshot)))
    return nodes


def replay(history: TermHistory, learners: Sequence[ServerId] = ()) -> Recorder:
    """Run a history in the simulator. Afterwards all voters are followers in one term, and no message is in flight.

    `learners` are additional servers, which no leader has reached yet.
    """
    servers = range(1, len(history.logs) + 1)
    members = [*map(server_name, servers), *([f"learners={','.join(map(server_name, learners))}"] if learners else [])]
    run = Recorder(f"cluster {' '.join(members)} {SETTINGS}")
    for leadership in history.terms:
        play_term(run, leadership)
    if tuple(run.log(server) for server in servers) != history.logs or run.findings:
        raise ScriptFailedError(f"the simulator does not confirm {history}:\n{run.script}")
    return run


def let_clients_time_out(run: Recorder) -> None:
    """Wait until the clients of a history have given up, so that they do not interrupt the demonstration after it."""
    run.do(RunFor(CLIENT_TIMEOUT_US[run.world.settings.timing]).directive)


def play_term(run: Recorder, leadership: LeadersTerm, *, crash: bool = True) -> None:
    """Run one term. With `crash`, the leader then restarts as a follower, and all messages are lost."""
    leader = leadership.leader
    name = server_name(leader)
    if not hold_election(run, leader):
        raise ScriptFailedError(f"{name} was not elected:\n{run.script}")
    append_entries(run, leader, leadership.appended)
    replicate_together(run, leader, leadership.replicated)
    if crash:
        run.do(PAUSE, f"crash {name}")
        run.drop_messages()
        run.do(f"restart {name}")


def hold_election(run: Recorder, candidate: ServerId, voters: Sequence[ServerId] = ()) -> bool:
    """Run an election among `voters`, or else all running voters. Return whether it becomes the leader."""
    electors = run.node(candidate).configuration.electors
    others = voters or [each for each in electors if each != candidate and run.world.server(each).up]
    run.do(PAUSE, f"timeout {server_name(candidate)}", PAUSE)
    for voter in others:
        run.deliver(candidate, voter, "RequestVote")
    run.do(PAUSE)
    for voter in others:
        run.deliver(voter, candidate, "RequestVoteReply")
    return run.node(candidate).role_name == "leader"


def append_entries(run: Recorder, leader: ServerId, count: int) -> None:
    """Send `count` client writes to the leader."""
    for _ in range(count):
        # A client waits for its response, so each write needs a new one.
        client = len(run.world.clients) + 1
        run.do(f"client c{client} put x {client} to={server_name(leader)}")


def replicate(run: Recorder, leader: ServerId, follower: ServerId, index: int) -> None:
    """Exchange AppendEntries and replies until a follower has the leader's log up to `index`."""
    replicate_together(run, leader, {follower: index})


def replicate_together(run: Recorder, leader: ServerId, indices: Mapping[ServerId, int]) -> None:
    """Replicate to several followers at the same time, each up to its own index."""
    log = run.log(leader)
    while behind := [follower for follower, index in indices.items() if run.log(follower)[:index] != log[:index]]:
        exchange(run, leader, behind)


def exchange(run: Recorder, leader: ServerId, followers: Sequence[ServerId]) -> None:
    """Deliver one AppendEntries to each of the followers, and their replies."""
    run.do(PAUSE)
    for follower in followers:
        run.deliver(leader, follower, "AppendEntries")
        run.deliver(follower, leader, "AppendEntriesReply")
