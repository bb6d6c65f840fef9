"""The reasons for which leaders are deposed."""

from raft_core.analysis.stalls.texts import Attempts, Stalls
from raft_core.event import SteppedDown
from raft_core.phrase import Phrase
from raft_core.sim.world import World


def explain_step_down(world: World, event: SteppedDown, led_term: int) -> Phrase:
    """Say whose election has just deposed the leader of a term, and why that server stood."""
    leader = world.server(event.server).node
    # A server whose disk has stopped counts up its term, but sends no request.
    nodes = [server.node for server in world.members() if server.id != leader.id and not server.disk]
    candidates = [node for node in nodes if node.voted_for == node.id and node.current_term >= leader.current_term]
    if leader.current_term == led_term or not candidates:
        return Attempts.stepped_down(server=leader.name, reason=event.reason)
    # A candidate that is cut off from everybody can be many terms ahead.
    candidate = min(candidates, key=lambda node: node.current_term)
    if candidate.id not in leader.configuration.members:
        return Stalls.outsider_deposes(candidate.name)
    if world.network.is_cut(leader.id, candidate.id):
        return Stalls.cut_off_deposes(server=candidate.name, leader=leader.name)
    return Stalls.timer_deposes(candidate.name)
