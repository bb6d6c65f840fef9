"""The names that predicates can use, and the functions that read their values."""

from collections.abc import Callable
from dataclasses import dataclass
from itertools import combinations
from typing import Final, Generic, TypeAlias, TypeVar

from raft_core.analysis.facts.losses import count_replaced_writes, find_losses
from raft_core.analysis.facts.reach import count_spare_voters, leaders_of
from raft_core.analysis.stalls.valence import Valence
from raft_core.check import PROPERTIES
from raft_core.ids import NOBODY, SERVER_NAMES, SIMULATED, ServerId, server_number
from raft_core.machine import Command, Result
from raft_core.metrics import CLUSTER_METRICS, SERVER_METRICS
from raft_core.role import Candidate, Leader, PeerProgress
from raft_core.script.predicate.outlook import holds_in_trial, is_idle
from raft_core.script.predicate.view import View, converged, leader
from raft_core.settings import SETTINGS, format_setting
from raft_core.sim.client import Client
from raft_core.sim.intervention import REFUSAL_RULES
from raft_core.sim.server import Server
from raft_core.sim.world import World
from raft_core.units import format_duration, quoted

T = TypeVar("T")

Value: TypeAlias = "str | int | bool | None"
"""The value of a name. Scripts write None as `none`."""


class PredicateField(Generic[T]):
    """A readable field of a server, a client or the cluster. A boolean field is a predicate on its own."""

    __slots__ = ("is_boolean", "read", "says")

    def __init__(self, says: str, read: Callable[[T], Value], is_boolean: bool = False) -> None:
        self.says = says
        self.read = read
        self.is_boolean = is_boolean


class FieldWithArgument(Generic[T]):
    """A field that takes an argument, as in `S1.kv.x`. `legal` lists the allowed arguments, if they are limited."""

    __slots__ = ("argument", "is_boolean", "legal", "read", "says")

    def __init__(
        self,
        argument: str,
        says: str,
        read: Callable[[T, str], Value],
        legal: tuple[str, ...] = (),
        is_boolean: bool = False,
    ) -> None:
        self.argument = argument
        self.says = says
        self.read = read
        self.legal = legal
        self.is_boolean = is_boolean


def _name(server: ServerId) -> str | None:
    return SERVER_NAMES[server] if server != NOBODY else None


def _count_votes(server: Server) -> int:
    role = server.node.role
    return len(role.votes) if server.up and isinstance(role, Candidate | Leader) else 0


def _names(servers: tuple[ServerId, ...]) -> str | None:
    return ",".join(SERVER_NAMES[server] for server in servers) or None


def _terms(server: Server) -> str | None:
    log = server.node.log
    first = server.node.snapshot.index + 1
    return ",".join(str(entry.term) for entry in log.entries(first, log.last_index)) or None


def _snapshot(server: Server) -> str | None:
    snapshot = server.node.snapshot
    return f"{snapshot.index}@{snapshot.term}" if snapshot.index else None


def _receiving(server: Server) -> int | None:
    incoming = server.node.receiving
    return incoming.index if incoming is not None else None


def _newest_sent(view: View, server: ServerId, peer: str) -> str | None:
    flights = view.world.flights_on(server, server_number(peer))
    return max(flights, key=lambda flight: flight.number).message.type_name if flights else None


def _progress(server: Server, peer: str) -> PeerProgress | None:
    role = server.node.role
    return role.progress.get(server_number(peer)) if server.up and isinstance(role, Leader) else None


def _next_index(server: Server, peer: str) -> int | None:
    progress = _progress(server, peer)
    return progress.next_index if progress is not None else None


def _match_index(server: Server, peer: str) -> int | None:
    progress = _progress(server, peer)
    return progress.match_index if progress is not None else None


def _outcome(client: Client) -> str | None:
    return client.operation.outcome if client.operation is not None else None


def _result(client: Client) -> Result:
    return client.operation.result if client.operation is not None else None


