"""The time zone in which a course's dates are entered and shown. The dates themselves are Unix times."""

from __future__ import annotations

from zoneinfo import ZoneInfo

from app.common.errors import RequestError
from app.teaching.courses.course import Course
from app.teaching.courses.records import TimeZoneSet
from app.teaching.courses.texts import CourseErrors


def check_time_zone(name: str | None) -> None:
    """Raise RequestError if a name is given that is not in the IANA database."""
    if not name:
        return
    try:
        ZoneInfo(name)
    except KeyError, ValueError, OSError:
        raise RequestError("bad_time_zone", CourseErrors.no_such_zone(name), where="time_zone", status=422) from None


async def set_time_zone(course: Course, name: str | None, *, by: str) -> None:
    """Store a checked name, or "" for no zone. With None, the course keeps its zone."""
    if name is not None and name != course.time_zone:
        await course.log.write(TimeZoneSet(time_zone=name, by=by))
