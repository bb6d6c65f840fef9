"""Interventions that ask a server for a membership change, a snapshot or a leadership transfer."""

from dataclasses import dataclass
from typing import Final

from raft_core.configuration import ADD_LEARNER, ADD_VOTER, PROMOTE, RECONFIGURE, REMOVE, Change, Configuration
from raft_core.event import ServerAdded
from raft_core.explain import Judgement
from raft_core.ids import NOBODY, SERVER_NAMES, ServerId
from raft_core.log import Log
from raft_core.node import Durable, Node
from raft_core.protocol.leadership import on_transfer
from raft_core.protocol.membership import on_change, on_force
from raft_core.protocol.snapshots import knows_members, take_snapshot
from raft_core.role import LEADER, NEVER
from raft_core.rules.handover import Target
from raft_core.sim.client_sides import follow_leader
from raft_core.sim.intervention.base import Intervention, Refusal, missing_server, not_running, unsupported_input
from raft_core.sim.intervention.texts import Refused
from raft_core.sim.server import Server
from raft_core.sim.starting import on_start
from raft_core.sim.world import World
from raft_core.snapshot import Snapshot

CLAUSE_REFUSALS: Final = {
    "leads": "does_not_lead",
    "in_office": "transfer_pending",
    "own_term_committed": "nothing_of_own_term",
    "none_pending": "change_pending",
    "something_changes": "nothing_to_change",
    "somebody_votes": "last_voter",
    "caught_up": "not_caught_up",
    "another": "leads",
    "voter": "not_a_voter",
}
"""The name of the refusal rule for each failing clause."""
THEN_SHUTDOWN: Final = " then=shutdown"


@dataclass(slots=True, frozen=True)
class TakeSnapshot(Intervention):
    """Make a server compact its log up to lastApplied (section 7)."""

    server: ServerId

    @property
    def directive(self) -> str:
        return f"snapshot {SERVER_NAMES[self.server]}"

    def refusal(self, world: World) -> Refusal | None:
        refusal = missing_server(world, self.server) or not_running(world, self.server)
        if refusal is not None:
            return refusal
        node = world.server(self.server).node
        if node.last_applied <= node.snapshot.index:
            says = Refused.nothing_to_compact(server=node.name, index=node.snapshot.index)
            return Refusal("nothing_to_compact", says, "7")
        if not knows_members(node, node.last_applied):
            says = Refused.members_unknown(node.name)
            return Refusal("no_configuration", says, "7")
        return unsupported_input(world, self.server, "snapshot")

    def carry_out(self, world: World) -> None:
        world.react(self.server, take_snapshot, None)


@dataclass(slots=True, frozen=True)
class ForceNewCluster(Intervention):
    """Make a server the only member of its cluster, as an operator does who has lost the majority for good.

    This is unsafe: committed entries that the server lacks are lost, and the other members may still form a majority.
    """

    server: ServerId
    shuts_down: bool = False

    @property
    def directive(self) -> str:
        return f"force {SERVER_NAMES[self.server]}{THEN_SHUTDOWN if self.shuts_down else ''}"

    def refusal(self, world: World) -> Refusal | None:
        refusal = missing_server(world, self.server) or not_running(world, self.server)
        if refusal is not None:
            return refusal
        if world.external is not None:
            return Refusal("has_own_rules", Refused.program_has_its_rules())
        if world.server(self.server).node.configuration == Configuration((self.server,)):
            return Refusal("nothing_to_change", Refused.only_member_already(SERVER_NAMES[self.server]))
        return None

    def carry_out(self, world: World) -> None:
        others = [server.id for server in world.members() if server.id != self.server]
        _plan_shutdowns(world, others if self.shuts_down else [])
        world.react(self.server, on_force, None)


@dataclass(slots=True, frozen=True)
class _AskedOfLeader(Intervention):
    """A request to the current leader, or to the server given as `to`."""

    @property
    def asked(self) -> ServerId:
        """The explicitly addressed server, or NOBODY."""
        raise NotImplementedError

    @property
    def suffix(self) -> str:
        """The directive's `to=` argument, or ""."""
        return f" to={SERVER_NAMES[self.asked]}" if self.asked != NOBODY else ""

    def find(self, world: World) -> ServerId:
        """Return the addressed server, or else the running leader with the highest term, or else NOBODY."""
        if self.asked != NOBODY:
            return self.asked
        leaders = [server for server in world.members() if server.runs and server.node.role.kind == LEADER]
        return max(leaders, key=lambda server: server.node.current_term).id if leaders else NOBODY

    def missing(self, world: World) -> Refusal | None:
        """Return a refusal if no server can receive the request."""
        if self.asked != NOBODY:
            return missing_server(world, self.asked) or not_running(world, self.asked)
        if self.find(world) == NOBODY:
            return Refusal("no_leader", Refused.no_leader(), "6")
        return None


