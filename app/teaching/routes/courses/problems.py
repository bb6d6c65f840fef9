"""The routes for practice sets and quizzes, and for the summary of what a course has not understood."""

from __future__ import annotations

import asyncio
from collections import defaultdict
from collections.abc import Mapping
from typing import Final
from urllib.parse import quote
from weakref import WeakKeyDictionary

from fastapi import APIRouter, Request
from starlette.responses import HTMLResponse, JSONResponse

from app.common.errors import RequestError
from app.common.wire.course.assignments import KindName
from app.common.wire.course.base import CourseRequest
from app.common.wire.understanding import MisconceptionSummary, Understanding
from app.learning.practice.documents import translate
from app.learning.practice.examples import Example
from app.learning.practice.texts import GradedErrors
from app.teaching.context import Context
from app.teaching.courses.course import Course
from app.teaching.courses.kind import AttemptResult
from app.teaching.courses.kinds.problem_sets import ProblemSetKind
from app.teaching.courses.rounds import summarize_rounds
from app.teaching.courses.understanding import (
    Attempts,
    CommonMisconception,
    common_misconceptions,
    name_students,
    summarize_outcomes,
)
from app.teaching.lectures import problems as lecture_problems
from app.teaching.lectures.session import LectureSession
from app.teaching.roster_files.people import plain
from app.teaching.routes.courses.auth import CourseAuth, respond
from app.teaching.routes.graded_problems import AssignedProblems, graded_problems_page, graded_problems_router
from raft_core.practice import MISCONCEPTIONS

SHOWN_MISCONCEPTIONS: Final = 8


class ProjectExample(CourseRequest):
    """A request to pose a misconception's example. Unless it is `graded`, it has no points."""

    graded: bool = True


def problem_sets_router(context: Context) -> APIRouter:
    """Create the API and the page on which a student solves a practice set or a quiz."""
    router, auth, courses = APIRouter(), CourseAuth(context), context.courses
    path = "/courses/{identity}/me/assignments/{assignment}/problems"

    def authorize(request: Request) -> AssignedProblems:
        course, student = auth.student(request, request.path_params["identity"])
        now = courses.now()
        assignment = course.find_assignment(request.path_params["assignment"], visible_at=now)
        kind = courses.kinds[assignment.kind]
        if not isinstance(kind, ProblemSetKind):
            raise RequestError("unknown_exercise", GradedErrors.unknown_exercise(), where="assignment", status=404)
        problems, due = kind.problem_set(course, assignment, student.id, now), assignment.due_for(student.id)
        grade = course, assignment, student.id
        return AssignedProblems(problems, int(now), assignment.title, due, f"/courses/{course.id}/me", grade)

    @router.get(path, response_class=HTMLResponse)
    async def page(request: Request, identity: str, assignment: str) -> HTMLResponse:
        """Render the page of the problems."""
        api = path.format(identity=quote(identity, safe=""), assignment=quote(assignment, safe=""))
        return graded_problems_page(context, request, api, f"/courses/{quote(identity, safe='')}/me")

    router.include_router(graded_problems_router(context, f"/api{path}", authorize))
    return router


def understanding_router(context: Context) -> APIRouter:
    """Create the staff's routes for the summary of all graded problems."""
    router, auth = APIRouter(prefix="/api/courses/{identity}/understanding"), CourseAuth(context)
    # The projector must get the problem that staff have seen. It is new, so that no student knows its answer.
    examples: WeakKeyDictionary[Course, dict[str, Example | None]] = WeakKeyDictionary()

    async def example_of(course: Course, found: CommonMisconception) -> Example | None:
        known = examples.setdefault(course, {})
        if found.name not in known:
            levels = [level for level, _ in found.levels.most_common()]
            level = min(levels, key=lambda each: each[0] in lecture_problems.UNAVAILABLE)
            known.setdefault(found.name, await context.practice.find_example(*level, found.name))
        return known[found.name]

    @router.get("")
    async def get_understanding(request: Request, identity: str) -> JSONResponse:
        """Return the mastery of each outcome, and the most common misconceptions with an example."""
        course, _ = auth.staff(request, identity)
        attempts = _stored_attempts(context, course)
        common = common_misconceptions(attempts)[:SHOWN_MISCONCEPTIONS]
        found = await asyncio.gather(*(example_of(course, each) for each in common))
        labels = {student.id: course.label(student) for student in course.enrolled}
        by_name, language = dict(sorted(labels.items(), key=lambda each: plain(each[1]))), context.words(request).tag
        document: Understanding = {
            "students": len(attempts),
            "outcomes": summarize_outcomes(attempts, _stored_attempts(context, course, "lecture"), labels),
            "misconceptions": [_misconception_document(*each, labels) for each in zip(common, found, strict=True)],
            "rounds": await summarize_rounds(context.courses, course.assignments.values(), by_name, language),
        }
        return respond(translate(document, context.words(request)))

    @router.post("/{name}/project")
    async def project(request: Request, identity: str, name: str) -> JSONResponse:
        """Pose a misconception's example in the running lecture, and return the path of its dashboard."""
        body = await auth.body(request, ProjectExample)
        course, _ = auth.staff(request, identity)
        found = next(
            (each for each in common_misconceptions(_stored_attempts(context, course)) if each.name == name), None
        )
        example = await example_of(course, found) if found is not None else None
        if example is None or not _can_project(example):
            raise RequestError("no_example", GradedErrors.no_example(), where="name", status=404)
        session = _running_lecture(context, course)
        await lecture_problems.pose_key(session, context.practice, example.key, graded=body.graded)
        examples[course].pop(name, None)
        return respond({"path": f"/class#{session.state.id}"})

    return router


def _stored_attempts(context: Context, course: Course, kind: KindName | None = None) -> Attempts:
    """Return the enrolled students' attempts in all assignments, or in those of one kind."""
    grades, enrolled = context.courses.grades(course), {student.id for student in course.enrolled}
    attempts: defaultdict[str, list[AttemptResult]] = defaultdict(list)
    for assignment in (each.id for each in course.assignments.values() if kind in (None, each.kind)):
        for student, grade in grades.for_assignment(assignment).items():
            if student in enrolled and grade.marks.attempts:
                attempts[student] += grade.marks.attempts
    return attempts


def _running_lecture(context: Context, course: Course) -> LectureSession:
    """Return the course's lecture that was active last, among those that have not ended. Raises RequestError."""
    lectures = (context.courses.lecture.session(each) for each in course.assignments.values() if each.kind == "lecture")
    running = [session for session in lectures if session is not None and not session.state.ended]
    if not running:
        raise RequestError("no_lecture", GradedErrors.no_lecture(), status=409)
    return max(running, key=lambda session: session.seen_at)


def _can_project(example: Example) -> bool:
    return example.is_first_part and example.key.type not in lecture_problems.UNAVAILABLE


def _misconception_document(
    found: CommonMisconception, example: Example | None, labels: Mapping[str, str]
) -> MisconceptionSummary:
    misconception, judged = MISCONCEPTIONS[found.name], example.judged if example is not None else None
    return {
        "name": found.name,
        "title": misconception.title,
        "feedback": misconception.feedback,
        "students": len(found.students),
        "shown_by": name_students(found.students, labels),
        "attempts": found.levels.total(),
        "example": {"part": judged.part, "response": judged.response, "verdict": judged.verdict} if judged else None,
        "can_project": example is not None and _can_project(example),
    }


ROUTERS: Final = (problem_sets_router, understanding_router)
