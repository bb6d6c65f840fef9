"""`repair`: which rule survives the attack that the learner has just made?"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any, ClassVar

from app.learning.lessons.questions.design import Design
from app.learning.lessons.questions.options import (
    MAX_OPTIONS,
    Option,
    parse_option,
    require_explanations,
)
from app.learning.lessons.questions.repair_answer import Phase, RepairAnswer, rule_of

if TYPE_CHECKING:
    from app.learning.lessons.questions.source import QuestionSource


@dataclass(slots=True, frozen=True)
class RepairVerdict:
    """The result of the lab's attacks on a rule. For one that falls, the choice in `blank` led to the `decision`.

    Only a form's verdicts have a `heading`, which names the harm.
    """

    rule: str
    says: str
    accepted: bool
    heading: str
    blank: str | None
    decision: str | None
    feedback: str


@dataclass(slots=True, frozen=True)
class Mistake:
    """A wrong choice in words, why it is wrong, and a rule that falls because of it."""

    says: str
    why: str
    rule: str


@dataclass(slots=True, frozen=True)
class Repair(Design):
    """A design that replaces the rule which the learner has broken in the step before.

    Each answer starts a branch where that step began, and tests one option in one phase. The option's ID alone replays
    the learner's attack, `ID/search` lets the learner attack again, and `ID/attack` runs the lab's attack.
    """

    kind = "repair"
    own_fields: ClassVar[tuple[str, ...]] = ("stands", "falls", "ordered")
    inner_fields: ClassVar[Mapping[str, tuple[str, ...]]] = {
        "option": ("do", "then", "moves", "because", "instead", "rule", "name")
    }
    rewinds = True
    first_phase: ClassVar[Phase] = "replay"
    """The phase of an answer that names only its rule."""

    @classmethod
    def parse(cls, source: QuestionSource) -> Repair:
        answers = source.words("answer")
        options = tuple(_parse_option(inner, answers) for inner in source.inner("option", MAX_OPTIONS))
        require_explanations(source, options, answers)
        answer, stands, falls = ",".join(answers), source.predicate("stands"), source.predicate("falls")
        return cls(**source.common, answer=answer, options=options, then=(), stands=stands, falls=falls, within_us=None)

    @property
    def right_choice(self) -> str:
        """The first of the correct repairs, under the lab's attack."""
        return f"{self.right_options[0]}/attack"

    @property
    def accepted(self) -> dict[str, Option]:
        """The repairs that are listed on the learner's sheet, by their IDs."""
        return {option.id: option for option in self.options if option.rule}

    @property
    def parts(self) -> Sequence[Option]:
        """Everything that a learner can choose."""
        return self.options

    def read(self, choice: str) -> RepairAnswer:
        """Parse an answer. Raises ValueError."""
        return RepairAnswer.parse(choice, self.first_phase)

    def rules(self) -> Iterator[str]:
        """Yield the ID of every rule that a learner can test."""
        return (option.id for option in self.options)

    def is_accepted(self, choice: str) -> bool:
        """Return whether the rule of an answer is a right one."""
        return rule_of(choice) in self.right_options

    def verdict(self, choice: str) -> RepairVerdict:
        """Return what the lab's attack does to a rule. Nothing is simulated, because `lessons check` has proved it."""
        rule, holds = self.option(choice), self.is_accepted(choice)
        return RepairVerdict(rule.id, rule.says, holds, "", None, None, rule.because if holds else rule.instead)

    def option(self, option: str) -> Option:
        return Design.option(self, rule_of(option))

    def accepts(self, choice: str, candidates: Sequence[str]) -> bool:
        try:
            return self.can_test(self.read(choice))
        except ValueError:
            return False

    def can_test(self, answer: RepairAnswer) -> bool:
        """Return whether an answer names a rule and a test of this question."""
        return answer.rule in self.rules() and not (answer.beaten or answer.stop)

    def is_expected(self, choice: str | None, came_true: str) -> bool:
        return Design.is_expected(self, choice and rule_of(choice), came_true)

    def mistakes(self, choice: str) -> list[Mistake]:
        """Return the wrong parts of a rule, or nothing if it is accepted."""
        rule = self.option(choice)
        return [] if self.is_accepted(choice) else [Mistake(rule.says, rule.instead, rule.id)]

    def describe(self, choice: str) -> str:
        return Design.describe(self, rule_of(choice))

    def frame_fields(self, choice: str | None) -> dict[str, Any]:
        return {"chosen": choice and rule_of(choice), "repair": {"test": None, "failed": []}}

    def check_asked(self, showing: Sequence[str]) -> str:
        """Report nothing, because a repair is asked when the harm has been done."""
        return ""


def _parse_option(source: QuestionSource, answers: Sequence[str]) -> Option:
    for key in ("do", "then", *(("rule", "name") if source.block.name in answers else ())):
        source.required(key)
    then, rule, name = source.directives("then"), source.text("rule"), source.text("name")
    return replace(parse_option(source), then=then, moves=source.moves(), rule=rule, rule_name=name)
