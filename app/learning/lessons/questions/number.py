"""`number`: how many, or how long?"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from decimal import Decimal
from typing import TYPE_CHECKING, Any, Final, Literal

from app.common.texts import Parts
from app.learning.lessons.conditions import Remembered, filled, value_of
from app.learning.lessons.judging import Asked, Judge, RunPoint, Values, members
from app.learning.lessons.questions.base import FixedFeedback

if TYPE_CHECKING:
    from app.learning.lessons.questions.source import QuestionSource

NUMBER: Final = re.compile(r"-?[0-9]{1,9}(?:\.[0-9]{1,6})?")
_PLURAL: Final = re.compile(r"(?<=[a-z]{2})(?:ies|(?<=[xh])es|(?<=ss)es|(?<!s)s)\b")
_DECIMALS: Final = {"ms": 3, "s": 6}
_MICROSECONDS: Final = {"ms": 1_000, "s": 1_000_000}
_COUNTED: Final[Remembered] = (("server", "leader"),)
_FEEDBACK: Final[Remembered] = (("given", "max_term"), ("right", "max_term"))


@dataclass(slots=True, frozen=True)
class Quantity:
    """A quantity to measure: an operand or a difference, a count of matching servers, or the elapsed time."""

    of: str
    less: str | None = None
    count: bool = False
    elapsed: Literal["ms", "s"] | None = None

    def measure(self, judge: Judge, asked: Asked, moment: RunPoint) -> str | None:
        """Return the current value as text, or None if it has no value."""
        if self.elapsed is not None:
            passed = (moment.time_us - asked.time_us) / _MICROSECONDS[self.elapsed]
            return f"{passed:.{_DECIMALS[self.elapsed]}f}".rstrip("0").rstrip(".")
        if self.count:
            servers = ({**asked.values, "server": name} for name in members(moment.view))
            return str(sum(judge.holds(self.of, values, moment.view) for values in servers))
        whole = value_of(filled(self.of, asked.values), moment.view)
        less = value_of(filled(self.less, asked.values), moment.view) if self.less is not None else 0
        return None if whole is None or less is None else str(whole - less)


@dataclass(slots=True, frozen=True)
class Number(FixedFeedback):
    """A question answered with a number. The value is measured as soon as `when` holds."""

    value: Quantity
    when: str
    tolerance: Decimal
    is_percent: bool
    unit: str

    kind = "number"
    own_fields = ("value", "count", "when", "tolerance", "unit", "because", "instead")

    @classmethod
    def parse(cls, source: QuestionSource) -> Number:
        answer, tolerance = source.required("answer").value, source.get("tolerance", "0")
        if not NUMBER.fullmatch(answer):
            raise source.invalid("answer", "a number such as 3 or 0.5")
        if not NUMBER.fullmatch(tolerance.removesuffix("%")) or tolerance.startswith("-"):
            raise source.invalid("tolerance", "how far off an answer may be, such as 1, 0.5 or 10%")
        value = parse_reading(source)
        return cls(
            **source.common,
            **source.fixed_feedback(_FEEDBACK),
            answer=answer,
            value=value,
            when=source.predicate("when"),
            tolerance=Decimal(tolerance.removesuffix("%")),
            is_percent=tolerance.endswith("%"),
            unit=source.get("unit", value.elapsed or ""),
        )

    @property
    def singular(self) -> str:
        """The unit after the number 1. Lessons give only the plural."""
        return _PLURAL.sub(lambda ending: "y" if ending[0] == "ies" else "", self.unit, count=1)

    @property
    def numbers(self) -> Literal["counts", "amounts", "any"]:
        """The numbers that a learner may enter. `accepts` takes any, because stored answers must stay valid."""
        if self.value.less is not None or self.answer.startswith("-"):
            return "any"
        is_measured = self.value.elapsed is not None or self.value.of.startswith("metrics.")
        return "amounts" if is_measured else "counts"

    def accepts(self, choice: str, candidates: Sequence[str]) -> bool:
        return NUMBER.fullmatch(choice) is not None

    def legal(self, candidates: Sequence[str]) -> str:
        return Parts.a_number()

    def is_right(self, choice: str, came_true: str) -> bool:
        """Return whether the answer is within the tolerance."""
        off, value = abs(Decimal(choice) - Decimal(came_true)), Decimal(came_true)
        return off <= (abs(value) * self.tolerance / 100 if self.is_percent else self.tolerance)

    def showing(self, judge: Judge, asked: Asked, moment: RunPoint) -> list[str]:
        value = self.value.measure(judge, asked, moment) if judge.holds(self.when, asked.values, moment.view) else None
        return [value] if value is not None else []

    def deciding_condition(self, came_true: str) -> str:
        return self.when

    def describe(self, choice: str) -> str:
        return f"{choice} {self.singular if choice == '1' else self.unit}".strip()

    def feedback_values(self, choice: str | None, came_true: str) -> Values:
        return {"given": choice or "", "right": came_true}

    def frame_fields(self, choice: str | None) -> dict[str, Any]:
        tolerance = f"{self.tolerance}{'%' if self.is_percent else ''}" if self.tolerance else ""
        return {"unit": self.unit, "tolerance": tolerance, "unit_singular": self.singular, "numbers": self.numbers}

    def check_asked(self, showing: Sequence[str]) -> str:
        return f"its when is already true when it is asked, so {showing[0]} is visible"

    def summarize(self, came_true: str) -> str:
        return f"it is {came_true}"


def parse_reading(source: QuestionSource) -> Quantity:
    """Parse the quantity to measure: `value: elections - {before}`, `value: elapsed ms` or `count: PREDICATE`."""
    if source.either("value", "count", "a number of nothing") == "count":
        return Quantity(source.predicate("count", _COUNTED), count=True)
    value = source.required("value")
    first, _, unit = value.value.partition(" ")
    if first == "elapsed":
        if unit not in _MICROSECONDS:
            raise source.invalid("value", "elapsed ms or elapsed s")
        return Quantity("", elapsed="ms" if unit == "ms" else "s")
    whole, minus, less = value.value.partition(" - ")
    source.scope.reading(whole, value.place)
    return Quantity(whole, source.scope.reading(less, value.place) if minus else None)
