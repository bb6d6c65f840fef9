"""The probable cause of a violation in a record: an earlier step in which a server broke a rule of Figure 2.

A record has neither the program's inputs nor its disk, so only the rules that its lines can prove are checked.
"""

from __future__ import annotations

from collections import Counter, deque
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from typing import Final

from app.local_cluster.record_code import StateChange
from app.local_cluster.record_state import RESTATED
from raft_core.check.finding import Finding, named_entries
from raft_core.event import BecameLeader, ElectionStarted, EntriesTruncated, VoteGranted
from raft_core.ids import SERVER_NAMES, ServerId, server_names, server_number
from raft_core.log import Log
from raft_core.node import Node
from raft_core.observe.observation import LoggedMessage, Observation, ObservedLog
from raft_core.observe.observed import Observed, Seen
from raft_core.observe.read import read_log
from raft_core.phrase import Phrase, span
from raft_core.quorum import majority

MAX_MISTAKES: Final = 1_000
OF_ELECTIONS: Final = ("election_safety", "one_vote_per_term", "leader_completeness")
OF_ENTRIES: Final = (
    "leader_completeness",
    "log_matching",
    "state_machine_safety",
    "commit_backing",
    "monotonic_commit",
)

Description = tuple[str, Callable[[Finding], bool], StateChange]
"""The description of a broken rule, a function that returns whether it explains a finding, and the wrong change."""


@dataclass(slots=True, frozen=True)
class BrokenRule:
    """A step in which a server broke a rule, at a time on the cluster's clock."""

    time_us: int
    says: str
    explains: Callable[[Finding], bool]
    change: StateChange

    def __str__(self) -> str:
        return f"The probable cause: at {self.time_us / 1e6:.3f} s, {self.says}"


def read_record(text: str) -> ObservedLog:
    """Parse a part or an excerpt of a record, and keep the cluster's clock. Raises LogError."""
    log = read_log(text, is_one_run=True)
    log.keeps_clock = True
    return log


class CauseFinder:
    """The latest mistakes in the parts of a record that have been replayed, after some that are `known`."""

    def __init__(self, known: Iterable[BrokenRule] = ()) -> None:
        self._mistakes = deque(known, MAX_MISTAKES)
        self._votes: dict[tuple[ServerId, int], tuple[ServerId, int]] = {}
        self._starts: Counter[ServerId] = Counter()
        self._elections: dict[ServerId, int] = {}

    def find_cause(self, finding: Finding) -> BrokenRule | None:
        """Return the latest mistake that explains a finding of the line that was just replayed."""
        earlier = (each for each in reversed(self._mistakes) if each.time_us <= finding.time_us)
        return next((each for each in earlier if each.explains(finding)), None)

    def play(self, observed: Observed) -> Iterator[tuple[Seen, list[BrokenRule]]]:
        """Replay a part, and yield each line with its mistakes. Raises LogError."""
        world, knows_logs = observed.start, "log_matching" in observed.judged
        # A part does not restate the votes that a candidate has counted.
        self._elections.clear()
        for seen in observed.play():
            server, broken = seen.step.cause.server, list[Description]()
            before, after = world.server(server).node, seen.world.server(server).node
            if knows_logs and _has_lost_snapshot(seen.line, before):
                says = f"{after.name} restarted without its snapshot and its log up to index {before.snapshot.index}"
                broken.append((f"{says}, which must be on disk (Figure 2, §7).", _is_about_entries, StateChange.SAVES))
                # A replay cannot undo a snapshot, so from here on its logs are not those of the program.
                knows_logs = False
            if seen.line.note != RESTATED:
                broken += self._check_election(seen, after, knows_logs=knows_logs)
                broken += _check_log(seen, before, after) if knows_logs else ()
            mistakes = [BrokenRule(seen.step.time_us, *each) for each in broken]
            self._mistakes += mistakes
            world = seen.world
            yield seen, mistakes

    def _check_election(self, seen: Seen, node: Node, *, knows_logs: bool) -> Iterator[Description]:
        term, received = node.current_term, {message.type: message for message in seen.line.received}
        # A program need not report its vote, so its reply counts too.
        chosen = {server_number(each.target) for each in seen.line.sent if _is_yes(each, "RequestVoteReply")}
        self._starts[node.id] += seen.line.starts
        for event in () if seen.line.starts or not term else seen.step.events:
            if isinstance(event, VoteGranted):
                chosen.add(event.candidate)
            elif isinstance(event, ElectionStarted):
                chosen.add(node.id)
                self._elections[node.id] = term
            elif isinstance(event, BecameLeader) and "RequestVoteReply" in received:
                votes, needed = sorted({node.id, *event.votes}), majority(len(node.configuration.voters))
                if len(votes) < needed and self._elections.get(node.id) == term:
                    says = f"{node.name} became leader of term {term} with only the votes of {server_names(votes)}."
                    yield (
                        f"{says} A majority is {needed} (§5.2).",
                        _in_term(term, node.id, *OF_ELECTIONS),
                        StateChange.WINS,
                    )
        for candidate in sorted(chosen) if term else ():
            yield from self._check_second_vote(node, candidate)
            if knows_logs and "RequestVote" in received:
                yield from _check_candidate(node, seen.world.server(candidate).node, received["RequestVote"])

    def _check_second_vote(self, voter: Node, candidate: ServerId) -> Iterator[Description]:
        term = voter.current_term
        first, starts = self._votes.setdefault((voter.id, term), (candidate, self._starts[voter.id]))
        if first != candidate:
            says = f"{voter.name} voted for {SERVER_NAMES[candidate]} in term {term}, after it had voted for "
            rule, change = "A server has one vote in a term (§5.2).", StateChange.VOTES
            if starts < self._starts[voter.id]:
                rule = "It restarted in between, and currentTerm and votedFor must survive that (Figure 2)."
                change = StateChange.SAVES
            explains = _in_term(term, None, "election_safety", "one_vote_per_term")
            yield f"{says}{SERVER_NAMES[first]}. {rule}", explains, change


