"""The possible fates of each entry after a partition heals.

An entry is identified by the prefix of a log that ends with it. Its fate is decided only with a proof:

- It survives if it is committed, or if it has guards (see `futures`). That argument assumes that all servers are
  followers. It also covers an acting leader that is a guard, and one whose term is earlier than the entry's, because
  the guards reject its messages and its entries are all old.
- It is lost if it conflicts with an entry that survives.
- It depends on the next election if one possible winner has it and another does not.
"""

from typing import Final

from raft_core.ids import ServerId
from raft_core.practice.futures import find_guards, has_prefix
from raft_core.practice.histories import Terms, common_length, electable
from raft_core.practice.partitions.split import Split, leaders
from raft_core.practice.recorder import Recorder

SURVIVES: Final = "survives"
DEPENDS: Final = "depends"
LOST: Final = "lost"


class Fates:
    """The entries of a cluster at the end of a partition, when no message is in flight."""

    def __init__(self, run: Recorder, split: Split) -> None:
        self.logs = {server: run.log(server) for server in split.servers}
        self.voter_logs = tuple(self.logs[server] for server in range(1, split.size + 1))
        self._leaders = {server: run.node(server).current_term for server in leaders(run)}
        entries = {log[:index] for log in self.logs.values() for index in range(1, len(log) + 1)}
        self.entries = sorted(entries, key=lambda entry: (entry[-1], len(entry)))
        self.committed = max((self.logs[each][: run.node(each).commit_index] for each in self._leaders), key=len)
        self.safe = max([self.committed, *filter(self.guards, self.entries)], key=len)
        # An acting leader comes first, because its future is the most natural one.
        winners = electable(self.voter_logs)
        self._winners = [server for server in [*reversed(self._leaders), *winners] if server in winners]

    def guards(self, entry: Terms) -> list[ServerId]:
        """Return voters that keep every leader from lacking an entry, or an empty list."""
        guards = find_guards(self.voter_logs, entry)
        return guards if all(each in guards or term < entry[-1] for each, term in self._leaders.items()) else []

    def holders(self, entry: Terms) -> tuple[ServerId, ...]:
        """Return the servers that have an entry."""
        return tuple(server for server, log in self.logs.items() if has_prefix(log, entry))

    def winners(self, entry: Terms) -> dict[bool, ServerId]:
        """Return a server that can win the next election with the entry (True), and one that can without it (False)."""
        return {has_prefix(self.logs[server], entry): server for server in reversed(self._winners)}

    def conflict(self, entry: Terms) -> Terms | None:
        """Return the first surviving entry that rules out this one, if there is one."""
        shared = common_length(entry, self.safe)
        return self.safe[: shared + 1] if shared < min(len(entry), len(self.safe)) else None

    def fate(self, entry: Terms) -> str | None:
        """Return the fate of an entry, or None if there is no proof."""
        if has_prefix(self.safe, entry):
            return SURVIVES
        if self.conflict(entry):
            return LOST
        return DEPENDS if len(self.winners(entry)) == 2 else None
