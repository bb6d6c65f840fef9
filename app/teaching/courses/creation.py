"""Creating a course with its assignments: a new one, a copy, or a preview. Failures raise RequestError."""

from __future__ import annotations

from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager, suppress
from typing import Any, Final

from app.common.errors import RequestError
from app.common.wire.course.overview import NewCourse
from app.teaching.courses import enrolment, staff
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.assignments import add_assignment
from app.teaching.courses.course import Course, Staff, Student
from app.teaching.courses.records import TimeZoneSet
from app.teaching.courses.registry import PREVIEW_S, Courses
from app.teaching.roster.names import read_name
from app.teaching.roster.upload import checked_students, parse_upload
from app.teaching.roster_files.people import Person

PREVIEW_STUDENT: Final = Person("Test Student")


async def create_course(
    courses: Courses, wanted: NewCourse, login: str, source: Course | None = None
) -> tuple[Course, Staff]:
    """Return a new course and its first owner. It gets a copy of the material of `source`, for its assignments too."""
    name, people = read_name(wanted.owner), checked_students(parse_upload(wanted.roster, wanted.choices))
    enrolment.check_identifiable(people, wanted.asks)
    self_enrol = wanted.self_enrol if wanted.self_enrol is not None else not people
    course = await courses.create(wanted.title, wanted.ends, by=name, asks=wanted.asks, self_enrol=self_enrol)
    async with _deleted_on_failure(courses, course):
        owner = await staff.invite(course, name, "owner", by=name, login=login, joined=True)
        await enrolment.update_roster(course, people, by=name)
        if source is not None:
            await _copy_time_zone(source, course, by=name)
        lessons = await courses.material.copy_all(source, course) if source is not None else {}
        for each in wanted.assignments:
            settings = each.model_dump(exclude={"kind", "title"})
            _rename_lessons(settings["options"], lessons)
            await add_assignment(courses, course, each.kind, each.title, settings, by=name)
    return course, owner


async def create_preview(
    courses: Courses, course: Course, assignment: Assignment, member: Staff
) -> tuple[Course, Assignment, Student]:
    """Return a hidden course with an open copy of an assignment, and its only student.

    Work in a course of its own cannot reach the real gradebook, the summaries or a learning platform.
    """
    now, by = int(courses.now()), member.name
    settings = {name: getattr(assignment, name) for name in (*assignment.settings, "revision") if name != "title"}
    dates = {name: settings[name] for name in ("due", "closes") if settings[name] is not None}
    first = min(dates.values(), default=None)
    delay = now + PREVIEW_S - first if first is not None and first <= now else 0
    settings |= {name: date + delay for name, date in dates.items()} | {"opens": None, "accept_late": True}
    preview = await courses.create(course.title, now, by=by, preview_of=course.id, previewer=member.id)
    async with _deleted_on_failure(courses, preview):
        await _copy_time_zone(course, preview, by=by)
        student = await enrolment.add_student(preview, PREVIEW_STUDENT, by=by)
        await enrolment.mark_joined(preview, student)
        copy = await add_assignment(courses, preview, assignment.kind, assignment.title, settings, by=by)
    return preview, copy, student


async def _copy_time_zone(source: Course, copy: Course, *, by: str) -> None:
    if source.time_zone:
        await copy.log.write(TimeZoneSet(time_zone=source.time_zone, by=by))


def _rename_lessons(options: dict[str, Any], lessons: Mapping[str, str]) -> None:
    """Make an assignment's options name the copies of a course's material. They are not validated yet."""
    if (lesson := str(options.get("lesson"))) in lessons:
        options["lesson"] = lessons[lesson]
    if isinstance(options.get("next_scenarios"), list):
        places = (str(each).partition("/") for each in options["next_scenarios"])
        options["next_scenarios"] = [f"{lessons.get(lesson, lesson)}/{scenario}" for lesson, _, scenario in places]


@asynccontextmanager
async def _deleted_on_failure(courses: Courses, course: Course) -> AsyncIterator[None]:
    try:
        yield
    except RequestError:
        with suppress(RequestError):
            await courses.delete(course)
        raise
