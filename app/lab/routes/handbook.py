"""The handbook's pages, the chapters, the recordings that the figures play, and the experiment on timeouts."""

from __future__ import annotations

import asyncio
from http import HTTPStatus
from typing import Final

import orjson
from fastapi import APIRouter, Request, Response
from starlette.exceptions import HTTPException
from starlette.responses import HTMLResponse, JSONResponse, RedirectResponse

from app.common.errors import RequestError
from app.common.http.rate_limits import JobLimit
from app.common.languages import Words
from app.common.security import POLICY_HEADER, policy_for
from app.common.templates import TranslatedTexts
from app.lab.context import LabContext
from app.lab.live.opening import look_up_scenario
from app.lab.routes.scenario_texts import resolve_links
from app.lab.routes.script_recordings import RecordingCache, record_script
from app.lab.routes.section_endings import SectionTexts, section_endings
from app.learning.handbook.chapters import load_chapters
from app.learning.handbook.election_times import MAX_TIMEOUTS, MINIMUMS_MS, SPREADS_MS, election_times
from app.learning.handbook.load import handbook
from app.learning.handbook.model import Ending
from app.learning.handbook.runs import deciding_position, opening_position
from app.learning.handbook.search import MAX_QUERY_LENGTH, build_corpus
from app.learning.lessons.citations import DISSERTATION, PAPER
from app.learning.lessons.path import after_reading
from app.learning.lessons.words import words as glossary
from app.learning.practice.documents import translate
from app.learning.practice.syllabus import syllabus_document
from raft_core.phrase import Text, Texts

ENDINGS: Final = ("with", "without")
ANSWER: Final = "answer"
"""Replaces one of `ENDINGS` in the URL of a question's run, which has no version without a rule."""


class HandbookTexts(Texts):
    """The headings and controls of the handbook."""

    title = Text("Handbook")
    introduction = Text("One short page for each idea in Raft: the rule, the reason, and what breaks without it.")
    contents = Text("Contents")
    search = Text("Search")
    search_label = Text("Search the handbook")
    search_example = Text("Ask a question, such as: can there be two leaders?")
    needs_scripts = Text("The search needs JavaScript.")
    questions = Text("Common questions")
    more_questions = Text("More questions")
    all_questions = Text("All questions")
    idea = Text("The idea behind it")
    rule = Text("The rule")
    why = Text("Why it is needed")
    figure = Text("See it happen")
    breaks = Text("What breaks without it")
    pitfall = Text("Easy to get wrong")
    with_rule = Text("With the rule")
    without_rule = Text("Without the rule")
    watch = Text("Watch: {title}")
    decides = Text("See it decide")
    fails = Text("See it fail")
    scenarios = Text("Play the scenario")
    practice = Text("Practice")
    level = Text("{title} (level {level})")
    print_page = Text("Print this page")
    whole = Text("All pages, for printing")
    neighbours = Text("Previous and next page")
    untranslated = Text("Some of this page is in English, because its translation is missing or outdated.")
    chapters = Text("Chapters")
    chapters_in_short = Text("Each chapter explains one lesson's reasoning in full, with figures from its scenarios.")
    chapter_of = Text("Lesson {number}: {title}")
    reading_time = Text("about {minutes} min to read")
    optional_part = Text("Optional, {minutes} min")
    try_it = Text("Try it")
    play_lesson = Text("Play the lesson")
    bad_range = Text("The experiment doesn't offer this timeout range.")


def handbook_router(context: LabContext) -> APIRouter:
    """Create the routes for the handbook's pages and the lessons' chapters."""
    router = APIRouter(default_response_class=HTMLResponse)

    def render(request: Request, template: str, **values: object) -> HTMLResponse:
        words = context.words(request)
        return context.templates.page(
            template,
            words,
            status=200,
            book=handbook(words.tag),
            texts=TranslatedTexts(HandbookTexts, words),
            chapters=load_chapters(context.catalogue.spoken(words.tag).working, words.tag),
            resolve_links=resolve_links,
            paper=PAPER,
            dissertation=DISSERTATION,
            max_query_length=MAX_QUERY_LENGTH,
            **values,
        )

    @router.get("/handbook")
    async def contents(request: Request, q: str = "") -> HTMLResponse:
        """Render the contents, the questions, the glossary and the cited works. The page's script searches for `q`."""
        tag = context.words(request).tag
        book = handbook(tag)
        return render(
            request,
            "handbook/contents.html",
            query=q[:MAX_QUERY_LENGTH].strip(),
            glossary=glossary(tag),
            page_of={word: page for page in book.pages.values() for word in page.words},
            works={name: work for lesson in context.catalogue.working for name, work in lesson.works.items()},
        )

    @router.get("/words")
    async def words_page() -> RedirectResponse:
        """Redirect to the handbook, whose first page has the glossary with the same anchors."""
        return RedirectResponse(f"{context.settings.root_path}/handbook", HTTPStatus.MOVED_PERMANENTLY)

    @router.get("/handbook/all")
    async def all_pages(request: Request) -> HTMLResponse:
        """Render all pages as one, for printing."""
        return render(request, "handbook/page.html", shown=None)

    @router.get("/handbook/questions/{question_id}")
    async def question(request: Request, question_id: str) -> HTMLResponse:
        """Render a question with its answer."""
        found = handbook(context.words(request).tag).questions.get(question_id)
        if found is None:
            raise HTTPException(HTTPStatus.NOT_FOUND)
        return render(request, "handbook/question.html", question=found)

    @router.get("/handbook/{page_id}")
    async def page(request: Request, page_id: str) -> HTMLResponse:
        """Render a page, with links to those of its scenarios that this server has."""
        words = context.words(request)
        shown = handbook(words.tag).pages.get(page_id)
        if shown is None:
            raise HTTPException(HTTPStatus.NOT_FOUND)
        lessons = context.catalogue.spoken(words.tag).working
        scenarios = {scenario.id: (lesson, scenario) for lesson in lessons for scenario in lesson.scenarios}
        types = {each["name"]: each["title"] for each in translate(syllabus_document(), words)["types"]}
        return render(request, "handbook/page.html", shown=shown, scenarios=scenarios, types=types)

    @router.get("/chapter/{lesson_id}")
    async def chapter(request: Request, lesson_id: str, after: str = "") -> Response:
        """Render a lesson's chapter. The browser adds the figures. A student on the path comes `after` a scenario."""
        words = context.words(request)
        shown = load_chapters(context.catalogue.spoken(words.tag).working, words.tag).get(lesson_id)
        if shown is None and after:
            # A chapter with a mistake must not end the path.
            onward = after_reading(*look_up_scenario(context.catalogue, lesson_id, after))
            return RedirectResponse(f"{context.settings.root_path}{onward['path']}")
        if shown is None:
            raise HTTPException(HTTPStatus.NOT_FOUND)
        endings, ending_texts = section_endings(shown, words), TranslatedTexts(SectionTexts, words)
        return render(request, "chapters/page.html", chapter=shown, endings=endings, ending_texts=ending_texts)

    return router


