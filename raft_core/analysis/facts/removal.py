"""The servers that were removed from the cluster, which they may never learn (dissertation 4.2.3)."""

from raft_core.analysis.facts.reach import most_up_to_date
from raft_core.ids import ServerId
from raft_core.sim.world import World


def removed_servers(world: World) -> list[ServerId]:
    """Return the former members that the latest committed configuration leaves out, unless they are being added."""
    known, nodes = world.committed_members, [server.node for server in world.members()]
    # A state that was set up or imported has commits that the world did not see.
    for node in nodes:
        if node.configuration_index or not known.current:
            known = known.updated_from(node)
    if not known.former:
        return []
    newest = most_up_to_date(world.members())
    index, latest = newest.configurations[-1]
    joining = latest.members if (newest.log.term_at(index), index) > known.entry else ()
    return [node.id for node in nodes if node.id in known.former and node.id not in joining]
