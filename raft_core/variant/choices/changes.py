"""A variant for the choice of when a new leader may change the membership."""

from typing import Final

from raft_core.variant import changes_before_own_commit
from raft_core.variant.base import choice

CHOICES: Final = (
    choice(
        "changes_once_elected",
        "Changes the membership as soon as it leads, which only joint consensus allows",
        "raft-dev 2015",
        "configuration",
        changes_before_own_commit.VARIANT.rules,
    ),
)
