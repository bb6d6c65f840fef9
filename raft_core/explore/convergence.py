"""The liveness check at the end of a schedule: heal all faults, then wait for the cluster to recover.

This is bounded liveness (protocol: L-1, L-2). With all members up and connected and no message loss, a leader must be
elected and commit a new command, and all members must agree, within a generous time limit. Servers outside every
relevant configuration are stopped, because they could be disruptive (dissertation 4.2.3).
"""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Final

from raft_core.check import Checks
from raft_core.ids import ServerId
from raft_core.quorum import majority
from raft_core.role import NEVER
from raft_core.script.predicate.view import converged, leader
from raft_core.sim.intervention import (
    ChangeClock,
    ChangeDisk,
    Crash,
    HealEverything,
    Intervention,
    InvokeClient,
    Partition,
    Restart,
    Resume,
    SetSetting,
    carry_out,
)
from raft_core.sim.step import Step, happen
from raft_core.sim.world import World
from raft_core.units import format_range

MAX_TIMEOUTS: Final = 40
"""The time limit, in maximum election timeouts. Forty split votes in a row would take less than half of it."""

QUICK: Final = 20
"""The minimum ratio of the shortest election timeout to the message latency."""

MAX_HELD: Final = 30
MAX_WRITES: Final = 10
"""The backlog limits, above which held messages are dropped and a server is restarted.

With manual timers and delivery, hundreds of messages and writes can pile up. Processing them all would take longer than
the schedule itself.
"""

LEAST_US: Final = 5_000_000
LAST_CLIENT: Final = "c9"
LAST_KEY: Final = "last"


@dataclass(slots=True, frozen=True)
class Recovery:
    """Whether a cluster recovered, and the interventions that healed and probed it."""

    recovered: bool
    acts: tuple[tuple[Step, Intervention], ...]


def bound_us(world: World) -> int:
    """Return the time limit for recovery, in simulated microseconds."""
    return max(LEAST_US, MAX_TIMEOUTS * world.settings.election_timeout[1])


def healing(world: World, checks: Checks, *, with_majority: bool = False) -> Iterator[Intervention]:
    """Yield the interventions that end all faults. Apply each before requesting the next.

    `with_majority` leaves servers down if the rest still form a majority.
    """
    if len(world.held) > MAX_HELD:
        yield Partition(tuple([(server.id,) for server in world.members()]))
    yield HealEverything()
    members = members_that_count(world, checks)
    for server in world.members():
        if server.id not in members:
            if server.up:
                yield Crash(server.id)
            continue
        if not server.up:
            if not (with_majority and _can_do_without(world, server.id)):
                yield Restart(server.id)
        elif server.paused:
            yield Resume(server.id)
        elif len(server.node.writes) > MAX_WRITES:
            yield Crash(server.id)
            yield Restart(server.id)
        if server.clock_percent != 100:
            yield ChangeClock(server.id, 100)
        if server.fsync is not None or server.disk:
            yield ChangeDisk(server.id, world.settings.fsync)
    wanted = {"loss": "0%", "duplicate": "0%", "network": "auto", "timers": "auto"}
    settings = world.settings
    has = {"loss": "0%" if not settings.loss else "", "duplicate": "0%" if not settings.duplicate else ""}
    has |= {"network": settings.network, "timers": settings.timers}
    pairs = [(key, value) for key, value in wanted.items() if has[key] != value]
    if settings.latency[1] * QUICK > settings.election_timeout[0]:
        # Elections need a message latency far below the election timeout (5.6).
        slowest_us = settings.election_timeout[0] // QUICK
        pairs.append(("latency", format_range((slowest_us // 2, slowest_us))))
    if pairs:
        yield SetSetting(tuple(pairs))


def members_that_count(world: World, checks: Checks) -> set[ServerId]:
    """Return the members of the last committed configuration and of those that may still commit."""
    configurations = [checks.committed_configuration]
    for server in world.members():
        # At a committed index, any other configuration will be overwritten.
        configurations += [later for index, later in server.node.configurations if index > checks.committed_index]
    return {member for configuration in configurations for member in configuration.members}


def _can_do_without(world: World, absent: ServerId) -> bool:
    """Return whether the running servers form a majority of every configuration that any of them knows."""
    up = [server for server in world.members() if server.up and server.id != absent]
    configurations = [configuration for server in up for _, configuration in server.node.configurations]
    present = {server.id for server in up}
    return all(
        len(present.intersection(voters)) >= majority(len(voters))
        for configuration in configurations
        for voters in configuration.majorities
        if voters
    )


def recovers(world: World, checks: Checks, *, with_majority: bool = False) -> Recovery:
    """Heal the world in place and wait for it to recover. Stop early if a property is violated."""
    found = len(checks.findings)
    acts: list[tuple[Step, Intervention]] = []

    def do(act: Intervention) -> None:
        if act.refusal(world) is None:
            step = carry_out(world, act, world.time_us)
            acts.append((step, act))
            checks.fold(world, step)

    for act in healing(world, checks, with_majority=with_majority):
        do(act)
    until_us = world.time_us + bound_us(world)
    asked_in_term = 0
    while len(checks.findings) == found:
        due_us = world.next_us()
        if due_us == NEVER or due_us > until_us:
            return Recovery(False, tuple(acts))
        step = happen(world)
        checks.fold(world, step)
        if not step.interesting and step.position % 8:
            continue
        chief = leader(world)
        term = world.server(chief).node.current_term if chief else 0
        # Without a no-op, a leader learns the commit index only from its own command, so send one to each leader.
        if term > asked_in_term and not _waits(world):
            asked_in_term = term
            do(InvokeClient(LAST_CLIENT, "put", LAST_KEY, f"done in term {term}"))
        if term and term == asked_in_term and not _waits(world) and converged(world):
            break
    return Recovery(True, tuple(acts))


def _waits(world: World) -> bool:
    client = world.clients.get(LAST_CLIENT)
    return client is not None and client.pending is not None


def says(world: World) -> str:
    """Describe the state of a cluster that did not recover."""
    chief = leader(world)
    within = bound_us(world) // 1_000_000
    if not chief:
        return f"All faults were healed, and {within} s later there was no leader."
    return f"All faults were healed, and {within} s later S{chief} led, but the members did not agree."
