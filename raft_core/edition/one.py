"""Edition 1, as of commit 695e81e."""

from dataclasses import replace
from typing import Final

from raft_core.check.configuration import Membership, written
from raft_core.check.liveness import Liveness
from raft_core.configuration import Configuration
from raft_core.edition.base import Edition, with_condition
from raft_core.edition.two import MembershipOfTwo
from raft_core.ids import ServerId
from raft_core.node import Node
from raft_core.rules import RAFT, Rules
from raft_core.settings import Settings
from raft_core.sim.server import Server
from raft_core.variant import VARIANTS
from raft_core.variant.base import Variant


def _may_stand(node: Node, trigger: str) -> bool:
    """Decide by the latest configuration known to be committed, which is outdated after a restart."""
    if node.configuration.is_voter(node.id):
        return True
    return node.configuration_index > node.commit_index and node.committed_configuration.is_voter(node.id)


class _Membership(MembershipOfTwo):
    """The membership checker with the same assumption as `_may_stand`."""

    __slots__ = ()

    def electing(self, node: Node) -> list[Configuration]:
        known = (node.configuration, node.committed_configuration)
        return [
            configuration for _, configuration in written(node, self.shared_history.places) if configuration in known
        ]


class _Liveness(Liveness):
    """The liveness checker that wrongly reported a stall when one disk was slower than the others."""

    __slots__ = ()

    def works(self, server: Server, settings: Settings) -> bool:
        return server.clock_percent == 100


def _waits_for_its_disk(node: Node, peer: ServerId) -> bool:
    """Delay heartbeats like entries under `parallel_disk=off`, so that a slow disk can depose the leader."""
    return False


def _rules(rules: Rules) -> Rules:
    return replace(
        rules,
        may_campaign=with_condition(rules.may_campaign, "voter", _may_stand),
        sends_heartbeat_first=with_condition(rules.sends_heartbeat_first, "term_written", _waits_for_its_disk),
    )


def _truncates_on_entries_only(rules: Rules) -> Rules:
    """Apply `truncates_always`, but leave the log unchanged on a late heartbeat without entries."""
    return replace(VARIANTS["truncates_always"].rules(rules), compares_log=RAFT.compares_log)


_TRUNCATES_ALWAYS: Final[Variant] = replace(VARIANTS["truncates_always"], rules=_truncates_on_entries_only)

EDITION: Final = Edition(
    _rules, {"truncates_always": _TRUNCATES_ALWAYS}, {Membership: _Membership, Liveness: _Liveness}
)
