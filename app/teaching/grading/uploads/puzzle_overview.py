"""The documents behind the page's table of a puzzle, and behind its marking view."""

from __future__ import annotations

from collections.abc import Mapping

from app.common.wire.marking import MarkingSheet
from app.common.wire.uploads import PuzzleGrades, PuzzleRow, TypedName
from app.teaching.grading.choices import Choices
from app.teaching.grading.formats.telling import number, result_says
from app.teaching.grading.marking import notes_for_marking, recording_for_marking
from app.teaching.grading.puzzles import PUZZLE, PuzzleGrader
from app.teaching.grading.sheet import Book, Sheet
from app.teaching.grading.sources import Source
from app.teaching.grading.submissions import ClassGrades
from raft_core.text import text_of
from raft_core.trace.read import read_trace


def puzzle_overview(grader: PuzzleGrader, book: Book, grades: ClassGrades, choices: Choices) -> PuzzleGrades:
    """Return the table of the students in `book`."""
    doubts = sorted(grades.name_doubts, key=lambda each: each.is_anothers)
    return {
        "id": grader.puzzle.id,
        "title": grader.assignment.title,
        "goal": number(grader.assignment.total - grader.max_mark),
        "explanation": number(grader.max_mark),
        "rows": [_row(sheet, grades.naming.shown(sheet.student), report) for report, sheet in enumerate(book.sheets)],
        "typed_names": [
            TypedName(id=each.id, says=each.describe(grades.naming), counts=each.counts) for each in doubts
        ],
        "marks": dict(choices.marks),
    }


def _row(sheet: Sheet, name: str, report: int) -> PuzzleRow:
    result = sheet.combined[PUZZLE].result if sheet.combined else sheet.results[0]
    goal = result.goals[0].earned if result.goals else 0
    return {
        "name": name,
        "is_late": sheet.is_marked_late,
        "run": result.puzzle.run if result.puzzle is not None else "",
        "says": result_says(result),
        "goal": number(goal),
        "explanation": None if sheet.is_unmarked else number(sheet.score - goal),
        "total": None if sheet.is_unmarked else number(sheet.score),
        "report": report,
    }


def marking_sheet(sheet: Sheet, grades: ClassGrades, sources: Mapping[str, Source], language: str) -> MarkingSheet:
    """Return a sheet with a run of a puzzle for the marking view. `sources` has the traces by digest."""
    result = sheet.combined[PUZZLE].result
    work, goal = result.puzzle, result.goals[0]
    if work is None:
        raise TypeError(result)
    trace = read_trace(text_of(sources[result.file_digest].read()))
    twins = {student for students in grades.book.twins if sheet.student in students for student in students}
    return {
        "task": work.task,
        "prompt": work.prompt,
        "is_solved": goal.met,
        "says": work.says,
        "goal_points": number(goal.earned),
        "goal_maximum": number(goal.worth),
        "solved_at": work.solved_at,
        "notes": notes_for_marking(work.notes),
        "mark": {"points": work.mark, "comment": work.comment},
        "maximum": number(sheet.possible - goal.worth),
        "may_mark": result.verified,
        "same_run": [grades.naming.shown(student) for student in sorted(twins - {sheet.student})],
        "recording": recording_for_marking(trace, work.solved_at, language),
    }