def _check_candidate(voter: Node, candidate: Node, request: LoggedMessage) -> Iterator[Description]:
    """Check a granted vote against the election restriction. A log does not change during a candidacy."""
    own, theirs = ((node.log.last_term, node.log.last_index) for node in (voter, candidate))
    if theirs >= own or (candidate.role_name, candidate.current_term) != ("candidate", voter.current_term):
        return
    says = (
        f"{voter.name} voted for {candidate.name}, whose log was less up to date than its own. {candidate.name}'s log "
        f"ended with {_format_entry(*theirs)}, and {voter.name}'s with {_format_entry(*own)}."
    )
    rule = "A voter must refuse such a candidate (§5.4.1)."
    claimed = request.prev_term or 0, request.prev_index or 0
    if claimed >= own:
        rule = f"The mistake is in {candidate.name}'s request, which named {_format_entry(*claimed)} as its last entry."
    yield f"{says} {rule}", _in_term(voter.current_term, candidate.id, "leader_completeness"), StateChange.VOTES


def _has_lost_snapshot(line: Observation, before: Node) -> bool:
    if not line.starts or line.log is None:
        return False
    last_index = line.log.first - 1 + len(line.log.entries)
    return max(last_index, line.snapshot[0] if line.snapshot else 0) < before.snapshot.index


def _check_log(seen: Seen, before: Node, after: Node) -> Iterator[Description]:
    request = next((message for message in seen.line.received if message.type == "AppendEntries"), None)
    for event in seen.step.events:
        if isinstance(event, EntriesTruncated):
            first, removed = event.first_index, span(event.first_index, event.last_index)
            explains = _names_entry(range(first, event.last_index + 1), log=before.log)
            if seen.line.starts:
                yield (
                    f"{after.name} restarted without {removed} of its log, which must be on disk (Figure 2).",
                    explains,
                    StateChange.SAVES,
                )
            elif request and (first > after.log.last_index or after.log.term_at(first) == before.log.term_at(first)):
                says = f"{after.name} removed {removed} from its log, although no entry from {request.source}"
                yield f"{says} conflicted there. Only a conflict allows that (§5.3).", explains, StateChange.EDITS_LOG
    if request is not None and request.prev_index is not None and request.count is not None:
        yield from _check_request(seen, before, after, request, request.prev_index, request.prev_index + request.count)


def _check_request(
    seen: Seen, before: Node, after: Node, request: LoggedMessage, prev: int, last: int
) -> Iterator[Description]:
    """Check how a follower handled an AppendEntries whose entries come after index `prev` and end at `last`."""
    name, old, new = after.name, before.commit_index, after.commit_index
    if any(_is_yes(message, "AppendEntriesReply") for message in seen.line.sent):
        says = f"{name} accepted an AppendEntries from {request.source}"
        if request.term is not None and request.term < before.current_term:
            says += f" of term {request.term}, although it was in term {before.current_term}. It must refuse (§5.1)."
            yield says, _names_entry(range(prev + 1, last + 1)), StateChange.ACCEPTS
        elif prev > before.log.base_index and request.prev_term not in (None, before.log.term_at(prev)):
            says += f" that follows {_format_entry(request.prev_term or 0, prev)}, although it had no such entry."
            yield (
                f"{says} It must refuse (§5.3).",
                _names_entry(range(old + 1, last + 1), after.id),
                StateChange.ACCEPTS,
            )
    leader = seen.world.server(server_number(request.source)).node
    says = f"{name} raised its commitIndex to {new}, although the AppendEntries from {request.source}"
    if request.commit is not None and new > max(old, request.commit):
        says += f" had leaderCommit {request.commit}. A follower commits no more than its leader (Figure 2)."
        yield says, _names_entry(range(max(old, request.commit) + 1, new + 1), after.id), StateChange.FOLLOWS_COMMIT
    # Committing beyond the request does harm only if the entries there are not the leader's.
    elif new > max(old, last, leader.log.base_index - 1) and leader.log.term_at(new) != after.log.term_at(new):
        says += f" ended at index {last}. A follower commits only up to the request's last entry (Figure 2)."
        yield says, _names_entry(range(max(old, last) + 1, new + 1), after.id), StateChange.FOLLOWS_COMMIT


def _in_term(term: int, leader: ServerId | None, *properties: str) -> Callable[[Finding], bool]:
    """Return a test for the findings of some properties that are about a term, and about its `leader` if given."""
    return lambda finding: (
        finding.property in properties
        and isinstance(finding.says, Phrase)
        and finding.says.values.get("term") == term
        and leader in (None, *finding.servers)
    )


def _names_entry(indices: range, server: ServerId | None = None, log: Log | None = None) -> Callable[[Finding], bool]:
    """Return a test for the findings about one of some indices. They must involve `server`, and the entry of `log`."""
    return lambda finding: (
        finding.property in OF_ENTRIES
        and server in (None, *finding.servers)
        and any(
            index in indices and (log is None or term in (None, log.term_at(index)))
            for index, term in named_entries(finding.says)
        )
    )


def _is_about_entries(finding: Finding) -> bool:
    return bool(named_entries(finding.says))


def _is_yes(message: LoggedMessage, kind: str) -> bool:
    return message.type == kind and message.accepted is True


def _format_entry(term: int, index: int) -> str:
    return f"(term {term}, index {index})"
