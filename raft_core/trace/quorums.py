"""Serialization of what a server needs to win an election or to commit, according to the rules of its run.

Browsers display these fields instead of applying Raft's rules themselves, so they also describe variants correctly.
"""

from raft_core.ids import SERVER_NAMES
from raft_core.node import Node
from raft_core.quorum import Tally
from raft_core.role import Leader
from raft_core.rules import Rules
from raft_core.trace.parts import Document


def quorums_document(node: Node, rules: Rules) -> list[Document]:
    """Serialize the groups that must each agree: one, or the old and then the new voters during joint consensus."""
    return [
        {
            "voters": [SERVER_NAMES[voter] for voter in rules.counted_servers.pick(node, voters)],
            "needed": rules.quorum.pick(node, voters),
        }
        for voters in reversed(rules.majorities.pick(node, node.configuration))
    ]


def own_match_index(node: Node, rules: Rules) -> int:
    """Return the index up to which a leader counts its own log, or 0 for another role."""
    return rules.own_match_index.pick(node, None) if isinstance(node.role, Leader) else 0


def blocked_entries(node: Node, rules: Rules) -> int:
    """Count the entries after a leader's commitIndex that no number of copies can commit (5.4.2)."""
    if not isinstance(node.role, Leader):
        return 0
    index = first = node.commit_index + 1
    # A tally without groups always suffices, so only the other conditions of the rule decide.
    while index <= node.log.last_index and not rules.may_commit.holds(node, Tally(index, [])):
        index += 1
    return index - first
