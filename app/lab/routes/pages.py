"""HTML pages and error handlers."""

from __future__ import annotations

from collections.abc import Mapping
from http import HTTPStatus

from fastapi import APIRouter, FastAPI, Request, Response
from fastapi.exception_handlers import request_validation_exception_handler
from fastapi.exceptions import RequestValidationError
from starlette.exceptions import HTTPException
from starlette.responses import HTMLResponse, JSONResponse, RedirectResponse

from app.common.errors import RequestError
from app.common.http.forwarded import path_of
from app.common.security import HEADERS, POLICY_HEADER, policy_for
from app.common.templates import TranslatedTexts
from app.common.texts import Errors, Legal, Pages, Parts
from app.common.wire.validation import problem_of
from app.lab.context import LabContext
from app.lab.saving.embed_sites import EmbedSites
from app.learning.handbook.chapters import load_chapters
from app.learning.lessons.document import catalogue_document
from app.learning.lessons.model import Catalogue
from app.learning.lessons.views import folded_panels, introduced_parts, needed_views
from app.learning.practice.documents import translate
from app.learning.practice.syllabus import syllabus_document
from app.storage import JournalError
from app.storage.writing import read_only
from raft_core.phrase import Text, Texts

API_PREFIXES = ("/api/", "/schema/", "/ws/", "/static/", "/healthz", "/readyz", "/metrics")


class HomeTexts(Texts):
    """The texts of the lesson catalogue."""

    in_english = Text("Some or all in English")
    core_path = Text(
        "The core path takes about {hours:hour|hours}, including the reading. You play a scenario, read why it turned "
        "out that way, and solve a problem, which takes a few more minutes. Each page leads to the next. The "
        "scenarios under “Going deeper” are optional."
    )
    reading = Text("Then read {sections:section|sections}, {minutes} min")
    more_scenarios = Text("{n:scenario|scenarios}, {minutes} min")
    needs_first_lesson = Text("You only need the first lesson, and you can stop after any round.")
    first_round = Text("Play round 1")
    your_sheet = Text("Your sheet")


def pages_router(context: LabContext) -> APIRouter:
    """Create the routes for the lesson catalogue and the lab."""
    router = APIRouter(default_response_class=HTMLResponse)

    @router.get("/")
    async def home(request: Request) -> HTMLResponse:
        """Render the lesson catalogue."""
        words = context.words(request)
        catalogue = context.catalogue.spoken(words.tag)
        return context.templates.page(
            "lab/home.html",
            words,
            lessons=catalogue_document(catalogue),
            chapters=load_chapters(catalogue.working, words.tag),
            syllabus=translate(syllabus_document(), words),
            texts=TranslatedTexts(HomeTexts, words),
        )

    @router.get("/lessons")
    async def lessons() -> RedirectResponse:
        """Redirect to the page that the navigation calls Lessons."""
        return RedirectResponse(f"{context.settings.root_path}/#lessons")

    @router.get("/sandbox")
    async def sandbox() -> RedirectResponse:
        """Redirect to the page that the navigation calls Sandbox."""
        return RedirectResponse(f"{context.settings.root_path}/lab")

    @router.get("/lab")
    async def lab(request: Request) -> HTMLResponse:
        """Render the lab. Its JavaScript creates the room."""
        return context.templates.page(
            "lab/lab.html",
            context.words(request),
            authoring=context.settings.authoring,
            embed_origins=_figure_framers(context),
            layout=_first_layout(context, request.query_params),
        )

    def render_framed(request: Request, template: str, framers: tuple[str, ...]) -> HTMLResponse:
        page = context.templates.page(template, context.words(request))
        if framers:
            page.headers[POLICY_HEADER] = policy_for(framers)
        return page

    @router.get("/puzzle")
    async def puzzle(request: Request) -> HTMLResponse:
        """Render the lab in which a puzzle is played. The page of the problem shows it in a frame."""
        # A browser checks every ancestor, and the problem may itself be framed by a learning platform.
        return render_framed(request, "practice/puzzle.html", ("'self'", *context.trusted_framers))

    @router.get("/embed")
    async def embed(request: Request) -> HTMLResponse:
        """Render a figure for another site. Its JavaScript creates a room from the run in the URL fragment."""
        named = EmbedSites(context.journal).select(request.query_params.getlist("site"))
        return render_framed(request, "lab/embed.html", (*_figure_framers(context), *named))

    return router


def _figure_framers(context: LabContext) -> tuple[str, ...]:
    """Return the origins that may frame every figure. Learning platforms may frame every page."""
    return tuple(dict.fromkeys((*context.settings.embed_origins, *context.trusted_framers)))


