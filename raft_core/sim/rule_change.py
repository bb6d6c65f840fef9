"""The update of a server's derived state after the rules have changed."""

from raft_core.ids import NOBODY
from raft_core.node import configurations_in
from raft_core.protocol.commit import advance_commit
from raft_core.protocol.configurations import adopt, announce_restored
from raft_core.reaction import Reaction
from raft_core.role import NEVER, Leader
from raft_core.sim.world import World


def update_derived_state(world: World) -> None:
    """Compute each server's configuration again, and restart a transfer's timer that the previous rules have ignored.

    The protocol updates both only when something happens to them, so they would outlast the rule that produced them.
    """
    for server in world.members():
        node = world.own(server.id).node
        node.configurations = configurations_in(node.snapshot, node.log)
        if server.up:
            world.react(server.id, _on_rules_changed, server.runs)
        else:
            node.configuration = world.rules.effective_configuration.pick(node, None)


def _on_rules_changed(reaction: Reaction, is_running: bool) -> None:
    node, before = reaction.node, reaction.node.configuration
    adopt(reaction)
    if node.configuration != before:
        announce_restored(reaction)
        if is_running:
            advance_commit(reaction)
    if isinstance(node.role, Leader) and node.role.transfer_to != NOBODY and node.transfer_deadline_us == NEVER:
        reaction.arm_transfer_timer()
