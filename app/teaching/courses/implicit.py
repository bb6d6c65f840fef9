"""Implicit courses, for the lectures and homework that were started by themselves or stored without a course.

Such a course is built in memory, and all its records are then written in one transaction. Its IDs follow from that of
the lecture or homework. So it can be used at once, even on a full disk, and the same course is built again after a
crash.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from app.common.wire.course.people import Asks
from app.teaching.courses.course import Course, PendingRequest, Student
from app.teaching.courses.enrolment import linked_fields
from app.teaching.courses.kinds import homework, lecture
from app.teaching.courses.record_fields import AssignmentFields, CourseSettings, LinkedStudentFields, store_settings
from app.teaching.courses.records import AssignmentAdded, CourseCreated, MembersLinked
from app.teaching.courses.registry import Courses
from app.teaching.homework.session import HomeworkSession
from app.teaching.homework.state import HomeworkState
from app.teaching.lectures.session import LectureSession
from app.teaching.lectures.state import LectureState
from app.teaching.roster.entries import Roster
from app.teaching.roster_files.people import Person
from app.teaching.sessions.records import Adopted


def add_missing_courses(courses: Courses) -> None:
    """Give every loaded lecture and homework that has no course an implicit one. `Courses.save_new` stores them."""
    for sessions in (courses.services.lectures.sessions, courses.services.homework.sessions):
        for session in sessions:
            if not session.state.course:
                _add_course(courses, session, "name" if isinstance(session, LectureSession) else session.state.asks)


async def create_implicit_course(
    courses: Courses, session: LectureSession | HomeworkSession, students: Sequence[Person], asks: Asks
) -> None:
    """Create and store the course of a new lecture or homework. Raises RequestError."""
    session.state.roster.set_students({f"s{number}": each for number, each in enumerate(students, 1)}, {})
    await _add_course(courses, session, asks).log.save()


def _add_course(courses: Courses, session: LectureSession | HomeworkSession, asks: Asks) -> Course:
    state, services = session.state, courses.services

    def derive_id(name: str, length: int = 12) -> str:
        # Students know the session's ID, but must not be able to compute the address of its roster.
        return services.signer.sign(f"orbital implicit course\n{state.id} {name}".encode())[:length]

    if isinstance(state, LectureState):
        created, fields = state.opened, _lecture_fields(state)
    else:
        created, fields = state.set, _homework_fields(state)
    course, title = Course(derive_id("course", 16), services.journal, courses.now), state.settings.title
    settings: CourseSettings = {"title": title, "ends": created, "asks": asks, "is_implicit": True}
    assignment = derive_id("assignment", 8)
    students = _students(state.roster, derive_id)
    course.log.stage(
        course.log.record(CourseCreated(at=created, settings=store_settings(settings), platform="", by="")),
        course.log.record(AssignmentAdded(at=created, assignment=assignment, fields=fields, by="")),
        course.log.record(MembersLinked(at=created, assignment=assignment, students=students)),
        *(
            course.request_record(
                each["id"], PendingRequest("delete_work", assignment, created, member), by=each["person"]["name"]
            )
            for each in students
            for member in each["members"]
            if member in state.stored_requests
        ),
        session.log.record(Adopted(course=course.id)),
    )
    courses.add(course)
    return course


def _lecture_fields(state: LectureState) -> AssignmentFields:
    first, weights = state.rounds[0], state.settings.weights
    options: dict[str, Any] = {"lesson": first.lesson, "scenario": first.scenario}
    if "total" in weights and len(state.lessons) > 1:
        options["total_per_lesson"] = True
    return {
        "title": state.settings.title,
        "target": state.id,
        "kind": "lecture",
        "weights": {name: value for name, value in weights.items() if name in lecture.WEIGHTS},
        "options": options,
        "revision": first.revision,
    }


def _homework_fields(state: HomeworkState) -> AssignmentFields:
    settings = state.settings
    return {
        "title": settings.title,
        "target": state.id,
        "kind": "homework",
        "due": settings.due,
        "closes": settings.closed_at,
        "late_per_day": settings.late_per_day,
        "weights": {name: value for name, value in settings.weights.items() if name in homework.WEIGHTS},
        "options": {"lesson": state.lesson, "scenarios": list(state.scenarios), "unsigned": settings.unsigned},
        "revision": state.revision,
    }


def _students(roster: Roster, derive_id: Callable[[str], str]) -> list[LinkedStudentFields]:
    """Return the roster and the other participants. Members who were graded as one student stay one student."""
    matching = roster.matching
    students = {each.id: Student(derive_id(each.id), each.person) for each in roster.listed}
    members: dict[str, list[str]] = {}
    for member, first in matching.primary.items():
        key = matching.entries[member].id if member in matching.entries else first
        if key not in students:
            students[key] = Student(derive_id(key), matching.people[first], listed=False)
        members.setdefault(key, []).append(member)
    return [linked_fields(student, members.get(key, [])) for key, student in students.items()]
