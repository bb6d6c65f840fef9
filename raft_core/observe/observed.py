"""Replay of an imported log, with one world per line and the checkers applied to each."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Final

from raft_core import event as happened
from raft_core.check import Checks, Finding
from raft_core.check.texts import Found
from raft_core.configuration import Configuration
from raft_core.event import Event
from raft_core.ids import MAX_SERVERS, NOBODY, SIMULATED, ServerId
from raft_core.log import Log
from raft_core.node import Durable, Node
from raft_core.observe.entries import Entries
from raft_core.observe.knowledge import OF_TERMS, Knowledge
from raft_core.observe.message_matching import MessageMatcher, message_of
from raft_core.observe.observation import LoggedMessage, Observation, ObservedLog
from raft_core.observe.reaction import ObservedReaction
from raft_core.quorum import majority
from raft_core.role import NEVER, Leader
from raft_core.rules import RAFT
from raft_core.settings import Settings
from raft_core.sim.server import Flight, Server
from raft_core.sim.step import BY_MESSAGE, START, Cause, Step
from raft_core.sim.world import MESSAGE, World
from raft_core.snapshot import Snapshot

JUDGED: Final = (
    "election_safety",
    "leader_append_only",
    "log_matching",
    "leader_completeness",
    "state_machine_safety",
    "leader_term",
    "one_vote_per_term",
    "commit_backing",
    "own_term_commit",
    "monotonic_commit",
    "monotonic_term",
    "apply_order",
)
"""The properties checked in imported logs. Logs lack the data for leases, clients, liveness and most of durability."""
LINE_US: Final = 1_000
"""The time between lines in a log without timestamps."""
SERVERS: Final = frozenset(SIMULATED)


@dataclass(slots=True, frozen=True)
class LogLine:
    """The log line that caused a step."""

    number: int

    @property
    def directive(self) -> str:
        """The text that is shown as the step's cause."""
        return f"line {self.number}"


@dataclass(slots=True, frozen=True)
class Seen:
    """The result of replaying one line."""

    world: World
    step: Step
    found: list[Finding]
    line: Observation
    checks: Checks | None = None


