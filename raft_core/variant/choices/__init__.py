"""Small variants for the choices of a lesson in which the learner builds a rule.

Each changes exactly one choice, and combines with the others of its form. Scripts can name them like any variant. They
are not in `VARIANTS`, the catalogue of bugs, where they would repeat its entries with small differences.

Read `log_cases` first.
"""

from collections.abc import Mapping
from types import MappingProxyType
from typing import Final

from raft_core.variant.base import Variant
from raft_core.variant.choices import changes, log_cases, quorums, terms

CHOICES: Final[Mapping[str, Variant]] = MappingProxyType(
    {variant.name: variant for variant in (*quorums.CHOICES, *terms.CHOICES, *log_cases.CHOICES, *changes.CHOICES)}
)
"""These variants by name."""
