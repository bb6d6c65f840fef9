"""The description of an earlier edition."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field

from raft_core.rules import Rules
from raft_core.variant.base import Variant


@dataclass(slots=True, frozen=True)
class Edition:
    """The differences between an edition and the next one.

    `rules` restores the old rules. `variants` has the old definitions of changed variants by name, and `checkers` maps
    each corrected checker to the old one.
    """

    rules: Callable[[Rules], Rules]
    variants: Mapping[str, Variant] = field(default_factory=dict)
    checkers: Mapping[type, type] = field(default_factory=dict)
