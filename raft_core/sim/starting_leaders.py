"""Servers that lead when a run starts, as if they had been elected before."""

from collections.abc import Iterable

from raft_core.ids import NOBODY, server_name
from raft_core.phrase import Phrase, Text, Texts
from raft_core.reaction import Reaction
from raft_core.role import Leader, PeerProgress
from raft_core.sim.scenario import ServerStart
from raft_core.sim.starting import start_timers


class StartingLeaderTexts(Texts):
    """The reasons why a server can't start as the leader."""

    down = Text("{server} is down, and a server that crashes stops being the leader (Figure 2).")
    learner = Text("{server} is a learner, and only a voter can be elected (dissertation 4.2.1).")
    term_zero = Text("{server} is in term 0, which has no leader. A candidate increments its term first (§5.2).")
    voted_otherwise = Text("{server} voted for {other} in term {term}. A leader has voted for itself (§5.2).")
    rival = Text("{server} and {other} can't both lead term {term} (Election Safety, §5.2).")
    lacks_own_entry = Text(
        "{other} has entry {index} from term {term}, and {server} doesn't. That term's leader created the entry, and "
        "a leader never deletes one (§5.3)."
    )
    lacks_committed = Text(
        "{other} has committed entry {index}, and {server} doesn't have it. The leader of term {term} has every "
        "entry that was committed until then (Leader Completeness, §5.4)."
    )
    too_few_votes = Text(
        "{server} needs {needed} votes in term {term}, and can have gotten at most {count}. The others are in an "
        "earlier term, voted for another server, or have a more up-to-date log (§5.2, §5.4.1)."
    )


def find_conflict(start: ServerStart, starts: Iterable[ServerStart]) -> Phrase | None:
    """Return why leading contradicts a server's own state or another leader's, or None."""
    name = server_name(start.server)
    if not start.up:
        return StartingLeaderTexts.down(name)
    if start.term == 0:
        return StartingLeaderTexts.term_zero(name)
    if start.voted_for not in (NOBODY, start.server):
        return StartingLeaderTexts.voted_otherwise(server=name, other=server_name(start.voted_for), term=start.term)
    for other in starts:
        if other.leads and other.up and other.term == start.term and other.server != start.server:
            return StartingLeaderTexts.rival(server=name, other=server_name(other.server), term=start.term)
    return None


def on_start_as_leader(reaction: Reaction, _: None) -> None:
    """Lead with the nextIndex and matchIndex of a new leader (Figure 2). Nothing is sent until the next heartbeat."""
    node = reaction.node
    peers = [peer for peer in node.configuration.members if peer != node.id]
    progress = {peer: PeerProgress(node.log.last_index + 1, 0) for peer in peers}
    node.role, node.leader_id = Leader(progress, [], reaction.now_us), node.id
    start_timers(reaction, None)
