"""The due dates that a platform reports in the custom parameter `platform_due`.

A student's launch has their own date, and that of staff the earliest. So the earliest becomes the assignment's due
date, and later ones become extensions. Canvas sends "" for no date; an unexpanded variable says nothing.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final

from app.teaching.courses.assignments import extend
from app.teaching.courses.course import Course
from app.teaching.courses.registry import Courses
from app.teaching.lti.connection import Connection, PlatformLink
from app.teaching.lti.content import parse_time
from app.teaching.lti.launch import Launch
from app.teaching.lti.records import LinkFields

PARAMETER: Final = "platform_due"


def reported_due(launch: Launch) -> int | None:
    """Return the due date in a launch, if the platform has filled it in."""
    return parse_time(launch.custom.get(PARAMETER, ""))


def general_due(link: PlatformLink, launch: Launch) -> LinkFields:
    """Return the attributes of a link that change because of the date in a launch."""
    due = reported_due(launch)
    if due is None:
        return {"platform_due": None} if launch.is_staff and launch.custom.get(PARAMETER) == "" else {}
    earliest = due if launch.is_staff else min(due, link.platform_due or due)
    return {"platform_due": earliest, "follows_platform": True}


async def follow_student_due(
    courses: Courses, course: Course, connection: Connection, link: PlatformLink, launch: Launch, student: str
) -> None:
    """Store a student's own due date, and grant or withdraw their extension. Raises RequestError."""
    due = reported_due(launch)
    if link.platform_due is not None and launch.custom.get(PARAMETER) == "":
        due = max(course.ends, link.platform_due)
    if due is not None and due != link.student_due.get(student):
        await connection.record_due(link, student, due)
        await grant_extensions(courses, course, link, [student])


async def grant_extensions(courses: Courses, course: Course, link: PlatformLink, students: Iterable[str]) -> None:
    """Give students the later dates that the platform has for them. Extensions from staff are left as they are."""
    assignment = course.assignments[link.assignment]
    for student in students:
        current = assignment.extensions.get(student)
        if current is not None and current.by != course.platform:
            continue
        own, general = link.student_due[student], assignment.due
        is_later = general is not None and own > max(general, link.platform_due or own)
        due = own if is_later else None
        if due != (current.due if current is not None else None):
            await extend(courses, course, assignment.id, student, due, by=course.platform)
