"""Lesson predicates: script predicates with `{name}` placeholders for remembered values."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from functools import lru_cache
from typing import Final

from app.learning.lessons.blocks import BlockField
from app.learning.lessons.error import LessonError, Place, ScriptError, shown, unknown_word, within
from app.learning.lessons.event_pattern import event_pattern
from raft_core.script import Name, Predicate, RunFor, View, parse_directive, parse_predicate
from raft_core.script.predicate.tree import replace_name
from raft_core.sim.intervention import Intervention

_PLACEHOLDER: Final = re.compile(r"\{([^{}]*)\}")
_DIGITS: Final = re.compile(r"[0-9]{1,18}")
_REMEMBER: Final = re.compile(r"\s*([a-z]+)\s*=\s*(.+?)\s*")

Remembered = tuple[tuple[str, str], ...]
"""Pairs of a placeholder name and the predicate operand whose value it captures."""


def filled(text: str, values: Mapping[str, str]) -> str:
    """Substitute values for the placeholders in a text. Unknown placeholders are left unchanged."""
    return _PLACEHOLDER.sub(lambda found: values.get(found[1], found[0]), text)


def predicate(text: str, values: Mapping[str, str]) -> Predicate:
    """Substitute the placeholders and parse the predicate. Raises ScriptError if it is invalid."""
    return _parsed(filled(text, values))


@lru_cache(maxsize=4_096)
def _parsed(text: str) -> Predicate:
    """Parse a predicate once for all sessions of a lesson."""
    # Saved work is judged again whenever it is opened, so a lesson's `stuck` keeps the meaning that it had in 0.5.0.
    return replace_name(parse_predicate(text), Name("", "stuck"), Name("", "stuck_while_idle"))


def recall(remember: Remembered, view: View) -> dict[str, str] | None:
    """Evaluate the operands in `remember`. Return None if any of them has no value yet."""
    values: dict[str, str] = {}
    for name, of in remember:
        value = operand(of).value(view)
        if value is None:
            return None
        values[name] = str(value)
    return values


def outcome(wanted: Remembered, view: View) -> dict[str, str]:
    """Evaluate the operands that a question's feedback uses. Missing values become "none"."""
    values = {name: operand(of).value(view) for name, of in wanted}
    return {name: "none" if value is None else str(value) for name, value in values.items()}


def value_of(text: str, view: View) -> int | None:
    """Evaluate an integer literal or a numeric operand. Return None for anything else."""
    if _DIGITS.fullmatch(text):
        return int(text)
    try:
        value = operand(text).value(view)
    except ScriptError:
        return None
    return value if isinstance(value, int) and not isinstance(value, bool) else None


def remembered(field: BlockField | None) -> Remembered:
    """Parse a `remember` field such as `term = max_term, old = leader`. Raises LessonError."""
    if field is None:
        return ()
    pairs: list[tuple[str, str]] = []
    for part in field.value.split(","):
        found = _REMEMBER.fullmatch(part)
        if found is None:
            raise LessonError(field.place, shown(part.strip()), "pairs such as term = max_term, old = leader")
        try:
            operand(found[2])
        except ScriptError as error:
            raise LessonError(field.place, error.found, error.legal, error.problem) from None
        pairs.append((found[1], found[2]))
    return tuple(pairs)


@dataclass(slots=True, frozen=True)
class Scope:
    """The servers and remembered names that a predicate or text may refer to.

    In a scenario whose run `is_fixed`, texts need no placeholders, so they can contain braces.
    """

    members: tuple[str, ...]
    known: Remembered = ()
    is_fixed: bool = False

    def inside(self, remember: Remembered) -> Scope:
        """Return a nested scope with additional names, which shadow the outer ones."""
        return Scope(self.members, tuple({**dict(self.known), **dict(remember)}.items()), self.is_fixed)

    def predicate(self, field: BlockField) -> str:
        """Validate a predicate and return its text. Raises ScriptError with the position in the lesson."""
        self.text(field.value, field.place)
        try:
            found = predicate(field.value, self.examples)
        except ScriptError as error:
            raise within(error, field.place) from None
        self._servers(found.names, field.place)
        return field.value

    def reading(self, text: str, place: Place) -> str:
        """Validate an integer literal or operand and return its text. Raises ScriptError."""
        self.text(text, place)
        value = filled(text, self.examples)
        if not _DIGITS.fullmatch(value):
            try:
                self._servers((operand(value),), place)
            except ScriptError as error:
                raise LessonError(place, error.found, error.legal, error.problem) from None
        return text

    def directives(self, field: BlockField) -> tuple[str, ...]:
        """Validate and return semicolon-separated directives. Only interventions and timed `run` are allowed."""
        self.text(field.value, field.place)
        lines = []
        column = field.place.column
        for text in field.value.split(";"):
            place = Place(field.place.file, field.place.line, column + len(text) - len(text.lstrip()))
            column += len(text) + 1
            try:
                action = parse_directive(filled(text.strip(), self.examples))
            except ScriptError as error:
                raise within(error, place) from None
            if not isinstance(action, Intervention | RunFor):
                raise LessonError(place, shown(text.strip()), "an intervention such as crash S1, or run 2s")
            lines.append(text.strip())
        return tuple(lines)

    def event(self, field: BlockField) -> str:
        """Validate an event pattern and return its text. Raises ScriptError with the position in the lesson."""
        self.text(field.value, field.place)
        try:
            event_pattern(filled(field.value, self.examples))
        except ScriptError as error:
            raise within(error, field.place) from None
        return field.value

    @property
    def examples(self) -> dict[str, str]:
        """A sample value for each placeholder, used for validation."""
        return {name: self.example(of) for name, of in self.known}

    def _servers(self, names: Iterable[Name], place: Place) -> None:
        for name in names:
            for server in name.servers:
                if server not in self.members:
                    raise unknown_word(place, server, self.members, "server of this cluster")

    def text(self, text: str, place: Place) -> None:
        """Raise LessonError if the text has a placeholder that is not in scope."""
        known = [name for name, _ in self.known]
        for name in _PLACEHOLDER.findall(text):
            if name not in known and not self.is_fixed:
                legal = ", ".join(f"{{{other}}}" for other in known) or "no braces, since nothing is remembered here"
                raise LessonError(place, shown(f"{{{name}}}"), legal)

    def example(self, of: str) -> str:
        """Return a sample value of the right type for an operand."""
        is_server = of in ("leader", "decided") or of.endswith((".voted_for", ".leader_id"))
        return self.members[0] if is_server else "1"


def operand(text: str) -> Name:
    """Parse a single predicate operand, such as `S1.term`. Raises ScriptError."""
    legal = "one name with a value, such as leader, max_term or S1.term"
    try:
        compared = parse_predicate(f"{text} != none")
    except ScriptError as error:
        raise ScriptError(Place("", 1, 1), shown(text), legal, error.problem) from None
    names = compared.names
    if len(names) != 1 or names[0].text != text:
        raise ScriptError(Place("", 1, 1), shown(text), legal)
    return names[0]
