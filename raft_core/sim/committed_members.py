"""The members of the committed configurations, which crashes, wipes and snapshots can make every server forget."""

from dataclasses import dataclass

from raft_core.ids import ServerId
from raft_core.node import Node


@dataclass(slots=True, frozen=True)
class CommittedMembers:
    """The `current` members as of a committed `entry` (term, index), and the `former` ones. No server reads this."""

    entry: tuple[int, int] = (0, -1)
    current: tuple[ServerId, ...] = ()
    former: frozenset[ServerId] = frozenset()

    def updated_from(self, node: Node) -> "CommittedMembers":
        """Return the members after any later configurations that a server knows to be committed."""
        known = self
        for appended_at, configuration in node.configurations:
            index, members = max(appended_at, node.log.base_index), configuration.members
            # The term comes first, because a forced new cluster can commit an index again.
            if members and index <= node.commit_index and (entry := (node.log.term_at(index), index)) > known.entry:
                known = CommittedMembers(entry, members, known.former.union(known.current).difference(members))
        return known
