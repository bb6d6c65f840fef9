"""The questions about a candidate, and about the votes that a server has or has not given."""

from collections.abc import Iterator, Mapping
from dataclasses import replace

from raft_core.analysis.facts.events import find_event
from raft_core.analysis.facts.reach import count, counted_voters
from raft_core.analysis.stalls.election_failure import ElectionFailure, classify_election
from raft_core.analysis.why.counts import describe_votes
from raft_core.analysis.why.elections import candidacy_at, list_candidates, trace_election
from raft_core.analysis.why.entries import trace_lack
from raft_core.analysis.why.faults import (
    describe_missing_majority,
    find_missing_majority,
    find_missing_reply,
    find_obstacles,
    find_unanswered,
)
from raft_core.analysis.why.history import History
from raft_core.analysis.why.model import CausalMoment, WhyAnswer
from raft_core.analysis.why.moments import moment_at
from raft_core.analysis.why.texts import Answers, Moments, Questions, join_sentences
from raft_core.analysis.why.votes import explain_candidacy, explain_refusal, explain_vote
from raft_core.event import CandidateIgnored, PreVoteAnswered, VoteGranted, VoteRefused
from raft_core.ids import NOBODY, ServerId, server_name, server_names
from raft_core.node import Node
from raft_core.phrase import Phrase, Value
from raft_core.role import Candidate, PreCandidate
from raft_core.rules.objections import Objections


def explain_candidate(history: History, node: Node, role: Candidate | PreCandidate) -> Iterator[WhyAnswer | None]:
    """Yield why a server that asks for votes or pre-votes has not won, and why it asks."""
    answer, world = explain_failure(history, node, role)[1], history.world(history.position)
    undecided = {*counted_voters(world, node)} - {*role.refusals}
    if answer and isinstance(role, Candidate) and not count(world, node, undecided).is_reached:
        text = Answers.cannot_win_by_hand if world.settings.timers == "manual" else Answers.cannot_win
        answer = replace(answer, says=join_sentences([answer.says, text(server=node.name, term=node.current_term)]))
    yield answer
    if stood := find_candidacy(history, node):
        yield explain_candidacy(history.until(stood), node.id)


def find_candidacy(history: History, node: Node) -> int:
    """Return the position at which a server that asks for votes or pre-votes began to, or 0."""
    # Asking for votes restarts the election timer.
    stood = node.timer_armed_at_position
    return stood if stood > 0 and candidacy_at(history, node.id, stood) else 0


def explain_failure(
    history: History, node: Node, role: Candidate | PreCandidate, *, is_over: bool = False
) -> tuple[ElectionFailure, WhyAnswer | None]:
    """Return why a server that asks for votes or pre-votes has not won, and the answer if the run shows the causes.

    If the election `is_over` for the reader, the answer doesn't describe the voters in the present tense.
    """
    world, armed = history.world(history.position), node.timer_armed_at_position
    found = ((voter, _find_refusal(history, voter, node.id, armed)) for voter in sorted(role.refusals))
    refusals = {voter: refusal for voter, refusal in found if refusal}
    # Until a voter refuses, the other candidates have cost it no vote.
    rivals = list_candidates(world, node.current_term) if refusals and isinstance(role, Candidate) else []
    failure = classify_election(world, node, rivals, was_refused=bool(refusals))
    sentences = list(_describe_refusals(refusals))
    moments = [moment for refusal in refusals.values() for moment in refusal.moments]
    if not refusals or not failure.could_have_won:
        answer = _explain_missing_votes(history, node, failure)
        if answer is None or failure.kind == "leader_heard":
            return failure, answer
        sentences.insert(0, answer.says)
        moments = [*answer.moments, *(moments if failure.kind == "no_majority" else ())]
    else:
        if failure.kind == "split_vote":
            text = Answers.split_by_two if len(failure.servers) == 2 else Answers.split
            sentences.insert(0, text(rivals=server_names(failure.servers), term=node.current_term))
        if silent := _find_silent_voters(history, node, role):
            stopped = [] if is_over else [voter for voter in silent if not world.server(voter).runs]
            sentences.append(Answers.no_reply(server=node.name, voters=server_names(list(silent))))
            sentences += [describe_missing_majority(history, voter, history.position) for voter in stopped]
            moments += [moment for faults in silent.values() for moment in faults]
    return failure, WhyAnswer(Questions.not_won(node.name), join_sentences(sentences), moments)


def _find_silent_voters(
    history: History, node: Node, role: Candidate | PreCandidate
) -> dict[ServerId, list[CausalMoment]]:
    """Return the voters that faults keep from replying, with the faults, if their votes would decide the election."""
    world = history.world(history.position)
    willing = {*counted_voters(world, node)} - {*role.refusals}
    if not count(world, node, willing).is_reached:
        return {}
    silent = {
        one.id: faults
        for one in world.members()
        if one.id in willing - {node.id, *role.votes}
        and (faults := find_missing_reply(history, node.id, one, node.timer_armed_at_position))
    }
    return {} if count(world, node, willing - {*silent}).is_reached else silent


def _describe_refusals(refusals: Mapping[ServerId, WhyAnswer]) -> Iterator[Phrase]:
    """Yield each voter's reason. Those that gave their votes to the same server share a sentence."""
    supporters: dict[tuple[Value, Value], list[ServerId]] = {}
    for voter, refusal in refusals.items():
        values = refusal.says.values
        if refusal.says.key in (Objections.voted.key, Answers.own_vote.key):
            supporters.setdefault((values.get("candidate", values["server"]), values["term"]), []).append(voter)
        else:
            yield Answers.was_refused(voter=server_name(voter), reason=refusal.says)
    for (candidate, term), voters in supporters.items():
        yield Answers.voted_for_other(voters=server_names(voters), candidate=candidate, term=term)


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
