"""Changes to assignments and to students' work. `by` is the author's name; failures raise RequestError.

A change with a `request` is previewed, and its record keeps the old scores. A learning platform's changes are not
previewed, because grading the class would delay a student's launch.
"""

from __future__ import annotations

import secrets
from collections.abc import Mapping
from dataclasses import replace
from typing import Any, Final

from app.common.errors import RequestError
from app.common.wire.course.assignments import KindName
from app.common.wire.course.base import PreviewedChange
from app.common.wire.course.changes import Effect
from app.storage.unknown_names import keep_unknown
from app.teaching.courses import enrolment
from app.teaching.courses.assignment import Assignment, Excuse, Extension
from app.teaching.courses.course import Course, Student
from app.teaching.courses.effects import check_accepted
from app.teaching.courses.kind import Kind
from app.teaching.courses.records import (
    AssignmentAdded,
    AssignmentChanged,
    AssignmentDeleted,
    ExcuseRemoved,
    ExtensionGiven,
    ScoreCorrected,
    StudentExcused,
)
from app.teaching.courses.registry import Courses, Deletion
from app.teaching.courses.texts import CourseErrors
from app.teaching.courses.versions import check_current
from app.teaching.grading.formats.telling import number
from app.teaching.roster.names import read_title

MAX_ASSIGNMENTS: Final = 200


def check_space(course: Course) -> None:
    """Raise RequestError if a course cannot take another assignment."""
    if len(course.assignments) >= MAX_ASSIGNMENTS:
        raise RequestError("assignments_limit", CourseErrors.assignments_limit(MAX_ASSIGNMENTS), status=409)


async def add_assignment(
    courses: Courses,
    course: Course,
    kind: KindName,
    title: str,
    settings: Mapping[str, Any],
    *,
    by: str,
    request: PreviewedChange | None = None,
) -> Assignment:
    """Add an assignment. `settings` has any of the other fields of `NewAssignment`."""
    if kind not in courses.kinds:
        says = CourseErrors.bad_option("kind")
        raise RequestError("bad_option", says, where="kind", legal=list(courses.kinds), status=422)
    async with course.lock:
        check_space(course)
        assignment = Assignment(secrets.token_hex(4), kind, read_title(title), **_without_request_fields(settings))
        assignment.closes = _closing_time(courses.kinds[kind], assignment, None, settings.get("accept_late"))
        _check_dates(assignment)
        if request is not None:
            check_accepted(course, courses.gradebook(course).preview_new(assignment), request)
        await courses.kinds[kind].configure(course, assignment, None)
        names = ("kind", *assignment.settings, "revision", "target", "voids_late_work")
        fields = {name: getattr(assignment, name) for name in names}
        await course.log.write(AssignmentAdded(assignment=assignment.id, fields=fields, by=by))
        courses.kinds[kind].load(course)
        assignment = course.assignments[assignment.id]
    await courses.apply_change(course, assignment)
    return assignment


async def change_assignment(
    courses: Courses,
    course: Course,
    identity: str,
    changes: Mapping[str, Any],
    *,
    by: str,
    version: str | None = None,
    request: PreviewedChange | None = None,
) -> None:
    """Change an assignment's settings, and grade it again if they affect the points.

    `weights` and `options` are merged into the existing ones, where None removes a key.
    """
    effects: list[Effect] = []
    if request is not None:
        assignment = course.find_assignment(identity)
        if request.accepted_effects is not None:
            # Grading a class takes too long to hold the lock, so the version guards against a change in the meantime.
            version = version or assignment.version
        updated = await _with_changes(courses, course, assignment, changes, version)
        effects = await _preview(courses, course, updated, request)
    async with course.lock:
        assignment = course.find_assignment(identity)
        updated = await _with_changes(courses, course, assignment, changes, version)
        names = [
            name for name in (*assignment.settings, "revision") if getattr(updated, name) != getattr(assignment, name)
        ]
        if names:
            values = {name: keep_unknown(getattr(updated, name), getattr(assignment, name)) for name in names}
            possible = courses.gradebook(course).possible(assignment)
            await course.log.write(
                AssignmentChanged(
                    assignment=identity,
                    changes=values,
                    possible=possible,
                    voids_late_work=updated.voids_late_work,
                    effects=effects,
                    by=by,
                )
            )
    await courses.apply_change(course, assignment)


async def delete_assignment(courses: Courses, course: Course, identity: str, *, by: str) -> None:
    """Delete an assignment with all work and grades. An implicit course is deleted with it."""
    if course.is_implicit:
        # With this record, `Courses.tick` finishes a deletion that is interrupted.
        async with course.lock:
            await course.log.write(AssignmentDeleted(assignment=course.find_assignment(identity).id, by=by))
        await courses.delete(course)
        return
    await courses.announce_deletion(Deletion(course, assignment=course.find_assignment(identity)))
    async with course.lock:
        assignment, store = course.find_assignment(identity), courses.grades(course)
        await courses.kinds[assignment.kind].delete(course, assignment)
        async with store.lock:
            await store.delete_assignment(assignment.id)
            await course.log.write(AssignmentDeleted(assignment=assignment.id, by=by))


async def extend(
    courses: Courses,
    course: Course,
    identity: str,
    student: str,
    due: int | None,
    reason: str = "",
    *,
    by: str,
    request: PreviewedChange | None = None,
) -> None:
    """Give a student a later due date, or remove their extension."""
    assignment = _check_extension(course, identity, student, due)
    extensions = _merge(assignment.extensions, {student: None if due is None else Extension(due, reason, by, 0)})
    effects = await _preview(courses, course, replace(assignment, extensions=extensions), request)
    async with course.lock:
        _check_extension(course, identity, student, due)
        await course.log.write(
            ExtensionGiven(assignment=identity, student=student, due=due, reason=reason.strip(), effects=effects, by=by)
        )
    await courses.apply_change(course, assignment)


