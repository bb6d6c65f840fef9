"""The choice of the questions that fit a step, a server or an entry, and their answers."""

from collections.abc import Iterator
from dataclasses import replace
from itertools import islice
from typing import Final

from raft_core.causes.commits import explain_entry
from raft_core.causes.events import explain_step
from raft_core.causes.history import History, SearchLimitError
from raft_core.causes.model import Answer, Moment, Subject, select_moments
from raft_core.causes.requests import explain_request, find_request
from raft_core.causes.servers import explain_server, explain_stall
from raft_core.causes.texts import Answers, Moments, Questions
from raft_core.ids import NOBODY
from raft_core.session import Session
from raft_core.sim.timeline import Branch

MAX_QUESTIONS: Final = 3


def ask_why(session: Session, branch: Branch, subject: Subject, limit: int | None = MAX_QUESTIONS) -> list[Answer]:
    """Answer the questions that fit a subject, the most important first.

    There are none if nothing but routine happened, or if the servers do not run the built-in protocol. If the
    search gives up, the last answer says so. With a `limit`, that happens only if there is no other answer.
    """
    if session.timeline.start.external is not None:
        return []
    history = History(session, branch, max(subject.position, subject.now))
    return list(islice(_list_answers(history, subject, is_complete=limit is None), limit))


def _list_answers(history: History, subject: Subject, *, is_complete: bool) -> Iterator[Answer]:
    time_us, asked = history.world(history.position).time_us, set()
    try:
        for answer in _explain(history, subject):
            if answer and answer.question not in asked:
                asked.add(answer.question)
                yield replace(answer, moments=select_moments(answer.moments))
    except SearchLimitError:
        if is_complete or not asked:
            end = Moment(history.position, time_us, "unknown", Moments.unknown())
            yield Answer(Questions.anything(), Answers.too_far_back(), [end])


def _explain(history: History, subject: Subject) -> Iterator[Answer | None]:
    server, then = subject.server, history.until(subject.position)
    if server != NOBODY and (history if subject.index else then).find_node(server) is None:
        return
    if subject.is_stall:
        yield explain_stall(then)
    elif subject.index:
        yield from explain_entry(history, server, subject.index)
    elif server != NOBODY:
        yield from explain_step(then, server)
        yield from explain_server(then, server)
    else:
        if not subject.client:
            yield from explain_step(then, NOBODY)
        if request := find_request(then, subject.client):
            yield from explain_request(history, *request)
