"""The server's limits, compared with the size of a class."""

from __future__ import annotations

from app.common.settings import Settings
from app.teaching.lectures.state import LectureState


def low_limits(state: LectureState, settings: Settings) -> dict[str, int]:
    """Return the name and value of each setting that is too low for the lecture.

    Students on the roster count before they join, so that the presenter is warned in advance.
    """
    joined = len(state.present_members)
    students = max(len(state.students), len(state.roster.students))
    members = joined - len(state.students) + students
    needed = {
        # A lecture that is exactly full already refuses the next student. In a course, the roster is the limit.
        "max_members": max(members, joined + 1) if state.admits_by_name else 0,
        "max_rooms": students + 1,
        "max_viewers": members,
        # A whole class often shares one address.
        "max_connections": members,
    }
    return {name: limit for name, count in needed.items() if (limit := getattr(settings, name)) < count}