def check_version(courses: Courses, course: Course, identity: str, student: str, version: str | None) -> None:
    """Raise RequestError if a form was filled in for another version of a student's grade."""
    if version not in (None, courses.gradebook(course).version(course.find_assignment(identity), student)):
        raise RequestError("grade_changed", CourseErrors.grade_changed(), where="version", status=409)


def check_maximum(courses: Courses, course: Course, identity: str, points: float | None) -> None:
    """Raise RequestError if a score is above an assignment's maximum."""
    maximum = number(courses.gradebook(course).possible(course.find_assignment(identity)))
    if points is not None and points > maximum:
        says = CourseErrors.above_maximum(points=str(number(points)), maximum=str(maximum))
        raise RequestError("above_maximum", says, where="points", status=409)


async def correct(
    courses: Courses, course: Course, identity: str, student: str, points: float | None, comment: str, *, by: str
) -> None:
    """Replace a student's score and comment. Without both, remove the correction."""
    async with course.lock:
        assignment = course.find_assignment(identity)
        previous = courses.final(course, assignment, course.find_student(student).id).points
        possible = courses.gradebook(course).possible(assignment)
        await course.log.write(
            ScoreCorrected(
                assignment=identity,
                student=student,
                points=points,
                comment=comment.strip(),
                previous=previous,
                possible=possible,
                by=by,
            )
        )
    courses.gradebook(course).announce(assignment, student)


async def excuse(
    courses: Courses,
    course: Course,
    identity: str,
    student: str,
    reason: str | None,
    *,
    by: str,
    request: PreviewedChange | None = None,
) -> None:
    """Excuse a student from an assignment. With None as the reason, let the assignment count again."""
    async with course.lock:
        assignment = course.find_assignment(identity)
        course.find_student(student)
        excuses = _merge(assignment.excuses, {student: None if reason is None else Excuse(reason, by, 0)})
        effects = await _preview(courses, course, replace(assignment, excuses=excuses), request)
        if reason is not None:
            await course.log.write(
                StudentExcused(reason=reason.strip(), assignment=identity, student=student, effects=effects, by=by)
            )
        elif student in assignment.excuses:
            await course.log.write(ExcuseRemoved(assignment=identity, student=student, effects=effects, by=by))
    courses.gradebook(course).announce(assignment, student)


async def open_assignment(courses: Courses, course: Course, assignment: Assignment, student: Student) -> str:
    """Admit a student to an assignment, and return the path of the page on which they work."""
    await enrolment.mark_joined(course, student)
    return await courses.kinds[assignment.kind].open(course, assignment, student.id)


async def _preview(
    courses: Courses, course: Course, updated: Assignment, request: PreviewedChange | None
) -> list[Effect]:
    """Return the effects of an assignment's unsaved copy, after checking that the request accepts them."""
    if request is None:
        return []
    effects = await courses.gradebook(course).preview(course.find_assignment(updated.id), updated)
    check_accepted(course, effects, request)
    return effects


def _check_extension(course: Course, identity: str, student: str, due: int | None) -> Assignment:
    """Return the assignment, after checking that the student can get this extension."""
    assignment = course.find_assignment(identity)
    course.find_student(student)
    general = assignment.due if assignment.due is not None else assignment.closes
    if due is not None and (general is None or assignment.kind == "lecture"):
        raise RequestError("bad_extension", CourseErrors.nothing_to_extend(), where="due", status=409)
    if due is not None and general is not None and due <= min(general, assignment.closes or general):
        raise RequestError("bad_extension", CourseErrors.extension_too_early(), where="due", status=422)
    return assignment


async def _with_changes(
    courses: Courses, course: Course, assignment: Assignment, changes: Mapping[str, Any], version: str | None
) -> Assignment:
    """Return a validated copy of an assignment with changed settings."""
    check_current(version, assignment.version)
    kind = courses.kinds[assignment.kind]
    merged = {name: _merge(getattr(assignment, name), changes.get(name, {})) for name in ("weights", "options")}
    updated = replace(assignment, **{**_without_request_fields(changes), **merged})
    updated.closes = _closing_time(kind, updated, assignment, changes.get("accept_late"))
    if "title" in changes:
        updated.title = read_title(updated.title)
    _check_dates(updated)
    await kind.configure(course, updated, assignment)
    return updated


def _merge(values: Mapping[str, Any], changes: Mapping[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in {**values, **changes}.items() if value is not None}


def _without_request_fields(settings: Mapping[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in settings.items() if name != "accept_late"}


def _closing_time(
    kind: Kind, assignment: Assignment, previous: Assignment | None, accept_late: bool | None
) -> int | None:
    """Return when a new or changed assignment closes. Without `accept_late`, it keeps its rule for late work."""
    due, closes = assignment.due, assignment.closes
    if accept_late is not None:
        return closes if accept_late or due is None else due
    if previous is not None and previous.due is not None and closes == previous.closes:
        # The kind's default applies again only if the change affects it, as a new late penalty does.
        has_same_default = kind.closes_when_due(previous) == kind.closes_when_due(assignment)
        if closes == previous.due:
            return due if has_same_default or kind.closes_when_due(assignment) else None
        if has_same_default:
            return closes
    return due if closes is None and kind.closes_when_due(assignment) else closes


def _check_dates(assignment: Assignment) -> None:
    opens = assignment.opens
    if opens is not None and any(date is not None and date < opens for date in (assignment.due, assignment.closes)):
        raise RequestError("bad_dates", CourseErrors.dates_out_of_order(), where="opens", status=422)
