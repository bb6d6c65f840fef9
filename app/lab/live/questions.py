"""Applying answers to lesson questions, and blocking playback while a question is open."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from time import time

from app.common.errors import RequestError
from app.common.texts import Errors
from app.lab.live import branching
from app.lab.live.guide import Guide
from app.lab.live.room import Room
from app.lab.saving.records import QuestionAnswered
from app.learning.lessons import Question


async def submit_answer(room: Room, guide: Guide, question: str, choice: str | None) -> None:
    """Save and publish an answer. The caller must hold the write lock. Raises RequestError if the answer is invalid."""
    guide.check_answer(room.branch, question, choice)
    choice, is_late = _first_choice(room, guide, question, choice)
    if choice is not None and (repair := guide.scenario.repairs.get(question)):
        _rewind_to_attack(room, guide, repair)
        choice = guide.repairs.with_stop(repair, choice, room.branch, room.branch.last_position)
    now_s = int(time())
    record = QuestionAnswered(
        branch=room.branch.id, question=question, choice=choice, answered_s=now_s, is_late=is_late
    )
    await room.log.act(room.branch, record)
    answered(room, guide.answer(room.branch, question, choice, now_s, is_late=is_late))


def _first_choice(room: Room, guide: Guide, question: str, choice: str | None) -> tuple[str | None, bool]:
    """Return the choice that counts, which may be one from another room, and whether it is too late for points."""
    locked = guide.locked_answers().get(question)
    if locked is None:
        return choice, choice is not None and question in guide.shown_outcomes()
    try:
        guide.check_answer(room.branch, question, locked)
    except RequestError:
        # This run offers other servers to pick from.
        return choice, choice is not None
    return locked, False


def add_earlier_answers(room: Room, shown_outcomes: Iterable[str], locked_answers: Mapping[str, str]) -> None:
    """Record the outcomes that the learner has seen in other rooms, and the answers locked in there."""
    guide = room.guide
    if guide is None:
        return
    visited, before = guide.visited, (guide.shown_outcomes(), guide.locked_answers())
    questions = {each.id for each in guide.scenario.questions}
    visited.shown_elsewhere |= questions.intersection(shown_outcomes)
    for question in questions.intersection(locked_answers) - visited.own_answers().keys():
        visited.locked_elsewhere.setdefault(question, locked_answers[question])
    if (guide.shown_outcomes(), guide.locked_answers()) != before:
        room.tell(guide.goals(room.branch), "goals", for_newcomers=True)


def _rewind_to_attack(room: Room, guide: Guide, repair: Question) -> None:
    """Start a branch where the attack before a repair began. Raises RequestError unless that attack has succeeded."""
    progress = guide.progress(room.branch)
    if progress.asked(repair.id) is None:
        raise RequestError("bad_answer", Errors.question_not_open(), where="question")
    room.check_steps()
    room.clock.moment = None
    room.clock.hold()
    branching.fork(room, room.branch, progress.began[repair.first_step], says=None)


def answered(room: Room, question: Question) -> None:
    """Publish an answer, apply the chosen design if any, and resume playback. The caller must hold the write lock."""
    guide, branch = room.guide, room.branch
    if guide is None:
        return
    guide.plan_design(branch, question)
    room.tell_question(question)
    room.notify_owner()
    for other in guide.waiting(branch):
        room.tell_question(other)
    if question.rewinds:
        # The branch has just skipped the step with the attack.
        room.broadcast.post(guide.goals(branch), "goals", for_newcomers=True)
    room.tell_progress()
    for step in room.session.catch_up(branch):
        room.take(step)
    room.clock.go_on()


def check_question(room: Room) -> None:
    """Raise RequestError if an open question blocks playback."""
    held = room.guide.held(room.branch) if room.guide is not None else None
    if held is not None:
        room.tell_pace("question")
        says = Errors.question_open()
        raise RequestError("question_open", says, where=held.id, legal="answer, intervene, seek, explain")
