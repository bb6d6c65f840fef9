"""Editions: the behaviour of earlier engine versions, so that saved runs replay exactly.

The newest edition is the code itself. An earlier one lists the rules, variants and checkers that have been corrected
since. A saved document records its edition; the default is 1.

Read `base` first, which defines an edition, and then `two`.
"""

from collections.abc import Mapping
from functools import partial
from types import MappingProxyType
from typing import Final

from raft_core.check import Checks
from raft_core.edition import one, two
from raft_core.edition.base import Edition
from raft_core.rules import RAFT, Rules
from raft_core.sim.players import Players
from raft_core.sim.scenario import EDITION, Scenario
from raft_core.sim.setup import initial_world
from raft_core.sim.world import RulesFor, World
from raft_core.variant import Variant, rules_for

__all__ = ["EARLIER", "EDITION", "FIRST", "Edition", "checks_of", "first_world", "rules_in", "rules_of"]

FIRST: Final = 1
"""The edition of every document that does not name one."""

EARLIER: Final[Mapping[int, Edition]] = MappingProxyType({1: one.EDITION, 2: two.EDITION})
"""The earlier editions by number, each described by its differences from the next."""


def first_world(scenario: Scenario, players: Players | None = None) -> World:
    """Return the world at position 0 under the scenario's edition. Raises ValueError for an unknown variant."""
    return initial_world(scenario, rules_in(scenario.edition), players)


def checks_of(world: World, edition: int) -> Checks:
    """Return an edition's checkers for a history that starts at `world`."""
    replaced: dict[type, type] = {}
    for earlier in _back_to(edition):
        replaced.update(earlier.checkers)
    return Checks(world, replaced)


def rules_in(edition: int, variant: Variant | None = None) -> RulesFor:
    """Return a function that maps variant names to the rules of an edition."""
    return partial(rules_of, edition=edition, variant=variant)


def rules_of(names: tuple[str, ...], edition: int = EDITION, variant: Variant | None = None) -> Rules:
    """Return an edition's rules after applying the named variants in order, and then `variant`.

    Raises ValueError for an unknown name.
    """
    rules = RAFT
    variants: dict[str, Variant] = {}
    for earlier in _back_to(edition):
        rules = earlier.rules(rules)
        variants.update(earlier.variants)
    rules = rules_for(names, rules, variants)
    return rules if variant is None else variant.rules(rules)


def _back_to(edition: int) -> list[Edition]:
    """Return the earlier editions from newest back to `edition`. Raises ValueError if it does not exist."""
    if not FIRST <= edition <= EDITION:
        raise ValueError(f"there is no edition {edition}; editions are {FIRST} to {EDITION}")
    return [EARLIER[number] for number in range(EDITION - 1, edition - 1, -1)]
