"""The API and the page for graded problems, which every kind of assignment mounts under its own path."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Final

from fastapi import APIRouter, Request
from pydantic import Field
from starlette.responses import HTMLResponse, JSONResponse

from app.common.http.rate_limits import TokenBucket, too_many
from app.common.wire.problems import ProblemSetProgress
from app.lab.routes.practice import MAX_BODY_BYTES, MAX_PARTS, AnswerBody, teaching_scenario
from app.learning.practice.documents import Document, translate
from app.learning.practice.graded import GradedProblems, ProblemSet
from app.learning.practice.jobs import PartResponse
from app.learning.practice.texts import PracticeErrors
from app.teaching.context import Context
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.course import Course
from app.teaching.routes.requests import NO_STORE, Auth, Body

REQUESTS_PER_MINUTE: Final = 300
"""The limit for one student, and separately for their previews. It keeps one student from occupying the workers."""


class Preview(AnswerBody, Body):
    """An unfinished answer to the first part of a problem."""


class PartAnswersRequest(Body):
    """The answers to the parts of a problem so far, in order."""

    answers: list[AnswerBody] = Field(min_length=1, max_length=MAX_PARTS)


@dataclass(frozen=True)
class AssignedProblems:
    """A student's problem set, and the assignment around it, at the time `now_s`. Paths omit the base path."""

    problems: ProblemSet
    now_s: int
    title: str
    due: int | None
    home: str
    grade: tuple[Course, Assignment, str] | None
    """The course, the assignment and the ID of the student whose grade an answer changes, if any."""
    scenarios: Mapping[str, str] = field(default_factory=dict)

    def document(self, now: float) -> ProblemSetProgress:
        """Return the student's progress. `now` is the time of the response, by which the page sets its clock."""
        course, assignment, student = self.grade or (None, None, None)
        return {
            "title": self.title,
            "due": self.due,
            "open": self.problems.is_open,
            "days_late": assignment.lateness(student).days_late(self.now_s) if assignment is not None else 0,
            "kept": self.problems.kept(self.now_s),
            "quiz": self.problems.is_quiz,
            "home": self.home,
            "scenarios": dict(self.scenarios),
            "exercises": self.problems.progress(),
            **self.problems.score(self.problems.exercises),
            "closes": assignment.closes_for(student) if assignment is not None else None,
            "now_ms": int(now * 1000),
            "time_zone": course.time_zone if course is not None else "",
        }


def graded_problems_router(
    context: Context, prefix: str, authorize: Callable[[Request], AssignedProblems]
) -> APIRouter:
    """Create the routes under `prefix`. `authorize` returns the student's problems, or raises RequestError."""
    router = APIRouter(prefix=prefix)
    parser = Auth(context)
    graded = GradedProblems(context.practice, context.signer)
    requests, previews = TokenBucket(REQUESTS_PER_MINUTE), TokenBucket(REQUESTS_PER_MINUTE)

    def admit(request: Request, bucket: TokenBucket = requests) -> AssignedProblems:
        assigned = authorize(request)
        if wait_s := bucket.take(f"{assigned.problems.store.scope} {assigned.problems.student}"):
            says = PracticeErrors.too_many(wait_s)
            raise too_many("practice_limit", says, PracticeErrors.rate(REQUESTS_PER_MINUTE), wait_s)
        return assigned

    def respond(request: Request, document: Document) -> JSONResponse:
        return JSONResponse(translate(document, context.words(request)), headers=NO_STORE)

    def with_review(request: Request, assigned: AssignedProblems, type_name: str, verdict: Document) -> Document:
        """Add the link to the scenario that teaches the rule, unless it would lead out of the assignment."""
        scenario = teaching_scenario(context.catalogue.spoken(context.words(request).tag), type_name, verdict)
        path = scenario and assigned.scenarios.get(scenario["id"])
        return verdict | {"scenario": scenario | {"path": path} if scenario and path else None}

    @router.get("")
    async def get_progress(request: Request) -> JSONResponse:
        """Return the exercises with the student's progress."""
        return respond(request, dict(authorize(request).document(context.courses.now())))

    @router.get("/{exercise}/{number:int}")
    async def get_problem(request: Request, exercise: str, number: int) -> JSONResponse:
        """Return one of the student's problems, with the answers and verdicts so far."""
        assigned = admit(request)
        found = assigned.problems.find(exercise)
        document = await graded.show(assigned.problems, found, number)
        for result in document["results"]:
            result["verdict"] = with_review(request, assigned, found.type, result["verdict"])
        return respond(request, document)

    @router.post("/{exercise}/{number:int}/answers")
    async def answer(request: Request, exercise: str, number: int) -> JSONResponse:
        """Answer the next part of a problem. The verdict is null while a quiz is open."""
        body = await parser.body(request, PartAnswersRequest, MAX_BODY_BYTES)
        assigned = admit(request)
        found, answers = (
            assigned.problems.find(exercise),
            [PartResponse(each.digest, each.response) for each in body.answers],
        )
        verdict = await graded.answer(assigned.problems, found, number, answers, assigned.now_s)
        if assigned.grade is not None:
            context.courses.work_arrived(*assigned.grade)
        verdict = verdict and with_review(request, assigned, found.type, verdict)
        return respond(request, {"verdict": verdict, "progress": assigned.document(context.courses.now())})

    @router.post("/{exercise}/{number:int}/preview")
    async def preview(request: Request, exercise: str, number: int) -> JSONResponse:
        """Describe an unfinished answer without judging it, such as a puzzle's run so far."""
        body = await parser.body(request, Preview, MAX_BODY_BYTES)
        problems = admit(request, previews).problems
        answer = PartResponse(body.digest, body.response)
        return respond(request, await graded.preview(problems, problems.find(exercise), number, answer))

    return router


def graded_problems_page(context: Context, request: Request, api: str, home: str) -> HTMLResponse:
    """Render the page on which a student solves the problems under the path `/api` + `api`, which checks access."""
    context.practice.warm_up()
    return context.templates.page("teaching/graded_problems.html", context.words(request), api=api, home=home)