def handbook_figures_router(context: LabContext) -> APIRouter:
    """Create the routes that the handbook's figures and its search load."""
    router = APIRouter()
    recordings, corpora = RecordingCache(), RecordingCache()
    jobs = JobLimit(context.settings.max_jobs)
    experiments: dict[tuple[int, int], asyncio.Future[list[float | None]]] = {}

    def find_run(request: Request, run_id: str, ending: str) -> tuple[str, Ending]:
        """Return the title of a run, and its version with this ending."""
        book = handbook(context.words(request).tag)
        if ending == ANSWER and (question := book.questions.get(run_id)):
            return question.title, question.run
        if ending in ENDINGS and (run := book.runs.get(run_id)):
            return run.title, run.with_rule if ending == "with" else run.without_rule
        raise HTTPException(HTTPStatus.NOT_FOUND)

    @router.get("/handbook/runs/{run_id}/{ending}", response_class=HTMLResponse)
    async def frame(request: Request, run_id: str, ending: str) -> HTMLResponse:
        """Render the lab that plays a run with or without its rule, or the run of a question."""
        title, _ = find_run(request, run_id, ending)
        page = context.templates.page(
            "handbook/run.html", context.words(request), title=title, run=f"{run_id}/{ending}"
        )
        page.headers[POLICY_HEADER] = policy_for(("'self'", *context.trusted_framers))
        return page

    @router.get("/api/handbook/runs/{run_id}/{ending}")
    async def recording(request: Request, run_id: str, ending: str) -> Response:
        """Return a run's script, its recording, and the positions at which it opens and the rule decides."""
        (_, shown), words = find_run(request, run_id, ending), context.words(request)

        def render() -> bytes:
            return _document(shown, 0 if ending == ANSWER else deciding_position(handbook().runs[run_id]), words)

        return await recordings.respond(request, (run_id, ending, words.tag), render)

    @router.get("/api/handbook/corpus")
    async def corpus(request: Request) -> Response:
        """Return the texts that the search indexes."""
        words = context.words(request)
        lessons = context.catalogue.spoken(words.tag).working
        key = (words.tag, *(scenario.id for lesson in lessons for scenario in lesson.scenarios))
        return await corpora.respond(request, key, lambda: orjson.dumps(build_corpus(lessons, words)))

    @router.get("/api/handbook/election-times")
    async def times(request: Request, minimum: int = 150, spread: int = 150) -> JSONResponse:
        """Return the time without a leader in each trial, for timeouts from `minimum` to `minimum + spread` ms."""
        for name, value, legal in (("minimum", minimum, MINIMUMS_MS), ("spread", spread, SPREADS_MS)):
            if value not in legal:
                raise RequestError("bad_range", HandbookTexts.bad_range(), where=name, legal=list(map(str, legal)))
        job = experiments.get((minimum, spread))
        if job is None or (job.done() and (job.cancelled() or job.exception())):
            with jobs.admit(request) as address:
                job = context.workers.for_visitor(address).submit(election_times, minimum, spread)
                experiments[minimum, spread] = job
                await asyncio.shield(job)
        # Readers share a job, so one who leaves must not cancel it.
        return JSONResponse({"times_ms": await asyncio.shield(job), "limit_ms": MAX_TIMEOUTS * minimum})

    return router


def _document(shown: Ending, decides: int, words: Words) -> bytes:
    rendered = record_script(shown.script, words)
    return orjson.dumps(
        {
            "script": shown.script,
            "opens": opening_position(shown),
            "edition": rendered.session.timeline.scenario.edition,
            "decides": decides,
            "recording": "\n".join((*rendered.frames, *(line.decode() for line in rendered.reasons.lines()))),
        }
    )
