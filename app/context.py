"""The services shared by all routes of an application."""

from __future__ import annotations

from dataclasses import dataclass, field

from starlette.requests import HTTPConnection

from app.assets.static_files import Files
from app.classroom.classes import Classes
from app.courses.registry import Courses
from app.homework.registry import HomeworkRegistry
from app.journal import Journal
from app.languages import COOKIE, Languages, Words
from app.lessons import Catalogue, Library
from app.live.rooms import Rooms
from app.lti.connections import Connections
from app.lti.grade_sync import GradeSync
from app.lti.tool import Tool
from app.monitoring.metrics import Metrics
from app.own_raft.live import GuestProgram
from app.practice.service import Practice
from app.security import Signer
from app.settings import Settings
from app.templates import Templates
from app.workers import Workers


@dataclass(slots=True, frozen=True)
class Context:
    """The settings and shared services of one application.

    `guest` is a student's program that runs the servers of new sandboxes.
    """

    settings: Settings
    rooms: Rooms
    metrics: Metrics
    signer: Signer
    library: Library
    languages: Languages
    files: Files
    templates: Templates
    workers: Workers
    journal: Journal
    classes: Classes
    homework: HomeworkRegistry
    lti: Tool
    grade_sync: GradeSync
    courses: Courses
    connections: Connections
    guest: GuestProgram | None = None
    practice: Practice = field(default_factory=Practice)

    def words(self, connection: HTTPConnection) -> Words:
        """Return the request's language: the user's choice, or else the browser's preference."""
        return self.languages.choose(connection.cookies.get(COOKIE), connection.headers.get("accept-language"))

    @property
    def catalogue(self) -> Catalogue:
        """The currently available lessons."""
        return self.library.catalogue
