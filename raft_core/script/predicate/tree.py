"""The syntax tree of predicates, and its evaluation."""

import re
from dataclasses import dataclass
from typing import Final, TypeAlias

from raft_core.script.letter_case import usual_value
from raft_core.script.predicate.names import Name, Value, text_of, written
from raft_core.script.predicate.view import View
from raft_core.units import quoted

OPERATORS: Final = ("=", "!=", "<", "<=", ">", ">=")
_INTEGER: Final = re.compile(r"-?[0-9]{1,18}")


@dataclass(slots=True, frozen=True)
class Literal:
    """A literal; None is written as none."""

    text: str | None

    @property
    def written(self) -> str:
        """The literal in script syntax, quoted if it would be ambiguous."""
        if self.text is None:
            return "none"
        if self.text == "none" or "." in self.text or usual_value(self.text) != self.text:
            escaped = self.text.replace("\\", "\\\\").replace('"', '\\"')
            return f'"{escaped}"'
        return quoted(self.text)

    def value(self, view: View) -> Value:
        """Return the literal's text."""
        return self.text


@dataclass(slots=True, frozen=True)
class Stands:
    """A boolean name used as a predicate."""

    name: Name

    @property
    def text(self) -> str:
        """The predicate in script syntax."""
        return self.name.text

    @property
    def names(self) -> tuple[Name, ...]:
        """The names that the predicate reads, in order."""
        return (self.name,)

    def holds(self, view: View) -> bool:
        """Evaluate the predicate."""
        return self.name.value(view) is True


@dataclass(slots=True, frozen=True)
class Compares:
    """A name compared with a literal or with another name."""

    left: Name
    operator: str
    right: Name | Literal

    @property
    def text(self) -> str:
        """The predicate in script syntax."""
        right = self.right.text if isinstance(self.right, Name) else self.right.written
        return f"{self.left.text} {self.operator} {right}"

    @property
    def names(self) -> tuple[Name, ...]:
        """The names that the predicate reads, in order."""
        return (self.left, self.right) if isinstance(self.right, Name) else (self.left,)

    def holds(self, view: View) -> bool:
        """Evaluate the comparison. `=` compares text, and the ordering operators need two integers."""
        left, right = self.left.value(view), self.right.value(view)
        if self.operator in ("=", "!="):
            both_there = left is not None and right is not None
            is_same_kind = type(left) is type(right)
            equal = text_of(left) == text_of(right) if both_there and not is_same_kind else left == right
            return equal == (self.operator == "=")
        one, other = _integer(left), _integer(right)
        if one is None or other is None:
            return False
        if self.operator == "<":
            return one < other
        if self.operator == "<=":
            return one <= other
        return one > other if self.operator == ">" else one >= other


@dataclass(slots=True, frozen=True)
class Not:
    """The negation of a predicate."""

    part: "Predicate"

    @property
    def text(self) -> str:
        """The predicate in script syntax."""
        return f"not {_grouped(self.part, (And, Or))}"

    @property
    def names(self) -> tuple[Name, ...]:
        """The names that the predicate reads, in order."""
        return self.part.names

    def holds(self, view: View) -> bool:
        """Evaluate the predicate."""
        return not self.part.holds(view)


@dataclass(slots=True, frozen=True)
class And:
    """The conjunction of two or more predicates."""

    parts: "tuple[Predicate, ...]"

    @property
    def text(self) -> str:
        """The predicate in script syntax."""
        return " and ".join(_grouped(part, (And, Or)) for part in self.parts)

    @property
    def names(self) -> tuple[Name, ...]:
        """The names that the predicate reads, in order."""
        return tuple(name for part in self.parts for name in part.names)

    def holds(self, view: View) -> bool:
        """Evaluate the predicate."""
        for part in self.parts:
            if not part.holds(view):
                return False
        return True


@dataclass(slots=True, frozen=True)
class Or:
    """The disjunction of two or more predicates."""

    parts: "tuple[Predicate, ...]"

    @property
    def text(self) -> str:
        """The predicate in script syntax."""
        return " or ".join(_grouped(part, (Or,)) for part in self.parts)

    @property
    def names(self) -> tuple[Name, ...]:
        """The names that the predicate reads, in order."""
        return tuple(name for part in self.parts for name in part.names)

    def holds(self, view: View) -> bool:
        """Evaluate the predicate."""
        for part in self.parts:
            if part.holds(view):
                return True
        return False


Predicate: TypeAlias = "Stands | Compares | Not | And | Or"


def operands(predicate: Predicate, view: View) -> str:
    """Describe the current values of a predicate's names, such as "S1.role is candidate, S1.term is 3"."""
    seen = dict.fromkeys(predicate.names)
    return ", ".join(f"{name.text} is {written(name.value(view))}" for name in seen)


def replace_name(predicate: Predicate, old: Name, new: Name) -> Predicate:
    """Return a predicate that reads `new` wherever the given one reads `old`."""
    if isinstance(predicate, Stands):
        return Stands(new) if predicate.name == old else predicate
    if isinstance(predicate, Compares):
        left, right = predicate.left, predicate.right
        return Compares(new if left == old else left, predicate.operator, new if right == old else right)
    if isinstance(predicate, Not):
        return Not(replace_name(predicate.part, old, new))
    parts = tuple(replace_name(part, old, new) for part in predicate.parts)
    return And(parts) if isinstance(predicate, And) else Or(parts)


def _grouped(part: Predicate, kinds: tuple[type[object], ...]) -> str:
    return f"({part.text})" if isinstance(part, kinds) else part.text


def _integer(value: Value) -> int | None:
    if isinstance(value, bool) or value is None:
        return None
    if isinstance(value, int):
        return value
    return int(value) if _INTEGER.fullmatch(value) else None
