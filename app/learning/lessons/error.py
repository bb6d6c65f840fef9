"""Lesson errors, with the file, line, column, and the found and expected input."""

from __future__ import annotations

from raft_core.phrase import Text, Texts
from raft_core.script.error import Place, ScriptError, shown, unknown_word

__all__ = ["LessonError", "LessonProblems", "Place", "ScriptError", "reason_of", "shown", "unknown_word", "within"]


class LessonProblems(Texts):
    """Reasons why a lesson cannot be opened."""

    invalid = Text("{place}: the lesson has an error here; `orbital-raft lessons check` gives the details")
    no_scenario = Text("{lesson}: no scenario; add a folder such as 01-an-election that contains {file}")


class LessonError(ScriptError):
    """An error in a lesson's own syntax. Errors in its scripts and predicates are plain ScriptErrors."""


def reason_of(error: ScriptError) -> str:
    """Return a translatable message for an error in a lesson's files.

    The lesson syntax is documented and diagnosed in English, so other languages give the location and the command that
    prints the details. Errors in Raft scripts are translated in full.
    """
    if error.file.endswith(".raft") and not isinstance(error, LessonError):
        return error.message
    return LessonProblems.invalid(str(error.place)).reworded(str(error))


def within(error: ScriptError, place: Place) -> ScriptError:
    """Convert an error's position in a fragment that starts at `place` to its position in the file."""
    first_line = error.line == 1
    column = place.column + error.column - 1 if first_line else error.column
    there = Place(place.file, place.line + error.line - 1, column)
    return type(error)(there, error.found, error.legal, error.problem)
