"""The practice pages and their API."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import asdict, replace
from time import time
from typing import Any, Final

from fastapi import APIRouter, Request
from pydantic import BaseModel, ConfigDict, Field
from starlette.responses import HTMLResponse, JSONResponse

from app.common.errors import RequestError
from app.common.http.own_pages import check_origin
from app.common.http.rate_limits import JobLimit, TokenBucket, address_of, too_many
from app.common.security import Signer
from app.common.templates import TranslatedTexts
from app.lab.context import LabContext
from app.lab.routes.bodies import parse_body
from app.learning.handbook.load import handbook
from app.learning.lessons import Catalogue
from app.learning.practice.attempts import Attempt
from app.learning.practice.documents import Document, translate
from app.learning.practice.jobs import PartResponse
from app.learning.practice.saved_attempts import SavedAttempt
from app.learning.practice.service import Practice, check_key, check_type_name
from app.learning.practice.syllabus import syllabus_document
from app.learning.practice.texts import PathTexts, PracticeErrors
from raft_core.practice import MISCONCEPTIONS, TYPES, ProblemKey
from raft_core.practice.catalogue import EARLIER_VERSIONS, VERSION

REQUESTS_PER_MINUTE: Final = 3_000
"""The limit for one address. It lets 250 students behind it each fetch and answer a problem every ten seconds."""
MAX_BODY_BYTES: Final = 64_000
MAX_PARTS: Final = 32
_MAX_DIGITS: Final = 20


class AnswerBody(BaseModel):
    """The response to one part of a problem, and that part's digest."""

    model_config = ConfigDict(extra="forbid", strict=True)

    digest: str
    response: Any


class PracticeSubmission(BaseModel):
    """The answers to the parts of a problem so far, in order.

    If they are part of a student's work on a `scenario`, `previous` is the signature of their last attempt there.
    """

    model_config = ConfigDict(extra="forbid", strict=True)

    level: int
    seed: int
    answers: list[AnswerBody] = Field(max_length=MAX_PARTS)
    scenario: str = Field("", max_length=400)
    previous: str = Field("", max_length=64)


