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
from app.teaching.grading.formats.export_texts import ExportNotes
from app.teaching.grading.formats.exports import Destination, Export, export_columns
from app.teaching.grading.formats.telling import number
from app.teaching.roster_files.people import plain
from app.teaching.sessions.roster_documents import attempt_notes

LEFT_OUT: Final = {"not_begun": ExportNotes.not_begun_left_out, "open_quiz": ExportNotes.open_quiz_left_out}
SAME_WORK: Final = {"project": CourseNotes.same_report, "puzzle": CourseNotes.same_solution}


async def export_gradebook(courses: Courses, course: Course, wanted: wire.Export) -> Export:
    """Export the enrolled students' final grades. Raises RequestError and ExportError."""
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
        # On a platform, staff must say which of two assignments with one title a column belongs to.
        title = _distinct_title(title, titles) if wanted.form == "csv" else title
        maximum = wanted.maximums.get(assignment.id)
        columns.append(replace(column, title=title, withheld=people.keys() - grades.keys(), maximum=maximum))
        corrected = [each for each in column.points if gradebook.corrected(assignment, each) is not None]
        if corrected and wanted.lessons.get(assignment.id):
            notes.append(ExportNotes.shared_correction(title=assignment.title, names=_names(course, corrected)))
        if wanted.form == "moodle-csv" and column.excused:
            notes.append(ExportNotes.excused_in_moodle(title=assignment.title, names=_names(course, column.excused)))
        if untested := [student for student, each in grades.items() if each.status == "handed_in"]:
            waiting = CourseNotes.unmarked if assignment.kind == "puzzle" else CourseNotes.untested
            notes.append(waiting(title=assignment.title, names=_names(course, untested)))
        notes += _notes(assignment, grades, is_busy=kind.is_busy(course, assignment))
        notes += _points_notes(course, assignment, column)
        remarks += [
            SAME_WORK.get(assignment.kind, CourseNotes.same_run)(title=assignment.title, names=", ".join(group))
            for group in gradebook.same_runs(assignment)
        ]
    remarks += [
        Parts.attempts_deleted(name=course.label(student), count=len(student.deletions))
        for student in course.enrolled
        if student.deletions
    ]
    if course.implicit_session is not None:
        remarks += [each for each in attempt_notes(course.implicit_session) if each not in remarks]
    exported = export_columns(
        wanted.form, people, columns, Destination(wanted.gradebook, keep_higher=wanted.keep_higher)
    )
    # The notes about a platform's gradebook begin with the grades that are held back, which matter most.
    notes = [*exported.notes, *notes] if wanted.gradebook else [*notes, *exported.notes]
    return Export(exported.text, (*notes, *remarks))


def is_complete(courses: Courses, course: Course, wanted: wire.Export, exported: Export) -> bool:
    """Return whether an export has all of a course's grades. A platform's file has warnings if it leaves any out."""
    gradebook = courses.gradebook(course)
    scores = {each.id: gradebook.scores(each).points for each in course.assignments.values()}
    default = [each.id for each in course.assignments.values() if gradebook.left_out(each) is None]
    chosen = default if wanted.assignments is None else wanted.assignments
    if any(wanted.lessons.values()) or (wanted.form != "csv" and exported.notes):
        return False
    if any(course.students[student].dropped for points in scores.values() for student in points):
        return False
    finals = (gradebook.final(each, student.id) for each in course.assignments.values() for student in course.enrolled)
    return all(each in chosen for each in scores if scores[each]) and all(each.status != "handed_in" for each in finals)


def _names(course: Course, students: Iterable[str]) -> str:
    return ", ".join(course.label(course.students[each]) for each in students if each in course.students)


def _points_notes(course: Course, assignment: Assignment, column: Column) -> Iterator[str]:
    title, possible = assignment.title, number(column.possible or 0)
    if above := [student for student, points in column.points.items() if number(points) > possible]:
        yield ExportNotes.above_maximum(title=title, possible=str(possible), names=_names(course, above))


def _distinct_title(title: str, taken: set[str]) -> str:
    """Return a title that is not `taken`, and take it."""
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
