"""The choice of the questions that fit a step, a server or an entry, and their answers."""

from collections.abc import Iterator
from dataclasses import replace
from itertools import islice
from typing import Final

from raft_core.analysis.reruns.run import Run
from raft_core.analysis.why.candidates import explain_candidate
from raft_core.analysis.why.commits import explain_entry
from raft_core.analysis.why.departures import describe_departures
from raft_core.analysis.why.events import explain_step
from raft_core.analysis.why.harm_answer import explain_harm
from raft_core.analysis.why.harms import find_harm_at, find_harm_to, find_latest_harm, find_stall
from raft_core.analysis.why.history import History, SearchLimitError
from raft_core.analysis.why.model import CausalMoment, Harm, Subject, WhyAnswer, select_moments
from raft_core.analysis.why.moments import explain_departure
from raft_core.analysis.why.requests import explain_request, find_request
from raft_core.analysis.why.servers import explain_server, explain_stall
from raft_core.analysis.why.texts import Answers, Moments, Questions
from raft_core.analysis.work import Work, finish
from raft_core.ids import NOBODY, ServerId
from raft_core.role import Candidate, Leader, PreCandidate
from raft_core.session import Session
from raft_core.sim.timeline import Branch

MAX_QUESTIONS: Final = 3


def ask_why(session: Session, branch: Branch, subject: Subject, limit: int | None = MAX_QUESTIONS) -> list[WhyAnswer]:
    """Return the answers of `find_answers` for a branch whose status is not known yet."""
    return finish(find_answers(Run.judge(session, branch), subject, limit))


def find_answers(run: Run, subject: Subject, limit: int | None = MAX_QUESTIONS) -> Work[list[WhyAnswer]]:
    """Answer the questions that fit a subject, the most important first.

    There are none if nothing but routine happened, or if the servers do not run the built-in protocol. If the
    search gives up, an answer says so. With a `limit`, that happens only if there is no other answer.
    """
    if run.session.timeline.start.external is not None:
        return []
    position = max(subject.position, subject.now)
    history, is_complete = History(run, position), limit is None
    answers = yield from history.search(
        lambda: list(islice(_list_answers(history, subject, is_complete=is_complete), limit))
    )
    yield
    own = _find_own_harm(run, subject)
    # An earlier harm is offered last, and does not take the place of a routine step's rules.
    is_offered = not subject.is_stall and (bool(answers) or subject == Subject(run.branch.last_position))
    harm = own or (find_latest_harm(run, position) if is_offered else None)
    if harm is None or (answer := (yield from explain_harm(run, harm))) is None:
        return answers
    others = [each for each in answers if each.question != answer.question]
    if own and run.checks.findings and len(run.world(position).settings.variant) > 1:
        # Another changed rule may have broken something earlier.
        first = find_harm_at(run, min(run.checks.findings[0].position, position))
        earlier = (yield from explain_harm(run, first)) if first else None
        if earlier and earlier.says != answer.says and earlier.question != answer.question:
            others.insert(0, earlier)
    kept = others if limit is None else others[: max(1, limit - 1)]
    return ([answer, *kept] if own else [*kept, answer])[:limit]


def _find_own_harm(run: Run, subject: Subject) -> Harm | None:
    """Return the harm that a subject's step did, that its request has suffered, or that its stall is."""
    history = History(run, max(subject.position, subject.now))
    if subject.is_stall:
        return find_stall(history)
    if subject.index or (subject.server != NOBODY and subject.now):
        return None
    harm = None if subject.client else find_harm_at(run, subject.position)
    if subject.server != NOBODY:
        return harm if harm and subject.server == history.step(subject.position).cause.server else None
    clients = history.world(history.position).clients
    if harm is None and (request := find_request(history.until(subject.position), subject.client)):
        pending = clients[request[0]].pending
        is_pending = pending is not None and pending.command.serial_number == request[1]
        return find_harm_to(run, *request, history.position) or (find_stall(history, pending) if is_pending else None)
    if harm is None and subject.position == run.branch.last_position:
        waiting = [client.pending for client in clients.values() if client.pending]
        return find_stall(history, waiting[0]) if waiting else None
    return harm


def _list_answers(history: History, subject: Subject, *, is_complete: bool) -> Iterator[WhyAnswer]:
    time_us, asked = history.world(history.position).time_us, set()
    try:
        for answer in _explain(history, subject):
            if answer and answer.question not in asked:
                asked.add(answer.question)
                yield replace(answer, moments=select_moments(_add_departure(history, answer)))
    except SearchLimitError:
        if is_complete or not asked:
            end = CausalMoment(history.position, time_us, "unknown", Moments.unknown())
            yield WhyAnswer(Questions.anything(), Answers.too_far_back(), [end])


def _add_departure(history: History, answer: WhyAnswer) -> list[CausalMoment]:
    """Return an answer's moments, and that of a changed rule in its deciding step, which must not pass as Raft's."""
    departures = describe_departures(history.run, answer.decided_at) if answer.decided_at else []
    return [*answer.moments, *(explain_departure(history, each)[1] for each in departures[:1])]


def _explain(history: History, subject: Subject) -> Iterator[WhyAnswer | None]:
    server, then = subject.server, history.until(subject.position)
    if server != NOBODY and (history if subject.index else then).find_node(server) is None:
        return
    if subject.is_stall:
        yield explain_stall(then)
    elif subject.index:
        yield from explain_entry(history, server, subject.index)
    elif server != NOBODY:
        if subject.now:
            yield from _explain_count(then, server)
        yield from explain_step(then, server)
        yield from explain_server(then, server)
    else:
        if not subject.client:
            yield from explain_step(then, NOBODY)
        if request := find_request(then, subject.client):
            yield from explain_request(history, *request)


def _explain_count(history: History, server: ServerId) -> Iterator[WhyAnswer | None]:
    """Yield why a server lacks the votes of its election, or the confirmations of its oldest read."""
    found = history.world(history.position).server(server)
    role = found.node.role
    if found.up and isinstance(role, (Candidate, PreCandidate)):
        yield from islice(explain_candidate(history, found.node, role), 1)
    elif found.up and isinstance(role, Leader):
        for read in role.reads[:1]:
            yield from islice(explain_request(history, read.command.client_id, read.command.serial_number), 1)
