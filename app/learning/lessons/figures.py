"""A step's figure: the moment at which the step ends, what the picture is about, and the notes on it."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Final

from app.learning.lessons.acts import NoSuchServerError, values_now
from app.learning.lessons.conditions import filled, operand, predicate
from app.learning.lessons.error import ScriptError
from raft_core.script import View

MAX_NOTES: Final = 2
MAX_WAIT_US: Final = 10_000_000
"""The time after a step's completion at which its figure is taken, even if the learner's run never fits `when`."""
_LEADER: Final = re.compile(r"\bleader\b")
_VALUES: Final = re.compile(r"\.(?:kv|applied)\b")
_LAST: Final = re.compile(r"(S\d):(?:\d+\.\.)?last")


@dataclass(slots=True, frozen=True)
class StepNote:
    """A sentence on the picture, with a line to each of its `targets`. It is shown only if `holds` is true.

    A note on a fixed run needs no `holds`, and then has no placeholders.
    """

    says: str
    targets: tuple[str, ...]
    holds: str


@dataclass(slots=True, frozen=True)
class Figure:
    """The picture on which a step ends: the first moment after its completion at which `when` holds.

    Whatever `focus` does not name is faded. `subjects` and `views` replace those of the step. The lesson's recap
    shows the figure that `is_in_recap`, or else the scenario's last one.
    """

    when: str
    focus: tuple[str, ...]
    notes: tuple[StepNote, ...]
    subjects: tuple[str, ...] = ()
    is_in_recap: bool = False
    views: tuple[str, ...] = ()

    @property
    def needs_values(self) -> bool:
        """Whether the state machines' values belong in the picture: it names them, or a note's claim reads them."""
        reads_values = any(not note.holds or _VALUES.search(note.holds) for note in self.notes)
        return "values" in self.subjects or not self.notes or reads_values


@dataclass(slots=True, frozen=True)
class TakenFigure:
    """A figure in one run, with its placeholders filled in and only the notes that are true there."""

    position: int
    focus: tuple[str, ...]
    notes: tuple[StepNote, ...]


def take_figure(figure: Figure, known: Mapping[str, str], view: View) -> TakenFigure:
    """Return a figure as it is at this moment of a run. `known` has the remembered values."""
    notes = [filled_note(note, known, view) for note in figure.notes]
    true = [note for note in notes if note is not None and is_true(note, view)]
    try:
        focus = _resolved(figure.focus, known, view)
    except (NoSuchServerError, ScriptError):
        focus = ()
    return TakenFigure(view.world.position, focus, tuple(true[:MAX_NOTES]))


def filled_note(note: StepNote, known: Mapping[str, str], view: View) -> StepNote | None:
    """Return a note with its placeholders filled in, or None if one has no value.

    That happens if no server has the role, or if the learner's run has skipped the question that remembers the value.
    """
    if not note.holds:
        return note
    try:
        values = values_now(f"{note.says} {note.holds}", known, view)
        return StepNote(filled(note.says, values), _resolved(note.targets, known, view), filled(note.holds, values))
    except (NoSuchServerError, ScriptError):
        return None


def is_true(note: StepNote, view: View) -> bool:
    """Return whether the claim of a filled note holds."""
    try:
        return not note.holds or predicate(note.holds, {}).holds(view)
    except ScriptError:
        return False


def _resolved(targets: Iterable[str], known: Mapping[str, str], view: View) -> tuple[str, ...]:
    """Replace the placeholders, `leader` and `last` in targets by names and indices. Raises NoSuchServerError."""
    resolved = []
    for written in targets:
        # In a target on the dashboard, `leader` is the name of a chart.
        target = (
            written if "{leader}" in written or written.startswith("metrics.") else _LEADER.sub("{leader}", written)
        )
        target = filled(target, values_now(target, known, view))
        if found := _LAST.fullmatch(target):
            target = target.replace("last", str(operand(f"{found[1]}.last_index").value(view)))
        resolved.append(target)
    return tuple(resolved)
