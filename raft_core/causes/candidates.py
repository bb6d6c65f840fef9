"""The questions about a candidate, and about the votes that a server has or has not given."""

from collections.abc import Iterator
from dataclasses import replace

from raft_core.causes.elections import candidacy_at, list_candidates, trace_election
from raft_core.causes.entries import trace_lack
from raft_core.causes.faults import (
    describe_missing_majority,
    find_missing_majority,
    find_obstacles,
    find_unanswered,
)
from raft_core.causes.history import History, find_event
from raft_core.causes.model import Answer
from raft_core.causes.moments import moment_at
from raft_core.causes.texts import Answers, Moments, Questions
from raft_core.causes.votes import explain_candidacy, explain_refusal, explain_vote
from raft_core.diagnosis.reach import count, leaders_of, most_up_to_date
from raft_core.event import CandidateIgnored, PreVoteAnswered, VoteGranted, VoteRefused
from raft_core.ids import NOBODY, ServerId, server_name, server_names
from raft_core.node import Node
from raft_core.role import Candidate, Leader, PreCandidate
from raft_core.sim.server import Server


def explain_candidate(history: History, node: Node, role: Candidate | PreCandidate) -> Iterator[Answer | None]:
    """Yield why a server that asks for votes or pre-votes has not won, and why it asks."""
    yield explain_not_won(history, node, role)
    if stood := find_candidacy(history, node):
        yield explain_candidacy(history.until(stood), node.id)


def find_candidacy(history: History, node: Node) -> int:
    """Return the position at which a server that asks for votes or pre-votes began to, or 0."""
    # Asking for votes restarts the election timer.
    stood = node.timer_armed_at_position
    return stood if stood > 0 and candidacy_at(history, node.id, stood) else 0


def explain_not_won(history: History, node: Node, role: Candidate | PreCandidate) -> Answer | None:
    """Explain why a server that asks for votes or pre-votes has not won."""
    position, question, armed = history.position, Questions.not_won(node.name), node.timer_armed_at_position
    asks = moment_at(history, position, Moments.still_asks(node.name), node.id)
    if faults := find_missing_majority(history, node.id, position):
        return Answer(question, describe_missing_majority(history, node.id, position), [*faults, asks])
    if (stood := find_candidacy(history, node)) and (leader := _find_heard_leader(history, node)):
        says = Answers.leader_still_heard(server_name(leader))
        return Answer(question, says, [*trace_election(history, node.id, stood)[1], asks])
    if newer := _find_newer_log(history, node):
        return Answer(question, Answers.log_too_old(node.name), trace_lack(history, node.id, newer.id, position))
    if role.refusals and (refusal := _find_refusal(history, role.refusals[0], node.id, armed)):
        says = Answers.was_refused(voter=server_name(role.refusals[0]), reason=refusal.says)
        rivals = list_candidates(history.world(position), node.current_term)
        if isinstance(role, Candidate) and len(rivals) > 1:
            says = Answers.split(rivals=server_names(rivals), term=node.current_term)
        return Answer(question, says, refusal.moments)
    if not stood:
        return None
    moments = find_unanswered(history, node.id, stood, position) or trace_election(history, node.id, stood)[1]
    return Answer(question, Answers.votes_missing(node.name), [*moments, asks])


def explain_missing_vote(history: History, node: Node, candidate: Node) -> Answer | None:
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
    return Answer(question, says, [*obstacles, *candidacy_at(history, candidate.id, stood)])


def explain_last_vote(history: History, node: Node) -> Answer | None:
    """Explain a server's vote for another in its current term."""
    if node.voted_for in (NOBODY, node.id):
        return None
    for step in history.steps(history.find_term(node.id, node.current_term), history.position):
        if (event := find_event(step, VoteGranted, node.id)) and event.term == node.current_term:
            answer = explain_vote(history.until(step.position), event)
            return answer and replace(answer, about=event)
    return None


def _find_heard_leader(history: History, candidate: Node) -> ServerId:
    """Return the leader that too many voters have just heard for a server to get their pre-votes or votes."""
    world = history.world(history.position)
    settings, leader = world.settings, next((one.id for one in leaders_of(world)), NOBODY)
    is_protected = isinstance(candidate.role, PreCandidate) or settings.leader_stickiness
    if leader == NOBODY or not is_protected or settings.variant:
        return NOBODY
    # During a transfer of leadership, voters do support another server.
    if isinstance(role := world.server(leader).node.role, Leader) and role.transfer_to != NOBODY:
        return NOBODY

    def hears_leader(one: Server) -> bool:
        silence_us = one.local_us(world.time_us) - one.node.leader_heard_at_us
        return one.id == leader or (one.node.leader_id == leader and silence_us < settings.election_timeout[0])

    willing = [one.id for one in world.members() if one.runs and not hears_leader(one)]
    return NOBODY if count(world, candidate, willing).is_reached else leader


def _find_newer_log(history: History, candidate: Node) -> Node | None:
    """Return the voter with the newest log, if too few voters could accept a candidate's."""
    world = history.world(history.position)
    voters = [one for one in world.members() if candidate.configuration.is_voter(one.id)]
    own = candidate.log.last_term, candidate.log.last_index
    willing = [one.id for one in voters if (one.node.log.last_term, one.node.log.last_index) <= own]
    is_hopeless = len(willing) < len(voters) and not count(world, candidate, willing).is_reached
    return most_up_to_date(voters) if is_hopeless and not world.settings.variant else None


def _find_refusal(history: History, voter: ServerId, candidate: ServerId, first: int) -> Answer | None:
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