def _count_cuts(world: World) -> int:
    network, pairs = world.network, combinations([server.id for server in world.members()], 2)
    return sum(network.is_cut(one, other) or network.is_cut(other, one) for one, other in pairs)


def count_delivered(view: View) -> int:
    """Return the number of messages that have arrived."""
    return view.world.messages_sent - len(view.world.flights()) - view.checks.messages_lost


def _outcomes(view: View) -> list[ServerId]:
    return list(Valence(view.world, view.checks).find_outcomes())


def _decided(view: View) -> str | None:
    outcomes = _outcomes(view)
    return _name(outcomes[0]) if len(outcomes) == 1 else None


def _deciding(view: View) -> int | None:
    valence = Valence(view.world, view.checks)
    flights = view.world.held if len(valence.find_outcomes()) > 1 else []
    return next((flight.number for flight in flights if valence.settled_by(flight) != NOBODY), None)


def _last_modified(view: View, key: str) -> int | None:
    log, failed = view.checks.committed_log, view.checks.failed_compares
    for index in range(log.last_index, log.base_index, -1):
        command = log.entry(index).data
        if isinstance(command, Command) and command.key == key and command.op != "get" and index not in failed:
            return index
    return None


def _metric(view: View, name: str, server: ServerId = NOBODY) -> int | None:
    """Return a metric of the cluster or of a server from the latest reading, or None if there is none."""
    reading = view.checks.meter.latest if view.checks.meter is not None else None
    if reading is None:
        return None
    metrics = reading.servers.get(server) if server != NOBODY else reading.cluster
    value: int | None = getattr(metrics, name) if metrics is not None else None
    return value


SERVER_FIELDS: Final[dict[str, PredicateField[Server]]] = {
    "role": PredicateField("follower, pre_candidate, candidate or leader", lambda server: server.node.role_name),
    "up": PredicateField("whether it runs, paused or not", lambda server: server.up, is_boolean=True),
    "clock": PredicateField("the rate of its clock, in percent", lambda server: server.clock_percent),
    "term": PredicateField("its current term", lambda server: server.node.current_term),
    "voted_for": PredicateField("its vote in that term", lambda server: _name(server.node.voted_for)),
    "votes": PredicateField("the votes that it has counted in that term", _count_votes),
    "leader_id": PredicateField("who it thinks leads", lambda server: _name(server.node.leader_id)),
    "commit": PredicateField("its commit index", lambda server: server.node.commit_index),
    "applied": PredicateField("the last index it applied", lambda server: server.node.last_applied),
    "durable": PredicateField("the last index on its disk", lambda server: server.node.durable_index),
    "last_index": PredicateField("the last index of its log", lambda server: server.node.log.last_index),
    "last_term": PredicateField("the term of its last entry", lambda server: server.node.log.last_term),
    "log": PredicateField("the terms of its entries after the snapshot", _terms),
    "snapshot": PredicateField("its snapshot, as index@term", _snapshot),
    "receiving": PredicateField("the last index of a snapshot that it has received in part", _receiving),
    "voters": PredicateField(
        "the voters of its configuration", lambda server: _names(server.node.configuration.voters)
    ),
    "outgoing": PredicateField(
        "the voters that leave", lambda server: _names(server.node.configuration.outgoing_voters)
    ),
    "learners": PredicateField("the learners", lambda server: _names(server.node.configuration.learners)),
}

SERVER_TABLES: Final[dict[str, FieldWithArgument[Server]]] = {
    "kv": FieldWithArgument(
        "KEY", "the value of a key in its state machine", lambda server, key: server.node.machine.read(key)
    ),
    "next": FieldWithArgument("S2", "what it sends that server next, when it leads", _next_index, SIMULATED),
    "match": FieldWithArgument(
        "S2", "how far that server's log is known to match, when it leads", _match_index, SIMULATED
    ),
}

