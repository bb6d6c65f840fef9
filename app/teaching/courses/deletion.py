"""Deleting a student's work, and the requests with which students ask for that. Failures raise RequestError.

A student who could delete their own work could also begin it again. First answers count even if they were never handed
in, so every deletion of work that has begun needs an owner's approval.
"""

from __future__ import annotations

from collections.abc import Collection

from app.common.errors import RequestError
from app.common.wire.course.people import NameMatch, RequestKind
from app.teaching.courses import enrolment, erasure
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.course import Course, Student
from app.teaching.courses.ownership import ownership_of
from app.teaching.courses.record_fields import DeletedScore
from app.teaching.courses.records import RequestDeclined, RequestMade, RequestWithdrawn, StudentDeleted, WorkDeleted
from app.teaching.courses.registry import Courses, Deletion
from app.teaching.grading.formats.telling import number
from app.teaching.lectures.forgetting import forget_member, has_work
from app.teaching.roster.texts import RosterErrors


def started_by(courses: Courses, course: Course, student: Student) -> list[Assignment]:
    """Return the assignments in which a student has any work."""
    assignments = course.assignments.values()
    return [each for each in assignments if courses.kinds[each.kind].has_started(course, each, student.id)]


async def delete_own_work(courses: Courses, course: Course, student: Student, only: Assignment | None = None) -> bool:
    """Ask staff to delete a student's work. Return False if none has begun, and there was nothing to ask."""
    started = started_by(courses, course, student)
    if only in started if only is not None else started:
        await add_request(course, student, "delete_work", only)
        return True
    await delete_work(courses, course, student, only, by=course.label(student))
    return False


async def give_up_name(courses: Courses, course: Course, student: Student) -> bool:
    """Free a wrongly chosen name, or ask staff to if there is work under it. Return whether they were asked."""
    if started_by(courses, course, student):
        await add_request(course, student, "release", None)
        return True
    is_noted = any(each.is_adjusted(student.id) for each in course.assignments.values()) or student.deletions
    if student.listed or is_noted:
        await _delete_and_release(courses, course, student, course.label(student))
    else:
        # A mistyped entry has nothing to keep.
        await delete_student(courses, course, student, by=None)
    return False


async def approve_request(
    courses: Courses, course: Course, student: Student, kind: RequestKind, assignment: str, *, by: str
) -> None:
    """Do what a student has asked for, if it is still the request that staff have seen."""
    request = student.request
    if request is None or (request.kind, request.assignment) != (kind, assignment):
        raise RequestError("request_changed", RosterErrors.no_such_request(), where="kind", status=409)
    if kind == "release":
        await _delete_and_release(courses, course, student, by)
    else:
        await delete_work(courses, course, student, course.find_assignment(assignment) if assignment else None, by=by)
    if student.request is request:
        await close_request(course, student, by=by)


async def close_request(course: Course, student: Student, *, by: str | None) -> None:
    """End a student's request and keep their work. Without `by`, the student has withdrawn it."""
    async with course.lock:
        if student.request is not None:
            withdrawn = RequestWithdrawn(student=student.id, by=course.label(student))
            await course.log.write(withdrawn if by is None else RequestDeclined(student=student.id, by=by))


async def delete_work(
    courses: Courses, course: Course, student: Student, only: Assignment | None = None, *, by: str
) -> None:
    """Delete a student's work in all assignments or `only` one. The roster entry stays, with a note and the scores."""
    gradebook = courses.gradebook(course)
    await note_deletion(courses, course, student, only, by=by)
    for assignment in [only] if only is not None else list(course.assignments.values()):
        had_grade = gradebook.store.get(assignment.id, student.id) is not None
        await courses.kinds[assignment.kind].delete_work(course, assignment, student.id)
        await gradebook.delete(assignment, student.id)
        if had_grade:
            gradebook.announce(assignment, student.id)


async def note_deletion(
    courses: Courses, course: Course, student: Student, only: Assignment | None, *, by: str
) -> None:
    """Record a student's scores before their work is deleted, so that no failure lets them start over unnoticed."""
    if started := [each for each in started_by(courses, course, student) if only in (None, each)]:
        scores = await _scores(courses, course, student, started)
        await course.log.write(
            WorkDeleted(student=student.id, assignment=only.id if only else "", scores=scores, by=by)
        )


def name_matches(courses: Courses, course: Course, student: Student) -> list[NameMatch]:
    """Return the members who may be a student, and whom `delete_student` erases only if they are `confirmed`."""
    return [
        {
            "member": member.id,
            "name": member.name,
            "lecture": session.state.settings.title,
            "joined": member.joined,
            "is_removed": member.removed,
            "has_work": has_work(session, member),
        }
        for session, member in erasure.find_name_matches(courses.sessions(course), student)
    ]


async def delete_student(
    courses: Courses, course: Course, student: Student, *, by: str | None, confirmed: Collection[str] = ()
) -> None:
    """Delete a student's work and roster entry. The record of changes keeps only that `by` deleted a student."""
    await courses.announce_deletion(Deletion(course, student=student))
    for lecture, member in list(erasure.find_name_matches(courses.sessions(course), student)):
        if member.id in confirmed:
            await forget_member(lecture, member)
    await delete_work(courses, course, student, by=by or "")
    await course.log.save()
    await courses.erase_unused_data(course)
    # A student who gives up a mistyped name must not affect other members.
    for session in courses.sessions(course) if by is not None else ():
        await erasure.erase_members(session, student)
        await erasure.erase_mentions(session, student)
    async with course.lock:
        await course.log.erase(course.find_student(student.id).id)
    for session in courses.sessions(course):
        ownership_of(session.state).share_roster()
    if by is not None:
        await course.log.write(StudentDeleted(by=by))
        await courses.compact_journal()


async def add_request(
    course: Course, student: Student, kind: RequestKind, only: Assignment | None, member: str = ""
) -> None:
    """Store a student's request, which replaces their earlier one."""
    assignment = only.id if only is not None else ""
    async with course.lock:
        earlier = course.find_student(student.id).request
        if earlier is None or (earlier.kind, earlier.assignment, earlier.member) != (kind, assignment, member):
            by = course.label(student)
            await course.log.write(
                RequestMade(student=student.id, request=kind, assignment=assignment, member=member, by=by)
            )


async def _delete_and_release(courses: Courses, course: Course, student: Student, by: str) -> None:
    await delete_work(courses, course, student, by=by)
    await enrolment.release(course, student.id, by=by)


async def _scores(
    courses: Courses, course: Course, student: Student, assignments: list[Assignment]
) -> list[DeletedScore]:
    """Return a student's computed scores, after waiting for those that are being graded. Unscored work has None."""
    gradebook = courses.gradebook(course)
    for assignment in assignments:
        await gradebook.wait_for(assignment, student.id)
    found = [(each, gradebook.final(each, student.id).marks) for each in assignments]
    return [
        {
            "title": assignment.title,
            "points": number(marks.points) if marks is not None and not marks.is_untested else None,
            "possible": number(marks.possible if marks is not None else gradebook.possible(assignment)),
        }
        for assignment, marks in found
    ]
