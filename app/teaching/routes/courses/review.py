"""The routes with which staff look at one student's runs and attempts."""

from __future__ import annotations

from fastapi import APIRouter, Request
from starlette.responses import HTMLResponse, JSONResponse

from app.common.errors import RequestError
from app.common.wire.course.grades import Work
from app.learning.practice.documents import translate
from app.learning.practice.graded import GradedProblems
from app.learning.practice.texts import GradedErrors
from app.teaching.context import Context
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.course import Course
from app.teaching.courses.review import find_problems, find_runs, replay_page
from app.teaching.courses.rounds import summarize_rounds
from app.teaching.courses.texts import CourseErrors
from app.teaching.routes.courses.auth import CourseAuth, respond
from app.teaching.routes.personal_pages import personal_page


def review_router(context: Context) -> APIRouter:
    """Create the routes for a student's work on one assignment."""
    router = APIRouter(prefix="/api/courses/{identity}/assignments/{assignment}/students/{student}")
    auth, courses = CourseAuth(context), context.courses
    graded = GradedProblems(context.practice, context.signer)

    def authorize(request: Request, identity: str, assignment: str, student: str) -> tuple[Course, Assignment]:
        course, _ = auth.staff(request, identity)
        course.find_student(student)
        return course, course.find_assignment(assignment)

    @router.get("/work")
    async def list_work(request: Request, identity: str, assignment: str, student: str) -> JSONResponse:
        """List the student's rounds and runs, and the exercises in which they have answered a problem."""
        course, found = authorize(request, identity, assignment, student)
        problems = find_problems(courses, course, found, student)
        labels = {student: course.label(course.students[student])}
        work: Work = {
            "rounds": await summarize_rounds(courses, [found], labels, context.words(request).tag),
            "runs": [run.summary for run in await find_runs(courses, course, found, student, context.signer)],
            "exercises": [
                {"id": each["id"], "title": each["title"], "level": each["level"], "results": each["results"]}
                for each in (problems.progress() if problems is not None else ())
                if each["results"]
            ],
        }
        return respond(translate(work, context.words(request)))

    @router.get("/runs/{number}", response_class=HTMLResponse)
    async def replay(request: Request, identity: str, assignment: str, student: str, number: int) -> HTMLResponse:
        """Return one of the runs, numbered from 1, as a page that replays it."""
        course, found = authorize(request, identity, assignment, student)
        runs = await find_runs(courses, course, found, student, context.signer)
        text = await runs[number - 1].read() if 0 < number <= len(runs) else None
        page = await context.workers.submit(replay_page, text) if text is not None else None
        if page is None:
            raise RequestError("no_replay", CourseErrors.no_replay(), where="number", status=404)
        return personal_page(page, context.settings.root_path)

    @router.get("/problems/{exercise}/{number}")
    async def attempt(
        request: Request, identity: str, assignment: str, student: str, exercise: str, number: int
    ) -> JSONResponse:
        """Return a problem that the student has answered, with their answers and the verdicts."""
        problems = find_problems(courses, *authorize(request, identity, assignment, student), student)
        if problems is None:
            raise RequestError("unknown_exercise", GradedErrors.unknown_exercise(), where="exercise", status=404)
        return respond(translate(await graded.show(problems, problems.find(exercise), number), context.words(request)))

    return router
