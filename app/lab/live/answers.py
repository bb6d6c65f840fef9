"""The answers to *Why?* that a room may give."""

from __future__ import annotations

from dataclasses import replace

from app.common.languages import Words
from app.common.wire.browser import FindDecision
from app.common.wire.server import CauseAnswer, DecisionFigure, FoundDecision
from app.lab.live.branching import check_position
from app.lab.live.room import Room
from app.learning.explain.causes import answer_documents, awaits_answer, withholds_answers
from app.learning.explain.decisions import find_decision
from raft_core.analysis.reruns.run import Run
from raft_core.analysis.why.answer import MAX_QUESTIONS, find_answers
from raft_core.analysis.why.effects import MAX_STEPS, explain_effects
from raft_core.analysis.why.model import Subject, WhyAnswer
from raft_core.analysis.work import Work
from raft_core.ids import server_name
from raft_core.sim.timeline import Branch


def run_of(room: Room, branch: Branch) -> Run:
    """Return a room's branch as it is now, so that the room may go on while it is analysed."""
    run = Run(room.session, branch, room.broadcast.stream(branch.id).status).fork(branch.last_position)
    run.branch.now_us = branch.now_us
    return replace(run, cache=room.answers.harms[branch.id])


def is_withheld(room: Room, branch: Branch, position: int) -> bool:
    """Return whether the answers about a position could give away a lesson's open question or a hidden fault."""
    if room.guide is None:
        return False
    world = room.session.timeline.world(branch, position)
    return bool(room.guide.waiting(branch)) or withholds_answers(room.guide.progress(branch), world)


async def list_answers(room: Room, branch: Branch, subject: Subject) -> list[WhyAnswer]:
    """Answer the questions about a subject, unless they are withheld."""
    if is_withheld(room, branch, max(subject.position, subject.now)):
        return []
    run, has_effects = run_of(room, branch), _asks_for_effects(room, branch, subject)
    answers = await room.answers.get((branch.id, subject), find_answers(run, subject))
    if not has_effects:
        return answers
    last = min(run.branch.last_position, subject.position + MAX_STEPS)
    # In a lesson, the future could be the answer to a question that is still to come.
    looks_ahead = room.guide is None and last == run.branch.last_position
    work = explain_effects(run, subject.position, last, looks_ahead=looks_ahead)
    return [*answers[: MAX_QUESTIONS - 1], await room.answers.get((branch.id, subject.position, last), work)]


def _asks_for_effects(room: Room, branch: Branch, subject: Subject) -> bool:
    """Return whether a subject is an action as a whole, with `now`, and the run without it may be described."""
    timeline, position = room.session.timeline, subject.position
    if not subject.now or subject != Subject(position, now=subject.now) or timeline.start.external is not None:
        return False
    # A step often asks how the run of the step before would go without an action.
    if room.guide and (awaits_answer(room.guide.progress(branch)) or is_withheld(room, branch, branch.last_position)):
        return False
    return any(each.position == position and each.intervention for each in timeline.recorded(branch))


async def name_deciders(room: Room, branch: Branch, subject: Subject) -> list[str]:
    """Return the servers whose decision did the harm in a round of *Invent Raft*, which gives no rule away."""
    if room.guide is None or not room.guide.scenario.is_round:
        return []
    answers = await room.answers.get((branch.id, subject), find_answers(run_of(room, branch), subject))
    decisions = (moment for answer in answers for moment in answer.moments[::-1] if moment.instead)
    return next(([server_name(server) for server in moment.servers] for moment in decisions), [])


async def describe_answers(room: Room, branch: Branch, subject: Subject, words: Words) -> list[CauseAnswer]:
    """Return the answers about a subject in a viewer's language."""
    if not (answers := await list_answers(room, branch, subject)):
        return []
    # What follows from an action changes as the run goes on.
    key = branch.id, subject, words.tag, answers[-1].says, len(answers[-1].moments)
    return await room.answers.get(key, answer_documents(run_of(room, branch), answers, words, subject))


async def decision_frame(room: Room, frame: FindDecision, words: Words) -> FoundDecision:
    """Return the decision of a step in a viewer's language, unless it is withheld. A whole class shares it."""
    branch, position = room.broadcast.stream(frame.branch).branch, frame.position
    check_position(branch, position)

    def find() -> Work[DecisionFigure | None]:
        yield
        return find_decision(room.session.timeline, branch, position, words)

    is_open = not is_withheld(room, branch, position)
    decision = await room.answers.get((branch.id, position, words.tag), find(), "decision") if is_open else None
    return FoundDecision(request=frame.request, branch=branch.id, position=position, decision=decision)
