"""Lesson errors, with the file, line, column, and the found and expected input."""

from __future__ import annotations

from raft_core.script.error import Place, ScriptError, shown, unknown_word

__all__ = ["LessonError", "Place", "ScriptError", "shown", "unknown_word", "within"]


class LessonError(ScriptError):
    """An error in a lesson's own syntax. Errors in its scripts and predicates are plain ScriptErrors."""


def within(error: ScriptError, place: Place) -> ScriptError:
    """Convert an error's position in a fragment that starts at `place` to its position in the file."""
    first_line = error.line == 1
    column = place.column + error.column - 1 if first_line else error.column
    there = Place(place.file, place.line + error.line - 1, column)
    return type(error)(there, error.found, error.legal, error.problem)
