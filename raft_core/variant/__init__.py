"""Variants of Raft, each of which deliberately changes one decision. Their modules are discovered automatically.

A variant replaces an entry of `Rules`, so the protocol code never refers to variants.

Read `base` first, and then `commits_own_tail` as an example.
"""

from collections.abc import Iterator, Mapping
from importlib import import_module
from pkgutil import iter_modules
from types import MappingProxyType
from typing import Final

from raft_core.rules import RAFT, Rules
from raft_core.variant.base import Variant
from raft_core.variant.choices import CHOICES

__all__ = ["VARIANTS", "Variant", "find", "rules_for"]


def _discovered() -> Iterator[Variant]:
    for module in sorted(iter_modules(__path__), key=lambda module: module.name):
        if module.name not in ("base", "choices"):
            variant = import_module(f"{__name__}.{module.name}").VARIANT
            if not isinstance(variant, Variant) or variant.name != module.name:
                raise TypeError(f"{module.name}.py must define VARIANT, a Variant named {module.name}")
            yield variant


VARIANTS: Final[Mapping[str, Variant]] = MappingProxyType({variant.name: variant for variant in _discovered()})
"""All variants, by name."""

_BY_ID: Final[Mapping[str, Variant]] = MappingProxyType(
    {identity.upper(): variant for variant in VARIANTS.values() for identity in variant.ids}
)


def find(name: str) -> Variant:
    """Look up a variant by name or ID, ignoring case. Raises ValueError for an unknown one."""
    variant = VARIANTS.get(name.lower()) or CHOICES.get(name.lower()) or _BY_ID.get(name.upper())
    if variant is None:
        raise ValueError(f"{name!r} is not a variant; variants are {', '.join(VARIANTS)}, or an id like E-06")
    return variant


def rules_for(names: tuple[str, ...], rules: Rules = RAFT, replaced: Mapping[str, Variant] = VARIANTS) -> Rules:
    """Return the rules with the named variants applied in order. Raises ValueError for an unknown name.

    `replaced` has an earlier edition's versions of the variants that have changed since.
    """
    for name in names:
        variant = find(name)
        rules = replaced.get(variant.name, variant).rules(rules)
    return rules
