"""Handlers that start a server's timers: at startup, after a crash, and when timers are re-enabled."""

from raft_core.ids import NOBODY
from raft_core.reaction import Reaction
from raft_core.role import LEADER, Leader


def on_start(reaction: Reaction, _: None) -> None:
    """Start the election timer of a new server (5.2)."""
    reaction.arm_election_timer()


def on_restart(reaction: Reaction, _: None) -> None:
    """Start the election timer after a crash (5.2).

    With leader stickiness, the server assumes that it has just heard from a leader, because that leader's lease may
    depend on it (dissertation 6.4.1).
    """
    reaction.arm_election_timer()
    if reaction.options.leader_stickiness:
        reaction.node.leader_heard_at_us = reaction.now_us


def start_timers(reaction: Reaction, _: None) -> None:
    """Start the timers of the server's current role after timers were disabled."""
    if reaction.node.role.kind == LEADER:
        reaction.arm_heartbeat_timer()
        if reaction.options.check_quorum:
            reaction.node.quorum_deadline_us = reaction.now_us + reaction.least_timeout_us
        if isinstance(reaction.node.role, Leader) and reaction.node.role.transfer_to != NOBODY:
            reaction.arm_transfer_timer()
    else:
        reaction.arm_election_timer()
