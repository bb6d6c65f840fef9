"""A learner's answers. They are shared by all branches, and only the first answer to a question counts.

An open question pauses only the branches on which it was asked.

Design questions are the exception: the choice affects the run, so each branch has its own (see `Progress`).
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from app.common.texts import Parts
from app.learning.lessons.conditions import predicate
from app.learning.lessons.error import ScriptError
from app.learning.lessons.judging import Asked
from app.learning.lessons.questions.base import Question
from raft_core.script import Predicate


class AnswerRefused(ValueError):  # noqa: N818 - named like the exception for a rejected intervention
    """An answer was rejected. The message is shown to the learner."""


@dataclass(slots=True, frozen=True)
class Answer:
    """The answer to a question. `choice` is None if the question was skipped.

    `position` is where the question was asked. `given_at` may be later, since a learner can act before answering.
    `came_true` is the outcome, determined at `decided_at`. `told` has the placeholder values for the feedback.
    If it `is_skipped`, the lab has passed the question on one branch, and the learner can still answer it on another.
    That answer `is_late` if the outcome has been shown by then. It gets its verdict, but no points.
    """

    question: Question
    choice: str | None
    position: int
    came_true: str | None = None
    decided_at: int | None = None
    decided_us: int | None = None
    told: Mapping[str, str] = field(default_factory=dict)
    given_at: int | None = None
    is_skipped: bool = False
    is_late: bool = False

    @property
    def is_passed(self) -> bool:
        """Whether the run has gone past the question without any choice, by the learner or by the lab."""
        return self.is_skipped and self.choice is None

    @property
    def correct(self) -> bool | None:
        """Whether the choice was correct, or None if the question is undecided or was skipped."""
        if self.came_true is None or self.choice is None:
            return None
        return self.question.is_right(self.choice, self.came_true)

    @property
    def is_earned(self) -> bool:
        """Whether the learner gets the question's points."""
        return bool(self.correct) and not (self.is_skipped or self.is_late)


@dataclass(slots=True)
class Answers:
    """One learner's answers in a scenario, shared by all branches. `open` is the question that pauses playback.

    `asked` records the last time each question was asked, because its texts use the values remembered then.
    """

    open: Question | None = None
    given: dict[str, Answer] = field(default_factory=dict)
    asked: dict[str, Asked] = field(default_factory=dict)

    def ask(self, question: Question, asked: Asked) -> None:
        """Open a question."""
        self.open = question
        self.asked[question.id] = asked

    def check(self, question: Question, choice: str | None) -> None:
        """Raise AnswerRefused unless the question accepts this answer now. Once asked, it does so on any branch."""
        if question.id in self.given:
            raise AnswerRefused(Parts.answered_already(question.id))
        asked = self.asked.get(question.id)
        if asked is None or question.is_per_branch:
            raise self.not_open(question.id)
        check_choice(question, choice, asked.candidates)

    def not_open(self, question: str) -> AnswerRefused:
        """Return the error for an answer to a question that is not open."""
        if self.open is None:
            return AnswerRefused(Parts.no_question_open(question))
        return AnswerRefused(Parts.other_question_open(question=question, open=self.open.id))

    def close(self, question: Question, choice: str | None) -> Answer:
        """Record the answer to a question that was asked."""
        answer = self.given[question.id] = Answer(question, choice, self.asked[question.id].position)
        if self.open is question:
            self.open = None
        return answer


def deciding_condition(answer: Answer) -> Predicate | None:
    """Return the predicate that came true, or None if no single one has decided the question."""
    text = answer.question.deciding_condition(answer.came_true) if answer.came_true is not None else None
    try:
        return predicate(text, answer.told) if text is not None else None
    except ScriptError:
        return None


def check_choice(question: Question, choice: str | None, candidates: Sequence[str]) -> None:
    """Raise AnswerRefused if the choice is not valid for the question."""
    if choice is not None and not question.accepts(choice, candidates):
        legal = question.legal(candidates)
        raise AnswerRefused(Parts.not_an_answer(choice=repr(choice), question=question.id, answers=legal))
