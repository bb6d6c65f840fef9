"""The questions about a candidate, and about the votes that a server has or has not given."""

from collections.abc import Iterator
from dataclasses import replace

from raft_core.analysis.facts.events import find_event
from raft_core.analysis.stalls.election_failure import ElectionFailure, classify_election
from raft_core.analysis.why.counts import describe_votes
from raft_core.analysis.why.elections import candidacy_at, list_candidates, trace_election
from raft_core.analysis.why.entries import trace_lack
from raft_core.analysis.why.faults import (
    describe_missing_majority,
    find_missing_majority,
    find_obstacles,
    find_unanswered,
)
from raft_core.analysis.why.history import History
from raft_core.analysis.why.model import WhyAnswer
from raft_core.analysis.why.moments import moment_at
from raft_core.analysis.why.texts import Answers, Moments, Questions
from raft_core.analysis.why.votes import explain_candidacy, explain_refusal, explain_vote
from raft_core.event import CandidateIgnored, PreVoteAnswered, VoteGranted, VoteRefused
from raft_core.ids import NOBODY, ServerId, server_name, server_names
from raft_core.node import Node
from raft_core.role import Candidate, PreCandidate


def explain_candidate(history: History, node: Node, role: Candidate | PreCandidate) -> Iterator[WhyAnswer | None]:
    """Yield why a server that asks for votes or pre-votes has not won, and why it asks."""
    yield explain_failure(history, node, role)[1]
    if stood := find_candidacy(history, node):
        yield explain_candidacy(history.until(stood), node.id)


def find_candidacy(history: History, node: Node) -> int:
    """Return the position at which a server that asks for votes or pre-votes began to, or 0."""
    # Asking for votes restarts the election timer.
    stood = node.timer_armed_at_position
    return stood if stood > 0 and candidacy_at(history, node.id, stood) else 0


def explain_failure(
    history: History, node: Node, role: Candidate | PreCandidate
) -> tuple[ElectionFailure, WhyAnswer | None]:
    """Return why a server that asks for votes or pre-votes has not won, and the answer if the run shows the causes."""
    world, armed = history.world(history.position), node.timer_armed_at_position
    refusal = _find_refusal(history, role.refusals[0], node.id, armed) if role.refusals else None
    # Until a voter refuses, the other candidates have cost it no vote.
    rivals = list_candidates(world, node.current_term) if refusal and isinstance(role, Candidate) else []
    failure = classify_election(world, node, rivals, was_refused=refusal is not None)
    if refusal is None or not failure.could_have_won:
        return failure, _explain_missing_votes(history, node, failure)
    if failure.kind == "split_vote":
        says = Answers.split(rivals=server_names(failure.servers), term=node.current_term)
    else:
        says = Answers.was_refused(voter=server_name(role.refusals[0]), reason=refusal.says)
    return failure, WhyAnswer(Questions.not_won(node.name), says, refusal.moments)


def _explain_missing_votes(history: History, node: Node, failure: ElectionFailure) -> WhyAnswer | None:
    """Explain a failure that no single refusal has caused."""
    position, question = history.position, Questions.not_won(node.name)
    asks = moment_at(history, position, Moments.still_asks(node.name), node.id)
    if failure.kind == "no_majority" and (faults := find_missing_majority(history, node.id, position)):
        return WhyAnswer(question, describe_missing_majority(history, node.id, position), [*faults, asks])
    if failure.kind == "log_too_old":
        moments = trace_lack(history, node.id, failure.servers[0], position)
        return WhyAnswer(question, Answers.log_too_old(node.name), moments)
    if not (stood := find_candidacy(history, node)):
        return None
    if failure.kind == "leader_heard":
        says = Answers.leader_still_heard(server_names(failure.servers))
        return WhyAnswer(question, says, [*trace_election(history, node.id, stood)[1], asks])
    moments = find_unanswered(history, node.id, stood, position) or trace_election(history, node.id, stood)[1]
    says = Answers.votes_missing(server=node.name, share=describe_votes(history.world(position), node))
    return WhyAnswer(question, says, [*moments, asks])


def explain_missing_vote(history: History, node: Node, candidate: Node) -> WhyAnswer | None:
    """Explain why a voter has not voted for a candidate of the latest term."""
    term, position = candidate.current_term, history.position
    has_voted = (node.current_term, node.voted_for) == (term, candidate.id)
    if has_voted or term < node.current_term or not candidate.configuration.is_voter(node.id):
        return None
    first, stood = history.find_candidate(candidate.id, term - 1, position)
    if first != candidate.id or history.world(stood).servers[node.id] is None:
        return None
    if refusal := _find_refusal(history, node.id, candidate.id, stood):
        return refusal
    period = history.period_of(term)
    obstacles = find_obstacles(history, candidate.id, node.id, stood, period.elected if period else position)
    if not obstacles or history.find_wipes(node.id, stood):
        return None
    question = Questions.refused(server=node.name, candidate=candidate.name)
    says = Answers.not_asked(candidate=candidate.name, server=node.name)
    return WhyAnswer(question, says, [*obstacles, *candidacy_at(history, candidate.id, stood)])


def explain_last_vote(history: History, node: Node) -> WhyAnswer | None:
    """Explain a server's vote for another in its current term."""
    if node.voted_for in (NOBODY, node.id):
        return None
    for step in history.steps(history.find_term(node.id, node.current_term), history.position):
        if (event := find_event(step, VoteGranted, node.id)) and event.term == node.current_term:
            answer = explain_vote(history.until(step.position), event)
            return answer and replace(answer, about=event)
    return None


def _find_refusal(history: History, voter: ServerId, candidate: ServerId, first: int) -> WhyAnswer | None:
    """Explain the first refusal of a candidate by a voter since a position."""
    for step in history.steps(first, history.position):
        event = (
            find_event(step, VoteRefused, voter)
            or find_event(step, PreVoteAnswered, voter)
            or find_event(step, CandidateIgnored, voter)
        )
        if event and event.candidate == candidate and not getattr(event, "granted", False):
            return replace(explain_refusal(history.until(step.position), event), about=event)
    return None
