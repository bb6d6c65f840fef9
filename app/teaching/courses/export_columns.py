"""The column of an assignment, or of one lesson of a lecture, in an exported gradebook."""

from __future__ import annotations

import asyncio
from collections import defaultdict
from collections.abc import Mapping
from dataclasses import replace

from app.common.wire.course import grades as wire
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.course import Course
from app.teaching.courses.gradebook import FinalGrade
from app.teaching.courses.kind import Marks
from app.teaching.courses.registry import Courses
from app.teaching.grading.formats.columns import Column
from app.teaching.grading.formats.telling import number


async def build_column(
    courses: Courses, course: Course, assignment: Assignment, grades: Mapping[str, FinalGrade], wanted: wire.Export
) -> Column:
    """Return the column with the given students' grades, under its default title. Raises RequestError."""
    gradebook = courses.gradebook(course)
    title, possible = assignment.title, gradebook.possible(assignment)
    points = {student: each.points for student, each in grades.items() if each.points is not None}
    corrected = {student for student in points if gradebook.corrected(assignment, student) is not None}
    has_feedback = wanted.feedback and wanted.form == "moodle-csv"
    marks: Mapping[str, Marks | None] = {}
    if lesson := wanted.lessons.get(assignment.id):
        marks = parts = await courses.lecture.grade_lesson(assignment, lesson, list(grades))
        maximum = max((each.possible for each in parts.values()), default=0)
        points = {student: each.points for student, each in parts.items() if student not in assignment.excuses} | {
            each: share_correction(
                points[each], grades[each].marks or Marks(0, possible), parts.get(each, Marks(0, maximum))
            )
            for each in corrected
        }
        title, possible = f"{title}: {courses.lecture.lessons(assignment)[lesson]}", maximum
    elif has_feedback:
        store = gradebook.store
        marks = await asyncio.to_thread(lambda: {each: store.explained(assignment.id, each) for each in points})
    counts_as_zero = {"blank": (), "zero": ("missing",), "all": ("missing", "none", "started")}[wanted.missing]
    zeros = {student: 0.0 for student, each in grades.items() if each.status in counts_as_zero}
    comments = {student: comment for student in grades if (comment := gradebook.comment(assignment, student))}
    excused = [student for student, each in grades.items() if each.status == "excused"]
    column = Column(title, possible, zeros | points, comments, excused)
    if not has_feedback:
        return column
    feedback = {each: _explain(marks.get(each), is_corrected=each in corrected) for each in points}
    return replace(column, feedback=dict.fromkeys(zeros, "Nothing was submitted.") | feedback)


def share_correction(corrected: float, whole: Marks, part: Marks) -> float:
    """Return a lesson's part of a lecture's corrected score. The parts of all lessons add up to that score.

    Added points go where points were missing, and removed points come from where they were earned.
    """
    if corrected >= whole.possible:
        return corrected * part.possible / whole.possible if whole.possible else 0
    if corrected < whole.points:
        return corrected * part.points / whole.points
    return part.points + (corrected - whole.points) * (part.possible - part.points) / (whole.possible - whole.points)


def _explain(marks: Marks | None, *, is_corrected: bool) -> str:
    """Return the points of each scenario, stage or exercise. Files are in English, like reports."""
    corrected = ["The staff have corrected this score."] if is_corrected else []
    if marks is None:
        return " ".join(corrected)
    points, possible = defaultdict[str, float](float), defaultdict[str, float](float)
    for reason in marks.reasons:
        points[reason["group"] or reason["title"]] += reason["points"]
        possible[reason["group"] or reason["title"]] += reason["possible"]
    # Up to 0.11.0, each reason was rounded before it was stored, so their sum may be slightly off.
    total = sum(possible.values())
    scale = marks.possible / total if total and abs(total - marks.possible) <= 0.01 * len(marks.reasons) else 1
    sentences = [f"{title}: {number(points[title] * scale)} of {number(possible[title] * scale)}." for title in points]
    if marks.days_late:
        sentences.append(f"Days late: {marks.days_late}.")
    return " ".join([*sentences, *corrected, *marks.notes])
