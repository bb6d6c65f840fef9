"""Tracking of the effective configuration: the latest in the log, committed or not (dissertation 4.1)."""

from raft_core.configuration import Configuration
from raft_core.event import ConfigurationAppended, ConfigurationRestored
from raft_core.log import CONFIGURATION, Entry
from raft_core.reaction import Reaction
from raft_core.role import Leader


def note_entry(reaction: Reaction, index: int, entry: Entry) -> None:
    """Record a newly appended entry if it is a configuration."""
    if entry.kind != CONFIGURATION or not isinstance(entry.data, Configuration):
        return
    node, data = reaction.node, entry.data
    node.configurations = (*node.configurations, (index, data))
    reaction.events.append(
        ConfigurationAppended(node.id, index, list(data.voters), list(data.outgoing_voters), list(data.learners))
    )
    adopt(reaction)


def forget_entries(reaction: Reaction, keep: int) -> None:
    """Return to an earlier configuration if the log lost the latest one (4.1)."""
    node = reaction.node
    if node.configuration_index <= keep:
        return
    node.configurations = reaction.rules.configurations_after_truncation.pick(node, keep)
    adopt(reaction)
    announce_restored(reaction)


def adopt_committed(reaction: Reaction) -> None:
    """Re-evaluate the configuration after a commit, for variants that adopt only committed ones."""
    node = reaction.node
    if reaction.quiet_rules.effective_configuration.pick(node, None) is not node.configuration:
        adopt(reaction)


def announce_restored(reaction: Reaction) -> None:
    """Emit an event for the configuration that was restored."""
    node, data = reaction.node, reaction.node.configuration
    index = node.configuration_index
    reaction.events.append(
        ConfigurationRestored(node.id, index, list(data.voters), list(data.outgoing_voters), list(data.learners))
    )


def adopt(reaction: Reaction) -> None:
    """Adopt the effective configuration, and update a leader's peers accordingly."""
    node = reaction.node
    node.configuration = reaction.rules.effective_configuration.pick(node, None)
    if isinstance(node.role, Leader):
        # Replicate to a new server as soon as it is in the log, whether or not the rules count it.
        members = {*node.configurations[-1][1].members, *node.configuration.members} - {node.id}
        node.role.set_peers(tuple(sorted(members)), max(1, node.log.last_index))
