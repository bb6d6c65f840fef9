"""Moving a stand-alone class or homework into a course, with its students and the same grades."""

from __future__ import annotations

from dataclasses import replace
from typing import Any, Literal

from app.common.errors import RequestError
from app.common.wire.courses import Movable
from app.teaching.classroom.state import ClassState
from app.teaching.courses import enrolment
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.assignments import new_assignment, save_assignment
from app.teaching.courses.course import Course, Student
from app.teaching.courses.registry import Courses
from app.teaching.courses.texts import CourseErrors
from app.teaching.homework.state import HomeworkState
from app.teaching.roster.roster import Roster


def movable(courses: Courses) -> list[Movable]:
    """Return the classes and homework that belong to no course, the newest first."""
    services = courses.services
    states = [each.state for each in services.classes.sessions] + [each.state for each in services.homework.sessions]
    found = [
        Movable(
            kind="lecture" if isinstance(state, ClassState) else "homework",
            target=state.id,
            title=state.settings.title,
            created=state.opened if isinstance(state, ClassState) else state.set,
            students=len(state.students),
        )
        for state in states
        if not state.course
    ]
    return sorted(found, key=lambda each: each["created"], reverse=True)


async def move(
    courses: Courses, course: Course, kind: Literal["lecture", "homework"], target: str, *, by: str
) -> Assignment:
    """Make a class or homework an assignment. It keeps its weights, links and cookies. Raises RequestError."""
    services = courses.services
    session = services.classes.find(target) if kind == "lecture" else services.homework.find(target)
    state = session.state
    # The session's lock keeps another course from taking it between the check and the record.
    async with course.lock, session.lock:
        if state.course:
            raise RequestError("already_in_course", CourseErrors.already_in_course(), where="target", status=409)
        settings = _lecture_settings(state) if isinstance(state, ClassState) else _homework_settings(state)
        assignment = new_assignment(
            course, kind, state.settings.title, target=target, weights=dict(state.settings.weights), **settings
        )
        assignment.members = await _enrol_members(course, state.roster, by)
        adopted = session.log.record("adopted", course=course.id)
        assignment = await save_assignment(courses, course, assignment, adopted, by=by)
    await courses.apply_change(course, assignment)
    return assignment


def _lecture_settings(state: ClassState) -> dict[str, Any]:
    first = state.rounds[0]
    return {"options": {"lesson": first.lesson, "scenario": first.scenario}, "revision": first.revision}


def _homework_settings(state: HomeworkState) -> dict[str, Any]:
    own = state.settings
    return {
        "due": own.due,
        "closes": own.closed_at,
        "late_per_day": own.late_per_day,
        "options": {"lesson": state.lesson, "scenarios": list(state.scenarios), "unsigned": own.unsigned},
        "revision": state.revision,
    }


async def _enrol_members(course: Course, roster: Roster, by: str) -> dict[str, list[str]]:
    """Return the members of each student, after adding those to the course who are not on its roster.

    Members who were graded as one student stay one student. The rest of the class list is added too, if the course
    has no roster yet.
    """
    matching = roster.matching
    groups: dict[str, list[str]] = {}
    for member, first in matching.primary.items():
        groups.setdefault(first, []).append(member)
    people = [matching.people[first] for first in groups]
    accounts = [roster.members[first].account if course.platform else "" for first in groups]
    found = enrolment.find_entries(course, people, accounts)
    students, changed = [], []
    for at, first in enumerate(groups):
        new = Student(enrolment.new_student_id(), people[at], listed=first in matching.entries or bool(accounts[at]))
        student = found.get(at, new)
        students.append(student.id)
        if at not in found or accounts[at] not in ("", student.account):
            changed.append(replace(student, account=accounts[at]))
    if not course.students:
        changed += [Student(enrolment.new_student_id(), entry.person) for entry in roster.free]
    added = sum(student.id not in course.students for student in changed)
    enrolment.check_space(course, added)
    if changed:
        counts = {"added": added, "changed": len(changed) - added, "dropped": 0}
        await course.log.write("listed", students=[*map(enrolment.entry_fields, changed)], counts=counts, by=by)
    return dict(zip(students, groups.values(), strict=True))