@dataclass(slots=True, frozen=True)
class ChangeMembership(_AskedOfLeader):
    """Request a configuration change (dissertation 4.1, 4.3). With `then=shutdown`, stop the servers it removes."""

    change: Change
    to: ServerId = NOBODY
    shuts_down: bool = False

    @property
    def asked(self) -> ServerId:
        return self.to

    @property
    def directive(self) -> str:
        names = " ".join(SERVER_NAMES[server] for server in self.change.servers)
        if self.change.verb == ADD_LEARNER:
            return f"add {names} as=learner{self.suffix}"
        return f"{self.change.verb} {names}{self.suffix}{THEN_SHUTDOWN if self.shuts_down else ''}"

    def refusal(self, world: World) -> Refusal | None:
        missing = self.missing(world)
        if missing is not None:
            return missing
        asked = self.find(world)
        node = world.server(asked).node
        if world.server(asked).external is not None:
            # The external program decides whether the change is allowed, and the checkers verify the result.
            return (
                _invalid_change(node, self.change)
                or _not_a_single_change(node, self.change)
                or unsupported_input(world, asked, "change")
            )
        return _invalid_change(node, self.change) or judged(world.rules.may_change_membership, node, self.change)

    def carry_out(self, world: World) -> None:
        asked = self.find(world)
        for server in self.change.servers:
            if world.servers[server] is None:
                create(world, server)
                follow_leader(world, server, asked)
        before = world.server(asked).node.configuration
        removed = [server for server in before.members if server not in self.change.applied_to(before).members]
        _plan_shutdowns(world, removed if self.shuts_down else [])
        world.react(asked, on_change, self.change)


@dataclass(slots=True, frozen=True)
class TransferLeadership(_AskedOfLeader):
    """Ask a leader to transfer leadership to another server (dissertation 3.10)."""

    target: ServerId
    to: ServerId = NOBODY

    @property
    def asked(self) -> ServerId:
        return self.to

    @property
    def directive(self) -> str:
        return f"transfer {SERVER_NAMES[self.target]}{self.suffix}"

    def refusal(self, world: World) -> Refusal | None:
        refusal = missing_server(world, self.target) or self.missing(world)
        if refusal is None:
            refusal = unsupported_input(world, self.find(world), "transfer")
        if refusal is None:
            refusal = judged(world.rules.may_transfer, world.server(self.find(world)).node, Target(self.target))
        if refusal is None and not world.server(self.target).up:
            return Refusal("not_running", Refused.stopped_cannot_lead(SERVER_NAMES[self.target]), "diss. 3.10")
        return refusal

    def carry_out(self, world: World) -> None:
        world.react(self.find(world), on_transfer, self.target)


def create(world: World, server: ServerId) -> None:
    """Create an empty server that belongs to no configuration."""
    disk = Durable(0, NOBODY, Log(), Snapshot.beginning(Configuration(())))
    machine = Server(Node(server, disk), up=True)
    machine.set_clock(100, world.time_us)
    if world.external is not None:
        machine.external = world.external.begin(server)
    world.servers[server] = machine
    world.alarms[server] = NEVER
    world.events.append(ServerAdded(server))
    world.react(server, on_start, None)


def judged(
    rule: "Judgement[Node, Change] | Judgement[Node, Target]", node: Node, what: "Change | Target"
) -> Refusal | None:
    """Evaluate a rule, and return a refusal built from the deciding clause if it fails."""
    verdict = rule.explain(node, what)  # type: ignore[arg-type]  # callers pass matching types
    deciding = verdict.deciding
    if verdict.holds or deciding is None:
        return None
    return Refusal(CLAUSE_REFUSALS[deciding.name], deciding.says, deciding.citation)


def _plan_shutdowns(world: World, servers: list[ServerId]) -> None:
    """Have servers stopped once their removal is committed, instead of those of an earlier change that has failed."""
    world.shutdowns = dict.fromkeys(servers, world.position)


def _invalid_change(node: Node, change: Change) -> Refusal | None:
    """Return a refusal if the change promotes a non-learner or removes a non-member."""
    configuration, names = node.configuration, SERVER_NAMES
    if change.verb == PROMOTE and change.server not in configuration.learners:
        return Refusal(
            "not_a_learner",
            Refused.not_a_learner(server=names[change.server], configuration=configuration.words),
            "diss. 4.2.1",
        )
    if change.verb == REMOVE and change.server not in configuration.members:
        return Refusal(
            "not_a_member", Refused.not_a_member(server=names[change.server], configuration=configuration.words), "6"
        )
    return None


def _not_a_single_change(node: Node, change: Change) -> Refusal | None:
    """Return a refusal unless the change adds or removes exactly one voter (dissertation 4.1).

    External programs support no other changes.
    """
    old = node.configuration
    new = change.applied_to(old)
    if new.learners == old.learners and old.voters_that_differ(new) == 1 and new.voters:
        return None
    says = Refused.one_voter_at_a_time(change.words)
    return Refusal("nothing_to_change", says, "diss. 4.1")


def add_server(server: ServerId, *, as_learner: bool = False, to: ServerId = NOBODY) -> ChangeMembership:
    """Return the intervention for `add S4`, which adds a voter or a learner."""
    return ChangeMembership(Change(ADD_LEARNER if as_learner else ADD_VOTER, (server,)), to)


def promote(server: ServerId, to: ServerId = NOBODY) -> ChangeMembership:
    """Return the intervention for `promote S4`, which makes a learner a voter."""
    return ChangeMembership(Change(PROMOTE, (server,)), to)


def remove(server: ServerId, to: ServerId = NOBODY, shuts_down: bool = False) -> ChangeMembership:
    """Return the intervention for `remove S1`."""
    return ChangeMembership(Change(REMOVE, (server,)), to, shuts_down)


def reconfigure(servers: tuple[ServerId, ...], to: ServerId = NOBODY, shuts_down: bool = False) -> ChangeMembership:
    """Return the intervention for `reconfigure S1 S2 S4`, which changes the voters through joint consensus."""
    return ChangeMembership(Change(RECONFIGURE, tuple(sorted(servers))), to, shuts_down)
