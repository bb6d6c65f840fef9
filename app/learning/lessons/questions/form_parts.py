"""The parts of a `form`: its blanks, their table, and the lab's attacks."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Final, NamedTuple

from app.learning.lessons.error import LessonError, shown
from app.learning.lessons.questions.options import Option, parse_option
from raft_core.phrase import Text, Texts
from raft_core.script import parse_directive
from raft_core.sim.intervention import SetSetting

if TYPE_CHECKING:
    from app.learning.lessons.questions.source import QuestionSource

GAP: Final = "___"
MAX_OPTIONS: Final = 5
_LOG: Final = re.compile(r"[1-9]( [1-9]){0,4}")


class RuleVerdicts(Texts):
    """The headings of a verdict on a rule."""

    holds = Text("The rule holds.")
    lost = Text("An acknowledged write is lost.")
    skipped = Text("A server applied something else in place of an acknowledged write.")
    stale = Text("The client read a stale value.")
    diverged = Text("A committed entry was replaced.")
    stuck = Text("No write succeeds even though a majority is up.")


class AttackHeading(NamedTuple):
    """The heading for what an attack does, and the predicate that makes it true."""

    heading: Text
    holds: str


HARMS: Final = {
    "lost": AttackHeading(
        RuleVerdicts.lost, "lost_writes > 0 or (violated.linearizability and violated.leader_completeness)"
    ),
    "skipped": AttackHeading(RuleVerdicts.skipped, "lost_writes > 0"),
    "stale": AttackHeading(RuleVerdicts.stale, "violated.linearizability"),
    "diverged": AttackHeading(RuleVerdicts.diverged, "violated.state_machine_safety"),
    "stuck": AttackHeading(RuleVerdicts.stuck, "stuck_while_idle"),
}


@dataclass(slots=True, frozen=True)
class Blank:
    """A sentence with a gap for one of its options. `logs` illustrate it, as the terms of their entries."""

    id: str
    says: str
    options: tuple[Option, ...]
    logs: tuple[tuple[int, ...], ...]

    @classmethod
    def parse(cls, source: QuestionSource) -> Blank:
        says, logs = source.prose(), _cells(source, "logs")
        if says.count(GAP) != 1:
            raise LessonError(source.block.place, shown(says), f"a sentence with one {GAP}")
        if not all(map(_LOG.fullmatch, logs)):
            raise source.invalid("logs", "the terms of up to five entries for each log, such as 1 1 | 1 2 2")
        options = tuple(map(_parse_option, source.inner("option", MAX_OPTIONS)))
        return cls(source.block.name, says, options, tuple(tuple(map(int, log.split())) for log in logs))

    @property
    def by_id(self) -> dict[str, Option]:
        """The options by their IDs."""
        return {option.id: option for option in self.options}

    def filled(self, option: str) -> str:
        """Return the sentence with an option in its gap."""
        return self.says.replace(GAP, self.by_id[option].says)


@dataclass(slots=True, frozen=True)
class BlankTable:
    """The headings of a form whose blanks are the cells of a table, row by row. `labels` name each cell's logs."""

    rows_title: str
    rows: tuple[str, ...]
    columns_title: str
    columns: tuple[str, ...]
    labels: tuple[str, ...]

    @classmethod
    def parse(cls, source: QuestionSource, blanks: Sequence[Blank]) -> BlankTable:
        for key in ("rows", "columns"):
            source.required(key)
        rows, columns, labels = (_cells(source, key) for key in ("rows", "columns", "labels"))
        if len(rows[1:]) * len(columns[1:]) != len(blanks):
            raise source.invalid("rows", f"a title and headings, separated by |, for a table of {len(blanks)} blanks")
        for blank in blanks:
            if len(blank.logs) != len(labels) or len(blank.options) != 2:
                raise LessonError(source.block.place, f"the cell {blank.id}", "two options, and a log for each label")
        return cls(rows[0], rows[1:], columns[0], columns[1:], labels)


@dataclass(slots=True, frozen=True)
class StoredAttack:
    """An attack on the rules that have all the choices in `against`. The first of those is to blame.

    The moves in `do` prepare it. The harmful decision is the first step of `then` after which `at` holds, and `says`
    describes that step. `harm` is a key of `HARMS`.
    """

    id: str
    against: tuple[tuple[str, str], ...]
    do: tuple[str, ...]
    then: tuple[str, ...]
    at: str
    harm: str
    says: str
    instead: str

    @classmethod
    def parse(cls, source: QuestionSource, blanks: Sequence[Blank]) -> StoredAttack:
        legal = {f"{blank.id}={option}": (blank.id, option) for blank in blanks for option in blank.by_id}
        if not (against := source.words("against")) or not set(against) <= set(legal):
            raise source.invalid("against", ", ".join(legal))
        if (harm := source.required("harm").value) not in HARMS:
            raise source.invalid("harm", ", ".join(HARMS))
        for key in ("then", "instead"):
            source.required(key)
        return cls(
            source.block.name,
            tuple(legal[choice] for choice in against),
            source.directives("do"),
            source.directives("then"),
            source.predicate("at"),
            harm,
            source.prose(),
            source.text("instead"),
        )

    @property
    def blank(self) -> str:
        """The ID of the blank whose choice is to blame."""
        return self.against[0][0]

    @property
    def lines(self) -> tuple[str, ...]:
        """All its moves."""
        return (*self.do, *self.then)

    def is_aimed_at(self, chosen: Mapping[str, str]) -> bool:
        """Return whether it is meant for the rule with these options, by the IDs of their blanks."""
        return all(chosen[blank] == option for blank, option in self.against)


def combined_script(options: Sequence[Option]) -> str:
    """Return the line that installs all options. Their variants add up, and `none` cancels those before it."""
    variants: list[str] = []
    others: dict[str, str] = {}
    for action in (parse_directive(line) for option in options for line in option.do):
        for key, value in action.pairs if isinstance(action, SetSetting) else ():
            if key == "variant":
                variants = [] if value == "none" else [*variants, value]
            else:
                others[key] = value
    return SetSetting((("variant", ",".join(variants) or "none"), *others.items())).directive


def _parse_option(source: QuestionSource) -> Option:
    option = parse_option(source)
    if not all(line.startswith("set ") and "{" not in line for line in option.do):
        raise source.invalid("do", "settings, such as set variant=votes_twice")
    return replace(option, moves=source.moves())


def _cells(source: QuestionSource, key: str) -> tuple[str, ...]:
    return tuple(cell.strip() for cell in source.get(key).split("|")) if key in source else ()
