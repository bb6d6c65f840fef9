"""Cluster membership (6, dissertation 4): a configuration is a log entry, and in force as soon as it is in the log."""

from raft_core.configuration import Change, Configuration
from raft_core.event import TermChanged
from raft_core.ids import NOBODY
from raft_core.log import CONFIGURATION, Entry
from raft_core.protocol.commit import advance_commit
from raft_core.protocol.leadership import begin_round
from raft_core.protocol.reasons import Because
from raft_core.protocol.replication import append_as_leader, broadcast
from raft_core.reaction import Reaction
from raft_core.role import Leader
from raft_core.rules.membership import AnsweredRound, Placed


def on_change(reaction: Reaction, change: Change) -> None:
    """Handle a request to change the membership (4.1; 4.3 for an arbitrary set)."""
    if not reaction.rules.may_change_membership.holds(reaction.node, change):
        return
    _append(reaction, reaction.rules.next_configuration.pick(reaction.node, change))
    finish_change(reaction)


def on_force(reaction: Reaction, _: None) -> None:
    """Make the server the only member of its cluster, without asking anyone. This is not part of Raft.

    The entry gets a new term, so that it cannot be mistaken for an entry that the last leader wrote at the same index.
    """
    node = reaction.node
    reaction.events.append(TermChanged(node.id, node.current_term, node.current_term + 1))
    node.current_term += 1
    node.voted_for = node.leader_id = NOBODY
    reaction.step_down(Because.forced)
    append_as_leader(reaction, Entry(node.current_term, CONFIGURATION, Configuration((node.id,))))
    reaction.arm_election_timer()


def finish_change(reaction: Reaction) -> None:
    """Continue a membership change: leave the joint configuration, or step down if removed (4.3, 4.2.2)."""
    node = reaction.node
    if not isinstance(node.role, Leader) or (len(node.configurations) == 1 and not node.configuration.is_joint):
        # No configuration follows the snapshot's, but that one may be joint.
        return
    joint = _last_joint(reaction)
    if joint is not None and reaction.rules.leaves_joint.holds(node, joint):
        _append(reaction, joint.configuration.left())
    placed = Placed(*node.configurations[-1])
    if not placed.configuration.is_voter(node.id) and reaction.rules.leaves_office.holds(node, placed):
        reaction.step_down(Because.not_in_configuration, placed.index)


def _append(reaction: Reaction, configuration: Configuration) -> None:
    append_as_leader(reaction, Entry(reaction.node.current_term, CONFIGURATION, configuration))
    _begin_round_if_returned(reaction)
    broadcast(reaction)
    advance_commit(reaction)


def _begin_round_if_returned(reaction: Reaction) -> None:
    """Start a round if a peer returns in the round of its removal, so that its new replies differ from its old ones."""
    node, role = reaction.node, reaction.node.role
    if not isinstance(role, Leader):
        return
    for peer in role.progress:
        if not reaction.quiet_rules.trusts_returned_member.holds(node, AnsweredRound(peer, role.round)):
            begin_round(reaction, role, role.round + 1)


def _last_joint(reaction: Reaction) -> Placed | None:
    """Return the latest joint configuration, unless its successor is committed."""
    node = reaction.node
    joint = [Placed(*placed) for placed in node.configurations if placed[1].is_joint]
    if not joint or (node.configuration_index > joint[-1].index and node.configuration_index <= node.commit_index):
        return None
    return joint[-1]
