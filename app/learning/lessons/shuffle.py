"""The order in which a question shows its options."""

from __future__ import annotations

from collections.abc import Iterable
from hashlib import sha256


def shuffled(question: str, options: Iterable[str]) -> list[str]:
    """Return the IDs of a question's options in an order that depends only on the IDs.

    It is therefore the same for every student, in every language, and wherever the question appears.
    """
    return sorted(options, key=lambda option: sha256(f"{question} {option}".encode()).digest())