def _first_layout(context: LabContext, query: Mapping[str, str]) -> dict[str, str]:
    """Return the body's attributes for the sandbox or a first step, so that the page does not move later."""
    if not query.keys() & {"lesson", "class", "homework", "assignment", "demonstration", "chapter"}:
        return {"data-lesson": "none", "data-folded": "timeline inspector"}
    try:
        lesson = context.catalogue.lesson(query.get("lesson", ""))
        scenario = lesson.scenario(query["scenario"]) if query.get("scenario") else lesson.scenarios[0]
    except KeyError:
        return {"data-folded": "timeline inspector"}
    layout = {"data-folded": " ".join(folded_panels(needed_views(scenario.steps, 0)))}
    parts = introduced_parts(scenario.steps, 0)
    return {**layout, "data-shown": " ".join(parts)} if parts else layout


def _status_title(status: int) -> str:
    """Return the title of an error page, which in English is the HTTP reason phrase."""
    return Pages.http_status(status).reworded(HTTPStatus(status).phrase)


def _known_places(catalogue: Catalogue, error: RequestError) -> list[tuple[str, str]]:
    """Return the title and the path of each lesson or scenario that an error offers in place of an unknown one."""
    if error.code == "unknown_lesson":
        return [(lesson.title, f"/lab?lesson={lesson.id}") for lesson in catalogue.working]
    lessons = [each for each in catalogue.working if [scenario.id for scenario in each.scenarios] == error.legal]
    return [
        (scenario.title, f"/lab?lesson={lesson.id}&scenario={scenario.id}")
        for lesson in lessons[:1]
        for scenario in lesson.scenarios
    ]


def add_error_handlers(app: FastAPI, context: LabContext) -> None:
    """Install the error handlers, which respond with JSON to API clients and with HTML to browsers."""

    def respond(request: Request, error: RequestError, status: int, title: str) -> Response:
        words = context.words(request)
        error = error.spoken(words)
        if path_of(request.scope).startswith(API_PREFIXES) or "text/html" not in request.headers.get("accept", "*/*"):
            return JSONResponse(error.document(), status, error.headers)
        legal = ", ".join(error.legal) if isinstance(error.legal, list) else error.legal
        links = _known_places(context.catalogue.spoken(words.tag), error)
        page = context.templates.page(
            "shared/error.html", words, status, title=title, says=error.says, legal=legal, links=links
        )
        page.headers.update(error.headers)
        return page

    async def on_request_error(request: Request, error: Exception) -> Response:
        if not isinstance(error, RequestError):
            raise error
        context.metrics.errors.labels(error.code).inc()
        return respond(request, error, error.status, _status_title(error.status))

    async def on_journal_error(request: Request, error: Exception) -> Response:
        if not isinstance(error, JournalError):
            raise error
        return await on_request_error(request, read_only(error))

    async def on_http_error(request: Request, error: Exception) -> Response:
        status = error.status_code if isinstance(error, HTTPException) else 404
        if status == HTTPStatus.NOT_FOUND:
            base = context.settings.root_path
            if request.url.path.removeprefix(base) == "/lab.html":
                # This is a static site's link. The browser keeps its fragment.
                return RedirectResponse(f"{base}/lab?{request.url.query}".removesuffix("?"))
            legal = Legal.lessons_or_sandbox(home=f"{base}/", lab=f"{base}/lab")
            told = RequestError("not_found", Errors.nothing_at(request.url.path), where="path", legal=legal)
            return respond(request, told, status, Pages.nothing_here())
        phrase = _status_title(status)
        return respond(request, RequestError(phrase.lower().replace(" ", "_"), Parts.sentence(phrase)), status, phrase)

    async def on_invalid_parameter(request: Request, error: Exception) -> Response:
        if not isinstance(error, RequestValidationError):
            raise error
        words = context.words(request)
        translated = [{**found, "msg": words(problem_of(found))} for found in error.errors()]
        return await request_validation_exception_handler(request, RequestValidationError(translated))

    async def on_server_error(request: Request, error: Exception) -> Response:
        says = Errors.fault()
        response = respond(request, RequestError("fault", says), 500, Pages.something_went_wrong())
        response.headers.update(HEADERS)
        return response

    app.add_exception_handler(RequestError, on_request_error)
    app.add_exception_handler(JournalError, on_journal_error)
    app.add_exception_handler(HTTPException, on_http_error)
    app.add_exception_handler(RequestValidationError, on_invalid_parameter)
    app.add_exception_handler(Exception, on_server_error)
