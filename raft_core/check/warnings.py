"""Warnings about risky states that violate no property. They are computed on request and are not findings.

They correspond to QuorumLogInv and MoreUpToDateCorrectInv in etcd's TLA+ specification. Neither always holds: a wiped
disk breaks the first, and CCF demoted its version of the second, because it only matters if such a server *wins* an
election.
"""

from raft_core.check.commit_backing import latest_configuration
from raft_core.check.finding import Finding
from raft_core.check.shared_history import SharedHistory
from raft_core.check.texts import Found
from raft_core.ids import SERVER_NAMES, ServerId, server_names
from raft_core.log import Log
from raft_core.quorum import majority
from raft_core.sim.world import World


def warnings(world: World, shared_history: SharedHistory) -> list[Finding]:
    """Return the warnings for a world, in O(servers^2) time."""
    return [*_quorums_without_committed(world, shared_history), *_dangerous_logs(world, shared_history)]


def _quorums_without_committed(world: World, shared_history: SharedHistory) -> list[Finding]:
    """Warn if a quorum has no server with all committed entries, so that it could elect a leader without them
    (I-17).
    """
    last = shared_history.committed.last_index
    if not last:
        return []
    holders = [server.id for server in world.members() if _holds(server.node.log, shared_history, last)]
    newest = max(world.members(), key=lambda server: (server.node.commit_index, server.node.current_term))
    found: list[Finding] = []
    for voters in latest_configuration(shared_history, newest.node).majorities:
        without = [voter for voter in voters if voter not in holders]
        if len(without) >= majority(len(voters)):
            says = Found.quorum_without_committed(index=last, servers=server_names(without))
            found.append(_warning(world, "quorum_log", tuple(without), says))
    return found


def _dangerous_logs(world: World, shared_history: SharedHistory) -> list[Finding]:
    """Warn if a log is as up to date as another (5.4.1) but lacks entries committed in that one (I-18)."""
    found: list[Finding] = []
    for one in world.members():
        log = one.node.log
        for other in world.members():
            commit, theirs = other.node.commit_index, other.node.log
            is_as_new = (log.last_term, log.last_index) >= (theirs.last_term, theirs.last_index)
            if one.id != other.id and is_as_new and not _holds(log, shared_history, commit):
                names = SERVER_NAMES[one.id], SERVER_NAMES[other.id]
                says = Found.up_to_date_without_committed(server=names[0], other=names[1], index=commit)
                found.append(_warning(world, "more_up_to_date", (one.id, other.id), says))
    return found


def _holds(log: Log, shared_history: SharedHistory, index: int) -> bool:
    """Return whether a log has the committed entry at `index`, or a snapshot that covers it."""
    return index <= log.base_index or log.term_at(index) == shared_history.committed.term_at(index)


def _warning(world: World, name: str, servers: tuple[ServerId, ...], says: str) -> Finding:
    return Finding(name, world.position, world.time_us, tuple(sorted(servers)), says)
