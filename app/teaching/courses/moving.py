"""Moving a lecture or homework from its implicit course into another, with its students, grades and changes."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from typing import Any, Literal

from app.common.errors import RequestError
from app.common.wire.course.assignments import Movable
from app.storage import Record
from app.teaching.courses import enrolment
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.assignments import check_space
from app.teaching.courses.course import Course, Student
from app.teaching.courses.ownership import Ownership, members_of, ownership_of
from app.teaching.courses.records import (
    COURSE_STREAM,
    Adjustment,
    AssignmentAdded,
    AssignmentChanged,
    AssignmentDeleted,
    MembersLinked,
    MembersUnlinked,
    WorkDeleted,
)
from app.teaching.courses.registry import Courses
from app.teaching.courses.storage import STUDENT_LISTS
from app.teaching.courses.texts import CourseErrors
from app.teaching.sessions.records import Adopted
from app.teaching.sessions.state import SessionState


def movable(courses: Courses) -> list[Movable]:
    """Return the lectures and homework of the implicit courses, the newest first."""
    return [
        Movable(
            kind="lecture" if each.kind == "lecture" else "homework",
            target=each.target,
            title=each.title,
            created=course.created,
            students=sum(map(len, each.members.values())),
        )
        for course in courses.all
        if course.is_implicit
        for each in course.assignments.values()
    ]


async def move(
    courses: Courses, course: Course, kind: Literal["lecture", "homework"], target: str, *, by: str
) -> Assignment:
    """Move a lecture or homework in one transaction. It keeps its links and cookies. Raises RequestError."""
    services = courses.services
    session = services.lectures.find(target) if kind == "lecture" else services.homework.find(target)
    # The session's lock keeps members from joining, and another course from taking it.
    async with session.lock:
        source = ownership_of(session.state)
        _check_movable(source.course, course)
        await courses.link_members(session.state)
        await source.course.log.save()
        async with course.lock, source.course.lock:
            _check_movable(source.course, course)
            check_space(course)
            await courses.material.move_all(source.course, course)
            removal = source.course.log.record(AssignmentDeleted(assignment=source.assignment.id, by=by))
            await course.log.commit(
                *_records(session.state, course, by), session.log.record(Adopted(course=course.id)), removal
            )
            source.course.apply(removal.kind, removal.data)
            courses.kinds[kind].load(course)
    assignment = course.assignments[source.assignment.id]
    await courses.apply_change(course, assignment)
    # `Courses.tick` deletes the empty course too, and may do so first.
    with suppress(RequestError):
        await courses.delete(source.course)
    return assignment


def _check_movable(source: Course, course: Course) -> None:
    if not source.is_implicit or not source.assignments or course.is_implicit:
        raise RequestError("already_in_course", CourseErrors.already_in_course(), where="target", status=409)


def _records(state: SessionState, course: Course, by: str) -> Iterator[Record]:
    """Yield the records that give a course the assignment, with its past changes under the course's student IDs."""
    source = ownership_of(state)
    assignment, record = source.assignment.id, course.log.record
    members: dict[str, list[str]] = {}
    for member in source.roster.members:
        if (student := source.student(member)) is not None:
            members.setdefault(student.id, []).append(member)
    students = _match_students(source, members, course)
    if changed := [each for each in students.values() if each != course.students.get(each.id)]:
        enrolment.check_space(course, sum(each.id not in course.students for each in changed))
        yield record(enrolment.roster_change(course, changed, by=by))
    for past in source.course.log.read():
        if (moved := _move_change(past, assignment, students, by)) is not None:
            yield Record(COURSE_STREAM.prefix + course.id, past.kind, moved)
    links = [enrolment.linked_fields(students[student], own) for student, own in members.items()]
    yield record(MembersLinked(assignment=assignment, students=links))
    yield from _unlinked_records(state, course, students, {each for own in members.values() for each in own})
    for old, new in students.items():
        if (request := source.course.students[old].request) is not None and new.request is None:
            own = replace(request, kind="delete_work", assignment=assignment)
            yield course.request_record(new.id, own, by=new.person.name)


def _move_change(past: Record, assignment: str, students: Mapping[str, Student], by: str) -> dict[str, Any] | None:
    """Return a past change of the assignment with the new IDs of its students, or None if it does not move.

    This edits the stored data, as erasure does, so that the names and kinds of later versions move too.
    """
    typed, data = COURSE_STREAM.read(past.kind, past.data), past.data
    if isinstance(typed, AssignmentAdded):
        return data | {"by": by}
    is_later_kind = typed is None and data.get("assignment") == assignment
    if not (is_later_kind or isinstance(typed, AssignmentChanged | WorkDeleted | Adjustment)):
        return None
    if "student" in data:
        if data["student"] not in students:
            return None
        data = data | {"assignment": assignment, "student": students[data["student"]].id}
    return data | {
        name: [each | {"id": students[each["id"]].id} for each in data[name] if each["id"] in students]
        for name in data.keys() & STUDENT_LISTS
    }


def _unlinked_records(
    state: SessionState, course: Course, students: Mapping[str, Student], linked: Collection[str]
) -> Iterator[Record]:
    """Yield the records of the members who count for nobody. Their student may be in the course without moving."""
    source = ownership_of(state)
    others = [each for each in source.course.students.values() if each.id not in students]
    found = enrolment.find_entries(course, [each.person for each in others])
    taken = {each.id for each in students.values()}
    known = {others[at].id: each for at, each in found.items() if each.id not in taken}
    for old, new in (*students.items(), *known.items()):
        if former := [each for each in members_of(state, old) if each not in linked]:
            yield course.log.record(MembersUnlinked(assignment=source.assignment.id, student=new.id, members=former))


def _match_students(source: Ownership, members: Mapping[str, list[str]], course: Course) -> dict[str, Student]:
    """Return the course's students, existing or new, by their IDs in the source.

    Those who have nothing in the assignment come along only if the course has no roster yet.
    """
    assignment = source.assignment
    involved = {*members, *assignment.corrections, *assignment.excuses, *assignment.extensions}
    moved = [
        each for each in source.course.students.values() if each.id in involved or each.deletions or not course.students
    ]
    accounts = [
        source.roster.members[members[each.id][0]].account if course.platform and each.id in members else ""
        for each in moved
    ]
    # A member who came with a personal link has an account of the implicit course, and not of the platform.
    accounts = ["" if each in source.course.students else each for each in accounts]
    found = enrolment.find_entries(course, [each.person for each in moved], accounts)
    students = {}
    for at, (old, account) in enumerate(zip(moved, accounts, strict=True)):
        new = Student(enrolment.new_student_id(), old.person, dropped=old.dropped, listed=old.listed or bool(account))
        student = found.get(at, new)
        students[old.id] = replace(student, account=account or student.account, stored=student.stored or old.stored)
    return students
