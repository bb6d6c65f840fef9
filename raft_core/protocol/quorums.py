"""The voter groups that must each reach a majority (5.2, 6)."""

from raft_core.ids import ServerId
from raft_core.quorum import Tally, agreed_index
from raft_core.reaction import Reaction
from raft_core.role import NEVER, Leader

Group = tuple[tuple[ServerId, ...], int]
"""The servers that count, and how many of them are needed."""


def groups(reaction: Reaction) -> list[Group]:
    """Return the voter groups: one, or two during joint consensus."""
    node, rules, quiet = reaction.node, reaction.rules, reaction.quiet_rules
    found: list[Group] = []
    # Only a joint configuration, or one without this server, needs an explanation.
    majorities = rules.majorities if node.configuration.outgoing_voters else quiet.majorities
    for voters in majorities.pick(node, node.configuration):
        counted_servers = quiet.counted_servers if node.id in voters else rules.counted_servers
        found.append((counted_servers.pick(node, voters), rules.quorum.pick(node, voters)))
    return found


def tally(reaction: Reaction, subject: int, in_favour: list[ServerId]) -> Tally:
    """Count the supporters in each group."""
    counted = Tally(subject, in_favour)
    for voters, needed in groups(reaction):
        counted.add_group(voters, needed)
    return counted


def electors(reaction: Reaction) -> list[ServerId]:
    """Return the other voters, without duplicates."""
    node = reaction.node
    asked = {server for voters in reaction.quiet_rules.majorities.pick(node, node.configuration) for server in voters}
    return sorted(asked - {node.id})


def confirmed(reaction: Reaction, leader: Leader) -> tuple[int, int]:
    """Return the latest heartbeat round that a quorum answered, and the time of a quorum's last reply.

    The leader counts as answering itself immediately. The result is (0, NEVER) if no quorum has answered.
    """
    node = reaction.node
    rounds, heard = [0] * 10, [NEVER] * 10
    rounds[node.id], heard[node.id] = leader.round, reaction.now_us
    for peer, progress in leader.progress.items():
        rounds[peer], heard[peer] = progress.acknowledged_round, progress.heard_at_us
    found = groups(reaction)
    return (
        min([agreed_index(rounds, voters, needed) for voters, needed in found]),
        min([agreed_index(heard, voters, needed) for voters, needed in found]),
    )
