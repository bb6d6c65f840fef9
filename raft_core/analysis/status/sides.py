"""Which sides of a partition have a majority, and whom a server without one can't reach."""

from collections.abc import Collection

from raft_core.analysis.facts.reach import count, counted_voters, find_informed, leaders_of
from raft_core.analysis.status.connections import Connectivity
from raft_core.analysis.status.model import Availability, Side, SideCount, names_of
from raft_core.ids import ServerId, server_number
from raft_core.node import Node
from raft_core.quorum import majority
from raft_core.role import FOLLOWER, LEADER
from raft_core.sim.client_sides import list_placed
from raft_core.sim.world import World


def judge_sides(world: World, links: Connectivity, removed: Collection[ServerId]) -> list[Side]:
    """Return the sides of the network, or none if it has only one."""
    if len(links.sides) < 2:
        return []
    # A removed server is never told, so its old configuration is no disagreement.
    members = [each for each in world.members() if each.id not in removed or each.node.role.kind == LEADER]
    views = {each.id: _voters_of(each.node) for each in members if each.up and each.node.configuration.voters}
    has_rivals, sides = len(set(views.values())) > 1, []
    for side in links.sides:
        is_mixed = has_rivals and len({views[server] for server in side if server in views}) != 1
        if is_mixed or not any(each.id in side for each in members):
            sides.append(Side(names_of(side), None))
        else:
            sides.append(_judge_side(world, links, side, _find_counter(world, side, removed), has_rivals=has_rivals))
    return sides


def list_unreached(world: World, links: Connectivity, removed: Collection[ServerId]) -> dict[str, list[str]]:
    """Return the voters that are up and cut off from each leader or candidate, if that leaves it without a quorum."""
    found, is_cut = {}, world.network.is_cut
    for server in world.members():
        node, role = server.node, server.node.role.kind
        is_asking = role == LEADER or (role != FOLLOWER and node.id not in removed)
        if is_asking and not count(world, node, {node.id, *links.reach(node.id)}).is_reached:
            voters = [each for each in counted_voters(world, node) if (one := world.servers[each]) and one.up]
            if unreached := [each for each in voters if is_cut(node.id, each) or is_cut(each, node.id)]:
                found[node.name] = names_of(unreached)
    return found


def list_cut_off_clients(world: World, availability: Availability | None) -> list[str]:
    """Return the clients that can't reach the leader, if that has a quorum."""
    if availability is None or not availability.has_quorum:
        return []
    return [each.name for each in list_placed(world) if server_number(availability.informed) in each.unreached]


def _voters_of(node: Node) -> tuple[frozenset[ServerId], ...]:
    return tuple(map(frozenset, node.configuration.majorities))


def _find_counter(world: World, side: list[ServerId], removed: Collection[ServerId]) -> Node:
    """Return the server whose voters count on a side. A side of new servers has those of the whole cluster."""
    leader = next((each.node for each in leaders_of(world) if each.id in side), None)
    node, everyone = leader or find_informed(world, side, removed), [each.id for each in world.members()]
    return node if node.configuration.voters or side == everyone else _find_counter(world, everyone, removed)


def _judge_side(world: World, links: Connectivity, side: list[ServerId], node: Node, *, has_rivals: bool) -> Side:
    working = [server for server in side if server in links.reach(server)]
    tally = count(world, node, working)
    # Servers don't forward messages, so a side with cuts inside may have enough voters and nobody who reaches them.
    if tally.is_reached and not any(count(world, node, links.reach(server)).is_reached for server in working):
        return Side(names_of(side), None)
    rules = world.rules
    groups = [rules.counted_servers.pick(node, each) for each in rules.majorities.pick(node, node.configuration)]
    counts = [SideCount(len(set(working) & set(voters)), len(voters)) for voters in reversed(groups)]
    is_majority = all(each.present >= majority(each.voters) for each in counts)
    informed = node.name if has_rivals else ""
    if tally.is_reached:
        return Side(names_of(side), "majority" if is_majority else "enough", counts, informed)
    return Side(names_of(side), "not_enough" if is_majority else "minority", counts, informed)
