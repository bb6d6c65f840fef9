"""Rooms whose servers run a student's code."""

from __future__ import annotations

from app.checking.own_raft.in_process import COMMAND, SourceGuest
from app.lab.live.opening import OpenRoomRequest, open_room
from app.lab.routes.room_socket import socket_router
from app.site.worker import Message, Reply, Worker
from app.storage import MemoryJournal


class OwnRaftRooms(Worker):
    """A worker that also answers `play`, with the key of a new sandbox and then with what the code prints."""

    def __init__(self) -> None:
        super().__init__(MemoryJournal(), socket_router)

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
        room = await open_room(OpenRoomRequest.model_validate({}), *services, words, guest)
        context.rooms.close_all()
        await context.rooms.keep(room)
        reply({"type": "room", "room": room.id, "key": room.control})
