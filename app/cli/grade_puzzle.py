"""The options with which `orbital-raft grade` and `grade-package` take a puzzle instead of a lesson."""

from __future__ import annotations

import argparse
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Final

from app.cli.dask_option import pool_of
from app.cli.files import FileError, print_error
from app.cli.progress import ProgressBar
from app.cli.table_files import table_in

if TYPE_CHECKING:
    from app.teaching.grading.choices import Choices
    from app.teaching.grading.puzzles import PuzzleGrader
    from app.teaching.grading.submissions import ClassGrades, Submissions

FOR_LESSONS: Final = ("lesson", "lessons_dir", "rubric", "revision", "scenarios", "problems", "unsigned")
OTHER_MODES: Final = ("lesson_points", "tests", "program")


def add_puzzle_option(parser: argparse.ArgumentParser) -> None:
    """Add the option that `puzzle_of` reads."""
    parser.add_argument("--puzzle", metavar="FILE", type=Path, help="grade runs of this puzzle, instead of a lesson")


def add_marking_options(parser: argparse.ArgumentParser) -> None:
    """Add the options that `puzzle_choices` reads."""
    parser.add_argument(
        "--marks", metavar="FILE", type=Path, help="with --puzzle: its totals-csv, with mark and comment filled in"
    )
    for option, says in (("--accept", "count"), ("--refuse", "give nothing for")):
        parser.add_argument(
            option,
            metavar="IDS",
            type=lambda text: text.replace(",", " ").split(),
            default=[],
            help=f"with --puzzle: {says} these runs, whose typed names are in doubt",
        )


def puzzle_of(chosen: argparse.Namespace) -> PuzzleGrader:
    """Return the grader of the puzzle in the options. Raises FileError."""
    from app.teaching.grading.puzzle_files import grader_in
    from app.teaching.grading.sources import Source, SourceError

    given = [name for name in FOR_LESSONS if getattr(chosen, name) is not None]
    if given := given + [name for name in OTHER_MODES if getattr(chosen, name, False)]:
        raise FileError(f"--puzzle can't be combined with {'a lesson' if given[0] == 'lesson' else _option(given[0])}")
    try:
        return grader_in(Source(chosen.puzzle))
    except SourceError as error:
        raise FileError(str(error)) from None


def _option(name: str) -> str:
    return f"--{name.replace('_', '-')}"


def grade_puzzle_runs(chosen: argparse.Namespace) -> Submissions:
    """Find and replay the runs of a puzzle. Raises FileError and SourceError."""
    from app.teaching.grading.sources import take_inventory
    from app.teaching.grading.submissions import Submissions
    from app.teaching.grading.work import grade_all

    grader = puzzle_of(chosen)
    own = [path for path in (chosen.puzzle, chosen.marks) if path is not None]
    paths = [each for each in chosen.traces if Path(each).resolve() not in map(Path.resolve, own)]
    inventory = take_inventory(paths, chosen.zip_encoding)
    for name in (each for each in inventory.passed_over if each not in (path.name for path in own)):
        print_error(f"{name} is not a trace, so it is not graded")
    if not inventory.traces:
        raise FileError(f"no saved work or trace is in {', '.join(chosen.traces)}")
    with pool_of(chosen) as pool, ProgressBar("traces") as bar:
        results = grade_all(grader, inventory.traces, pool.workers, bar.update, pool.executor)
    return Submissions(inventory, grader.assignments, results=results, puzzle=grader)


def puzzle_choices(chosen: argparse.Namespace, submissions: Submissions, choices: Choices) -> Choices:
    """Return the choices with the marks and the decisions about names. Raises FileError."""
    from app.teaching.grading.puzzle_files import read_marks

    if submissions.puzzle is None:
        if given := [name for name in ("marks", "accept", "refuse") if getattr(chosen, name)]:
            raise FileError(f"{_option(given[0])} needs --puzzle")
        return choices
    text = table_in(chosen.marks, chosen.encoding) if chosen.marks is not None else None
    try:
        marks = read_marks(text, submissions.puzzle.max_mark) if text is not None else {}
    except ValueError as error:
        raise FileError(f"{chosen.marks}: {error}") from None
    typed_names = dict.fromkeys(chosen.accept, True) | dict.fromkeys(chosen.refuse, False)
    return replace(choices, marks=marks, typed_names=typed_names)


def puzzle_warnings(grades: ClassGrades, choices: Choices) -> Iterator[str]:
    """Yield warnings about refused names, about missing marks, and about marks that no student gets."""
    from app.teaching.grading.formats.telling import unmarked_notes

    for doubt in (each for each in grades.name_doubts if each.is_anothers and each.id not in choices.typed_names):
        yield f"{doubt.describe(grades.naming)} To count it anyway, add: --accept {doubt.id}"
    counted = {sheet.puzzle.run for sheet in grades.book.sheets if sheet.puzzle is not None}
    if unused := [run for run in choices.marks if run not in counted]:
        yield f"These marks are ignored, because their runs aren't among those that count: {', '.join(unused)}"
    for note in unmarked_notes(grades.book, grades.naming):
        yield note
        yield "To mark them, fill in the columns mark and comment of --format totals-csv, and add --marks FILE."
