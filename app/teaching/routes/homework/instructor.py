"""The homework API for instructors: creating homework, viewing submissions and grading."""

from __future__ import annotations

from typing import Any, Final

from fastapi import APIRouter, Request, Response
from starlette.responses import JSONResponse

from app.teaching.autograders.package import grade_package
from app.teaching.context import Context
from app.teaching.courses.implicit import create_implicit_course
from app.teaching.courses.kinds.settings import find_lesson
from app.teaching.courses.ownership import ownership_of
from app.teaching.courses.progress import apply_gradebook
from app.teaching.grading.weights import HOMEWORK_WEIGHTS
from app.teaching.homework.documents import homework_document, results_document
from app.teaching.homework.gradebook import assignment_of, export_recordings, grades
from app.teaching.homework.session import HomeworkSession
from app.teaching.lti.status import add_deliveries
from app.teaching.roster.names import read_title
from app.teaching.roster.upload import read_upload
from app.teaching.roster_files.people import Person
from app.teaching.routes.homework.requests import CreateHomeworkRequest, HomeworkAuth, UpdateHomeworkRequest
from app.teaching.routes.qr_codes import qr_response
from app.teaching.routes.requests import MAX_TABLE_BYTES, NO_STORE, EmptyRequest, QrCodeRequest
from app.teaching.routes.single_assignment import roster_router


def collection_router(context: Context) -> APIRouter:
    """Create the routes for listing and creating homework."""
    router = APIRouter(prefix="/api/homework")
    auth, registry = HomeworkAuth(context), context.homework

    @router.get("")
    async def everything(request: Request) -> JSONResponse:
        """List all homework on this server."""
        auth.check_instructor(request)
        known = [
            {
                **homework_document(homework.state, homework.catalogue),
                "expires_at": registry.expires_at(homework),
                "students": len(homework.state.students),
                "handed_in": sum(each.handed_in is not None for each in homework.state.students.values()),
            }
            for homework in registry.all
            if not context.courses.is_preview(homework.state.course)
        ]
        return JSONResponse(known, headers=NO_STORE)

    @router.post("")
    async def set_homework(request: Request) -> JSONResponse:
        """Create homework outside a course. The pages set homework in courses instead."""
        body = await auth.body(request, CreateHomeworkRequest, MAX_TABLE_BYTES)
        auth.check_instructor(request)
        fields = body.model_dump(exclude={"students"})
        # Only the course stores "identifier", which falls back to names.
        fields["asks"] = "name" if body.asks == "identifier" else body.asks
        fields["weights"] = {**HOMEWORK_WEIGHTS, **body.weights.model_dump(exclude_none=True)}
        lesson = find_lesson(context.catalogue, body.lesson, body.scenarios)
        people = read_upload(body.students)
        homework = await registry.set(fields, lesson)
        await create_implicit_course(context.courses, homework, people, body.asks)
        return results_response(context, homework, 201)

    return router


def results_router(context: Context) -> APIRouter:
    """Create the routes for managing one assignment."""
    router = APIRouter(prefix="/api/homework/{identity}")
    auth, registry = HomeworkAuth(context), context.homework

    @router.get("/results")
    async def results(request: Request, identity: str) -> JSONResponse:
        """Return each student's progress and score. Scores that are out of date are null, and follow soon."""
        homework = auth.managed(request, identity)
        await context.courses.link_members(homework.state)
        return results_response(context, homework)

    @router.patch("")
    async def change(request: Request, identity: str) -> JSONResponse:
        """Change the title, due date or grading rules, or close or reopen the assignment."""
        body = await auth.body(request, UpdateHomeworkRequest)
        homework = auth.managed(request, identity)
        changes = body.model_dump(exclude_unset=True)
        if body.title is not None:
            changes["title"] = read_title(body.title)
        changes = {name: value for name, value in changes.items() if value is not None or name == "due"}
        await auth.courses.change(request, homework.state, _assignment_changes(homework, changes))
        return results_response(context, homework)

    @router.delete("")
    async def forget(request: Request, identity: str) -> JSONResponse:
        """Delete the assignment and all student work."""
        auth.check_origin(request)
        homework = auth.managed(request, identity)
        await auth.courses.delete(request, homework.state)
        return JSONResponse({})

    @router.get("/handed-in")
    async def handed_in(request: Request, identity: str) -> Response:
        """Download all submissions as signed traces, with the rubric."""
        homework = auth.managed(request, identity)
        return _zip(await export_recordings(homework, context.signer), f"homework-{homework.state.code}-with-names")

    @router.get("/autograder")
    async def autograder(request: Request, identity: str) -> Response:
        """Download a Gradescope autograder that contains the server's key and the roster."""
        # Course teachers are not enough here: the key can sign traces for every course.
        auth.check_instructor(request)
        homework = registry.find(identity)
        state = homework.state
        package = grade_package(assignment_of(homework), context.signer.key, _roster(context, homework))
        return _zip(package, f"homework-{state.code}-autograder")

    return router


