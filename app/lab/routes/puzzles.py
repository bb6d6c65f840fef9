"""The routes that make a puzzle of a run, and that list the ready ones."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Final

from fastapi import APIRouter, Request
from pydantic import BaseModel, ConfigDict, Field
from starlette.responses import JSONResponse

from app.common.errors import RequestError
from app.common.http.own_pages import check_origin
from app.common.http.rate_limits import JobLimit, address_of
from app.common.languages import Words
from app.common.texts import Errors
from app.common.wire.puzzles import MadePuzzle, OfferedGoal, PuzzleOffer, ReadyPuzzle
from app.lab.context import LabContext
from app.lab.live.puzzle_rules import PuzzleRefusals, refusing_puzzle
from app.lab.routes.bodies import parse_body
from raft_core.analysis.goals.catalogue import GOALS
from raft_core.notes import MAX_TEXT, MAX_TITLE, PuzzleTerms
from raft_core.practice.puzzles.goals import ConditionTexts, list_usable_names
from raft_core.practice.puzzles.making import Reached, make_puzzle, offer, suggest_start
from raft_core.practice.puzzles.ready import ready_puzzles
from raft_core.script import ScriptError
from raft_core.script.parse import parse_predicate
from raft_core.script.puzzles import MAX_POINTS, MOVES, SetPuzzle
from raft_core.script.words import MAX_BYTES

OFFER_EXAMPLE: Final = '{"script": "..", "start": 0}'
MAKE_EXAMPLE: Final = '{"script": "..", "start": 0, "task": "..", "goal": "two_leaders", "moves": ["timeout"]}'


class OfferRequest(BaseModel):
    """A run, and the position at which students start. Without one, the lab suggests it."""

    model_config = ConfigDict(extra="forbid", strict=True)

    script: str = Field(max_length=MAX_BYTES)
    start: int | None = Field(None, ge=0)


class MakePuzzleRequest(BaseModel):
    """A run with the solution, and the terms of its puzzle."""

    model_config = ConfigDict(extra="forbid", strict=True)

    script: str = Field(max_length=MAX_BYTES)
    start: int = Field(ge=0)
    title: str = Field("", max_length=MAX_TITLE)
    task: str = Field(max_length=MAX_TEXT)
    goal: str = Field(max_length=MAX_TEXT)
    moves: list[str] = Field(max_length=len(MOVES))
    explain: str = Field("", max_length=MAX_TEXT)
    points: int = Field(PuzzleTerms("", "", ()).points, ge=0, le=MAX_POINTS)
    explain_points: int = Field(0, ge=0, le=MAX_POINTS)


def puzzles_router(context: LabContext) -> APIRouter:
    """Create the routes."""
    router = APIRouter()
    jobs = JobLimit(context.settings.max_jobs)

    async def answer[Body](request: Request, body: Body, job: Callable[[Body, Words], object]) -> JSONResponse:
        async with jobs.queue(request):
            document = await context.workers.for_visitor(address_of(request)).submit(job, body, context.words(request))
        return JSONResponse(document, headers={"Cache-Control": "no-store"})

    @router.post("/api/puzzles/offer")
    async def offered(request: Request) -> JSONResponse:
        """Return the goals that a run reaches after a start, and the kinds of move that it uses."""
        check_origin(request, context.settings, Errors.origin_cannot_open)
        return await answer(request, await parse_body(request, OfferRequest, OFFER_EXAMPLE), describe_offer)

    @router.post("/api/puzzles")
    async def made(request: Request) -> JSONResponse:
        """Prove a puzzle, and return the author's file and the handout for students. Nothing is stored."""
        check_origin(request, context.settings, Errors.origin_cannot_open)
        return await answer(request, await parse_body(request, MakePuzzleRequest, MAKE_EXAMPLE), describe_puzzle)

    @router.get("/api/puzzles/ready")
    async def ready(request: Request) -> JSONResponse:
        """Return the ready puzzles with their authors' files."""
        words = context.words(request)
        puzzles = [
            ReadyPuzzle(title=words(GOALS[name].title), meaning=words(GOALS[name].meaning), text=text)
            for name, text in ready_puzzles(words).items()
        ]
        return JSONResponse(puzzles, headers={"Cache-Control": "no-cache", "Vary": "Accept-Language, Cookie"})

    return router


def describe_offer(body: OfferRequest, words: Words) -> PuzzleOffer:
    """Run a script to find what it offers. Raises RequestError. This is slow, so run it in a worker."""
    with refusing_puzzle():
        found = offer(body.script, suggest_start(body.script) if body.start is None else body.start)
    return PuzzleOffer(
        start=found.start,
        goals=_describe_goals(found.goals, words),
        conditions=_describe_goals(found.conditions, words),
        names={name: words(says) for name, says in list_usable_names().items()},
        moves=list(found.moves),
    )


def _describe_goals(goals: Mapping[str, Reached], words: Words) -> list[OfferedGoal]:
    return [
        OfferedGoal(
            name=name,
            title=words(reached.title),
            task=words(GOALS[name].task if name in GOALS else ConditionTexts.task(reached.title)),
            meaning=words(GOALS[name].meaning) if name in GOALS else "",
            position=reached.position,
            time_us=reached.time_us,
        )
        for name, reached in sorted(goals.items(), key=lambda each: -each[1].position)
    ]


def describe_puzzle(body: MakePuzzleRequest, _: Words) -> MadePuzzle:
    """Make a puzzle. Raises RequestError. This is slow, so run it in a worker."""
    if body.goal not in GOALS:
        _check_condition(body.goal)
    terms = PuzzleTerms(body.task, body.goal, tuple(body.moves), body.explain, body.points, body.explain_points)
    with refusing_puzzle():
        puzzle = make_puzzle(body.script, body.start, terms, body.title)
    line = SetPuzzle(replace(puzzle.terms, variations=())).directive
    return MadePuzzle(text=puzzle.text, handout=puzzle.handout, line=line, variations=len(puzzle.terms.variations))


def _check_condition(text: str) -> None:
    """Raise RequestError for an invalid condition, without the place in a script that the author has never seen."""
    try:
        parse_predicate(text)
    except ScriptError as error:
        raise RequestError("bad_puzzle", PuzzleRefusals.condition(error.says), where="goal", status=422) from None
