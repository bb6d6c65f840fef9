"""The figures that illustrate a lesson's recap. Each is a frame that shows a recorded run at one moment."""

from __future__ import annotations

from http import HTTPStatus

import orjson
from fastapi import APIRouter, Request, Response
from starlette.exceptions import HTTPException
from starlette.responses import HTMLResponse

from app.common.languages import Words
from app.common.security import POLICY_HEADER, policy_for
from app.lab.context import LabContext
from app.lab.live.opening import look_up_scenario
from app.lab.routes.script_recordings import RecordingCache, record_branch
from app.learning.lesson_tools.rehearsal import play_to_end_of
from app.learning.lessons.document import figures_document
from app.learning.lessons.model import Scenario, Step
from app.learning.lessons.views import needed_views
from raft_core.sim.timeline import MAIN


def recap_figures_router(context: LabContext) -> APIRouter:
    """Create the routes for the frames and their recordings."""
    router = APIRouter()
    recordings = RecordingCache()

    def find(words: Words, lesson_id: str, scenario_id: str) -> tuple[Scenario, Step]:
        _, scenario = look_up_scenario(context.catalogue.spoken(words.tag), lesson_id, scenario_id)
        if scenario.recap_step is None:
            raise HTTPException(HTTPStatus.NOT_FOUND)
        return scenario, scenario.recap_step

    @router.get("/recap/{lesson_id}/{scenario_id}", response_class=HTMLResponse)
    async def frame(request: Request, lesson_id: str, scenario_id: str) -> HTMLResponse:
        """Render the lab that shows a scenario's figure."""
        words = context.words(request)
        _, step = find(words, lesson_id, scenario_id)
        page = context.templates.page("recap_figure.html", words, title=step.title, run=f"{lesson_id}/{scenario_id}")
        page.headers[POLICY_HEADER] = policy_for(("'self'", *context.trusted_framers))
        return page

    @router.get("/api/recap/{lesson_id}/{scenario_id}")
    async def recording(request: Request, lesson_id: str, scenario_id: str) -> Response:
        """Return a scenario's figure, with its views and the recording that ends on it."""
        words = context.words(request)
        scenario, step = find(words, lesson_id, scenario_id)
        key = (lesson_id, scenario_id, words.tag)
        return await recordings.respond(request, key, lambda: _document(scenario, step, words))

    return router


def _document(scenario: Scenario, step: Step, words: Words) -> bytes:
    at = scenario.steps.index(step)
    trial = play_to_end_of(scenario, at)
    figure = next((each for each in figures_document(trial.progress, MAIN) if each["step"] == step.id), None)
    views = needed_views(scenario.steps, at)
    rendered = record_branch(trial.session, trial.branch, words, explains="why" in views)
    reasons = rendered.reasons.lines() if "why" in views else ()
    return orjson.dumps(
        {
            "figure": figure,
            "views": views,
            "subjects": (step.figure and step.figure.subjects) or step.subjects,
            "recording": "\n".join((*rendered.frames, *(line.decode() for line in reasons))),
        }
    )