class Observed:
    """A run reconstructed from a log. `play` replays it once and leaves the final world in `end`.

    `knows_voters` is true if the log lists the cluster's members.
    """

    def __init__(self, log: ObservedLog) -> None:
        self.form = log.form
        self.title = log.title
        self.knows_voters = bool(log.voters)
        self.voters_change = log.voters_change
        self.lines = log.lines
        self.files = log.files
        self.is_partial = log.is_partial
        self.causes = log.causes
        self.failed = log.failed
        self._log = log
        self.knowledge = Knowledge(log)
        self.servers = _numbers(log)
        self._names = {number: name for name, number in self.servers.items()}
        self._dated_leaders: set[ServerId] = set()
        self.findings: list[Finding] = []
        self.judged = tuple(name for name in JUDGED if name not in log.skips)
        self._times = _times(log.lines, keeps_clock=log.keeps_clock)
        self._matcher = MessageMatcher(log.lines)
        self._entries = Entries(self.servers)
        self._reports_applied = {line.node for line in log.lines if line.applied is not None}
        self._executes = not any(line.snapshot for line in log.lines)
        self._flights: dict[int, Flight] = {}
        # The index and the term of the last entry that each server has acknowledged.
        self._acknowledged: dict[ServerId, tuple[int, int]] = {}
        self.voters = tuple(self.servers[name] for name in log.voters or log.nodes)
        self._joined = {self.servers[name] for name in log.joined}
        voters = Configuration(self.voters)
        self.start = World(Settings(timers="manual", fsync=(0, 0)), lambda _: RAFT)
        self.start.time_us = self._times[0] if log.keeps_clock else 0
        self.start.servers = [None] * max(10, len(self.servers) + 1)
        for number in self.servers.values():
            if number not in self._joined:
                self.start.servers[number] = _server(number, voters)
        self.end = self.start
        self._silent = {line.node for line in log.lines}

    @property
    def now_us(self) -> int:
        """The time of the last line."""
        return self._times[-1]

    def named(self, text: str) -> str:
        """Replace the simulator's server names in `text` with the log's own node names."""
        names = {f"S{number}": name for name, number in self.servers.items()}
        words = []
        for word in text.split(" "):
            bare = word.rstrip(".,:;")
            stem = bare.removesuffix("'s")
            words.append(names[stem] + word[len(stem) :] if stem in names else word)
        return " ".join(words)

    def play(self) -> Iterator[Seen]:
        """Replay the lines in order, yielding the world and the new findings after each. Raises LogError."""
        world = self.start
        checks = Checks(world, is_observed=True)
        self.knowledge = Knowledge(self._log)
        for position, line in enumerate(self.lines, 1):
            world = world.copy()
            world.position, world.time_us = position, self._times[position - 1]
            before = len(checks.findings)
            step = self._step(world, line, checks)
            self.knowledge.learn(line)
            self._credit_votes(world, self.servers[line.node])
            if self.is_partial:
                step.events[:] = self._shown_events(world, step.events)
            found = [finding for finding in checks.findings[before:] if self._is_shown(finding, line)]
            found += self._check_acknowledged(world, line)
            self.findings += found
            self.end = world
            yield Seen(world, step, found, line, checks)

    def unknown_state(self, world: World) -> dict[ServerId, list[str]]:
        """Return the parts of each server's current state that the log does not show.

        Besides those of `Knowledge`, there are "members", and "quorum": the votes or copies that the server counts.
        """
        found: dict[ServerId, list[str]] = {}
        for name, number in self.servers.items():
            if (server := world.servers[number]) is not None:
                node, unknown = server.node, set(self.knowledge.unknown[name])
                if "term" in unknown:
                    unknown.add("vote")
                elif node.voted_for != NOBODY:
                    unknown.discard("vote")
                lacks_votes = isinstance(node.role, Leader) and len(node.role.votes) < majority(len(self.voters))
                if self.is_partial and (lacks_votes or not self.knows_voters or "vote" not in self.knowledge.reported):
                    unknown.add("quorum")
                if not self.knows_voters:
                    unknown.add("members")
                found[number] = sorted(unknown)
        return found

    def _shown_events(self, world: World, events: list[Event]) -> list[Event]:
        """Return a step's events without the tallies of an election whose votes or voters are unknown."""
        shown: list[Event] = []
        for event in events:
            if isinstance(event, happened.BecameLeader):
                is_known = "quorum" not in self.unknown_state(world)[event.server]
                role = world.server(event.server).node.role
                votes = role.votes[:] if is_known and isinstance(role, Leader) else []
                shown.append(happened.BecameLeader(event.server, event.term, votes))
            elif not isinstance(event, happened.VoteCounted) or self.knows_voters:
                shown.append(event)
        return shown

    def _check_acknowledged(self, world: World, line: Observation) -> list[Finding]:
        """Note the entries that a line acknowledges, and return a finding if it starts without earlier ones."""
        node, found = world.server(self.servers[line.node]).node, []
        index, term = self._acknowledged.get(node.id, (0, 0))
        if line.starts and node.log.last_index < index:
            says = Found.restarted_without_entries(server=node.name, index=index, last=node.log.last_index)
            found.append(Finding("durability", world.position, world.time_us, (node.id,), says, index))
        # A leader may replace entries that were acknowledged.
        if index > node.log.base_index and node.log.term_at(index) != term:
            index = 0
        replies = (each for each in line.sent if each.type == "AppendEntriesReply" and each.accepted)
        index = min(max([index, *(each.match or 0 for each in replies)]), node.log.last_index)
        self._acknowledged[node.id] = index, node.log.term_at(index)
        return found

    def _is_shown(self, finding: Finding, line: Observation) -> bool:
        """Return whether the log shows a violation, which it does not if that rests on an unknown term."""
        is_guessed = finding.property in OF_TERMS and "term" in self.knowledge.unknown[line.node]
        if finding.property == "election_safety" and self.is_partial:
            is_guessed |= not self._dated_leaders.issuperset(finding.servers)
        return finding.property in self.judged and not is_guessed

    def _credit_votes(self, world: World, number: ServerId) -> None:
        """Add to a leader's votes those that the voters have reported, since few logs show them being counted."""
        node = world.server(number).node
        if isinstance(node.role, Leader):
            is_dated = "term" not in self.knowledge.unknown[self._names[number]]
            (self._dated_leaders.add if is_dated else self._dated_leaders.discard)(number)
        server = world.servers[node.voted_for] if node.voted_for != NOBODY else None
        if server is None or not isinstance(role := server.node.role, Leader):
            return
        vote = server.node.current_term, server.id
        voters = [each.id for each in world.members() if (each.node.current_term, each.node.voted_for) == vote]
        if new := [voter for voter in voters if voter not in role.votes]:
            world.own(server.id).node.role = Leader({}, [*role.votes, *new], role.since_us)

    def _step(self, world: World, line: Observation, checks: Checks) -> Step:
        """Apply one line to the world and run the checkers."""
        number = self.servers[line.node]
        if world.servers[number] is None:
            world.servers[number] = _server(number, Configuration(()))
            world.events.append(happened.ServerAdded(number))
        server = world.own(number)
        cause = Cause(START, server.id, 0, intervention=LogLine(line.line))
        vote = None if line.vote is None else self.servers.get(line.vote, NOBODY)
        reaction = ObservedReaction(server, line, vote, world.time_us)
        reaction.events = world.events
        arrived = [self._receive(world, logged) for logged in line.received]
        if arrived:
            cause = Cause(BY_MESSAGE, server.id, arrived[0].sent_at_position, arrived[0].number, arrived[0])
        if line.node in self._silent:
            self._silent.discard(line.node)
            line.starts = False  # a node's first line is its initial start, not a restart
            if line.snapshot is not None and line.snapshot[0] > checks.committed_index:
                checks.skip_to(*line.snapshot, commit_term=max(line.term or 0, line.snapshot[1]))
        reaction.restart()
        # Checkers only see the world after a step, so check the restart separately from the rest of the line.
        checks.fold(world, Step(world.position, world.time_us, cause, world.events[:]))
        looked_at = len(world.events)
        reaction.term()
        for logged in line.received:
            self._note(reaction, logged)
        resigns = reaction.resigns
        if not resigns:
            reaction.role()
        reaction.snapshot()
        reaction.log(self._entries)
        reaction.commit()
        if resigns:
            reaction.role()
        reaction.apply(reports_applied=line.node in self._reports_applied, executes=self._executes)
        reaction.persist()
        self._update_links(world, line)
        for logged in line.sent:
            self._send(world, logged, reaction.node)
        checks.fold(world, Step(world.position, world.time_us, cause, world.events[looked_at:]))
        return Step(world.position, world.time_us, cause, world.events)

    def _update_links(self, world: World, line: Observation) -> None:
        """Cut or heal a node's links to match the line's `cut` field."""
        one = self.servers[line.node]
        if line.cut is None or one > MAX_SERVERS:
            return
        cut = {self.servers[name] for name in line.cut}
        for other in range(1, MAX_SERVERS + 1):
            if other == one or (other in cut) == world.network.is_cut(one, other):
                continue
            for source, target in ((one, other), (other, one)):
                if other in cut:
                    world.network = world.network.cutting(source, target)
                    world.events.append(happened.LinkCut(source, target))
                else:
                    world.network = world.network.healing(source, target)
                    world.events.append(happened.LinkHealed(source, target))

    def _note(self, reaction: ObservedReaction, logged: LoggedMessage) -> None:
        """Infer the current leader or a counted vote from a received message."""
        node, source = reaction.node, self.servers[logged.source]
        origin = self._matcher.origin(logged)
        term = logged.term if logged.term is not None else (origin.term if origin is not None else None)
        is_current = term is None or term == node.current_term
        if logged.type in ("AppendEntries", "InstallSnapshot") and is_current:
            node.leader_id = source
        if logged.type == "RequestVoteReply" and is_current and origin is not None:
            accepted = logged.accepted if logged.accepted is not None else origin.accepted
            reaction.count(source, granted=accepted is not False)

    def _receive(self, world: World, logged: LoggedMessage) -> Flight:
        """Deliver a message in flight, or synthesize one if no line sent it."""
        origin = self._matcher.origin(logged)
        flight = self._flights.pop(id(origin), None)
        if flight is None:
            world.messages_sent += 1
            source, target = self.servers[logged.source], self.servers[logged.target]
            message = message_of(logged, source, target, world.server(source).node)
            flight = Flight(world.messages_sent, message, world.time_us, world.time_us, world.position)
        world.queue = [waiting for waiting in world.queue if waiting[3] is not flight]
        world.events.append(happened.MessageDelivered(flight.number, flight.message))
        return flight

    def _send(self, world: World, logged: LoggedMessage, sender: Node) -> None:
        """Put a message in flight until the line that receives it."""
        world.messages_sent += 1
        target = self.servers[logged.target]
        message = message_of(logged, sender.id, target, sender)
        delivery = self._matcher.delivery(logged)
        arrives_us = self._times[delivery.arrives_at - 1] if delivery.arrives_at is not None else NEVER
        flight = Flight(world.messages_sent, message, world.time_us, arrives_us, world.position)
        world.events.append(happened.MessageSent(flight.number, message))
        if delivery.arrives_at is not None:
            self._flights[id(logged)] = flight
            world.queue = [*world.queue, (arrives_us, MESSAGE, flight.order, flight)]
        elif self._matcher.counts_arrivals and not self.is_partial:
            _never_arrives(world, flight, is_lost=delivery.is_lost)


