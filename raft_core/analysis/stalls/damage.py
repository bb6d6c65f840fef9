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
    if not _is_commit_held(world, before):
        # Every cure then elects a leader without that entry, which is not the cure's fault.
        return None
    new = (finding for finding in after.findings[len(before.findings) :] if finding.property != "liveness")
    return next((Cures.breaks(finding.says) for finding in new), None)


def describe_risk(world: World, checks: Checks) -> Phrase | None:
    """Warn of a server that could be elected without a committed entry. One trial may be lucky, and elect another."""
    if any(each.property == "leader_completeness" for each in checks.findings) or not _is_commit_held(world, checks):
        return None
    for server in world.members():
        if not _is_complete(server.node, checks) and find_chance(world, server, recovers=True).can_win:
            return Cures.may_lose(server.node.name)
    return None


def _is_complete(node: Node, checks: Checks) -> bool:
    last = checks.committed_index
    return last <= node.log.base_index or checks.committed_log.shares_entry(node.log, last)


def _is_commit_held(world: World, checks: Checks) -> bool:
    """Return whether any log still has the last committed entry."""
    return any(_is_complete(server.node, checks) for server in world.members())


def _describe_loss(writes: Sequence[Call]) -> Phrase:
    latest = listed([write.command.words for write in writes[-MAX_NAMED_WRITES:]])
    return (Cures.loses_many if len(writes) > MAX_NAMED_WRITES else Cures.loses)(count=len(writes), writes=latest)
