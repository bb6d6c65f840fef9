"""Majorities and vote counting."""

from collections.abc import Sequence

from raft_core.ids import ServerId, server_names
from raft_core.phrase import Phrases, listed


def majority(voters: int) -> int:
    """Return the smallest group size for which any two groups of voters overlap (5.2)."""
    return voters // 2 + 1


def agreed_index(match: Sequence[int], voters: tuple[ServerId, ...], needed: int) -> int:
    """Return the highest index that at least `needed` voters have reached. `match` is indexed by server number."""
    reached = [match[voter] for voter in voters]
    reached.sort()
    return reached[-needed] if 0 < needed <= len(reached) else 0


def has_reached(match: list[int], voters: tuple[ServerId, ...], needed: int, index: int) -> bool:
    """Return whether at least `needed` voters have reached an index. This is faster than `agreed_index`."""
    for voter in voters:
        if match[voter] >= index:
            needed -= 1
            if needed == 0:
                return True
    return False


def _held_against(count: int, needed: int) -> str:
    return (
        Phrases.count_of_needed(count=count, needed=needed)
        if count <= needed
        else Phrases.more_than_needed(count=count, needed=needed)
    )


class Tally:
    """A count of supporters against the number needed, for one voter group or for both during joint consensus.

    `subject` is the index to commit or the term to win.
    """

    __slots__ = ("counts", "groups", "in_favour", "needed", "subject")

    def __init__(self, subject: int, in_favour: list[ServerId]) -> None:
        self.subject = subject
        self.in_favour = in_favour
        self.counts: list[int] = []
        self.needed: list[int] = []
        self.groups: list[tuple[ServerId, ...]] = []

    def add_group(self, voters: tuple[ServerId, ...], needed: int) -> None:
        """Count the supporters within a group of voters. A server listed twice counts twice."""
        self.counts.append(len([server for server in self.in_favour if server in voters]))
        self.needed.append(needed)
        self.groups.append(voters)

    @property
    def is_reached(self) -> bool:
        """Whether every group has enough supporters."""
        for group, count in enumerate(self.counts):
            if count < self.needed[group]:
                return False
        return True

    @property
    def words(self) -> str:
        """The count as a phrase: 2 of the 3 needed."""
        return listed([_held_against(*group) for group in zip(self.counts, self.needed, strict=True)])

    @property
    def supporters(self) -> list[ServerId]:
        """The supporters that are voters."""
        return [server for server in self.in_favour if any(server in group for group in self.groups)]

    @property
    def who(self) -> str:
        """The names of the supporters that are voters."""
        return server_names(self.supporters)
