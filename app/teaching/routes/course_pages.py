"""HTML pages for the list of courses, and for a course's staff and students.

The pages contain no data of a course. Their scripts load it from the API, which checks access.
"""

from __future__ import annotations

from typing import Any

from fastapi import APIRouter, Request
from starlette.responses import HTMLResponse

from app.checking.own_raft.stage import STAGES
from app.common.languages import Words
from app.learning.practice.documents import translate
from app.learning.practice.syllabus import syllabus_document
from app.teaching.context import Context
from app.teaching.courses.kinds.puzzle_files import list_ready
from app.teaching.courses.material import offered_lesson
from app.teaching.courses.plans import plan_document, read_plans
from app.teaching.grading.weights import HOMEWORK_WEIGHTS, LECTURE_WEIGHTS


def course_pages_router(context: Context) -> APIRouter:
    """Create the routes for the course pages."""
    router = APIRouter(prefix="/courses", default_response_class=HTMLResponse)

    @router.get("")
    async def list_page(request: Request) -> HTMLResponse:
        """Render the Teach page with the form that creates a course."""
        plans = [
            plan_document(plan, context.catalogue) for plan in read_plans(context.courses.services.library.folders)
        ]
        return context.templates.page("teaching/teach.html", context.words(request), plans=plans)

    @router.get("/{identity}")
    async def staff_page(request: Request, identity: str) -> HTMLResponse:
        """Render the staff's page. The URL fragment names one of its parts, or has an invitation."""
        words = context.words(request)
        choices = _assignment_choices(context, words)
        return context.templates.page("teaching/course.html", words, audience="staff", course=identity, choices=choices)

    @router.get("/{identity}/me")
    async def student_page(request: Request, identity: str) -> HTMLResponse:
        """Render the student's page. A personal link has its token in the URL fragment, which servers do not log."""
        words = context.words(request)
        return context.templates.page("teaching/course.html", words, audience="student", course=identity, choices={})

    return router


def _assignment_choices(context: Context, words: Words) -> dict[str, Any]:
    """Return what the form for an assignment offers, and the weights that it suggests."""
    lessons = context.catalogue.spoken(words.tag).working
    return {
        "lessons": [offered_lesson(lesson, context.catalogue) for lesson in lessons if lesson.scenarios],
        "types": translate(syllabus_document(), words)["types"],
        "puzzles": list_ready(words),
        "stages": [stage.name for stage in STAGES],
        "weights": {
            "lecture": {**LECTURE_WEIGHTS, "total": 10},
            "homework": {**HOMEWORK_WEIGHTS, "total": 100},
            "puzzle": {"total": 10},
            **{kind: {"total": 100} for kind in ("practice", "quiz", "project")},
        },
    }
