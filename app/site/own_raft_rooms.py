"""Rooms whose servers run a student's code."""

from __future__ import annotations

from fastapi import APIRouter, Request
from starlette.responses import JSONResponse

from app.checking.own_raft.in_process import COMMAND, SourceGuest
from app.lab.context import LabContext
from app.lab.live.opening import OpenRoomRequest, open_room


def own_raft_router(context: LabContext) -> APIRouter:
    """Create the route that plays a student's code."""
    router = APIRouter()

    @router.post("/api/own-raft/rooms")
    async def play(request: Request) -> JSONResponse:
        """Open a sandbox whose servers run the given source."""
        guest = SourceGuest(COMMAND, (await request.json())["source"])
        services = context.catalogue, context.settings, context.metrics, context.workers
        room = await open_room(OpenRoomRequest.model_validate({}), *services, context.words(request), guest)
        context.rooms.close_all()
        await context.rooms.keep(room)
        return JSONResponse({"room": room.id, "key": room.control}, 201)

    return router
