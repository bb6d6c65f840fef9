"""`vote`: a multiple-choice question whose answer the author has chosen, or an opinion poll."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, ClassVar, Final

from app.learning.lessons.error import LessonError
from app.learning.lessons.judging import Asked, Judge, RunPoint
from app.learning.lessons.questions.base import NamedText
from app.learning.lessons.questions.options import MultipleChoice, parse_option

if TYPE_CHECKING:
    from app.learning.lessons.questions.source import QuestionSource

MAX_OPTIONS: Final = 6
NO_ANSWER: Final = "none"


@dataclass(slots=True, frozen=True)
class VoteQuestion(MultipleChoice):
    """A question whose `answer` is revealed once the predicate `when` holds. It needs no feedback."""

    when: str
    revealed: str
    """The same as `answer`, which is no part of a scenario's fingerprint because it grades no other question."""

    kind = "predict"
    own_fields = ("when", "ordered")
    inner_fields: ClassVar[Mapping[str, tuple[str, ...]]] = {"option": ("because", "instead")}

    @classmethod
    def parse(cls, source: QuestionSource) -> VoteQuestion:
        options = tuple(map(parse_option, source.inner("option", MAX_OPTIONS)))
        answer = source.required("answer").value
        source.check_answer(answer, [*(option.id for option in options), NO_ANSWER], "option of this question")
        if answer == NO_ANSWER and source.common["points"]:
            raise LessonError(source.block.place, "points for a vote without a right answer", "points: 0")
        return cls(**source.common, answer=answer, options=options, when=source.predicate("when"), revealed=answer)

    @property
    def is_opinion(self) -> bool:
        return self.answer == NO_ANSWER

    @property
    def right_choice(self) -> str:
        return self.options[0].id if self.is_opinion else self.answer

    def is_right(self, choice: str, came_true: str) -> bool:
        return self.is_opinion or choice == came_true

    @property
    def delays_next_step(self) -> bool:
        return True

    def showing(self, judge: Judge, asked: Asked, moment: RunPoint) -> list[str]:
        return [self.revealed] if judge.holds(self.when, asked.values, moment.view) else []

    def is_decided_by_clock(self, came_true: str) -> bool:
        return True

    def because(self, choice: str | None, came_true: str) -> str:
        return "" if self.is_opinion else self.option(came_true).because

    def frame_fields(self, choice: str | None) -> dict[str, Any]:
        return {"details": {"is_opinion": True}} if self.is_opinion else {}

    def texts(self) -> Iterator[NamedText]:
        for option in self.options:
            yield NamedText(f"option {option.id}", option.says, "line")
            yield NamedText(f"the feedback to {option.id}", option.because or option.instead)

    def check_asked(self, showing: Sequence[str]) -> str:
        return ""
