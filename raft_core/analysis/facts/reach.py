"""Functions that find which servers can reach each other, and whether they form a quorum under the run's rules.

The headline, the stage, the logs and the explanations all count with these functions.
"""

from collections.abc import Collection, Iterable
from itertools import combinations

from raft_core.ids import ServerId
from raft_core.node import Node
from raft_core.quorum import Tally, majority
from raft_core.role import LEADER
from raft_core.sim.server import Server
from raft_core.sim.world import World


def working_servers(world: World) -> list[ServerId]:
    """Return the servers that run and can write to their disks."""
    return [server.id for server in world.members() if server.runs and not server.disk]


def reach_of(world: World, server: ServerId) -> list[ServerId]:
    """Return the working servers that a server can exchange messages with, including itself."""
    is_cut = world.network.is_cut
    return [other for other in working_servers(world) if not is_cut(server, other) and not is_cut(other, server)]


def list_sides(world: World) -> list[list[ServerId]]:
    """Return the sides of the network, the largest first. A link that works in one direction joins two sides."""
    left, sides, is_cut = [server.id for server in world.members()], [], world.network.is_cut
    while left:
        side = [left.pop(0)]
        for one in side:
            side += [other for other in left if not (is_cut(one, other) and is_cut(other, one))]
            left = [other for other in left if other not in side]
        sides.append(sorted(side))
    return sorted(sides, key=len, reverse=True)


def count(world: World, node: Node, supporters: Iterable[ServerId]) -> Tally:
    """Count some servers against the quorums of a server's configuration."""
    rules, tally = world.rules, Tally(node.current_term, list(supporters))
    for voters in rules.majorities.pick(node, node.configuration):
        tally.add_group(rules.counted_servers.pick(node, voters), rules.quorum.pick(node, voters))
    return tally


def counted_voters(world: World, node: Node) -> tuple[ServerId, ...]:
    """Return the servers that count in a server's quorums. A changed rule may count others than its voters."""
    groups = world.rules.majorities.pick(node, node.configuration)
    return tuple(sorted({voter for voters in groups for voter in world.rules.counted_servers.pick(node, voters)}))


def reaches_quorum(world: World, server: Server) -> bool:
    """Return whether a server works, and can exchange messages with a quorum."""
    return server.runs and not server.disk and count(world, server.node, reach_of(world, server.id)).is_reached


def has_working_quorum(world: World, servers: Iterable[Server]) -> bool:
    """Return whether one of some servers works, and would reach a quorum if no link were cut."""
    working = working_servers(world)
    return any(server.id in working and count(world, server.node, working).is_reached for server in servers)


def has_connected_majority(world: World) -> bool:
    """Return whether some working servers all reach each other, and are a majority by the newest of their logs.

    Raft makes progress with such a group, so it counts a plain majority even if a variant asks for another quorum.
    """
    reach = {server: set(reach_of(world, server)) for server in working_servers(world)}
    for size in range(len(reach), 0, -1):
        for group in combinations(reach, size):
            if all(reach[server].issuperset(group) for server in group):
                groups = most_up_to_date(map(world.server, group)).configuration.majorities
                if all(len(set(group) & set(voters)) >= majority(len(voters)) for voters in groups):
                    return True
    return False


def count_spare_voters(world: World) -> int | None:
    """Return how many more of the leader's voters can stop before it has no majority, or None without a leader.

    Grades depend on this predicate, so it keeps its released meaning: it ignores links, disks and changed rules.
    """
    if not (leaders := leaders_of(world)):
        return None
    running = {server.id for server in world.members() if server.runs}
    groups = leaders[0].node.configuration.majorities
    return min(len(running.intersection(voters)) - majority(len(voters)) for voters in groups)


def most_up_to_date(servers: Iterable[Server]) -> Node:
    """Return the state of the server with the most up-to-date log (5.4.1)."""
    return max((server.node for server in servers), key=lambda node: (node.log.last_term, node.log.last_index))


def find_informed(world: World, servers: Iterable[ServerId], removed: Collection[ServerId]) -> Node:
    """Return the server whose configuration counts: the most up-to-date, preferring members that are up."""

    def rank(server: Server) -> tuple[int, ...]:
        node, voters = server.node, server.node.configuration.voters
        is_member = bool(voters) and node.id not in removed
        return is_member, server.up, node.log.last_term, node.log.last_index, node.id in voters

    return max(map(world.server, servers), key=rank).node


def leaders_of(world: World) -> list[Server]:
    """Return the servers that believe that they lead, the one of the latest term first."""
    leaders = [server for server in world.members() if server.up and server.node.role.kind == LEADER]
    return sorted(leaders, key=lambda server: -server.node.current_term)
