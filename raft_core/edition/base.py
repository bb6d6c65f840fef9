"""The description of an earlier edition."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import TypeVar

from raft_core.explain import Judgement, with_clause
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.variant.base import Variant

B = TypeVar("B")


@dataclass(slots=True, frozen=True)
class Edition:
    """The differences between an edition and the next one.

    `rules` restores the old rules. `variants` has the old definitions of changed variants by name, and `checkers` maps
    each corrected checker to the old one.
    """

    rules: Callable[[Rules], Rules]
    variants: Mapping[str, Variant] = field(default_factory=dict)
    checkers: Mapping[type, type] = field(default_factory=dict)


def with_condition(rule: Judgement[Node, B], name: str, condition: Callable[[Node, B], bool]) -> Judgement[Node, B]:
    """Return the rule with the condition of one clause replaced."""
    now = next(clause for clause in rule.clauses if clause.name == name)
    return with_clause(rule, now.deciding_by(condition))
