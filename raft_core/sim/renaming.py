"""The numbered permutations of the servers' names, which give each student a variation of a puzzle.

A renamed server draws the random numbers of the original, and has its place in the order in which clients try servers.
A renamed run therefore has the same timeouts, delays and redirects.
"""

from typing import Final

from raft_core.ids import MAX_SERVERS, NOBODY, ServerId
from raft_core.sim import chance

MAX_RENAMING: Final = 1_000
UNCHANGED: Final = tuple(range(MAX_SERVERS + 1))


def new_names(renaming: int) -> tuple[ServerId, ...]:
    """Return each server's new number, indexed by its original one. Renaming 0 changes nothing."""
    if not renaming:
        return UNCHANGED
    left = list(UNCHANGED[1:])
    return (NOBODY, *[left.pop(chance.below(len(left), renaming, chance.RENAMING, 0, each)) for each in UNCHANGED[1:]])


def original_names(renaming: int) -> tuple[ServerId, ...]:
    """Return each server's original number, indexed by its new one."""
    names = new_names(renaming)
    return tuple([names.index(server) for server in UNCHANGED])
