"""Numbers of voters as phrases, by the quorums of the run's rules."""

from collections.abc import Collection

from raft_core.analysis.why.history import History
from raft_core.analysis.why.texts import Counts
from raft_core.event import MatchAdvanced
from raft_core.ids import ServerId
from raft_core.node import Node
from raft_core.phrase import Phrase, listed
from raft_core.role import Candidate, Leader, PreCandidate
from raft_core.sim.world import World


def describe_share(world: World, node: Node, servers: Collection[ServerId]) -> str:
    """Say how many of a server's voters are among some servers, such as "2 of 5 voters (3 needed)"."""
    rules, groups = world.rules, world.rules.majorities.pick(node, node.configuration)
    counts = [len(set(servers) & set(rules.counted_servers.pick(node, voters))) for voters in groups]
    shares = zip(_describe_groups(groups, counts), groups, strict=True)
    return listed([Counts.share(count=count, needed=rules.quorum.pick(node, voters)) for count, voters in shares])


def describe_votes(world: World, node: Node) -> str:
    """Say how many votes or pre-votes a candidate has counted."""
    return describe_share(world, node, node.role.votes if isinstance(node.role, (Candidate, PreCandidate)) else ())


def describe_quorum(world: World, node: Node) -> str:
    """Say how many voters a server needs, such as "3 of 5 voters"."""
    groups = world.rules.majorities.pick(node, node.configuration)
    return listed(_describe_groups(groups, [world.rules.quorum.pick(node, voters) for voters in groups]))


def list_known_copies(history: History, leader: ServerId, index: int) -> list[ServerId]:
    """Return the servers that a leader counts for an index in the last step, even if it stops tracking them there."""
    world, node = history.world(history.position), history.node(leader, history.position)
    own = [leader] if world.rules.own_match_index.pick(node, None) >= index else []
    roles = (each.role for each in (history.node(leader, max(0, history.position - 1)), node))
    matches = {
        server: each.match_index for role in roles if isinstance(role, Leader) for server, each in role.progress.items()
    }
    for event in history.step(history.position).events if history.position else ():
        if isinstance(event, MatchAdvanced) and event.server == leader:
            matches[event.follower] = event.match_index
    return sorted({*own, *(server for server, match in matches.items() if match >= index)})


def _describe_groups(groups: tuple[tuple[ServerId, ...], ...], counts: list[int]) -> list[Phrase]:
    texts = (Counts.new_voters, Counts.old_voters) if len(groups) > 1 else (Counts.voters,)
    return [text(count=count, total=len(voters)) for text, count, voters in zip(texts, counts, groups, strict=False)]
