"""The questions about a candidacy, a vote, a victory and a leader's end."""

from dataclasses import replace

from raft_core.analysis.facts.events import find_event
from raft_core.analysis.why.counts import describe_quorum, describe_share
from raft_core.analysis.why.departures import describe_departures
from raft_core.analysis.why.elections import (
    candidacy_at,
    find_timeout_range,
    list_candidates,
    trace_election,
    trace_end,
    trace_term,
    trace_variant,
    trace_victory,
)
from raft_core.analysis.why.entries import trace_lack
from raft_core.analysis.why.faults import find_stop
from raft_core.analysis.why.history import History, LeaderPeriod
from raft_core.analysis.why.model import CausalMoment, WhyAnswer
from raft_core.analysis.why.moments import evidence_ends, explain_departure, moment_at, victory_of
from raft_core.analysis.why.texts import Answers, Moments, Questions
from raft_core.descriptions.table import tell
from raft_core.event import BecameLeader, CandidateIgnored, ElectionStarted, PreVoteAnswered, VoteGranted, VoteRefused
from raft_core.ids import ServerId, server_name, server_names
from raft_core.phrase import Phrase
from raft_core.protocol.reasons import Because
from raft_core.rules.objections import Objections
from raft_core.settings import breaks_rule
from raft_core.sim.intervention import Resume
from raft_core.sim.step import BY_TIMER
from raft_core.sim.world import World


def explain_candidacy(history: History, server: ServerId) -> WhyAnswer:
    """Explain why a server has begun to ask for votes or pre-votes in the last step."""
    position = history.position
    question = Questions.stands if find_event(history.step(position), ElectionStarted) else Questions.asks_for_pre_votes
    says, moments = trace_election(history, server, position)
    return WhyAnswer(
        question(server_name(server)),
        says,
        _without_last_why(*moments, *candidacy_at(history, server, position)),
        decided_at=position,
    )


def explain_victory(history: History, period: LeaderPeriod) -> WhyAnswer:
    """Explain why a server, and no other, was elected."""
    moments = _without_last_why(*trace_victory(history, period), victory_of(history, period))
    question = Questions.leads(server_name(period.leader))
    return WhyAnswer(question, _describe_victory(history, period), moments, decided_at=period.elected)


def explain_step_down(history: History, server: ServerId) -> WhyAnswer | None:
    """Explain why a leader has stepped down in the last step. A candidate that does so is routine."""
    position = history.position
    period = history.period_of(history.node(server, position - 1).current_term)
    if period is None or (period.leader, period.ended) != (server, position):
        return None
    moments = trace_end(history, period, position)
    node, says = history.node(server, position), moments[-1].says
    if node.current_term > period.term:
        says = Answers.newer_term(server=node.name, term=node.current_term)
    elif says.values.get("reason") == Because.no_quorum_heard():
        says = Answers.no_quorum_heard(
            server=node.name, quorum=describe_quorum(history.world(position), history.node(server, position - 1))
        )
    elif not node.configuration.is_voter(node.id):
        says = Answers.removed_itself(node.name)
    return WhyAnswer(Questions.stepped_down(node.name), says, _without_last_why(*moments))


def explain_vote(history: History, event: VoteGranted) -> WhyAnswer | None:
    """Explain why a server has given its vote in the last step."""
    position, voter, candidate = history.position, server_name(event.server), server_name(event.candidate)
    if event.server == event.candidate:
        return None
    says = Answers.vote_was_free(server=voter, candidate=candidate, term=event.term)
    if departures := describe_departures(history.run, position):
        says = explain_departure(history, departures[0])[0]
    elif breaks_rule(history.world(position).settings) or history.find_wipes(event.server):
        says = Answers.vote_seemed_free(server=voter, candidate=candidate, term=event.term)
    voted = moment_at(history, position, tell(event) or Answers.unknown(), event.server, event.candidate)
    return WhyAnswer(
        Questions.voted(server=voter, candidate=candidate),
        says,
        [
            *(
                _trace_pause(history, event)
                or trace_term(history, event.candidate, event.term - 1, _find_sending(history))
            ),
            voted,
        ],
        decided_at=position,
    )


