"""The requests and JSON responses for a course's connection to its learning platform."""

from __future__ import annotations

from typing import Literal, TypedDict

from app.common.wire.course.base import CourseRequest, Line

LinkWarning = Literal["past_due", "copied", "invalid_due", "no_column"]
"""Something about a new assignment that staff should know.

Its due date had already passed, was dropped because it came from another course, or cannot be parsed; or the link has
no column in the gradebook.
"""


class Resend(CourseRequest):
    """A request to send the scores again that were refused for one reason."""

    refusal: Line


class Dismiss(CourseRequest):
    """A request to dismiss one of a link's warnings."""

    warning: LinkWarning


class RefusedScores(TypedDict):
    """The names of the students whose scores are not retried, for one reason."""

    refusal: str
    students: list[str]


class LinkStatus(TypedDict):
    """A linked assignment. It is `edited` if the link was given other content after students had started.

    `retrying` counts the scores that failed and are sent again, and `error` describes one of those failures.
    """

    assignment: str
    title: str
    edited: bool
    warnings: list[LinkWarning]
    retrying: int
    error: str
    refused: list[RefusedScores]


class PlatformStatus(TypedDict):
    """The links of a course. `platform` is "" if the course is not on a platform."""

    platform: str
    links: list[LinkStatus]
