"""Conversion of the grader's results into marks, for the kinds whose work is replayed."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence

from app.teaching.courses.kind import AttemptResult, Marks
from app.teaching.grading.formats.dashboard import Graded
from app.teaching.grading.formats.marks import SheetMarks


def marks_by_student(
    graded: Graded, students: Mapping[str, str], total: float | None = None, lesson: str | None = None
) -> dict[str, Marks]:
    """Read the grader's `marks` format. `students` maps the names on its sheets to student IDs."""
    sheets: dict[str, list[SheetMarks]] = {student: [] for student in students.values()}
    for sheet in json.loads(graded.content):
        if sheet["student"] in students:
            sheets[students[sheet["student"]]].append(sheet)
    return {student: combine_marks(found, total, lesson) for student, found in sheets.items()}


def combine_marks(sheets: Sequence[SheetMarks], total: float | None = None, lesson: str | None = None) -> Marks:
    """Add up a student's sheets, one for each lesson, and scale them to `total` if it is given.

    With a `lesson`, return only its part of that sum.
    """
    possible = sum(sheet["possible"] for sheet in sheets)
    scale = total / possible if total and possible else 1
    sheets = [sheet for sheet in sheets if lesson in (None, sheet["lesson"])]
    return Marks(
        sum(sheet["points"] for sheet in sheets) * scale,
        sum(sheet["possible"] for sheet in sheets) * scale,
        max((sheet["submitted_at"] for sheet in sheets), default=0) or None,
        max((sheet["days_late"] for sheet in sheets), default=0),
        reasons=[
            {**each, "points": each["points"] * scale, "possible": each["possible"] * scale}
            for sheet in sheets
            for each in sheet["reasons"]
        ],
        notes=[note for sheet in sheets for note in sheet["notes"]],
        attempts=[AttemptResult(*each) for sheet in sheets for each in sheet["attempts"]],
        timed_runs=[run for sheet in sheets for run in sheet["timed_runs"]],
        problem_points=sum(sheet["problem_points"] for sheet in sheets) * scale,
        right=sum(sheet["right"] for sheet in sheets),
        answered=sum(sheet["answered"] for sheet in sheets),
    )
