"""The parts that multiple-choice questions share."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Final

from app.learning.lessons.error import LessonError
from app.learning.lessons.questions.base import NamedText, Question
from app.learning.lessons.shuffle import shuffled

if TYPE_CHECKING:
    from app.learning.lessons.questions.source import QuestionSource

MAX_OPTIONS: Final = 4


@dataclass(slots=True, frozen=True)
class Option:
    """A multiple-choice option. In a prediction it is correct if `when` holds; in a design, `do` applies it.

    `because` is shown to all learners if the option is correct, and `instead` to those who chose it wrongly.

    The other fields belong to a repair. `then` is the lab's attack on it, and `moves` are the moves that it adds or
    replaces. A correct repair puts the statement `rule` on the learner's sheet, with its name in the paper.
    """

    id: str
    says: str
    when: str
    because: str
    instead: str
    do: tuple[str, ...] = ()
    then: tuple[str, ...] = ()
    moves: tuple[str, ...] = ()
    rule: str = ""
    rule_name: str = ""


@dataclass(slots=True, frozen=True)
class MultipleChoice(Question):
    """A question with options. Learners see them shuffled, unless the question `is_ordered`."""

    options: tuple[Option, ...]
    is_ordered: bool = field(default=False, kw_only=True)

    @property
    def shown_options(self) -> tuple[Option, ...]:
        """The options in the order in which learners see them."""
        if self.is_ordered:
            return self.options
        return tuple(map(self.option, shuffled(self.id, (option.id for option in self.options))))

    def option(self, option: str) -> Option:
        """Return the option with the given ID. Raises KeyError if there is none."""
        for candidate in self.options:
            if candidate.id == option:
                return candidate
        raise KeyError(option)

    @property
    def right_options(self) -> list[str]:
        """The IDs of the options that the author has marked as right."""
        return self.answer.split(",")

    def accepts(self, choice: str, candidates: Sequence[str]) -> bool:
        return any(option.id == choice for option in self.options)

    def legal(self, candidates: Sequence[str]) -> str:
        return ", ".join(option.id for option in self.options)

    def instead(self, choice: str) -> str:
        return self.option(choice).instead

    def describe(self, choice: str) -> str:
        return dict(self.labels()).get(choice, choice)

    def labels(self) -> list[tuple[str, str]]:
        return [(option.id, option.says) for option in self.shown_options]

    def corrections(self) -> list[tuple[str, str]]:
        return [(each.says, each.instead) for each in self.shown_options if each.id not in self.right_options]

    def feedback_texts(self) -> list[tuple[str, str | None]]:
        return [(f"{each.instead} {each.because}", each.id if self.is_per_branch else None) for each in self.options]

    def texts(self) -> Iterator[NamedText]:
        # After a wrong answer, a learner reads why it is wrong and, for a prediction, what happened.
        because = "" if self.is_per_branch else self.option(self.right_options[0]).because
        for option in self.options:
            yield NamedText(f"option {option.id}", option.says, "line")
            if option.id in self.right_options:
                yield NamedText(f"the feedback to {option.id}", option.because)
            else:
                missing = f": option {option.id} has no instead: what do learners who choose it overlook?"
                yield NamedText(f"the feedback to {option.id}", f"{option.instead} {because}", "two paragraphs")
                yield NamedText(f"instead of {option.id}", option.instead, if_empty=missing)


def parse_option(source: QuestionSource) -> Option:
    """Parse the texts of an option, and its `do`. Without that, it leaves the cluster unchanged."""
    says, because, instead = source.prose(), source.feedback("because"), source.feedback("instead")
    return Option(source.block.name, says, "", because, instead, source.directives("do"))


def require_explanations(source: QuestionSource, options: Sequence[Option], answers: Sequence[str]) -> None:
    """Raise ScriptError unless each of the right answers is an option with `because`."""
    explanations = {option.id: option.because for option in options}
    for answer in answers:
        source.check_answer(answer, list(explanations), "option of this question")
        if not explanations[answer]:
            place = source.required("answer").place
            raise LessonError(place, f"no 'because' in the right option '{answer}'", "because: and the reason")
