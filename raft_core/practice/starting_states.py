"""Reasons why Raft cannot reach a starting state: its logs, terms, votes and commit indices.

Each reason is a proof. A state without one is not necessarily reachable: `given_logs` searches for a run.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from raft_core.ids import NOBODY, ServerId, server_name
from raft_core.phrase import Phrase, Text, Texts
from raft_core.practice.histories import Terms, common_length, log_end
from raft_core.practice.impossibilities import Place, Proof, Rule, find_proofs
from raft_core.quorum import majority
from raft_core.sim.scenario import ServerStart
from raft_core.sim.starting_leaders import StartingLeaderTexts, find_conflict


class StartTexts(Texts):
    """The reasons why a starting state is unreachable."""

    term_behind_log = Text(
        "{server} is in term {term}, but has an entry from term {last_term}. A server adopts every higher term that it "
        "sees (§5.1)."
    )
    commit_beyond_log = Text(
        "{server}'s commitIndex is {commit}, but its log ends at index {index}. A server commits only entries that it "
        "has (Figure 2)."
    )
    vote_in_term_zero = Text("{server} has voted in term 0. A candidate increments its term first (§5.2).")
    vote_for_earlier = Text(
        "{server} voted for {candidate} in term {term}, but {candidate} is only in term {earlier}. A candidate asks "
        "for votes in its own term, and terms never decrease (§5.1, §5.2)."
    )
    candidate_voted_otherwise = Text(
        "{server} voted for {candidate} in term {term}, but {candidate} voted for {other}. A candidate votes for "
        "itself (§5.2)."
    )
    too_few_in_term = Text(
        "There are entries from term {term}, so that term had a leader. Winning takes {needed} votes, and only {count} "
        "of the servers reached that term (§5.2)."
    )
    votes_are_split = Text(
        "There are entries from term {term}, so that term had a leader. But with these votes nobody could have gotten "
        "{needed}, because each server votes once per term (§5.2)."
    )
    commit_on_minority = Text(
        "{server} has committed entry {index}, but only {count} of the {size} logs have it. A committed entry is on a "
        "majority and stays there (§5.3)."
    )
    commit_not_safe = Text(
        "{server} has committed entry {index}, but a leader without that entry could still be elected. Raft commits "
        "an entry only when that is impossible (Leader Completeness, §5.4.2)."
    )


@dataclass(slots=True, frozen=True)
class Contradiction:
    """The sentences of a reason, and the entries and the fields of servers that it is about.

    `is_malformed` means that Raft script cannot describe the state either. `breaks_logs` means that the logs disagree
    on what a leader wrote, or that their terms decrease.
    """

    sentences: tuple[str, ...]
    entries: frozenset[Place] = frozenset()
    fields: frozenset[tuple[ServerId, str]] = frozenset()
    is_malformed: bool = False
    breaks_logs: bool = False


def find_contradictions(starts: Sequence[ServerStart], size: int = 0) -> list[Contradiction]:
    """Return why the states of S1, S2 and so on are unreachable: a reason for each faulty server, or else the simplest.

    The servers have no snapshots. If the cluster's `size` is larger, its other servers may be in any state.
    """
    cluster = with_empty_servers(starts, size)
    proofs = find_proofs(tuple(start.log for start in cluster))
    if found := [*_malformed_servers(starts), *_impossible_logs(proofs)]:
        return found
    # The other arguments need logs that agree.
    found = [Contradiction(proof.sentences, proof.entries) for proof in proofs]
    found += [*_impossible_votes(cluster), *_terms_without_leader(cluster), *_impossible_commits(starts, len(cluster))]
    return found[:1]


def with_empty_servers(starts: Sequence[ServerStart], size: int) -> tuple[ServerStart, ...]:
    """Fill a cluster up to `size` with servers that have empty logs and are in the highest term."""
    term = max(start.term for start in starts)
    return (*starts, *(ServerStart(server, term) for server in range(len(starts) + 1, size + 1)))


def find_false_leaders(starts: Sequence[ServerStart], size: int = 0) -> dict[ServerId, Phrase]:
    """Return the servers that are marked as leaders and cannot be, each with the reason."""
    found = {
        start.server: find_conflict(start, starts) or _why_not_elected(start, starts, max(size, len(starts)))
        for start in starts
        if start.leads
    }
    return {server: says for server, says in found.items() if says}


def infer_led_term(log: Terms, logs: Sequence[Terms]) -> int:
    """Return the term of a leader for which none is given: the highest in any log, or else the next one."""
    newest = max(map(log_end, logs))
    return newest[0] if log and log_end(log) == newest else newest[0] + 1


def _why_not_elected(leader: ServerStart, starts: Sequence[ServerStart], size: int) -> Phrase | None:
    name, term = server_name(leader.server), leader.term
    for other in starts:
        holder, shared = server_name(other.server), common_length(other.log, leader.log)
        if term in other.log[shared:]:
            index = other.log.index(term, shared) + 1
            return StartingLeaderTexts.lacks_own_entry(other=holder, index=index, term=term, server=name)
        if other.term <= term and shared < other.commit <= len(other.log):
            return StartingLeaderTexts.lacks_committed(other=holder, index=shared + 1, server=name, term=term)
    count = size - sum(not _may_have_voted(voter, leader) for voter in starts)
    if count < majority(size):
        return StartingLeaderTexts.too_few_votes(server=name, needed=majority(size), term=term, count=count)
    return None


def _may_have_voted(voter: ServerStart, leader: ServerStart) -> bool:
    """Return whether a server may have voted for a leader. A later term leaves no trace of its vote or its log then."""
    if voter.term != leader.term:
        return voter.term > leader.term
    asked_with = tuple(term for term in leader.log if term < leader.term)
    is_behind = leader.term in voter.log or log_end(voter.log) <= log_end(asked_with)
    return voter.voted_for in (NOBODY, leader.server) and is_behind


def _impossible_logs(proofs: Sequence[Proof]) -> Iterator[Contradiction]:
    """Yield one reason for each log that contradicts itself or an earlier log that is not at fault."""
    faulty: set[ServerId] = set()
    for proof in proofs:
        if proof.rule is not Rule.ELECTION_RESTRICTION and faulty.isdisjoint(server for server, _ in proof.entries):
            faulty.add(proof.main[0])
            is_malformed = proof.rule is Rule.TERMS_INCREASE
            yield Contradiction(proof.sentences, proof.entries, is_malformed=is_malformed, breaks_logs=True)


def _malformed_servers(starts: Sequence[ServerStart]) -> Iterator[Contradiction]:
    for start in starts:
        name, last_term = server_name(start.server), max(start.log, default=0)
        if start.term < last_term:
            says = StartTexts.term_behind_log(server=name, term=start.term, last_term=last_term)
            yield Contradiction((says,), fields=frozenset({(start.server, "term")}), is_malformed=True)
        if start.commit > len(start.log):
            says = StartTexts.commit_beyond_log(server=name, commit=start.commit, index=len(start.log))
            yield Contradiction((says,), fields=frozenset({(start.server, "commit")}), is_malformed=True)


def _impossible_votes(starts: Sequence[ServerStart]) -> Iterator[Contradiction]:
    for voter in starts:
        if voter.voted_for == NOBODY:
            continue
        candidate = starts[voter.voted_for - 1]
        server, name = server_name(voter.server), server_name(candidate.server)
        if voter.term == 0:
            says = StartTexts.vote_in_term_zero(server)
        elif candidate.term < voter.term:
            says = StartTexts.vote_for_earlier(server=server, candidate=name, term=voter.term, earlier=candidate.term)
        elif candidate.term == voter.term and candidate.voted_for not in (NOBODY, candidate.server):
            other = server_name(candidate.voted_for)
            says = StartTexts.candidate_voted_otherwise(server=server, candidate=name, term=voter.term, other=other)
        else:
            continue
        yield Contradiction((says,), fields=frozenset({(voter.server, "voted_for")}))


def _terms_without_leader(starts: Sequence[ServerStart]) -> Iterator[Contradiction]:
    """Find the terms with entries that nobody can have won. Books leave votes out, so no vote may be any vote."""
    needed = majority(len(starts))
    for term in sorted({term for start in starts for term in start.log}):
        reached = [start for start in starts if start.term >= term]
        voted = [start for start in reached if start.term == term and start.voted_for != NOBODY]
        votes = [start.voted_for for start in voted]
        if len(reached) < needed:
            says = StartTexts.too_few_in_term(term=term, needed=needed, count=len(reached))
            yield Contradiction((says,), fields=frozenset((each.server, "term") for each in starts if each.term < term))
        elif len(reached) - len(votes) + max(map(votes.count, votes), default=0) < needed:
            says = StartTexts.votes_are_split(term=term, needed=needed)
            yield Contradiction((says,), fields=frozenset((each.server, "voted_for") for each in voted))


def _impossible_commits(starts: Sequence[ServerStart], size: int) -> Iterator[Contradiction]:
    needed, ends = majority(size), [log_end(start.log) for start in starts]
    for start in starts:
        name, index = server_name(start.server), start.commit
        lacking = [other.log for other in starts if common_length(other.log, start.log) < index]
        if size - len(lacking) < needed:
            count = size - len(lacking)
            says = StartTexts.commit_on_minority(server=name, index=index, count=count, size=size)
        elif any(sum(end <= log_end(log) for end in ends) >= needed for log in lacking):
            says = StartTexts.commit_not_safe(server=name, index=index)
        else:
            continue
        yield Contradiction((says,), frozenset({(start.server, index)}), frozenset({(start.server, "commit")}))