def grades_router(context: Context) -> APIRouter:
    """Create the routes for grades and the roster."""
    return roster_router(
        context,
        "/api/homework",
        HomeworkAuth(context).managed,
        lambda homework, options: grades(homework, context.signer, context.workers, options),
        context.homework.expires_at,
    )


def students_router(context: Context) -> APIRouter:
    """Create the routes for managing one student."""
    router = APIRouter(prefix="/api/homework/{identity}/members/{member}")
    auth = HomeworkAuth(context)

    @router.post("/link")
    async def link(request: Request, identity: str, member: str) -> JSONResponse:
        """Return a token for a student who has lost their personal link."""
        await auth.body(request, EmptyRequest)
        homework = auth.managed(request, identity)
        token = await auth.token(request, homework, homework.find(member), is_own=False)
        return JSONResponse({"token": token}, headers=NO_STORE)

    @router.post("/forget")
    async def forget(request: Request, identity: str, member: str) -> JSONResponse:
        """Delete a student's name and work."""
        await auth.body(request, EmptyRequest)
        homework = auth.managed(request, identity)
        await auth.courses.delete_work(request, homework, member)
        return JSONResponse({})

    return router


def qr_code_router(context: Context) -> APIRouter:
    """Create the QR code route."""
    router = APIRouter()
    auth = HomeworkAuth(context)

    @router.post("/api/qr")
    async def draw(request: Request) -> JSONResponse:
        """Return a link's QR code as rows of 0 (light) and 1 (dark)."""
        body = await auth.body(request, QrCodeRequest)
        auth.check_instructor(request)
        return qr_response(body.link)

    return router


def _assignment_changes(homework: HomeworkSession, changes: dict[str, Any]) -> dict[str, Any]:
    """Translate changes to a homework into those of its assignment."""
    translated: dict[str, Any] = {name: changes[name] for name in ("title", "due", "late_per_day") if name in changes}
    if "unsigned" in changes:
        translated["options"] = {"unsigned": changes["unsigned"]}
    # `open` is about the closing date, which homework that opens later has not reached.
    is_open = homework.state.settings.open or homework.state.settings.is_scheduled
    if changes.get("open", is_open) != is_open:
        translated["closes"] = None if changes["open"] else homework.now()
    return translated


def results_response(context: Context, homework: HomeworkSession, status: int = 200) -> JSONResponse:
    """Return the students' progress and points."""
    document = results_document(homework, homework.catalogue, context.homework.expires_at(homework))
    apply_gradebook(document, context.courses, homework)
    if (linked := context.connections.find_link(homework.state.course, homework.state.id)) is not None:
        add_deliveries(document, context.courses, *linked)
    return JSONResponse(document, status, headers=NO_STORE)


def _roster(context: Context, homework: HomeworkSession) -> dict[str, Person]:
    """Index the course's roster by every identifier that a trace may use for a student."""
    state, owner = homework.state, ownership_of(homework.state)
    members, listed = context.courses.homework.members, owner.course.roster.listed
    entries = {member: each for each in listed for member in members(homework, owner.assignment, each.id)}
    roster = {state.students[member].identity: entry.person for member, entry in entries.items()}
    for entry in listed:
        person = entry.person
        # The label, because the bare name of namesakes could stand for either.
        for name in (entry.label, person.id, person.email, person.login):
            if name:
                roster.setdefault(name, person)
    return roster


def _zip(content: bytes, name: str) -> Response:
    headers = {"Content-Disposition": f'attachment; filename="{name}.zip"', **NO_STORE}
    return Response(content, media_type="application/zip", headers=headers)


ROUTERS: Final = (collection_router, results_router, grades_router, students_router, qr_code_router)
