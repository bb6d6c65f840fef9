"""The damage that a cure does."""

from collections.abc import Sequence
from typing import Final

from raft_core.analysis.facts.losses import LossJudge, find_losses, list_acknowledged_writes
from raft_core.analysis.stalls.chances import find_chance
from raft_core.analysis.stalls.texts import Cures
from raft_core.check import Checks
from raft_core.check.history import Call
from raft_core.node import Node
from raft_core.phrase import Phrase, listed
from raft_core.sim.world import World

MAX_NAMED_WRITES: Final = 3


def describe_harm(world: World, before: Checks, after: Checks, leader: Node) -> Phrase | None:
    """Warn of the writes that a trial's last leader lacks, or else of a property that the trial broke.

    `world` and `before` are the state and the checkers from which the trial began.
    """
    judge = LossJudge(world, is_broken=False)
    written = (each for each in list_acknowledged_writes(before) if each.index)
    missing = [write for write in written if not judge.has(leader, write.command, write.index)]
    already = find_losses(world, before) if missing else ()
    if lost := [write for write in missing if write not in already]:
        return _describe_loss(lost)
    new = (finding for finding in after.findings[len(before.findings) :] if finding.property != "liveness")
    return next((Cures.breaks(finding.says) for finding in new), None)


def describe_risk(world: World, checks: Checks) -> Phrase | None:
    """Warn of a server that could be elected without a committed entry. One trial may be lucky, and elect another."""
    last = checks.committed_index
    if any(finding.property == "leader_completeness" for finding in checks.findings):
        return None
    for server in world.members():
        log = server.node.log
        is_complete = last <= log.base_index or checks.committed_log.shares_entry(log, last)
        if not is_complete and find_chance(world, server, recovers=True).can_win:
            return Cures.may_lose(server.node.name)
    return None


def _describe_loss(writes: Sequence[Call]) -> Phrase:
    latest = listed([write.command.words for write in writes[-MAX_NAMED_WRITES:]])
    return (Cures.loses_many if len(writes) > MAX_NAMED_WRITES else Cures.loses)(count=len(writes), writes=latest)