SERVER_HISTORY_TABLES: Final[dict[str, FieldWithArgument[tuple[View, ServerId]]]] = {
    "metrics": FieldWithArgument(
        "METRIC",
        f"one of its metrics over the recent window: {', '.join(SERVER_METRICS)}",
        lambda subject, name: _metric(subject[0], name, subject[1]),
        SERVER_METRICS,
    ),
    "sends": FieldWithArgument(
        "S2",
        "the type of its newest message in flight to that server",
        lambda subject, peer: _newest_sent(subject[0], subject[1], peer),
        SIMULATED,
    ),
}
"""The fields of a server that depend on the rest of the run, and not only on its own state."""

CLIENT_FIELDS: Final[dict[str, PredicateField[Client]]] = {
    "last": PredicateField("ok, refused, pending or timeout", _outcome),
    "timeout": PredicateField("how long it waits for an answer", lambda client: format_duration(client.timeout_us)),
    "value": PredicateField("what its last operation returned", _result),
}

CLUSTER_FIELDS: Final[dict[str, PredicateField[View]]] = {
    "leader": PredicateField("the up leader of the highest term", lambda view: _name(leader(view.world))),
    "leaders": PredicateField("how many up servers believe they lead", lambda view: len(leaders_of(view.world))),
    "converged": PredicateField("whether all members agree", lambda view: converged(view.world), is_boolean=True),
    "spare_voters": PredicateField(
        "how many more of the leader's voters may fail", lambda view: count_spare_voters(view.world)
    ),
    "quiet": PredicateField("whether no message is in flight", lambda view: not view.world.flights(), is_boolean=True),
    "events": PredicateField("how many events have happened", lambda view: view.world.position),
    "delivered": PredicateField("how many messages have arrived", count_delivered),
    "lost_messages": PredicateField("how many messages were lost or dropped", lambda view: view.checks.messages_lost),
    "oldest": PredicateField(
        "the ID of the oldest held message", lambda view: view.world.held[0].number if view.world.held else None
    ),
    "deciding": PredicateField(
        "the ID of the oldest held message whose arrival would leave only one outcome", _deciding
    ),
    "passed_over": PredicateField(
        "for how many events the oldest held message has been the oldest",
        lambda view: view.checks.passed_over if view.world.held else 0,
    ),
    "outcomes": PredicateField(
        "how many servers' entries can still be committed first", lambda view: len(_outcomes(view))
    ),
    "decided": PredicateField("the server whose entry will be first, once that is certain", _decided),
    "cuts": PredicateField("how many links are cut, in one direction or both", lambda view: _count_cuts(view.world)),
    "idle": PredicateField("whether nothing is scheduled", lambda view: is_idle(view.world), is_boolean=True),
    "stalled": PredicateField(
        "whether a majority works and is connected, yet wouldn't acknowledge a write with all timers running",
        lambda view: holds_in_trial(view, "stalled"),
        is_boolean=True,
    ),
    "stuck": PredicateField("an earlier name for stalled", lambda view: holds_in_trial(view, "stuck"), is_boolean=True),
    "stuck_while_idle": PredicateField(
        "whether it is idle with a working majority, and wouldn't acknowledge a write even with timers",
        lambda view: holds_in_trial(view, "stuck_while_idle"),
        is_boolean=True,
    ),
    "lost_writes": PredicateField(
        "at how many acknowledged writes' indices a server has applied something else",
        lambda view: count_replaced_writes(view.world, view.checks),
    ),
    "gone_writes": PredicateField(
        "how many acknowledged writes the lab reports as lost, also those that no disk has any more",
        lambda view: len(find_losses(view.world, view.checks)),
    ),
    "violations": PredicateField("how many violations were found", lambda view: len(view.checks.findings)),
    "safety_violations": PredicateField(
        "how many violations of safety were found",
        lambda view: sum(finding.property != "liveness" for finding in view.checks.findings),
    ),
    "linearizable": PredicateField("yes, no or unknown", lambda view: view.checks.linearizable),
    "changes_of_leader": PredicateField(
        "leaders elected after the first", lambda view: max(0, view.checks.leaders_elected - 1)
    ),
    "elections": PredicateField("how often a server stood for election", lambda view: view.checks.elections),
    "truncations": PredicateField(
        "how often a server removed conflicting entries", lambda view: view.checks.truncations
    ),
    "max_term": PredicateField("the highest term so far", lambda view: view.checks.max_term),
    "refused": PredicateField(
        "whether the last intervention was refused", lambda view: view.refused_by != "", is_boolean=True
    ),
}

