"""`repair`: which rule survives the attack that the learner has just made?"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, Any, ClassVar, Final, Literal

from app.learning.lessons.questions.design import Design
from app.learning.lessons.questions.form_parts import StoredAttack
from app.learning.lessons.questions.options import (
    MAX_OPTIONS,
    Option,
    parse_option,
    require_explanations,
)

if TYPE_CHECKING:
    from app.learning.lessons.questions.source import Source

Phase = Literal["replay", "search", "attack"]
_PHASES: Final[Mapping[str, Phase]] = {"": "replay", "/search": "search", "/attack": "attack"}


@dataclass(slots=True, frozen=True)
class Verdict:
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
class Repair(Design):
    """A design that replaces the rule which the learner has broken in the step before.

    Each answer starts a branch where that step began, and tests one option in one phase. The option's ID alone replays
    the learner's attack, `ID/search` lets the learner attack again, and `ID/attack` runs the lab's attack.
    """

    attacks: tuple[StoredAttack, ...] = field(default=(), kw_only=True)
    """The lab's attacks, unless each option has its own."""

    own_fields: ClassVar[tuple[str, ...]] = ("stands", "falls")
    inner_fields: ClassVar[Mapping[str, tuple[str, ...]]] = {
        "option": ("do", "then", "moves", "because", "instead", "rule", "name")
    }
    rewinds = True
    ends_with_read: ClassVar[bool] = False
    """Whether the lab adds a read to the attack on an accepted rule, to show that the cluster still works."""

    @classmethod
    def parse(cls, source: Source) -> Repair:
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

    def rules(self) -> Iterator[str]:
        """Yield the ID of every rule that a learner can test."""
        return (option.id for option in self.options)

    def is_accepted(self, choice: str) -> bool:
        """Return whether the rule of an answer is a right one."""
        return option_id(choice) in self.right_options

    def attacks_on(self, choice: str) -> list[StoredAttack]:
        """Return those of `attacks` that are aimed at a rule. The lab plays the first."""
        return []

    def verdict(self, choice: str) -> Verdict:
        """Return what the lab's attack does to a rule. Nothing is simulated, because `lessons check` has proved it."""
        rule, holds = self.option(choice), self.is_accepted(choice)
        return Verdict(rule.id, rule.says, holds, "", None, None, rule.because if holds else rule.instead)

    def replays_own_attack(self, choice: str) -> bool:
        """Return whether an answer is tested with the moves by which the learner broke the old rule."""
        return self.phase(choice) == "replay"

    def phase(self, choice: str) -> Phase:
        """Return the phase in which an answer tests its option."""
        return _PHASES[choice.removeprefix(option_id(choice))]

    def after(self, choice: str, failed: Sequence[str]) -> str:
        """Return the answer to record, given those that have fallen so far, in order."""
        return choice

    def option(self, option: str) -> Option:
        return Design.option(self, option_id(option))

    def accepts(self, choice: str, candidates: Sequence[str]) -> bool:
        choices = (f"{option.id}{suffix}" for option in self.options for suffix in _PHASES)
        return choice in choices

    def is_expected(self, choice: str | None, came_true: str) -> bool:
        return Design.is_expected(self, choice and option_id(choice), came_true)

    def mistakes(self, choice: str) -> list[str]:
        """Return the wrong parts of a rule in words, or nothing if it is accepted."""
        return [] if self.is_accepted(choice) else [self.describe(choice)]

    def describe_change(self, choice: str) -> str:
        """Return the part of a rule that stops the attack which has beaten another rule, or "" if that is unknown."""
        return ""

    def describe(self, choice: str) -> str:
        return Design.describe(self, option_id(choice))

    def frame_fields(self, choice: str | None) -> dict[str, Any]:
        return {"chosen": choice and option_id(choice), "repair": {"test": None, "failed": []}}

    def check_asked(self, showing: Sequence[str]) -> str:
        """Report nothing, because a repair is asked when the harm has been done."""
        return ""


def _parse_option(source: Source, answers: Sequence[str]) -> Option:
    for key in ("do", "then", *(("rule", "name") if source.block.name in answers else ())):
        source.required(key)
    then, rule, name = source.directives("then"), source.text("rule"), source.text("name")
    return replace(parse_option(source), then=then, moves=source.moves(), rule=rule, rule_name=name)


def option_id(choice: str) -> str:
    """Return the ID of the option that an answer to a repair tests."""
    return choice.partition("/")[0]


def beaten_rule(choice: str) -> str:
    """Return the other rule whose attack an answer meets, or ""."""
    return choice.partition("/attack/")[2]
