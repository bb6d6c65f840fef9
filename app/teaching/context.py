"""The services shared by all routes of a complete application."""

from __future__ import annotations

from dataclasses import dataclass

from app.lab.context import LabContext
from app.lab.own_raft.preparation import EditorPreparation
from app.teaching.courses.registry import Courses
from app.teaching.grading.uploads.registry import Uploads
from app.teaching.homework.registry import HomeworkRegistry
from app.teaching.lectures.registry import LectureRegistry
from app.teaching.lti.connections import Connections
from app.teaching.lti.grade_sync import GradeSync
from app.teaching.lti.tool import Tool


@dataclass(slots=True, frozen=True)
class Context(LabContext):
    """The services of the lab, and those of lectures, homework, courses, learning platforms and uploaded traces."""

    lectures: LectureRegistry
    homework: HomeworkRegistry
    lti: Tool
    grade_sync: GradeSync
    courses: Courses
    connections: Connections
    editor: EditorPreparation
    uploads: Uploads

    @property
    def trusted_framers(self) -> tuple[str, ...]:
        """The origins of the registered learning platforms."""
        return tuple(self.lti.platforms.origins)
