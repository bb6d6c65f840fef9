"""The cluster on the home page. It plays a recording until a visitor touches it, so a mere visit opens no room."""

from __future__ import annotations

from typing import Final

import orjson
from fastapi import APIRouter, Request, Response
from starlette.responses import HTMLResponse

from app.common.languages import Words
from app.common.security import POLICY_HEADER, policy_for
from app.lab.context import LabContext
from app.lab.routes.script_recordings import RecordingCache, record_script

SCRIPT: Final = """cluster S1 S2 S3 S4 S5 seed=7 timing=classroom
timeout S1
run 4s
client c1 put x 1
run 6s
client c1 put x 2
run 6s
"""
"""The recorded run. A room with this script has the same steps, so the page can change over at any moment."""


def home_cluster_router(context: LabContext) -> APIRouter:
    """Create the routes for the home page's frame and its recording."""
    router = APIRouter()
    recordings = RecordingCache()

    @router.get("/home-cluster", response_class=HTMLResponse)
    async def page(request: Request) -> HTMLResponse:
        """Render the lab that the home page shows in a frame."""
        page = context.templates.page("lab/home_cluster.html", context.words(request))
        page.headers[POLICY_HEADER] = policy_for(("'self'", *context.trusted_framers))
        return page

    @router.get("/api/home-cluster")
    async def recording(request: Request) -> Response:
        """Return the script of the home page's run, and the frames that a viewer of it would receive."""
        words = context.words(request)
        return await recordings.respond(request, (words.tag,), lambda: recording_document(words))

    return router


def recording_document(words: Words) -> bytes:
    """Run the script, and return it with its frames as JSON."""
    frames = record_script(SCRIPT, words).frames
    return orjson.dumps({"script": SCRIPT, "frames": [orjson.Fragment(frame) for frame in frames]})
