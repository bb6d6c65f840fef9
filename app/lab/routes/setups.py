"""The route of the Set up panel, which writes the form's changes into a script and judges its settings."""

from __future__ import annotations

import re
from dataclasses import replace
from itertools import combinations
from typing import Annotated, Final

from fastapi import APIRouter, Request
from pydantic import BaseModel, ConfigDict, Field
from starlette.responses import JSONResponse

from app.common.languages import Words
from app.lab.context import LabContext
from app.lab.routes.bodies import parse_body
from raft_core.analysis.stalls.stability import Stability, judge_stability
from raft_core.ids import SERVER_NAMES, server_number
from raft_core.phrase import Phrase, Text, Texts
from raft_core.practice.starting_states import find_false_leaders
from raft_core.script import ScriptError
from raft_core.script.editing import EditableScript, is_whiteboard, with_whiteboard
from raft_core.session import Session
from raft_core.settings import SETTINGS, changed
from raft_core.sim.scenario import Scenario, ServerStart
from raft_core.trace.document import settings_document
from raft_core.units import format_range, parse_range

MAX_BODY_BYTES: Final = 32_768
MAX_SCRIPT: Final = 8_000
FIELD: Final = rf"^(?:servers|whiteboard|S[1-9]|S[1-9]-S[1-9]|{'|'.join(key for key in SETTINGS if key != 'variant')})$"


class SetupTexts(Texts):
    """The messages about the form's fields."""

    bad_timeout = Text("{server}'s timeout must be a time above zero, such as 170ms, or a range, such as 2s..3s.")
    bad_delay = Text("The delay between {one} and {other} must be a time, such as 30ms, or a range, such as 5ms..20ms.")
    bad_value = Text("“{value}” isn't allowed here.")


class SetupRequest(BaseModel):
    """The panel's script, and the new text of each field that was changed, in order.

    A field is a setting, `servers`, `whiteboard`, a server for its election timeout, or a link for its delay.
    """

    model_config = ConfigDict(extra="forbid", strict=True)

    script: str = Field(max_length=MAX_SCRIPT)
    changes: dict[Annotated[str, Field(pattern=FIELD)], Annotated[str, Field(max_length=100)]] = {}


def setups_router(context: LabContext) -> APIRouter:
    """Create the route that edits and judges a setup."""
    router = APIRouter()

    @router.post("/api/setups")
    async def edit(request: Request) -> JSONResponse:
        """Change a script's setup, and return it with its form's values and a verdict on its timing."""
        setup, words = await parse_body(request, SetupRequest, None, MAX_BODY_BYTES), context.words(request)
        try:
            script = EditableScript.read(setup.script)
        except ScriptError as error:
            return JSONResponse({"script": setup.script, "mistake": words(error.message)})
        problems = {}
        for field, text in setup.changes.items():
            try:
                edited = _change(script, field, text)
            except ValueError:
                problems[field] = words(_describe_problem(field, text))
                continue
            # In a cluster of another size, the leader may not have had the votes.
            if field == "servers" and (says := _why_not_leader(edited.scenario)):
                problems[field] = words(says)
            else:
                script = edited
        text = script.text if setup.changes else setup.script
        return JSONResponse({"script": text, "form": _form_document(script, words), "problems": problems})

    return router


def judge_scenario(scenario: Scenario) -> Stability:
    """Judge whether a cluster will have a stable leader."""
    # Logs don't matter here, and long ones take a while to build.
    starts = tuple(replace(each, log=(), commit=0, snapshot=(0, 0)) for each in scenario.starts)
    return judge_stability(Session(replace(scenario, starts=starts)).timeline.start)


def _change(script: EditableScript, field: str, text: str) -> EditableScript:
    """Apply the text of one field. Raises ValueError if it is invalid."""
    scenario, settings = script.scenario, script.scenario.settings
    if field == "servers":
        return script.with_size(server_number(f"S{text}"))
    if field == "whiteboard":
        return script.with_settings(with_whiteboard(settings, is_on=text == "on"))
    if field in SETTINGS:
        keeps_disks = field == "timing" and is_whiteboard(settings)
        new = changed(settings, ((field, text),))
        return script.with_settings(replace(new, fsync=settings.fsync) if keeps_disks else new)
    servers = [server_number(name) for name in field.split("-")]
    if len({*servers} & {*scenario.servers, *scenario.learners}) < len(servers):
        # The field has disappeared with its server.
        return script
    times = parse_range(_with_units(text)) if text.strip() else None
    if len(servers) > 1:
        return script.with_delay(servers[0], servers[1], times)
    if times and times[0] == 0:
        raise ValueError(text)
    return script.with_timeout(servers[0], times)


def _why_not_leader(scenario: Scenario) -> Phrase | None:
    """Return why a scenario's starting leader can't be one, if so."""
    given = {start.server: start for start in scenario.starts}
    starts = [given.get(server, ServerStart(server, 0)) for server in scenario.servers]
    return next(iter(find_false_leaders(starts).values()), None)


def _with_units(typed: str) -> str:
    """Convert a time such as "150 - 2 s" to script syntax. A number alone is in milliseconds."""
    return re.sub(r"(?<=\d)(?=\.\.|$)", "ms", re.sub("[-\u2013]", "..", "".join(typed.split())))


def _describe_problem(field: str, text: str) -> Phrase:
    if not field.startswith("S"):
        return SetupTexts.bad_value(text)
    one, _, other = field.partition("-")
    return SetupTexts.bad_delay(one=one, other=other) if other else SetupTexts.bad_timeout(one)


def _form_document(script: EditableScript, words: Words) -> dict[str, object]:
    scenario, delays = script.scenario, script.delays
    members = sorted([*scenario.servers, *scenario.learners])
    times = {SERVER_NAMES[each.server]: format_range(own) for each in scenario.starts if (own := each.election_timeout)}
    for one, other in combinations(members, 2):
        # The form has one field for both directions.
        if (latency := delays.get((one, other))) and latency == delays.get((other, one)):
            times[f"{SERVER_NAMES[one]}-{SERVER_NAMES[other]}"] = format_range(latency)
    found = judge_scenario(scenario)
    return {
        "servers": [SERVER_NAMES[server] for server in members],
        "settings": settings_document(scenario.settings, is_complete=True),
        "is_whiteboard": is_whiteboard(scenario.settings),
        "times": times,
        "starts": {
            SERVER_NAMES[start.server]: {
                "log": start.log,
                "term": start.term,
                "voted_for": SERVER_NAMES[start.voted_for] if start.voted_for else None,
                "commit": start.commit,
                "up": start.up,
                "leads": start.leads,
                "has_snapshot": start.snapshot[0] > 0,
            }
            for start in scenario.starts
        },
        "stability": {"verdict": found.verdict, "says": words(found.says), "reason": words(found.reason or "")},
    }
