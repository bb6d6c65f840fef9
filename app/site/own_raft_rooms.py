"""Rooms whose servers run a student's code."""

from __future__ import annotations

from bisect import bisect_left

from app.checking.own_raft.in_process import COMMAND, SourceGuest
from app.common.errors import RequestError
from app.lab.live.opening import OpenRoomRequest, open_room
from app.lab.live.room import Room
from app.lab.routes.room_socket import socket_router
from app.site.own_raft_runs import LiveRun
from app.site.worker import Message, Reply, Worker
from app.storage import MemoryJournal


class OwnRaftRooms(Worker):
    """A worker that also answers `play`, with the key of a new room and then with what the code prints.

    The room is a sandbox, or else has run the message's `script`, which is the schedule of a failure. The reply
    then has the position just before the failure's `time_us`.
    """

    def __init__(self) -> None:
        super().__init__(MemoryJournal(), socket_router)
        self._room: Room | None = None

    def run(self, room: str, branch: str) -> LiveRun:
        """Return a branch of the room that is playing. Raises KeyError for another room."""
        if self._room is None or self._room.id != room:
            raise KeyError(room)
        timeline = self._room.session.timeline
        return LiveRun(timeline, timeline.branches[branch])

    def receive(self, message: Message, reply: Reply) -> None:
        if message["type"] == "play":
            self.start_task(self._play(message, reply))
        else:
            super().receive(message, reply)

    async def _play(self, message: Message, reply: Reply) -> None:
        def on_print(server: str, text: str) -> None:
            reply({"type": "printed", "lines": [f"{server}  {line}" for line in text.splitlines()]})

        context, guest = self.context, SourceGuest(COMMAND, message["source"], on_print)
        services = context.catalogue, context.settings, context.metrics, context.workers
        words = context.languages.words(message["language"])
        try:
            request = OpenRoomRequest(script=_playing_on(message["script"]) if "script" in message else None)
            room = self._room = await open_room(request, *services, words, guest)
        except RequestError, ValueError:
            reply({"type": "refused"})
            return
        context.rooms.close_all()
        await context.rooms.keep(room)
        seat = {"type": "room", "room": room.id, "key": room.control}
        reply(seat | {"at": _position_before(room, message["time_us"])} if "script" in message else seat)


def _playing_on(script: str) -> str:
    """Return a test's script with an end after which the cluster runs by itself."""
    return f"{script}\nset timers=auto network=auto\n"


def _position_before(room: Room, time_us: int) -> int:
    """Return the last step before an input whose answer took effect at a time, perhaps after a write to the disk."""
    timeline = room.session.timeline
    received_us = time_us - timeline.scenario.settings.fsync[1]
    return bisect_left(timeline.steps(room.branch), received_us, key=lambda step: step.time_us)
