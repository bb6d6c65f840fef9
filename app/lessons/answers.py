"""What a learner answered. It belongs to the learner, not to a branch: the first answer and its verdict stand.

An open question holds the branches on which it was asked, and no other one.

A design is the exception: the run of a branch continues under it, so each branch has its own (see `Progress`).
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from app.lessons.judging import Asked
from app.lessons.question import Design, Question
from app.texts import Parts


class AnswerRefused(ValueError):  # noqa: N818 - named after what happened, as the refusal of an intervention is
    """An answer that cannot be taken, with a sentence for the person who gave it."""


@dataclass(slots=True, frozen=True)
class Answer:
    """One answer; `choice` is None for a question that was skipped. `given_at` is where it was given, which may be
    later than `position`, where it was asked: who is asked may act before answering.

    `came_true` is what the run made right, known from `decided_at` on; `told` are the values for the texts that are
    told then.
    """

    question: Question
    choice: str | None
    position: int
    came_true: str | None = None
    decided_at: int | None = None
    decided_us: int | None = None
    told: Mapping[str, str] = field(default_factory=dict)
    given_at: int | None = None

    @property
    def correct(self) -> bool | None:
        """Whether the choice came true; None as long as nobody knows, and for a skipped question."""
        if self.came_true is None or self.choice is None:
            return None
        return self.question.is_right(self.choice, self.came_true)


@dataclass(slots=True)
class Answers:
    """All answers of one learner in one scenario, shared by every branch. `open` is the question that holds the run.

    `asked` keeps each question as it was asked last: its texts speak of what was remembered then.
    """

    open: Question | None = None
    given: dict[str, Answer] = field(default_factory=dict)
    asked: dict[str, Asked] = field(default_factory=dict)

    def ask(self, question: Question, asked: Asked) -> None:
        """Open a question."""
        self.open = question
        self.asked[question.id] = asked

    def check(self, question: Question | str, choice: str | None) -> None:
        """Raise AnswerRefused if the question does not accept this answer now.

        A `Question` can be answered from any branch once it has been asked. An ID must be that of the open question.
        """
        if isinstance(question, str):
            known = self.given[question].question if question in self.given else self.open
            if known is None or known.id != question:
                raise self.not_open(question)
            question = known
        if question.id in self.given:
            raise AnswerRefused(Parts.answered_already(question.id))
        asked = self.asked.get(question.id)
        if asked is None or isinstance(question, Design):
            raise self.not_open(question.id)
        check_choice(question, choice, asked.candidates)

    def not_open(self, question: str) -> AnswerRefused:
        """What to say to an answer when another question is open, or none."""
        if self.open is None:
            return AnswerRefused(Parts.no_question_open(question))
        return AnswerRefused(Parts.other_question_open(question=question, open=self.open.id))

    def close(self, question: Question | str | None = None, choice: str | None = None) -> Answer:
        """Record the answer to a question that was asked. `close(choice)` answers the open question."""
        if not isinstance(question, Question):
            if self.open is None:
                raise ValueError("no question is open")
            choice = choice if question is None else question
            question = self.open
        answer = self.given[question.id] = Answer(question, choice, self.asked[question.id].position)
        if self.open is question:
            self.open = None
        return answer


def check_choice(question: Question, choice: str | None, candidates: Sequence[str]) -> None:
    """Raise AnswerRefused for a choice that the question does not know."""
    if choice is not None and not question.accepts(choice, candidates):
        legal = question.legal(candidates)
        raise AnswerRefused(Parts.not_an_answer(choice=repr(choice), question=question.id, answers=legal))
