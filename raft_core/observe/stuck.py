"""Diagnosis of why an imported run is making no progress when its log ends, with references to the paper.

The explanations state only what follows from the log, and point out where it lacks a vote or an entry.
"""

from collections.abc import Callable, Iterable

from raft_core.ids import ServerId
from raft_core.node import Node
from raft_core.observe.observed import Observed
from raft_core.quorum import majority


def why_stuck(run: Observed) -> list[str]:
    """Explain why no leader is elected or an entry is uncommitted at the end of a run. The list may be empty."""
    has_changed = any(set(server.node.configuration.voters) != set(run.voters) for server in run.end.members())
    if run.voters_change or has_changed or not any(line.role for line in run.lines):
        return []  # the quorum or the leader is unknown
    end = _End(run)
    if not end.known_term or len(end.stopped) == len(end.nodes):
        return []
    leader = max(end.with_role("leader"), key=lambda node: node.current_term, default=None)
    said = []
    if leader is None or leader.current_term < end.term:
        said.append(_election(end, leader))
    if leader is not None:
        said.append(_commit(end, leader))
    return [sentence for sentence in said if sentence]


class _End:
    """The final state of the voters, and which of them report their logs and commit indices."""

    def __init__(self, run: Observed) -> None:
        self.lines = run.lines
        self.numbers = run.servers
        self.names = {number: name for name, number in run.servers.items()}
        servers = [run.end.server(number) for number in sorted(run.voters)]
        self.nodes: list[Node] = [server.node for server in servers]
        self.stopped = {server.id for server in servers if not server.up}
        self.needed = majority(len(servers))
        self.term = max(node.current_term for node in self.nodes)
        knowledge = run.knowledge
        self.known_term = {number for name, number in run.servers.items() if "term" not in knowledge.unknown[name]}
        self.logging_servers = sorted([run.servers[name] for name in knowledge.logging_servers])
        self.has_votes = "vote" in knowledge.reported
        self.is_partial = run.is_partial
        self.reporting_log = {run.servers[line.node] for line in run.lines if line.log is not None or line.snapshot}
        self.reporting_commit = {run.servers[line.node] for line in run.lines if line.commit is not None}
        # Unless the log lists the members, the cluster may have more servers than appear in it.
        self.at_least = "" if run.knows_voters else "at least "

    def with_role(self, role: str) -> list[Node]:
        """Return the running servers that have `role`."""
        return [node for node in self.nodes if node.role_name == role and node.id not in self.stopped]

    def named(self, servers: Iterable[ServerId]) -> str:
        """Format a list of servers with the log's own names."""
        names = [self.names[server] for server in servers]
        return names[0] if len(names) == 1 else f"{', '.join(names[:-1])} and {names[-1]}"

    def grouped(self, nodes: Iterable[Node], state: Callable[[Node], str]) -> str:
        """Describe each server with `state`, grouping the servers that have the same description."""
        groups: dict[str, list[ServerId]] = {}
        for node in nodes:
            groups.setdefault(state(node), []).append(node.id)
        return "; ".join(f"{self.named(servers)} {says}" for says, servers in groups.items())

    def holders(self, leader: Node, index: int) -> list[ServerId]:
        """Return the servers that are known to have the leader's entry at `index`."""
        term = leader.log.term_at(index)
        return [node.id for node in self.nodes if node.log.base_index >= index or node.log.term_at(index) == term]


def _election(end: _End, leader: Node | None) -> str:
    """Explain why the newest term has no leader."""
    candidates = [node for node in end.with_role("candidate") if node.current_term == end.term]
    candidates = [node for node in candidates if node.id in end.known_term]
    if len(end.logging_servers) == 1 and end.at_least and len(end.nodes) == 1:
        return _alone(end, candidates, leader)
    if candidates and not end.has_votes and end.is_partial:
        who = end.named(node.id for node in candidates) + (" are candidates" if candidates[1:] else " is a candidate")
        return f"{who} in term {end.term}. The log shows no votes, so it cannot tell why nobody has won."
    if not candidates:
        # In a partial log, the leader may be a server whose lines are missing.
        if leader is not None or (end.is_partial and (end.at_least or len(end.known_term) < len(end.nodes))):
            return ""
        if asking := end.with_role("pre_candidate"):
            return (
                f"No majority has granted the pre-vote of {end.named(node.id for node in asking)} (dissertation 9.6)."
            )
        nobody = f"Term {end.term} has no leader, and nobody" if end.term else "Nobody"
        rule = "A server starts one when it times out without hearing from a leader (5.2)"
        return f"{nobody} starts an election. {rule}."
    votes = {node.id: _votes_for(end, node) for node in candidates}
    elected = next((node for node in candidates if len(votes[node.id]) >= end.needed and not end.at_least), None)
    if elected is not None:
        voters = f"{end.named(votes[elected.id])} voted for {end.names[elected.id]} in term {end.term}"
        return f"{voters}. That is a majority, but {end.names[elected.id]} has not reported that it leads (5.2)."
    if len(candidates) > 1:
        shares = ", ".join(f"{end.names[node.id]} has {len(votes[node.id])}" for node in candidates)
        needs = f"a leader needs {end.at_least}{end.needed} (5.2)"
        return (
            f"The votes of term {end.term} are split: {shares}, and {needs}. Random election timeouts make that rare."
        )
    (candidate,) = candidates
    have = votes[candidate.id]
    others = [node for node in end.nodes if node.id not in have]
    why = end.grouped(others, lambda node: _no_vote(end, node, candidate))
    running = f"{end.names[candidate.id]} is a candidate in term {end.term}"
    votes_had = "1 vote" if len(have) == 1 else f"{len(have)} votes"
    return f"{running}. It has {votes_had} and needs {end.at_least}{end.needed} (5.2){': ' if why else ''}{why}."


