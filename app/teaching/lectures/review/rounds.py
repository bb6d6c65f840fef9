"""The scenarios of a review, each with its presented steps, its votes and its runs."""

from __future__ import annotations

import asyncio
from dataclasses import dataclass, field
from weakref import WeakKeyDictionary

from app.common.texts import Errors
from app.common.wire.lectures import Split
from app.lab.live.guide import Guide
from app.lab.live.room import Room
from app.lab.routes.scenario_texts import step_texts
from app.learning.lessons.document import question_document
from app.teaching.lectures.documents import split
from app.teaching.lectures.review.presented import find_presented_steps, is_finished, is_revealed, list_progress
from app.teaching.lectures.review.runs import ReviewedRun, list_runs
from app.teaching.lectures.session import LectureSession
from app.teaching.lectures.state import CORRECT, LectureState, Round
from raft_core.practice import TYPES


@dataclass(slots=True, frozen=True)
class ReviewedStep:
    """A presented step. `text` and `conclusion` are HTML. Whatever the class didn't see is empty."""

    index: int
    title: str
    text: str
    question: str
    answer: list[str]
    conclusion: str
    notes: list[str]


@dataclass(slots=True, frozen=True)
class ReviewedRound:
    """A round's steps and runs, with nothing about any member. `is_lost` means that the room is gone."""

    steps: list[ReviewedStep] = field(default_factory=list)
    runs: list[ReviewedRun] = field(default_factory=list)
    is_lost: bool = False


@dataclass(slots=True, frozen=True)
class ReviewedProblem:
    """A practice problem, with the number of answers, and of right ones if the solution was revealed."""

    title: str
    answered: int
    right: int | None


@dataclass(slots=True)
class _Cached:
    lock: asyncio.Lock = field(default_factory=asyncio.Lock)
    rounds: dict[str, ReviewedRound] = field(default_factory=dict)


class Reviews:
    """The rounds of ended lectures. Their rooms can't change, so each is read once for the whole class."""

    def __init__(self) -> None:
        self._lectures: WeakKeyDictionary[LectureSession, _Cached] = WeakKeyDictionary()

    async def read(self, session: LectureSession, taught: Round) -> ReviewedRound:
        """Return what a round has shown, loading its room if necessary."""
        cached = self._lectures.setdefault(session, _Cached())
        async with cached.lock:
            if taught.room not in cached.rounds:
                was_loaded = session.known_room(taught.room) is not None
                if (room := await session.load_room(taught.room)) is None:
                    return ReviewedRound(is_lost=True)
                cached.rounds[taught.room] = await _review_round(taught, room)
                if not was_loaded and not room.viewers:
                    session.rooms.close(room, "idle", Errors.room_closed_after_viewing())
            return cached.rounds[taught.room]


async def _review_round(taught: Round, room: Room) -> ReviewedRound:
    if (guide := room.guide) is None:
        return ReviewedRound([], await list_runs(room, []))
    presented = find_presented_steps(taught, room, guide)
    return ReviewedRound([_review_step(room, guide, at) for at in presented], await list_runs(room, presented))


def _review_step(room: Room, guide: Guide, at: int) -> ReviewedStep:
    step, branches = guide.scenario.steps[at], list_progress(room, guide)
    question = step.question
    revealed = [question_document(question, each) for each in branches if question and is_revealed(each, question)]
    texts = step_texts(step, revealed[0] if revealed and question and not question.is_opinion else None, 0, room.words)
    finished = [each for each in branches if is_finished(each, at)]
    notes = [note.says for note in finished[0].figures[at].notes] if finished and step.figure else []
    return ReviewedStep(
        index=at,
        title=step.title,
        text=texts.situation,
        question=question.id if question is not None else "",
        answer=texts.answer,
        conclusion=texts.conclusion if finished else "",
        notes=[] if texts.conclusion else [says for says in notes if says not in step.text],
    )


def count_votes(state: LectureState, taught: Round, reviewed: ReviewedRound) -> dict[str, Split]:
    """Return the votes on the questions that the class has seen, by ID.

    They aren't cached, because a member's votes can be deleted at any time.
    """
    answers = {step.question: step.answer for step in reviewed.steps}
    votes = {poll.id: split(state, poll) for poll in taught.question_polls if poll.own or poll.id in answers}
    for question, counted in votes.items():
        if not answers.get(question):
            bars = [bar.model_copy(update={"right": None}) for bar in counted.bars]
            votes[question] = counted.model_copy(update={"bars": bars, "came_true": None})
    return votes


def count_problems(state: LectureState, taught: Round) -> list[ReviewedProblem]:
    """Return the practice problems that were posed in a round."""
    found = []
    for poll in taught.polls.values():
        if (problem := poll.problem) is not None and problem.key.type in TYPES:
            groups = [problem.answers[each.id].group for each in state.students if each.id in problem.answers]
            right = groups.count(CORRECT) if poll.revealed else None
            found.append(ReviewedProblem(TYPES[problem.key.type].title, len(groups), right))
    return found
