"""Editions: how earlier versions of the engine decided, so that saved runs replay exactly as they were recorded.

The newest edition is the code itself. An earlier one says what was different in it: a rule, a variant, or a checker
that a correction has replaced since. Documents note their edition; those without a number are of edition 1.
"""

from collections.abc import Mapping
from functools import partial
from types import MappingProxyType
from typing import Final

from raft_core.check import Checks
from raft_core.edition import one
from raft_core.edition.base import Edition
from raft_core.rules import RAFT, Rules
from raft_core.sim.players import Players
from raft_core.sim.settings import EDITION, Scenario
from raft_core.sim.setup import initial_world
from raft_core.sim.world import RulesFor, World
from raft_core.variant import Variant, rules_for

__all__ = ["EARLIER", "EDITION", "FIRST", "Edition", "checks_of", "first_world", "rules_in", "rules_of"]

FIRST: Final = 1
"""The edition of every document that does not name one."""

EARLIER: Final[Mapping[int, Edition]] = MappingProxyType({1: one.EDITION})
"""Every edition but the newest, by its number. Each says how it differed from the one after it."""


def first_world(scenario: Scenario, players: Players | None = None) -> World:
    """The world at position 0, under the rules of the scenario's edition. Raises ValueError for an unknown variant."""
    return initial_world(scenario, rules_in(scenario.edition), players)


def checks_of(world: World, edition: int) -> Checks:
    """The checkers of an edition, for a history that begins with a world."""
    replaced: dict[type, type] = {}
    for earlier in _back_to(edition):
        replaced.update(earlier.checkers)
    return Checks(world, replaced)


def rules_in(edition: int, variant: Variant | None = None) -> RulesFor:
    """How a world of an edition finds the rules for the names of variants."""
    return partial(rules_of, edition=edition, variant=variant)


def rules_of(names: tuple[str, ...], edition: int = EDITION, variant: Variant | None = None) -> Rules:
    """The rules of an edition with the named variants applied, in order. Raises ValueError for an unknown name."""
    rules = RAFT
    variants: dict[str, Variant] = {}
    for earlier in _back_to(edition):
        rules = earlier.rules(rules)
        variants.update(earlier.variants)
    rules = rules_for(names, rules, variants)
    return rules if variant is None else variant.rules(rules)


def _back_to(edition: int) -> list[Edition]:
    """The differences that lead from the newest edition back to an earlier one. Raises ValueError for no edition."""
    if not FIRST <= edition <= EDITION:
        raise ValueError(f"there is no edition {edition}; editions are {FIRST} to {EDITION}")
    return [EARLIER[number] for number in range(EDITION - 1, edition - 1, -1)]