def practice_router(context: LabContext) -> APIRouter:
    """Create the routes that list, pose and judge problems."""
    router = APIRouter()
    requests = TokenBucket(REQUESTS_PER_MINUTE)
    # Previews have their own limit, so that a class that plays puzzles can always submit.
    previews = TokenBucket(REQUESTS_PER_MINUTE)
    jobs = JobLimit(context.settings.max_jobs)

    @contextmanager
    def admitted(request: Request) -> Iterator[Practice]:
        with jobs.admit(request) as address:
            yield context.practice.for_visitor(address)

    def respond(request: Request, document: Document) -> JSONResponse:
        return JSONResponse(translate(document, context.words(request)), headers={"Cache-Control": "no-store"})

    @router.get("/api/practice")
    async def syllabus(request: Request) -> JSONResponse:
        """Return the outcomes, and the problem types with their levels."""
        return respond(request, syllabus_document())

    @router.get("/api/practice/{type_name}")
    async def pose(request: Request, type_name: str) -> JSONResponse:
        """Return a problem without its answer. Without a seed, the server chooses one."""
        _check_rate(request, requests)
        query = request.query_params
        key = _parse_key(type_name, query)
        with admitted(request) as practice:
            if "seed" not in query:
                key = await practice.draw(key.type, key.level, query.get("misconception"), query.get("topic"))
            problem = await practice.pose(key, is_whole=True)
        return respond(request, problem | {"seed": key.seed, "version": key.version})

    @router.get("/api/practice/{type_name}/hints")
    async def hints(request: Request, type_name: str) -> JSONResponse:
        """Return the hints for the part of a problem that has the given `digest`."""
        _check_rate(request, requests)
        key, digest = _parse_key(type_name, request.query_params), request.query_params.get("digest", "")
        with admitted(request) as practice:
            return respond(request, await practice.hints(key, digest))

    @router.get("/api/practice/{type_name}/example")
    async def example(request: Request, type_name: str) -> JSONResponse:
        """Return a level's worked example, and the scenario that teaches its rules."""
        _check_rate(request, requests)
        key = _parse_key(type_name, request.query_params)
        with admitted(request) as practice:
            worked = await practice.work_example(key.type, key.level, request.query_params.get("topic", ""))
        catalogue = context.catalogue.spoken(context.words(request).tag)
        scenario = teaching_scenario(catalogue, type_name, worked["parts"][0]["verdict"])
        return respond(request, worked | {"scenario": _in_handbook(scenario, type_name, context.words(request).tag)})

    @router.post("/api/practice/{type_name}/answers")
    async def judge(request: Request, type_name: str) -> JSONResponse:
        """Judge the answers to a problem, and return the verdict on the last one, with any finished attempt."""
        check_origin(request, context.settings, PracticeErrors.foreign_origin)
        _check_rate(request, requests)
        check_type_name(type_name)
        body = await _parse_submission(request)
        with admitted(request) as practice:
            key = ProblemKey(type_name, body.level, body.seed)
            verdict = await _in_any_version(key, lambda each: _judge(practice, each, body, context.signer))
        scenario = teaching_scenario(context.catalogue.spoken(context.words(request).tag), type_name, verdict)
        return respond(request, verdict | {"scenario": _in_handbook(scenario, type_name, context.words(request).tag)})

    @router.post("/api/practice/{type_name}/preview")
    async def preview(request: Request, type_name: str) -> JSONResponse:
        """Describe an unfinished answer to the first part without judging it, such as a puzzle's run so far."""
        check_origin(request, context.settings, PracticeErrors.foreign_origin)
        _check_rate(request, previews)
        check_type_name(type_name)
        body = await _parse_submission(request)
        if len(body.answers) != 1:
            raise RequestError("malformed_answer", PracticeErrors.one_answer(), where="answers", status=422)
        answer = PartResponse(body.answers[0].digest, body.answers[0].response)
        key = ProblemKey(type_name, body.level, body.seed)
        with admitted(request) as practice:
            return respond(request, await _in_any_version(key, lambda each: practice.preview(each, answer)))

    @router.get("/api/proofs/hints")
    async def proof_hints(request: Request) -> JSONResponse:
        """Return the hints for the proof that has the given `digest`."""
        _check_rate(request, requests)
        with admitted(request) as practice:
            return respond(request, await practice.proof_hints(request.query_params.get("digest", "")))

    @router.post("/api/proofs/answers")
    async def judge_proof(request: Request) -> JSONResponse:
        """Judge a run in the proof that a verdict has offered."""
        answer = await read_run(request, requests)
        with admitted(request) as practice:
            return respond(request, await practice.judge_proof(answer))

    @router.post("/api/proofs/preview")
    async def preview_proof(request: Request) -> JSONResponse:
        """Describe an unfinished run in a proof."""
        answer = await read_run(request, previews)
        with admitted(request) as practice:
            return respond(request, await practice.preview_proof(answer))

    async def read_run(request: Request, bucket: TokenBucket) -> PartResponse:
        check_origin(request, context.settings, PracticeErrors.foreign_origin)
        _check_rate(request, bucket)
        example = '{"digest": "..", "response": {"answer": ["timeout S1"]}}'
        body = await parse_body(request, AnswerBody, example, MAX_BODY_BYTES)
        return PartResponse(body.digest, body.response)

    return router


def practice_pages_router(context: LabContext) -> APIRouter:
    """Create the routes for the practice pages."""
    router = APIRouter(default_response_class=HTMLResponse)

    def render(request: Request, template: str, key: ProblemKey | None = None) -> HTMLResponse:
        context.practice.for_visitor(address_of(request)).warm_up()
        words = context.words(request)
        syllabus, texts = translate(syllabus_document(), words), TranslatedTexts(PathTexts, words)
        return context.templates.page(template, words, syllabus=syllabus, key=key, path=texts)

    @router.get("/practice")
    async def overview(request: Request) -> HTMLResponse:
        """Render the outcomes with their problem types. The browser adds the student's mastery."""
        return render(request, "practice/overview.html")

    @router.get("/practice/self-test")
    async def self_test(request: Request) -> HTMLResponse:
        """Render the page of the self-test, which has one problem of each level of the core set."""
        return render(request, "practice/test.html")

    @router.get("/practice/{type_name}")
    async def problem_page(request: Request, type_name: str) -> HTMLResponse:
        """Render the page of a problem. Its JavaScript fetches the problem."""
        return render(request, "practice/problem.html", key=_parse_key(type_name, request.query_params))

    return router


