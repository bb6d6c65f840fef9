"""The route of the Set up panel, which judges a cluster's settings before it starts."""

from __future__ import annotations

from dataclasses import replace
from typing import Annotated, Final

from fastapi import APIRouter, Request
from pydantic import BaseModel, ConfigDict, Field
from starlette.responses import JSONResponse

from app.lab.context import LabContext
from app.lab.routes.bodies import parse_body
from raft_core import parse
from raft_core.analysis.stalls.stability import Stabilities, Stability, judge_stability
from raft_core.session import Session
from raft_core.settings import parse_setting

MAX_BODY_BYTES: Final = 8_192


class SetupRequest(BaseModel):
    """The panel's script, and the text in each server's field for its own election timeout."""

    model_config = ConfigDict(extra="forbid", strict=True)

    script: str
    own_timeouts: dict[Annotated[str, Field(pattern=r"^S[1-9]$")], str] = {}


def setups_router(context: LabContext) -> APIRouter:
    """Create the route that judges a setup."""
    router = APIRouter()

    @router.post("/api/setups")
    async def judge(request: Request) -> JSONResponse:
        """Return whether a script's cluster will have a stable leader, and which fields of the form are invalid."""
        setup, words = await parse_body(request, SetupRequest, None, MAX_BODY_BYTES), context.words(request)
        invalid = [server for server, text in setup.own_timeouts.items() if not _is_timeout(text)]
        found = judge_script(setup.script)
        stability = found and {"verdict": found.verdict, "says": words(found.says), "reason": words(found.reason or "")}
        problems = {server: words(Stabilities.bad_timeout(server)) for server in invalid}
        return JSONResponse({"stability": stability, "problems": problems})

    return router


def judge_script(script: str) -> Stability | None:
    """Judge the cluster with which a script starts. Return None for an invalid script, which starting it explains."""
    try:
        scenario = parse(script).scenario
        # Logs don't matter here, and long ones take a while to build.
        starts = tuple(replace(each, log=(), commit=0, snapshot=(0, 0)) for each in scenario.starts)
        return judge_stability(Session(replace(scenario, starts=starts)).timeline.start)
    except ValueError:
        return None


def _is_timeout(text: str) -> bool:
    try:
        parse_setting("election_timeout", text)
    except ValueError:
        return False
    return True
