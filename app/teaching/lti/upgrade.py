"""Moving the homework and lectures that earlier versions created for links into courses.

Every step can be repeated, so an interrupted upgrade continues at the next start.
"""

from __future__ import annotations

import asyncio
import logging
from typing import Final, Literal

from app.common.monitoring.logging_json import LOGGER
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.moving import move
from app.teaching.courses.registry import Courses
from app.teaching.homework.state import HomeworkState, HomeworkStudent
from app.teaching.lectures.state import LectureState
from app.teaching.lti.connection import Connection, Delivery
from app.teaching.lti.connections import Connections
from app.teaching.lti.platforms import Platforms
from app.teaching.lti.records import Selection
from app.teaching.sessions.resource_link import ResourceLink

INTERVAL_S: Final = 60.0


class Upgrade:
    """The upgrade of all sessions that name a resource link. They keep their students, weights and sent scores."""

    def __init__(self, courses: Courses, connections: Connections, platforms: Platforms) -> None:
        self._courses = courses
        self._connections = connections
        self._platforms = platforms

    async def run_forever(self) -> None:
        """Upgrade at startup, and then periodically, because a server of a cluster takes over others' sessions."""
        while True:
            await self.run()
            await asyncio.sleep(INTERVAL_S)

    async def run(self) -> None:
        """Upgrade every context. One that fails is tried again at its next launch."""
        contexts = {link.course_id: link for link, _ in self._linked_sessions()}
        for resource_link in contexts.values():
            try:
                async with self._connections.lock(resource_link):
                    await self.run_for(resource_link)
            except Exception:
                logging.getLogger(f"{LOGGER}.lti").exception("linked work cannot be moved into a course")

    async def run_for(self, context: ResourceLink) -> None:
        """Upgrade the context that a link is in. Hold its lock. Raises RequestError."""
        connection = self._connections.of_context(context)
        if connection is not None and connection.is_upgraded:
            return
        sessions = [(link, state) for link, state in self._linked_sessions() if link.course_id == context.course_id]
        if not sessions:
            return
        if connection is None:
            platform = self._platforms.find(context.platform)
            name = platform.name if platform is not None else "LTI"
            ends = max(state.last_active_at for _, state in sessions)
            connection = await self._connections.create(context, name, name, ends)
        for link, state in sessions:
            assignment = await self._move(connection, state)
            if isinstance(state, HomeworkState):
                await self._link_homework(connection, link.link, assignment, state)
            elif not state.ended:
                options = {name: value for name, value in assignment.options.items() if value}
                selection: Selection = {"kind": "lecture", "options": options}
                await connection.update_link(link.link, assignment=assignment.id, selection=selection)
        await connection.update(is_upgraded=True)

    def _linked_sessions(self) -> list[tuple[ResourceLink, HomeworkState | LectureState]]:
        services = self._courses.services
        states: list[HomeworkState | LectureState] = [each.state for each in services.homework.sessions]
        states += [each.state for each in services.lectures.sessions]
        return [(state.resource_link, state) for state in states if state.resource_link is not None]

    async def _move(self, connection: Connection, state: HomeworkState | LectureState) -> Assignment:
        course = self._courses.find(connection.id)
        kind: Literal["homework", "lecture"] = "homework" if isinstance(state, HomeworkState) else "lecture"
        return course.assignment_of(state.id) or await move(self._courses, course, kind, state.id, by=course.platform)

    async def _link_homework(
        self, connection: Connection, link_id: str, assignment: Assignment, state: HomeworkState
    ) -> None:
        services = state.services
        await connection.update(
            base_url=services.get("home", connection.base_url), roster_url=services.get("names", connection.roster_url)
        )
        link = await connection.update_link(
            link_id,
            assignment=assignment.id,
            selection={"kind": "homework", "options": {"lesson": state.lesson, "scenarios": list(state.scenarios)}},
            column_url=services.get("column", ""),
            columns_url=services.get("columns", ""),
            may_read_results="results" in services,
        )
        for student, (member, *_) in assignment.members.items():
            if (delivery := _delivery_of(state.students[member])) is not None:
                await connection.record_delivery(link, student, delivery)


def _delivery_of(member: HomeworkStudent) -> Delivery | None:
    score = member.score
    if score is None or not score.possible:
        return None
    accepted = score.given / score.possible if member.has_sent_score else None
    return Delivery(
        score.given,
        score.possible,
        is_sent=score.told_at is not None,
        error=score.trouble,
        refusal=score.refusal,
        accepted=accepted,
        accepted_at=score.told_at or 0,
        has_submission=member.has_sent_score,
    )
