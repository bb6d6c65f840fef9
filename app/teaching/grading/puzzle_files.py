"""Reads the files that grading a puzzle needs besides the students' own: the puzzle, and a table of marks."""

from __future__ import annotations

import csv
import io
from collections.abc import Sequence
from typing import Final

from app.common.wire.marking import MAX_COMMENT, ExplanationMark
from app.teaching.grading.formats.tables import FORMULA
from app.teaching.grading.layouts import CANVAS, CANVAS_ANONYMOUS, MOODLE
from app.teaching.grading.puzzles import PuzzleGrader
from app.teaching.grading.sources import Inventory, Source, SourceError
from app.teaching.grading.texts import Grades
from raft_core.phrase import Text, Texts
from raft_core.practice.puzzles.authored import read_puzzle
from raft_core.practice.puzzles.goals import PuzzleError
from raft_core.text import TextError, text_of

MAX_PUZZLE_BYTES: Final = 1024 * 1024
MAX_CANDIDATES: Final = 8
MARK_COLUMNS: Final = ("run", "mark", "comment")


class MarkProblems(Texts):
    """Reasons why a table of marks is refused."""

    no_columns = Text("it needs the columns run, mark and comment, which --format totals-csv writes")
    bad_points = Text("row {row}: the mark {value} isn't a number from 0 to {maximum}")
    long_comment = Text("row {row}: a comment can have at most {limit} characters")
    two_marks = Text("row {row}: {run} has a different mark or comment in an earlier row")


def grader_of(name: str, text: str) -> PuzzleGrader:
    """Return the grader of the puzzle in an author's file or a handout. Raises SourceError."""
    try:
        return PuzzleGrader.of(read_puzzle(text, name))
    except PuzzleError as error:
        raise SourceError(Grades.bad_puzzle(file=name, reason=error.says)) from None


def grader_in(source: Source) -> PuzzleGrader:
    """Read a file, and return the grader of its puzzle. Raises SourceError."""
    try:
        text = text_of(source.read(MAX_PUZZLE_BYTES))
    except (TextError, SourceError) as error:
        reason = error.message if isinstance(error, TextError) else error.args[0]
        raise SourceError(Grades.bad_puzzle(file=source.file_name, reason=reason)) from None
    return grader_of(source.file_name, text)


def find_puzzle(inventory: Inventory) -> PuzzleGrader | None:
    """Return the grader of the puzzle that came with the students' files, if any. Raises SourceError.

    A script in a student's own submission is never taken, because it could be an easier puzzle.
    """
    scripts = [each for each in inventory.scripts if not _is_submitted(each, inventory.traces)]
    found: dict[Source, PuzzleGrader] = {}
    errors = []
    for script in sorted(scripts, key=lambda each: ".puzzle." not in each.file_name)[:MAX_CANDIDATES]:
        try:
            found[script] = grader_in(script)
        except SourceError as error:
            errors += [error] if ".puzzle." in script.file_name else []
    if len({each.handout for each in found.values()}) > 1:
        raise SourceError(Grades.several_puzzles(", ".join(each.file_name for each in found)))
    if errors and not found:
        raise errors[0]
    inventory.passed_over[:] = [name for name in inventory.passed_over if name not in {each.name for each in found}]
    return next(iter(found.values()), None)


def _is_submitted(script: Source, traces: Sequence[Source]) -> bool:
    """Return whether a file is in a folder with only some of the traces, or a platform has named it after a student."""
    folder = script.place[:-1]
    if any(trace.place[: len(folder)] != folder for trace in traces):
        return True
    names = (*script.folders, script.file_name)
    return any(pattern.fullmatch(name) for name in names for pattern in (CANVAS, CANVAS_ANONYMOUS, MOODLE))


def read_marks(text: str, maximum: float) -> dict[str, ExplanationMark]:
    """Return the marks by run from a CSV of totals in which they were filled in. Raises ValueError."""
    text = text.removeprefix("\ufeff")
    # A spreadsheet may save the file with another separator.
    table = csv.DictReader(io.StringIO(text, newline=""), delimiter=max(",;\t", key=text.partition("\n")[0].count))
    try:
        rows = list(table)
    except csv.Error as error:
        raise ValueError(error) from None
    if not set(MARK_COLUMNS).issubset(table.fieldnames or ()):
        raise ValueError(MarkProblems.no_columns())
    marks: dict[str, ExplanationMark] = {}
    for number, row in enumerate(rows, 2):
        run, points, comment = ((row[column] or "").strip() for column in MARK_COLUMNS)
        comment = comment[1:] if comment.startswith("'") and comment[1:].startswith(FORMULA) else comment
        if len(comment) > MAX_COMMENT:
            raise ValueError(MarkProblems.long_comment(row=number, limit=MAX_COMMENT))
        mark = ExplanationMark(points=_points(points, maximum, number) if points else None, comment=comment)
        if run and (points or comment) and marks.setdefault(run, mark) != mark:
            raise ValueError(MarkProblems.two_marks(row=number, run=run))
    return marks


def _points(text: str, maximum: float, row: int) -> float:
    digits = text.replace(",", ".")
    if not digits.replace(".", "", 1).isdecimal() or float(digits) > maximum:
        raise ValueError(MarkProblems.bad_points(row=row, value=repr(text[:20]), maximum=f"{maximum:g}"))
    return float(digits)
