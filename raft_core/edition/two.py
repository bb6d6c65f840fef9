"""Edition 2, as of commit 736d5e8."""

from typing import Final

from raft_core.check.node import CommitAndApply
from raft_core.edition.base import Edition
from raft_core.node import Node
from raft_core.rules import Rules


class _CommitAndApply(CommitAndApply):
    """The checker that wrongly reported `own_term_commit` when a leader committed and was deposed in one step."""

    __slots__ = ()

    def term_led(self, leader: Node) -> int:
        return leader.current_term


def _rules(rules: Rules) -> Rules:
    return rules


EDITION: Final = Edition(_rules, checkers={CommitAndApply: _CommitAndApply})
