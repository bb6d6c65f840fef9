"""Edition 2, as of release 0.9.0."""

from dataclasses import replace
from typing import Final

from raft_core.check.configuration import Membership
from raft_core.check.node import CommitAndApply
from raft_core.edition.base import Edition, with_condition
from raft_core.event import BecameLeader
from raft_core.explain import without
from raft_core.node import Node
from raft_core.role import REPLICATE
from raft_core.rules import RAFT, Rules
from raft_core.rules.leaders import FollowerRefusal
from raft_core.sim.world import World


class MembershipOfTwo(Membership):
    """The membership checker that reported every leader without a majority, even if no member had changed."""

    __slots__ = ()

    def property_of_majority(self, world: World, event: BecameLeader) -> str:
        return "configuration"


class _CommitAndApply(CommitAndApply):
    """The checker that wrongly reported `own_term_commit` if a leader committed and stepped down in one step."""

    __slots__ = ()

    def term_of_commit(self, node: Node) -> int:
        return node.current_term


def _is_news(node: Node, refused: FollowerRefusal) -> bool:
    """Retry a refused probe even from the same index, so that the retries for a wiped follower multiply."""
    if refused.progress.mode == REPLICATE:
        return not refused.is_contradicted
    return refused.reply.prev_log_index == refused.progress.next_index - 1


# These are created once, because a rule counts as changed by a variant if it is another object than the edition's.
_HEEDS_REFUSAL: Final = with_condition(RAFT.heeds_refusal, "news", _is_news)
_TRUSTS_EVERY_REPLY: Final = without(RAFT.trusts_returned_member, "later_round")


def _rules(rules: Rules) -> Rules:
    return replace(rules, heeds_refusal=_HEEDS_REFUSAL, trusts_returned_member=_TRUSTS_EVERY_REPLY)


EDITION: Final = Edition(_rules, checkers={Membership: MembershipOfTwo, CommitAndApply: _CommitAndApply})