def _never_arrives(world: World, flight: Flight, *, is_lost: bool) -> None:
    """Drop a message that no line receives, unless it may still be in flight when the log ends."""
    message = flight.message
    target = world.servers[message.target]
    if max(message.source, message.target) <= MAX_SERVERS and world.network.is_cut(message.source, message.target):
        world.events.append(happened.MessageDropped(flight.number, message, "cut"))
    elif target is not None and not target.up:
        world.events.append(happened.MessageDropped(flight.number, message, "down"))
    elif is_lost:
        world.events.append(happened.MessageDropped(flight.number, message, "loss"))
    else:
        world.held = [*world.held, flight]


def _server(number: ServerId, voters: Configuration) -> Server:
    """Create a server with an empty disk."""
    return Server(Node(number, Durable(0, NOBODY, Log(), Snapshot.beginning(voters))), up=True)


def _numbers(log: ObservedLog) -> dict[str, ServerId]:
    """Assign server IDs in order, or by name if all are S1 to S9. Beyond MAX_SERVERS nodes, voters come first."""
    if SERVERS.issuperset(log.nodes):
        return {name: int(name[1:]) for name in sorted(log.nodes)}
    nodes = log.nodes if len(log.nodes) <= MAX_SERVERS else dict.fromkeys((*log.voters, *log.nodes))
    return {name: number for number, name in enumerate(nodes, 1)}


def _times(lines: list[Observation], *, keeps_clock: bool) -> list[int]:
    """Return each line's time, by default from the start of the log. If any line has none, they are 1 ms apart."""
    if any(line.time_us is None for line in lines):
        return [position * LINE_US for position in range(1, len(lines) + 1)]
    first = 0 if keeps_clock else min(line.time_us or 0 for line in lines)
    times: list[int] = []
    for line in lines:
        times.append(max((line.time_us or 0) - first, times[-1] if times else 0))
    return times