def _alone(end: _End, candidates: list[Node], leader: Node | None) -> str:
    """Explain what the lines of a single server cannot show."""
    only = f"The log shows only one server, {end.named(end.logging_servers)}"
    if not candidates:
        return "" if leader is not None else f"{only}, so it cannot tell whether the cluster has a leader."
    advice = "add the logs of the other servers, or name all of them with --members"
    return f"{only}, which waits for votes in term {end.term}. The size of the cluster is not known: {advice}."


def _votes_for(end: _End, candidate: Node) -> list[ServerId]:
    """Return the servers that voted for a candidate, as reported by them or by the candidate."""
    said = {node.id for node in end.nodes if node.current_term == end.term and node.voted_for == candidate.id}
    return sorted((said | {candidate.id, *candidate.votes}) & {node.id for node in end.nodes})


def _no_vote(end: _End, node: Node, candidate: Node) -> str:
    """Explain why a server did not vote for the only candidate, in a phrase that follows its name."""
    own, asked = ((each.log.last_term, each.log.last_index) for each in (node, candidate))
    if node.id in end.stopped:
        return "stopped"
    if node.current_term == end.term and node.voted_for in end.names:
        return f"voted for {end.names[node.voted_for]}"
    if {node.id, candidate.id} <= end.reporting_log and own > asked:
        return f"must refuse, with a newer last entry: term {own[0]}, index {own[1]} (5.4.1)"
    if _refused(end, node, candidate):
        return "refused, as a server does that voted for another one or has a newer last entry (5.2, 5.4.1)"
    if node.current_term < end.term:
        return f"printed nothing in term {end.term}"
    return "told of no vote"


def _refused(end: _End, node: Node, candidate: Node) -> bool:
    """Return whether a server logged that it denied the candidate its vote in the newest term."""
    return any(
        logged.type == "RequestVoteReply"
        and logged.accepted is False
        and end.numbers.get(logged.target) == candidate.id
        and end.term in (logged.term, line.term)
        for line in end.lines
        if end.numbers[line.node] == node.id
        for logged in line.sent
    )


def _commit(end: _End, leader: Node) -> str:
    """Explain why the leader has not committed the entries after its commitIndex."""
    log, term = leader.log, leader.current_term
    waiting = range(max(leader.commit_index, log.base_index) + 1, log.last_index + 1)
    backed = [index for index in waiting if len(end.holders(leader, index)) >= end.needed]
    ready = max((index for index in backed if log.term_at(index) == term), default=0)
    if ready and leader.id in end.reporting_commit:
        return _ready(end, leader, ready)
    own = [index for index in waiting if index > ready and log.term_at(index) == term]
    if own:
        return _replication(end, leader, own[0])
    if backed and not ready:
        entry, holders = _entry(leader, backed[-1]), end.named(end.holders(leader, backed[-1]))
        rule = f"a leader commits by counting only entries from its own term, which is {term} (5.4.2)"
        return f"{entry} is on {holders}, but {rule}. An entry from term {term} on a majority would commit it too."
    return _replication(end, leader, waiting[0]) if waiting and not ready else ""


def _ready(end: _End, leader: Node, index: int) -> str:
    """Report an entry that is on a majority, if the leader logged further lines without committing it."""
    last = max(place for place, line in enumerate(end.lines) if line.log is not None or line.snapshot)
    if not any(end.numbers[line.node] == leader.id for line in end.lines[last + 1 :]):
        return ""
    where = f"{_entry(leader, index)} is on {end.named(end.holders(leader, index))}"
    return f"{where}, a majority, but the commitIndex of {end.names[leader.id]} is still {leader.commit_index} (5.3)."


def _replication(end: _End, leader: Node, index: int) -> str:
    """Explain which servers have yet to replicate an entry."""
    holders = end.holders(leader, index)
    missing = [node for node in end.nodes if node.id not in holders]
    unknown = [node for node in missing if node.id not in end.reporting_log]
    if leader.id not in end.reporting_commit and len(holders) + len(unknown) >= end.needed:
        return ""  # it may have been committed without being logged
    more, states = end.needed - len(holders), end.grouped(missing, lambda node: _lacks(end, node, leader))
    waits = f"{_entry(leader, index)} waits for {end.at_least}{more} of {end.named(node.id for node in missing)}"
    return f"{waits}: it is known to be on {end.named(holders)}, and a majority must have it (5.3). {states}."


def _lacks(end: _End, node: Node, leader: Node) -> str:
    """Explain why a server lacks an entry, in a phrase that follows its name."""
    if node.id in end.stopped:
        return "stopped"
    if node.current_term > leader.current_term:
        return f"went on to term {node.current_term} and must refuse (5.1)"
    if node.id not in end.reporting_log:
        return "told of no entry"
    return f"had {node.log.last_index} entries in the log" if node.log.last_index else "had an empty log"


def _entry(leader: Node, index: int) -> str:
    entry = leader.log.entry(index)
    return f"Index {index} ({entry.words}, term {entry.term})"
