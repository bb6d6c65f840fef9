"""The page that shows every step of a scenario, and the frame and the recording from which its pictures are drawn."""

from __future__ import annotations

import gzip
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from hashlib import sha256
from http import HTTPStatus

import orjson
from fastapi import APIRouter, Request, Response
from starlette.exceptions import HTTPException
from starlette.responses import HTMLResponse

from app.common.security import POLICY_HEADER, policy_for
from app.common.templates import TranslatedTexts
from app.lab.context import LabContext
from app.lab.live.opening import look_up_scenario
from app.lab.routes.scenario_recording import RecordedScenario, record_scenario
from app.lab.routes.scenario_texts import ScenarioTexts, resolve_links, step_texts
from app.lab.routes.script_recordings import RecordingCache, RenderCache, compressed_response
from app.learning.lessons.model import Lesson, Scenario, Step, is_private


@dataclass(slots=True, frozen=True)
class ScenarioReading:
    """A scenario in the revision that a reader gets, and what else they may see and do.

    `query` names the lecture or homework that admits them. `presents` is the ID of the lecture that they can take to a
    step. Without one, `starts_lectures` lets them start a new lecture there. `homework` is the ID of the open homework
    in which their links to the lab stay. With `is_uncounted`, the reader comes from homework that is over.
    """

    lesson: Lesson
    scenario: Scenario
    query: str = ""
    shows_notes: bool = False
    presents: str = ""
    starts_lectures: bool = False
    homework: str = ""
    is_uncounted: bool = False

    @property
    def key(self) -> tuple[str, ...]:
        """A cache key that changes with any text or script. A revision's ID leaves out the texts."""
        samples = [step.layout.dashboard.recording for step in self.scenario.steps if step.layout.dashboard is not None]
        return self.lesson.id, sha256(repr((self.scenario, samples)).encode()).hexdigest()


FindReading = Callable[[Request, str, str], Awaitable[ScenarioReading]]
"""A function that looks up a lesson's scenario for a request. It raises RequestError if the reader may not see it."""


def scenario_pages_router(context: LabContext, find_reading: FindReading | None = None) -> APIRouter:
    """Create the routes for scenarios' pages and pictures. Without `find_reading`, everyone gets the public page."""
    router = APIRouter()
    recordings, recaps = RenderCache[RecordedScenario](), RecordingCache()

    async def find_public(request: Request, lesson_id: str, scenario_id: str) -> ScenarioReading:
        return ScenarioReading(
            *look_up_scenario(context.catalogue.spoken(context.words(request).tag), lesson_id, scenario_id)
        )

    find = find_reading or find_public

    async def record(request: Request, reading: ScenarioReading) -> RecordedScenario:
        words = context.words(request)
        key = (*reading.key, words.tag)
        return await recordings.get(key, lambda: record_scenario(reading.lesson, reading.scenario, words))

    def render_frame(request: Request, **values: str) -> HTMLResponse:
        page = context.templates.page("lessons/step_picture.html", context.words(request), 200, **values)
        page.headers[POLICY_HEADER] = policy_for(("'self'", *context.trusted_framers))
        return page

    @router.get("/scenario/{lesson_id}/{scenario_id}", response_class=HTMLResponse)
    async def page(request: Request, lesson_id: str, scenario_id: str) -> HTMLResponse:
        """Render every step of a scenario. The browser adds the pictures."""
        words, reading = context.words(request), await find(request, lesson_id, scenario_id)
        recorded = await record(request, reading)
        steps = [
            step_texts(step, recorded.questions.get(step.id), recorded.acts_before_question[step.id], words)
            for step in reading.scenario.steps
        ]
        response = context.templates.page(
            "lessons/scenario.html",
            words,
            reading=reading,
            steps=steps,
            resolve_links=resolve_links,
            is_public=not is_private(lesson_id),
            texts=TranslatedTexts(ScenarioTexts, words),
        )
        return _keep_private(response, reading)

    @router.get("/api/scenario/{lesson_id}/{scenario_id}")
    async def pictures(request: Request, lesson_id: str, scenario_id: str) -> Response:
        """Return the moments of each step's question and figure, with the recording that has them all."""
        reading = await find(request, lesson_id, scenario_id)
        return _keep_private(compressed_response(request, (await record(request, reading)).document), reading)

    @router.get("/picture", response_class=HTMLResponse)
    async def frame(request: Request) -> HTMLResponse:
        """Render the lab that draws pictures for the page around it."""
        return render_frame(request)

    @router.get("/recap/{lesson_id}/{scenario_id}", response_class=HTMLResponse)
    async def recap_frame(request: Request, lesson_id: str, scenario_id: str) -> HTMLResponse:
        """Render the lab that shows the figure which stands for a scenario in its lesson's recap."""
        step = _recap_step((await find_public(request, lesson_id, scenario_id)).scenario)
        return render_frame(request, title=step.title, run=f"{lesson_id}/{scenario_id}", step=step.id)

    @router.get("/api/recap/{lesson_id}/{scenario_id}")
    async def recap_figure(request: Request, lesson_id: str, scenario_id: str) -> Response:
        """Return the figure of a scenario's recap, with its views and the recording that has it."""
        reading = await find_public(request, lesson_id, scenario_id)
        at = reading.scenario.steps.index(_recap_step(reading.scenario))
        recorded = await record(request, reading)
        return await recaps.respond(request, (*reading.key, context.words(request).tag), lambda: _recap(recorded, at))

    return router


def _keep_private[R: Response](response: R, reading: ScenarioReading) -> R:
    if reading.query or reading.shows_notes or reading.homework:
        response.headers["Cache-Control"] = "no-store"
    return response


def _recap_step(scenario: Scenario) -> Step:
    if scenario.recap_step is None:
        raise HTTPException(HTTPStatus.NOT_FOUND)
    return scenario.recap_step


def _recap(recorded: RecordedScenario, at: int) -> bytes:
    document = orjson.loads(gzip.decompress(recorded.document))
    step, figure = (document["pictures"][at][name] for name in ("step", "figure"))
    return orjson.dumps(
        {"figure": figure, "views": step["views"], **step["figure"], "recording": document["recording"]}
    )
