"""Middleware that starts the requests for public jobs one at a time."""

import re
from typing import Final

from starlette.types import ASGIApp, Receive, Scope, Send

from app.lab.live.turns import wait_for_turn

_PUBLIC_JOB: Final = re.compile(
    r"/api/rooms(?:$|/[^/]+/)|/api/(?:practice|proofs|imports|tables|setups|starting-states|handbook)\b|/imports/"
)


class PublicTurns:
    """Starts one public job in each iteration of the event loop.

    Even a refusal takes over a millisecond, so hundreds of requests in one iteration would delay a lecture.
    """

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Queue the request if it starts a public job. The path may begin with a proxy's prefix."""
        if scope["type"] == "http" and _PUBLIC_JOB.search(scope["path"]):
            await wait_for_turn()
        await self._app(scope, receive, send)
