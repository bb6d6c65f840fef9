"""Demonstrations in a lecture. Each runs in a room of its own, so the scenario's run and points stay as they are."""

from __future__ import annotations

from app.common.wire.lectures import Demonstration, View
from app.lab.live.room import Room
from app.teaching.lectures.records import DemonstrationEnded, DemonstrationStarted
from app.teaching.lectures.session import LectureSession


async def start(session: LectureSession, room: Room, demonstration: Demonstration, tab: str | None) -> None:
    """Pause the scenario, and bring the whole class to the start of a demonstration in a new room."""
    session.rooms.attach(room.id, session)
    await session.rooms.keep(room)
    async with session.lock:
        if session.state.round.demonstration is None:
            session.scenario_view = session.view
        await session.log.write(DemonstrationStarted(**demonstration.model_dump()))
        session.view = View(branch=room.branch.id, position=demonstration.start, selection=None, tab=tab, view=None)
    if (scenario := session.known_room(session.state.round.room)) is not None:
        scenario.clock.pause()
    session.subscribers.call()
    session.subscribers.mark_all_changed()
    session.subscribers.show()


async def stop(session: LectureSession) -> None:
    """Return the class to the view of the scenario that it left, if it is watching a demonstration."""
    async with session.lock:
        demonstration = session.state.round.demonstration
        if demonstration is None:
            return
        await session.log.write(DemonstrationEnded())
        session.view = session.scenario_view
    if (room := session.known_room(demonstration.room)) is not None:
        room.clock.pause()
    session.subscribers.mark_all_changed()
    session.subscribers.show()
