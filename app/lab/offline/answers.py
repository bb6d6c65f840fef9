"""The answers to *Why?* that an offline page carries: those about its harms, elections and requests."""

from __future__ import annotations

from dataclasses import asdict
from typing import Any, Final

from app.common.languages import Words
from app.learning.explain.causes import answer_documents, words_for
from raft_core import event as happened
from raft_core.analysis.reruns.run import Run
from raft_core.analysis.why.alternative import describe_with_raft
from raft_core.analysis.why.answer import find_answers
from raft_core.analysis.why.model import Harm, Subject
from raft_core.analysis.work import finish
from raft_core.ids import server_name
from raft_core.sim.step import Step

MAX_SUBJECTS: Final = 200
"""The number of subjects on the branch that a page opens on, and on the others together. Each takes milliseconds."""
MAX_HARMS: Final = 8
EVENTS: Final = (
    happened.ElectionStarted,
    happened.BecameLeader,
    happened.SteppedDown,
    happened.VoteRefused,
    happened.EntriesTruncated,
)
REQUESTS: Final = (happened.ClientInvoked, happened.ClientCompleted)


def list_subjects(step: Step, last: int) -> list[Subject]:
    """Return what a reader can ask about a step. A request is answered as of that step, and as of the `last`."""
    clients = [event.client for event in step.events if isinstance(event, REQUESTS)]
    subjects = [Subject(step.position, now=now, client=client) for client in clients for now in (step.position, last)]
    return [*subjects, Subject(step.position)] if any(isinstance(each, EVENTS) for each in step.events) else subjects


def answer_rows(
    run: Run, subjects: list[Subject], limit: int, words: Words, *, tries_raft: bool
) -> list[dict[str, Any]]:
    """Answer a branch's first violations, its end, its servers there and the latest subjects, up to a limit."""
    last, rows, outcomes = run.branch.last_position, [], dict[Harm, str]()
    harms = [Subject(each.position) for each in run.status.latest.harms]
    violations = [*harms, *(Subject(each.position) for each in run.checks.findings[:MAX_HARMS])]
    servers = [Subject(last, each.id) for each in run.world().members()]
    for subject in list(dict.fromkeys([*violations, Subject(last), *servers, *reversed(subjects)]))[:limit]:
        answers = finish(find_answers(run, subject))
        documents = finish(answer_documents(run, answers, words, subject))
        for number, answer in enumerate(answers):
            if tries_raft and isinstance(harm := answer.about, Harm):
                t = words_for(run, answer, words)
                outcomes[harm] = outcomes.get(harm) or t(describe_with_raft(run, answer) or "")
                documents[number] = documents[number].model_copy(update={"with_raft": outcomes[harm]})
        if answers:
            row = asdict(subject) | {"server": server_name(subject.server) if subject.server else None}
            rows.append(row | {"branch": run.branch.id, "answers": [each.model_dump() for each in documents]})
    return rows
