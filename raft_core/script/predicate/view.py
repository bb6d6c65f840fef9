"""The input of a predicate: the world, the checkers' history, and the last refusal."""

from dataclasses import dataclass, field

from raft_core.analysis.facts.reach import leaders_of
from raft_core.check import Checks
from raft_core.ids import NOBODY, ServerId
from raft_core.log import same_entry
from raft_core.sim.server import Server
from raft_core.sim.world import World


@dataclass(slots=True, frozen=True)
class View:
    """A run at one position. `refused_by` is the rule that refused the last intervention, or "" if none did.

    `trials` caches the values of names such as `stalled`.
    """

    world: World
    checks: Checks
    refused_by: str = ""
    trials: dict[str, bool] = field(default_factory=dict, compare=False, repr=False)


def leader(world: World) -> ServerId:
    """Return the running leader with the highest term, or NOBODY."""
    return next((server.id for server in leaders_of(world)), NOBODY)


def converged(world: World) -> bool:
    """Return whether the leader's running members agree on log, commit index, state and configuration.

    Without a leader, the membership is undefined and the result is false.
    """
    chief = leader(world)
    if chief == NOBODY:
        return False
    members = world.server(chief).node.configuration.members
    servers = [server for server in world.members() if server.up and server.id in members]
    first = servers[0]
    return all(_agree(first, other) for other in servers[1:]) and all(
        _hold_equal_entries(one, other) for place, one in enumerate(servers) for other in servers[place + 1 :]
    )


def _agree(one: Server, other: Server) -> bool:
    a, b = one.node, other.node
    return (
        a.log.last_index == b.log.last_index
        and a.log.last_term == b.log.last_term
        and a.commit_index == b.commit_index
        and a.last_applied == b.last_applied
        and a.configuration == b.configuration
        and a.machine.values == b.machine.values
    )


def _hold_equal_entries(one: Server, other: Server) -> bool:
    a, b = one.node.log, other.node.log
    first = max(a.base_index, b.base_index) + 1
    last = min(a.last_index, b.last_index)
    return all(
        same_entry(mine, theirs) for mine, theirs in zip(a.entries(first, last), b.entries(first, last), strict=True)
    )
