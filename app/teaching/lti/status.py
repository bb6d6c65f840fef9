"""The status of a course's links and scores, for its staff."""

from __future__ import annotations

from app.common.wire.homework import Results, Score
from app.common.wire.lti import LinkStatus, LinkWarning, PlatformStatus
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.course import Course
from app.teaching.courses.registry import Courses
from app.teaching.lti.connection import Connection, Delivery, PlatformLink


def platform_status(course: Course, connection: Connection | None, now: float) -> PlatformStatus:
    """Return the status of a course's links."""
    links = connection.links.values() if connection is not None else ()
    linked = [(link, course.assignments[link.assignment]) for link in links if link.assignment in course.assignments]
    return {"platform": course.platform, "links": [_link_status(course, *each, now) for each in linked]}


def add_deliveries(results: Results, courses: Courses, connection: Connection, link: PlatformLink) -> None:
    """Add the score that was last sent for each student to the results of linked homework."""
    assignment = courses.find(connection.id).find_assignment(link.assignment)
    members = {student: courses.homework.member(assignment, student) for student in link.deliveries}
    deliveries = {member.id: link.deliveries[student] for student, member in members.items() if member is not None}
    results["in_course"] = True
    for row in results["students"]:
        row["score"] = _score(deliveries[row["id"]]) if row["id"] in deliveries else None


def _score(delivery: Delivery) -> Score:
    return {
        "given": delivery.given,
        "possible": delivery.possible,
        "told_at": delivery.accepted_at if delivery.is_sent else None,
        "trouble": delivery.error,
        "refusal": delivery.refusal,
    }


def _link_status(course: Course, link: PlatformLink, assignment: Assignment, now: float) -> LinkStatus:
    failed = {student: each for student, each in link.deliveries.items() if each.error and student in course.students}
    errors = [delivery.error for delivery in failed.values() if not delivery.refusal]
    refused: dict[str, list[str]] = {}
    for student, delivery in failed.items():
        if delivery.refusal and not course.students[student].dropped:
            refused.setdefault(delivery.refusal, []).append(course.label(course.students[student]))
    return {
        "assignment": assignment.id,
        "title": assignment.title,
        "edited": link.edited is not None,
        "warnings": [each for each in link.warnings if _applies(each, link, assignment, now)],
        "retrying": len(errors),
        "error": errors[0] if errors else "",
        "refused": [{"refusal": refusal, "students": sorted(names)} for refusal, names in refused.items()],
    }


def _applies(warning: LinkWarning, link: PlatformLink, assignment: Assignment, now: float) -> bool:
    """Return whether the cause of a warning still exists."""
    match warning:
        case "past_due":
            return assignment.due is not None and assignment.due <= now
        case "copied" | "invalid_due":  # Links stored by 0.11.0 and earlier can have the second.
            return assignment.due is None
        case "no_column":
            return not link.column_url and bool(link.columns_url)
