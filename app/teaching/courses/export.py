"""A course's gradebook as a file for Canvas, Moodle or a spreadsheet."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from typing import Final

from app.common.texts import Parts
from app.common.wire.course import grades as wire
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.course import Course
from app.teaching.courses.documents import sorted_students
from app.teaching.courses.export_columns import build_column
from app.teaching.courses.gradebook import FinalGrade
from app.teaching.courses.registry import Courses
from app.teaching.courses.texts import CourseNotes
from app.teaching.grading.formats.columns import Column
from app.teaching.grading.formats.exports import Export, export_columns
from app.teaching.grading.formats.moodle import MOODLE_MAX_POINTS, exceeds_moodle
from app.teaching.grading.formats.telling import number
from app.teaching.roster_files.people import plain
from app.teaching.sessions.roster_documents import attempt_notes
from raft_core.phrase import Text, Texts


class ExportNotes(Texts):
    """Warnings about the rows and columns of an exported gradebook."""

    not_begun_left_out = Text("{title} is left out, because it hasn't started")
    open_quiz_left_out = Text("{title} is left out, because the quiz is still open")
    scores_left_out = Text("{title} is left out, although it has scores that count in the gradebook")
    dropped_left_out = Text("These students are left out, because they have dropped the course: {names}")
    open_quiz = Text("{title} is still open, so its scores are not final, and the platform may show them to students")
    extended = Text("{title}: the file has no score for {names}, because the quiz is still open for them")
    scaled = Text("{title}: the scores are scaled from {possible} points to {maximum}")
    excused_in_moodle = Text(
        "{title}: the grade for {names} is empty, because Moodle can't import “excused”; mark it as “Excluded” there"
    )
    shared_correction = Text(
        "{title}: the correction for {names} applies to the whole lecture, so this lesson gets its share"
    )
    above_maximum = Text("{title}: the score for {names} is above the maximum of {possible}, which Moodle may refuse")


LEFT_OUT: Final = {"not_begun": ExportNotes.not_begun_left_out, "open_quiz": ExportNotes.open_quiz_left_out}


async def export_gradebook(courses: Courses, course: Course, wanted: wire.Export) -> Export:
    """Export the enrolled students' final grades. Raises RequestError, ExportError and GradebookError."""
    gradebook = courses.gradebook(course)
    people = {student.id: student.person for student in sorted_students(course) if not student.dropped}
    names = dict.fromkeys(course.assignments if wanted.assignments is None else wanted.assignments)
    columns, notes, remarks, titles = [], list[str](), list[str](), set[str]()
    omitted = (each for each in course.assignments.values() if each.id not in names)
    notes += [ExportNotes.scores_left_out(each.title) for each in omitted if gradebook.scores(each).points]
    if dropped := [student.id for student in sorted_students(course) if student.dropped]:
        notes.append(ExportNotes.dropped_left_out(_names(course, dropped)))
    for assignment in map(course.find_assignment, names):
        kind, reason = courses.kinds[assignment.kind], gradebook.left_out(assignment)
        if reason is not None and wanted.assignments is None:
            notes.append(LEFT_OUT[reason](assignment.title))
            continue
        grades = {student: gradebook.final(assignment, student) for student in people}
        if reason == "open_quiz":
            notes.append(ExportNotes.open_quiz(assignment.title))
        elif reason is None:
            counted = (each for each in people if each not in assignment.excuses)
            extended = [each for each in counted if kind.withholds(course, assignment, each, courses.now())]
            grades = {student: each for student, each in grades.items() if student not in extended}
            if extended:
                notes.append(ExportNotes.extended(title=assignment.title, names=_names(course, extended)))
        column = await build_column(courses, course, assignment, grades, wanted)
        title = wanted.columns.get(assignment.id, "").strip() or column.title
        column = replace(column, title=_distinct_title(title, titles), withheld=people.keys() - grades.keys())
        corrected = [each for each in column.points if gradebook.corrected(assignment, each) is not None]
        if corrected and wanted.lessons.get(assignment.id):
            notes.append(ExportNotes.shared_correction(title=assignment.title, names=_names(course, corrected)))
        is_too_large = wanted.form == "moodle-csv" and exceeds_moodle(column.possible or 0)
        columns.append(column.scaled(wanted.maximums.get(assignment.id, MOODLE_MAX_POINTS if is_too_large else None)))
        if wanted.form == "moodle-csv" and column.excused:
            notes.append(ExportNotes.excused_in_moodle(title=assignment.title, names=_names(course, column.excused)))
        if untested := [student for student, each in grades.items() if each.status == "handed_in"]:
            notes.append(CourseNotes.untested(title=assignment.title, names=_names(course, untested)))
        notes += _notes(assignment, grades, is_busy=kind.is_busy(course, assignment))
        notes += _points_notes(course, assignment, column, columns[-1])
        remarks += [
            (CourseNotes.same_report if assignment.kind == "project" else CourseNotes.same_run)(
                title=assignment.title, names=", ".join(group)
            )
            for group in gradebook.same_runs(assignment)
        ]
    remarks += [
        Parts.attempts_deleted(name=course.label(student), count=len(student.deletions))
        for student in course.enrolled
        if student.deletions
    ]
    if course.implicit_session is not None:
        remarks += [each for each in attempt_notes(course.implicit_session) if each not in remarks]
    exported = export_columns(wanted.form, people, columns, wanted.gradebook, keep_higher=wanted.keep_higher)
    # The notes about Canvas's gradebook begin with the grades that are held back, which matter most.
    notes = [*exported.notes, *notes] if wanted.gradebook else [*notes, *exported.notes]
    return Export(exported.text, (*notes, *remarks))


def _names(course: Course, students: Iterable[str]) -> str:
    return ", ".join(course.label(course.students[each]) for each in students if each in course.students)


def _points_notes(course: Course, assignment: Assignment, column: Column, scaled: Column) -> Iterator[str]:
    title, possible = assignment.title, number(column.possible or 0)
    if scaled is not column:
        yield ExportNotes.scaled(title=title, possible=str(possible), maximum=str(scaled.possible_cell))
    if above := [student for student, points in column.points.items() if number(points) > possible]:
        yield ExportNotes.above_maximum(title=title, possible=str(possible), names=_names(course, above))


def _distinct_title(title: str, taken: set[str]) -> str:
    """Return a title that is not `taken`, and take it. Canvas would read a number in brackets as an ID."""
    candidate, count = title, 1
    while plain(candidate) in taken:
        count += 1
        candidate = f"{title} #{count}"
    taken.add(plain(candidate))
    return candidate


def _notes(assignment: Assignment, grades: Mapping[str, FinalGrade], *, is_busy: bool) -> Iterator[str]:
    if is_busy:
        yield CourseNotes.running(assignment.title)
    if outdated := sum(each.status in ("grading", "failed") for each in grades.values()):
        yield CourseNotes.outdated(title=assignment.title, count=outdated)
    # A correction or an excuse replaces what a report claims.
    computed = [each.marks for each in grades.values() if each.marks is not None and each.points == each.marks.points]
    if self_reported := sum(marks.self_reported for marks in computed):
        yield CourseNotes.self_reported(title=assignment.title, count=self_reported)