CLUSTER_TABLES: Final[dict[str, FieldWithArgument[View]]] = {
    "committed": FieldWithArgument(
        "KEY", "a key's value, committed anywhere", lambda view, key: view.checks.committed_machine.read(key)
    ),
    "modified": FieldWithArgument("KEY", "the index of the last committed write to a key", _last_modified),
    "metrics": FieldWithArgument(
        "METRIC", f"a metric over the recent window: {', '.join(CLUSTER_METRICS)}", _metric, CLUSTER_METRICS
    ),
    "violated": FieldWithArgument(
        "PROPERTY",
        "whether a property was violated",
        lambda view, name: any(finding.property == name for finding in view.checks.findings),
        PROPERTIES,
        is_boolean=True,
    ),
    "setting": FieldWithArgument(
        "KEY",
        "a setting of the cluster, as a script writes it",
        lambda view, key: format_setting(view.world.settings, key),
        tuple(SETTINGS),
    ),
    "refused": FieldWithArgument(
        "RULE",
        "whether that rule refused the last intervention",
        lambda view, rule: view.refused_by == rule,
        REFUSAL_RULES,
        is_boolean=True,
    ),
}


@dataclass(slots=True, frozen=True)
class Name:
    """A reference to a field. `owner` is a server, a client, or "" for the cluster."""

    owner: str
    field: str
    argument: str | None = None

    @property
    def text(self) -> str:
        """The name in script syntax."""
        parts = [self.owner, self.field] if self.owner else [self.field]
        return ".".join(parts if self.argument is None else [*parts, quoted(self.argument)])

    @property
    def servers(self) -> tuple[str, ...]:
        """The servers that the name refers to."""
        peers = (self.argument,) if self.field in ("next", "match", "sends") and self.argument else ()
        return (self.owner, *peers) if self.owner.startswith("S") else ()

    @property
    def is_of_clients(self) -> bool:
        """Whether the value is a string that a client wrote."""
        return self.field in ("kv", "committed", "value")

    @property
    def is_boolean(self) -> bool:
        """Whether the value is a boolean, which makes the name a predicate on its own."""
        if self.argument is not None:
            return not self.owner and CLUSTER_TABLES[self.field].is_boolean
        if not self.owner:
            return CLUSTER_FIELDS[self.field].is_boolean
        return self.owner.startswith("S") and SERVER_FIELDS[self.field].is_boolean

    def value(self, view: View) -> Value:
        """Return the current value, or None if the server or client does not exist."""
        if not self.owner:
            if self.argument is not None:
                return CLUSTER_TABLES[self.field].read(view, self.argument)
            return CLUSTER_FIELDS[self.field].read(view)
        if self.owner.startswith("c"):
            client = view.world.clients.get(self.owner)
            return CLIENT_FIELDS[self.field].read(client) if client is not None else None
        server = view.world.servers[server_number(self.owner)]
        if server is None:
            return None
        if self.argument is not None:
            if self.field in SERVER_HISTORY_TABLES:
                return SERVER_HISTORY_TABLES[self.field].read((view, server.id), self.argument)
            return SERVER_TABLES[self.field].read(server, self.argument)
        return SERVER_FIELDS[self.field].read(server)


def written(value: Value) -> str:
    """Format a value for a message, distinguishing None from the string "none"."""
    if value is None:
        return "none"
    if isinstance(value, str):
        return '"none"' if value == "none" else quoted(value)
    return text_of(value)


def text_of(value: Value) -> str:
    """Convert a value other than None to the string that `=` compares."""
    if isinstance(value, bool):
        return "true" if value else "false"
    return str(value)