def explain_refusal(history: History, event: VoteRefused | PreVoteAnswered | CandidateIgnored) -> WhyAnswer:
    """Explain why a server has refused its vote or pre-vote in the last step."""
    position, voter, candidate = history.position, event.server, event.candidate
    question = Questions.refused(server=server_name(voter), candidate=server_name(candidate))
    objection = getattr(event, "objection", None)
    says = objection if isinstance(objection, Phrase) else Answers.unknown()
    node, sent = history.node(voter, position), _find_sending(history)
    if isinstance(event, CandidateIgnored):
        says, moments = Answers.sticks(), trace_term(history, candidate, event.term - 1, sent)
    elif says.key in (Objections.older_log.key, Objections.shorter_log.key):
        # The voter has compared only its last entry. It never looks for one that the candidate lacks.
        *moments, lack = trace_lack(history, candidate, voter, position, node.log.last_index)
        moments = moments if lack.index else [*moments, lack]
    elif says.key == Objections.voted.key and history.node(candidate, sent).current_term == node.current_term:
        rivals = Moments.rivals(one=server_name(node.voted_for), other=server_name(candidate), term=node.current_term)
        stood = max(sent, history.find_candidate(node.voted_for, node.current_term - 1, position)[1])
        moments = [
            *trace_term(history, node.voted_for, node.current_term - 1, position),
            moment_at(history, stood, rivals, node.voted_for, candidate),
        ]
        if node.voted_for == voter:
            says = Answers.own_vote(server=node.name, term=node.current_term)
    elif says.key == Objections.old_term.key:
        moments = trace_term(history, voter, node.current_term - 1, position)
    elif says.key in (Objections.has_leader.key, Objections.leads.key) and candidacy_at(history, candidate, sent):
        moments = trace_election(history, candidate, sent)[1]
    else:
        moments = trace_variant(history, position) or [evidence_ends(history, position, voter)]
    refused = moment_at(history, position, tell(event) or says, voter, candidate)
    return WhyAnswer(question, says, [*moments, refused], decided_at=position)


def _without_last_why(*moments: CausalMoment) -> list[CausalMoment]:
    """Return some moments, of which the last is the very thing that was asked about."""
    return [*moments[:-1], replace(moments[-1], has_why=False)]


def _trace_pause(history: History, event: VoteGranted) -> list[CausalMoment]:
    """Return the pause of a voter during which the request of the last step had to wait, if there was one."""
    sent, voter = _find_sending(history), event.server
    resumes = [each.position for each in history.records if each.position > sent and each.intervention == Resume(voter)]
    if not resumes or history.world(resumes[-1]).time_us != history.world(history.position).time_us:
        return []
    waited = Moments.request_waited(candidate=server_name(event.candidate), server=server_name(voter))
    pause = find_stop(history, voter, resumes[-1] - 1)
    return [*pause, *candidacy_at(history, event.candidate, sent), moment_at(history, resumes[-1], waited, voter)]


def _find_sending(history: History) -> int:
    """Return the position at which the message of the last step was sent."""
    flight = history.step(history.position).cause.flight
    return flight.sent_at_position if flight else history.position


def _describe_victory(history: History, period: LeaderPeriod) -> Phrase:
    won = find_event(history.step(period.elected), BecameLeader) if period.elected else None
    if won is None:
        return Moments.set_up()
    name, voters = server_name(period.leader), server_names(won.votes)
    share = describe_share(history.world(period.elected), history.node(period.leader, period.elected - 1), won.votes)
    if rivals := [
        each for each in list_candidates(history.world(period.elected), period.term) if each != period.leader
    ]:
        return Answers.beat_rivals(rivals=server_names(rivals), server=name, servers=voters, share=share)
    stood = history.find_candidate(period.leader, period.term - 1, period.elected)[1]
    latest = max((one.node.current_term for one in history.world(max(0, stood - 1)).members()), default=0)
    if len(won.votes) > 1 and stood and latest < period.term and history.step(stood).cause.kind == BY_TIMER:
        text = Answers.timed_out_first if _are_timeouts_fair(history.world(stood)) else Answers.expired_first
        return text(server=name, term=period.term, servers=voters)
    return Answers.voted_for(servers=voters, server=name, share=share)


def _are_timeouts_fair(world: World) -> bool:
    """Return whether all servers draw their timeouts from the same range, so that chance decides which is first."""
    ranges = {(*find_timeout_range(world, one.id), one.clock_percent) for one in world.members()}
    return len(ranges) == 1 and all(low < high for low, high, _ in ranges)
