"""The committed entries that each log is about to lose, or has lost."""

from bisect import bisect_left
from collections.abc import Mapping

from raft_core.analysis.facts.losses import list_unfit_leaders
from raft_core.analysis.status.model import LostEntries
from raft_core.check import Checks
from raft_core.log import COMMAND, Log
from raft_core.node import Node
from raft_core.sim.server import Server
from raft_core.sim.world import World


def judge_entries(
    previous: World, world: World, checks: Checks, known: Mapping[str, LostEntries]
) -> dict[str, LostEntries]:
    """Return the lost entries of the logs that have any. `known` are those of the `previous` world."""
    leaders, found = list_unfit_leaders(world, checks), {}
    for server in world.members():
        node, earlier = server.node, known.get(server.node.name)
        doomed = [span for leader in leaders[:1] for span in _find_doomed(world, checks, node, leader)]
        spans = [*(earlier.overwritten if earlier else ()), *_find_removed(previous, checks, server)]
        overwritten = [] if server.wiped and not node.log.last_index else _leave_out_restored(node, checks, spans)
        lacking = _find_lacking(node, checks) if node in leaders else 0
        if doomed or overwritten or lacking:
            found[node.name] = LostEntries(doomed, overwritten, lacking)
    return found


def _find_doomed(world: World, checks: Checks, node: Node, leader: Node) -> list[tuple[int, int]]:
    # A leader can't overwrite a log that a later leader has written.
    if node.log.last_term > max(checks.leaders):
        return []
    first = _count_shared(node.log, leader.log, node.log.last_index) + 1
    last = _count_committed(world, checks, node.log) if first <= node.log.last_index else 0
    return [(first, last)] if first <= last else []


def _find_lacking(leader: Node, checks: Checks) -> int:
    committed = checks.committed_log
    first = max(_count_shared(leader.log, committed, checks.committed_index), committed.base_index) + 1
    return next((at for at in range(first, checks.committed_index + 1) if committed.entry(at).kind == COMMAND), 0)


def _find_removed(previous: World, checks: Checks, server: Server) -> list[tuple[int, int]]:
    """Return the committed entries that a server has deleted since the previous world. A crash deletes nothing."""
    before = previous.servers[server.id]
    if before is None or before is server or not (before.up and server.up):
        return []
    first = _count_shared(before.node.log, server.node.log, before.node.log.last_index) + 1
    last = _count_committed(previous, checks, before.node.log) if first <= before.node.log.last_index else 0
    return [(first, last)] if first <= last else []


def _leave_out_restored(node: Node, checks: Checks, spans: list[tuple[int, int]]) -> list[tuple[int, int]]:
    """Leave out the entries that a log has received again."""
    if not spans or any(each.property == "state_machine_safety" for each in checks.findings):
        # With two different commits at one index, having one of them does not restore the other.
        return spans
    restored = _count_shared(node.log, checks.committed_log, node.log.last_index)
    return [(max(first, restored + 1), last) for first, last in spans if last > restored]


def _count_committed(world: World, checks: Checks, log: Log) -> int:
    """Return the last index of a log whose entry any server has committed."""
    commits = [(each.node.log, each.node.commit_index) for each in world.members()]
    return max(_count_shared(log, *each) for each in [*commits, (checks.committed_log, checks.committed_index)])


def _count_shared(log: Log, other: Log, last: int) -> int:
    """Return the last index up to `last` at which two logs agree. Entries in a snapshot are taken to agree."""
    base, last = max(log.base_index, other.base_index), min(last, log.last_index, other.last_index)
    if last <= base or log.shares_entry(other, last):
        return last
    return base + bisect_left(range(base + 1, last), True, key=lambda index: not log.shares_entry(other, index))
