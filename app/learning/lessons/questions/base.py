"""The interface of a question.

Every question pauses playback when it is asked and is later decided by the run. All learners then see its `because`
text, and those who answered wrongly also see `instead`. Answers and outcomes are both strings, compared by `is_right`.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, ClassVar, Final, Literal, NamedTuple

from app.learning.lessons.conditions import Remembered
from app.learning.lessons.judging import Asked, Judge, RunPoint, Values
from raft_core.script import View

if TYPE_CHECKING:
    from app.learning.lessons.questions.source import QuestionSource

START: Final = "start"
"""The trigger of a question that is asked as soon as its step begins."""


@dataclass(slots=True, frozen=True)
class SolutionOutcome:
    """The outcome of the author's solution. `showing` has the answers whose conditions held at `position`."""

    came_true: str
    position: int | None
    showing: Sequence[str]
    candidates: Sequence[str]


class NamedText(NamedTuple):
    """A text of a question, with its name in messages. `if_empty` is the message if a required one is missing."""

    name: str
    text: str
    size: Literal["line", "paragraph", "two paragraphs"] = "paragraph"
    if_empty: str = ""


@dataclass(slots=True, frozen=True)
class Question(ABC):
    """Base class for questions. `answer` is the outcome that the author expects from the solution script.

    `remember` captures values when the question is asked, and `outcome` when it is decided. With `is_fixed`, a run that
    contradicts `answer` does not decide the question: the learner has changed something that the question assumes.
    """

    id: str
    step: int
    prompt: str
    ask: str
    answer: str
    aim: str
    sources: tuple[str, ...]
    points: int
    remember: Remembered
    outcome: Remembered
    is_fixed: bool = field(default=False, kw_only=True)

    kind: ClassVar[str]
    """The name of the kind in frames, which selects the browser's widget."""
    own_fields: ClassVar[tuple[str, ...]]
    """The fields that its container may have, besides those of every question."""
    inner_fields: ClassVar[Mapping[str, tuple[str, ...]]] = {}
    """The containers that it may have inside, with their fields."""
    is_per_branch: ClassVar[bool] = False
    """Whether the answer changes the run. Each branch then has its own, and the learner may try another."""
    rewinds: ClassVar[bool] = False
    """Whether each answer is tested on a new branch from the start of the previous step, until one is right."""

    @classmethod
    @abstractmethod
    def parse(cls, source: QuestionSource) -> Question:
        """Build the question from its container. Raises ScriptError."""

    @property
    def first_step(self) -> int:
        """The index of the step in which an answer takes effect."""
        return self.step - 1 if self.rewinds else self.step

    @property
    def is_opinion(self) -> bool:
        """Whether no answer is better than another."""
        return False

    # Answers.

    @property
    def right_choice(self) -> str:
        """A correct answer according to the author. Override it and `is_right` if answers do not look like outcomes."""
        return self.answer

    @abstractmethod
    def accepts(self, choice: str, candidates: Sequence[str]) -> bool:
        """Return whether `choice` is a valid answer."""

    @abstractmethod
    def legal(self, candidates: Sequence[str]) -> str:
        """Describe the valid answers, for use in an error message."""

    def is_right(self, choice: str, came_true: str) -> bool:
        """Return whether `choice` is correct, given the outcome."""
        return choice == came_true

    def decide_early(self, choice: str | None, steps: int) -> str | None:
        """Return the outcome if it follows from the answer alone, this many steps after the question."""
        return None

    def is_expected(self, choice: str | None, came_true: str) -> bool:
        """Return whether an outcome agrees with the author's answer."""
        return self.is_right(self.right_choice, came_true)

    def candidates(self, view: View) -> tuple[str, ...]:
        """Return the possible answers, if they depend on the cluster in which the question is asked."""
        return ()

    def script(self, choice: str | None) -> tuple[str, ...]:
        """Return the lines of Raft script that an answer runs, if it changes the run."""
        return ()

    # Judging.

    @property
    def delays_next_step(self) -> bool:
        """Whether the next step waits for the outcome even after the goals are met."""
        return False

    def watch(self, judge: Judge, asked: Asked, moment: RunPoint) -> Asked:
        """Return the question's state after a step, for an outcome that depends on more than one moment."""
        return asked

    @abstractmethod
    def showing(self, judge: Judge, asked: Asked, moment: RunPoint) -> list[str]:
        """Return the answers whose conditions currently hold, even if they do not decide the question yet."""

    def decide(self, judge: Judge, asked: Asked, moment: RunPoint) -> str | None:
        """Return the outcome, or None if the question is still undecided."""
        return next(iter(self.showing(judge, asked, moment)), None)

    def deciding_condition(self, came_true: str) -> str | None:
        """Return the predicate that came true, or None if no single one decides the question."""
        return None

    def is_decided_by_clock(self, came_true: str) -> bool:
        """Return whether the time ran out, in which case no particular step caused the outcome."""
        return False

    # Wording.

    @abstractmethod
    def because(self, choice: str | None, came_true: str) -> str:
        """Return the explanation of the outcome, or "" if the author wrote none."""

    @abstractmethod
    def instead(self, choice: str) -> str:
        """Return the feedback for a wrong choice."""

    @abstractmethod
    def describe(self, choice: str) -> str:
        """Return an answer or an outcome in words, for a report."""

    def feedback_values(self, choice: str | None, came_true: str) -> Values:
        """Return the feedback placeholders that describe the choice and the outcome."""
        return {}

    def labels(self) -> list[tuple[str, str]]:
        """Return the ID and the text of each option or item, in the order in which they are shown."""
        return []

    def corrections(self) -> list[tuple[str, str]]:
        """Return each wrong answer in words, with what its verdict adds."""
        return [("Any", self.instead(""))]

    def feedback_texts(self) -> list[tuple[str, str | None]]:
        """Return each text that a verdict can show, with the answer whose run it describes, if that has its own."""
        return [(f"{self.instead('')} {self.because(None, '')}", None)]

    def form(self) -> dict[str, Any] | None:
        """Serialize the blanks of a question whose answer has several parts, which a class votes on separately."""
        return None

    def frame_fields(self, choice: str | None) -> dict[str, Any]:
        """Return the fields of the question frame that this kind sets or overrides. `details` takes any JSON object."""
        return {}

    # Messages of `lessons check`.

    def texts(self) -> Iterator[NamedText]:
        """Yield the texts besides the prompt, so that their lengths and citations can be checked."""
        yield from (NamedText(f"item {item}", says, "line") for item, says in self.labels())
        yield NamedText("its feedback", self.because(None, ""))
        missing = " has no instead: what do learners with another answer overlook?"
        yield NamedText("its instead", self.instead(""), if_empty=missing)

    def check_asked(self, showing: Sequence[str]) -> str:
        """Return the problem with answers that are showing as soon as the question is asked, or ""."""
        what = next(iter(self.inner_fields), self.kind)
        return f"{what} {', '.join(showing)} is already true when it is asked, so the answer is visible"

    def check_decided(self, decision: SolutionOutcome) -> str:
        """Return the problem with the outcome of the author's solution, or ""."""
        if self.is_expected(None, decision.came_true):
            return ""
        return (
            f"{self.answer} is marked as the right answer, but {decision.came_true} comes true at event "
            f"{decision.position}, so students who answer {self.answer} will be marked wrong"
        )

    def summarize(self, came_true: str) -> str:
        """Return what the check has confirmed."""
        return f"{came_true} comes true"


@dataclass(slots=True, frozen=True)
class FixedFeedback(Question):
    """A question whose feedback texts do not depend on the choice or outcome."""

    says_because: str
    says_instead: str

    def because(self, choice: str | None, came_true: str) -> str:
        return self.says_because

    def instead(self, choice: str) -> str:
        return self.says_instead
