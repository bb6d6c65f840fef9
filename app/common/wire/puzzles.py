"""The documents of the dialog that makes a puzzle."""

from __future__ import annotations

from typing import TypedDict


class OfferedGoal(TypedDict):
    """A goal that a run reaches at `position`, with its usual `task` and its exact `meaning`.

    The `name` of a condition is its text, and it has no `meaning`.
    """

    name: str
    title: str
    task: str
    meaning: str
    position: int
    time_us: int


class PuzzleOffer(TypedDict):
    """The goals that a run reaches after the position `start`, the latest first, and the kinds of move that it uses.

    `names` has the meaning of each name that a condition can use.
    """

    start: int
    goals: list[OfferedGoal]
    conditions: list[OfferedGoal]
    names: dict[str, str]
    moves: list[str]


class MadePuzzle(TypedDict):
    """A proved puzzle: the author's file as `text`, the `handout` without the solution, and its `line` of script."""

    text: str
    handout: str
    line: str
    variations: int


class ReadyPuzzle(TypedDict):
    """A built-in puzzle, with the `meaning` of its goal and the `text` of its author's file."""

    title: str
    meaning: str
    text: str