def teaching_scenario(catalogue: Catalogue, type_name: str, verdict: Document) -> Document | None:
    """Return the scenario that teaches the missed rule, or else the verdict's misconception, or else the type."""
    # Verdicts that version 1 stored have no topic.
    if verdict.get("topic"):
        return find_scenario(catalogue, verdict["topic"])
    mistake = verdict["misconception"]
    teacher = MISCONCEPTIONS.get(mistake["name"]) if mistake else TYPES.get(type_name)
    return find_scenario(catalogue, teacher.scenario) if teacher is not None else None


def find_scenario(catalogue: Catalogue, scenario_id: str) -> Document | None:
    """Return a scenario's lesson, ID and title, or None if the server's course does not have it.

    Every link from a problem to a rule is resolved here.
    """
    for lesson in catalogue.working:
        for scenario in lesson.scenarios:
            if scenario.id == scenario_id:
                return {"lesson": lesson.id, "id": scenario.id, "title": scenario.title}
    return None


def _check_rate(request: Request, bucket: TokenBucket) -> None:
    if wait_s := bucket.take(address_of(request)):
        says = PracticeErrors.too_many(wait_s)
        raise too_many("practice_limit", says, PracticeErrors.rate(bucket.most), wait_s)


def _in_handbook(scenario: Document | None, type_name: str, tag: str) -> Document | None:
    """Point a link to a scenario at the handbook's page on its rule, if there is one."""
    if scenario is None:
        return None
    pages = [page for page in handbook(tag).pages.values() if scenario["id"] in page.scenarios]
    if not pages:
        return scenario
    # A scenario can teach several rules.
    page = max(pages, key=lambda page: (type_name in page.practice, page.scenarios[0] == scenario["id"]))
    return scenario | {"title": page.title, "path": f"/handbook/{page.id}"}


async def _judge(practice: Practice, key: ProblemKey, body: PracticeSubmission, signer: Signer) -> Document:
    """Return the verdict on the last answer. If that finishes a scenario's problem, add the signed attempt."""
    answers = tuple(PartResponse(each.digest, each.response) for each in body.answers)
    judged = await practice.judge(key, answers)
    attempt = Attempt.from_judged_parts(key, judged, int(time()))
    if not (body.scenario and attempt.finished):
        return judged[-1].verdict
    saved = SavedAttempt(body.scenario, key, answers, attempt.correct, attempt.at_s, body.previous)
    return judged[-1].verdict | {"attempt": asdict(saved.signed(signer.key) if signer.signs_traces else saved)}


async def _in_any_version[T](key: ProblemKey, job: Callable[[ProblemKey], Awaitable[T]]) -> T:
    """Run a job on the version of a problem that has the answers' digests. The page may predate an upgrade."""
    for version in EARLIER_VERSIONS:
        try:
            return await job(key)
        except RequestError as error:
            if error.code != "problem_changed":
                raise
        key = replace(key, version=version)
    return await job(key)


def _parse_key(type_name: str, query: Mapping[str, str]) -> ProblemKey:
    """Return the key in a URL, with level 1, seed 0 and the latest version as defaults. Raises RequestError."""

    def number(text: str) -> int:
        return int(text) if text.isascii() and text.isdigit() and len(text) <= _MAX_DIGITS else -1

    level, seed = number(query.get("level", "1")), number(query.get("seed", "0"))
    version = number(query.get("version", ""))
    key = ProblemKey(type_name, level, seed, version if version in EARLIER_VERSIONS else VERSION)
    check_key(key)
    return key


async def _parse_submission(request: Request) -> PracticeSubmission:
    legal = '{"level": 1, "seed": 7, "answers": [{"digest": "..", "response": {..}}]}'
    return await parse_body(request, PracticeSubmission, legal, MAX_BODY_BYTES)
