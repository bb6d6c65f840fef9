"""The definition of a variant: a deliberate change to one decision of the protocol."""

from collections.abc import Callable
from dataclasses import dataclass

from raft_core.rules import Rules


@dataclass(slots=True, frozen=True)
class Variant:
    """A change to one decision, and a description of its consequences.

    `ids` are the short names listed in the documentation. `citation` is the section that the variant violates, and
    `violates` the properties that must detect it. `smallest_cluster` is the number of servers needed to show the fault.
    `rules` applies the change.
    """

    name: str
    ids: tuple[str, ...]
    title: str
    story: str
    citation: str
    violates: tuple[str, ...]
    smallest_cluster: int
    rules: Callable[[Rules], Rules]


def choice(name: str, title: str, citation: str, violates: str, rules: Callable[[Rules], Rules]) -> Variant:
    """Return a variant for `choices`. It needs no ID and no story, because its lesson explains it."""
    return Variant(name, (), title, "", citation, (violates,), 4, rules)
