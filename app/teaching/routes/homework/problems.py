"""The routes for the graded problems of a homework."""

from __future__ import annotations

from urllib.parse import quote, urlencode

from fastapi import APIRouter, Request
from starlette.responses import HTMLResponse

from app.teaching.auth.codes import format_code
from app.teaching.context import Context
from app.teaching.homework.gradebook import assignment_of, problem_set
from app.teaching.routes.graded_problems import AssignedProblems, graded_problems_page, graded_problems_router
from app.teaching.routes.homework.requests import HomeworkAuth


def homework_problems_router(context: Context) -> APIRouter:
    """Create the API and the page on which a student solves a homework's problems."""
    router, auth = APIRouter(), HomeworkAuth(context)

    def authorize(request: Request) -> AssignedProblems:
        homework, student = auth.student(request, request.path_params["identity"])
        state, found = homework.state, auth.courses.student_of(homework, student.id)
        return AssignedProblems(
            problem_set(homework, assignment_of(homework), student),
            homework.now(),
            state.settings.title,
            state.due_for(student),
            f"/homework#{format_code(state.code)}",
            (found[0], found[2], found[1].id) if found is not None else None,
            {name: f"/lab?{urlencode({'homework': state.id, 'scenario': name})}" for name in state.scenarios},
        )

    @router.get("/homework/{identity}/problems", response_class=HTMLResponse)
    async def page(request: Request, identity: str) -> HTMLResponse:
        """Render the page of the problems. Its script adds the homework's code to the link back."""
        return graded_problems_page(context, request, f"/homework/{quote(identity, safe='')}/problems", "/homework")

    router.include_router(graded_problems_router(context, "/api/homework/{identity}/problems", authorize))
    return router
