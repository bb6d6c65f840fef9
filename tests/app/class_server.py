"""Helpers for testing classes directly, without HTTP."""

from __future__ import annotations

from app.common.monitoring.metrics import Metrics
from app.common.security import Signer
from app.common.settings import Settings
from app.common.workers import Workers
from app.lab.live.opening import OpenRoomRequest, open_room
from app.lab.live.rooms import Rooms
from app.storage import MemoryJournal
from app.teaching.lectures.registry import LectureRegistry
from app.teaching.lectures.session import LectureSession
from app.teaching.lectures.standing import progress_of
from tests.app.waiting import eventually
from tests.catalogue import built_in_lessons


class ClassServer:
    """The server components that classes need, with a manually advanced clock."""

    def __init__(self, settings: Settings, journal: MemoryJournal, rooms: Rooms | None = None) -> None:
        self.now = 1_000_000.0
        self.metrics = Metrics()
        self.rooms = rooms if rooms is not None else Rooms(settings, self.metrics)
        self.signer = Signer(settings.data_dir)
        self.settings = settings
        self.journal = journal
        self.lectures = LectureRegistry(settings, self.rooms, self.signer, journal, lambda: self.now)
        self.lectures.restore()

    async def open(self, lesson: str | None = None, scenario: str | None = None) -> LectureSession:
        catalogue = built_in_lessons()
        room = await open_room(
            OpenRoomRequest(lesson=lesson, scenario=scenario), catalogue, self.settings, self.metrics, Workers()
        )
        return (await self.lectures.open("Tuesday group", "Dr. Okafor", room)).session


async def wait_for_progress(session: LectureSession, member_id: str) -> None:
    """Wait until the class has recorded the current progress in a student's private room."""
    member = session.state.members[member_id]
    room = session.rooms.find(member.own.room)
    await eventually(lambda: member.standing == progress_of(room, member.own))
