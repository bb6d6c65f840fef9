"""The question about an election that a server has lost."""

from raft_core.analysis.facts.events import find_event
from raft_core.analysis.why.candidates import explain_failure
from raft_core.analysis.why.counts import describe_votes
from raft_core.analysis.why.elections import list_candidates, trace_victory
from raft_core.analysis.why.history import History, LeaderPeriod
from raft_core.analysis.why.model import CausalMoment, WhyAnswer
from raft_core.analysis.why.moments import action_at, evidence_ends, moment_at, victory_of
from raft_core.analysis.why.texts import Answers, Moments, Questions
from raft_core.event import BecameLeader
from raft_core.ids import NOBODY, ServerId, server_name, server_names
from raft_core.node import Node
from raft_core.phrase import Phrase
from raft_core.role import CANDIDATE, Candidate
from raft_core.sim.world import World


def explain_last_defeat(history: History, node: Node) -> WhyAnswer | None:
    """Explain a server's defeat in its term or the one before, or else that of another in a term without a leader."""
    term = node.current_term
    if node.voted_for == node.id and (answer := _explain_defeat(history, node.id, term)):
        return answer
    began, stood = history.find_candidate(node.id, term - 1, history.position)
    if began == NOBODY:
        return None
    candidates = list_candidates(history.world(stood - 1), term - 1)
    if node.id in candidates:
        return _explain_defeat(history, node.id, term - 1)
    has_failed = candidates and history.period_of(term - 1) is None
    return _explain_defeat(history, candidates[0], term - 1) if has_failed else None


def _explain_defeat(history: History, server: ServerId, term: int) -> WhyAnswer | None:
    """Explain why a server has not won a term, if it was a candidate in it and no longer is."""

    def stands(world: World) -> bool:
        found = world.server(server)
        return found.up and (found.node.role.kind, found.node.current_term) == (CANDIDATE, term)

    winner = history.period_of(term)
    if (winner and winner.leader == server) or stands(history.world(history.position)):
        return None
    first, stood = history.find_candidate(server, term - 1, history.position)
    if first != server or not stands(history.world(stood)):
        return None
    ended = history.find_start(lambda world: not stands(world), history.position, stood)
    step = history.step(ended)
    # Under a changed rule, a term can have a second leader.
    if find_event(step, BecameLeader, server):
        return None
    # After another's victory, the loser's log falls behind too, but that is not why it lost.
    rival = winner if winner and winner.elected <= ended else None
    last = max(stood, (rival.elected if rival else ended) - 1)
    says, moments = _trace_defeat(history, server, last, rival)
    if step.cause.intervention is not None:
        moments.append(action_at(history, ended, server))
    name = server_name(server)
    gave_up = moment_at(history, ended, Moments.gave_up(server=name, term=term), server)
    return WhyAnswer(Questions.defeated(server=name, term=term), says, [*moments, gave_up])


def _trace_defeat(
    history: History, server: ServerId, last: int, rival: LeaderPeriod | None
) -> tuple[Phrase, list[CausalMoment]]:
    """Return why a candidate lacked votes at the last position at which it could still have won."""
    node = history.node(server, last)
    failure, then = None, None
    if isinstance(node.role, Candidate):
        failure, then = explain_failure(history.until(last), node, node.role, is_over=True)
    if failure is None or then is None:
        return Answers.unknown(), [evidence_ends(history, last, server)]
    moments = [moment for moment in then.moments if moment.says.key != Moments.still_asks.key]
    won = find_event(history.step(rival.elected), BecameLeader) if rival and rival.elected else None
    if rival and won and (rival.elected <= last or failure.could_have_won):
        says = Answers.rival_won(leader=server_name(rival.leader), servers=server_names(won.votes))
        return says, [*moments, *trace_victory(history, rival), victory_of(history, rival)]
    if failure.kind == "log_too_old":
        return Answers.log_was_too_old(node.name), moments
    if failure.kind == "split_vote":
        text = Answers.votes_were_split_by_two if len(failure.servers) == 2 else Answers.votes_were_split
        return text(rivals=server_names(failure.servers), term=node.current_term), moments
    if failure.kind == "leader_heard":
        return Answers.sticks(), moments
    if failure.kind == "refused":
        return then.says, moments
    return Answers.too_few_votes_in_time(server=node.name, share=describe_votes(history.world(last), node)), moments
