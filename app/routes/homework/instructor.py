"""The homework API for instructors: creating homework, viewing submissions and grading."""

from __future__ import annotations

from dataclasses import asdict
from typing import Any, Final

import segno
from fastapi import APIRouter, Request, Response
from starlette.responses import JSONResponse

from app.classroom.class_list import list_document, read_class_list
from app.classroom.names import read_title
from app.context import Context
from app.errors import RequestError
from app.grading.formats.dashboard import GradeRequest
from app.grading.package import grade_package
from app.grading.people import Person
from app.homework.documents import results_document, task_document
from app.homework.gradebook import assignments_of, grades, recordings_zip
from app.homework.study import Study
from app.homework.task import Task
from app.routes.classes.grades import Grading, Identifying, Listing, answer
from app.routes.classes.requests import MAX_TABLE_BYTES, NO_STORE, Linked, Nothing
from app.routes.homework.requests import Changing, HomeworkAuth, Setting
from app.texts import Errors


def setting_router(context: Context) -> APIRouter:
    """Create the routes for listing and creating homework."""
    router = APIRouter(prefix="/api/homework")
    asking, studies = HomeworkAuth(context), context.studies

    @router.get("")
    async def everything(request: Request) -> JSONResponse:
        """List all homework on this server."""
        asking.check_instructor(request)
        known = [
            {
                **task_document(study.task, study.catalogue),
                "expires_at": studies.expires_at(study),
                "students": len(study.task.students),
                "handed_in": sum(each.handed_in is not None for each in study.task.students.values()),
            }
            for study in studies.all
        ]
        return JSONResponse(known, headers=NO_STORE)

    @router.post("")
    async def set_homework(request: Request) -> JSONResponse:
        """Create a homework assignment."""
        body = await asking.body(request, Setting, MAX_TABLE_BYTES)
        asking.check_instructor(request)
        fields = body.model_dump(exclude={"students"})
        fields["scenarios"] = _scenarios(context, body)
        study = await studies.set(fields, read_class_list(body.students))
        return _results(context, study, 201)

    return router


def results_router(context: Context) -> APIRouter:
    """Create the routes for managing one assignment."""
    router = APIRouter(prefix="/api/homework/{identity}")
    asking, studies = HomeworkAuth(context), context.studies

    @router.get("/results")
    async def results(request: Request, identity: str) -> JSONResponse:
        """Return each student's progress and submission status."""
        return _results(context, asking.overseen(request, identity))

    @router.patch("")
    async def change(request: Request, identity: str) -> JSONResponse:
        """Change the title, due date or grading rules, or close or reopen the assignment."""
        body = await asking.body(request, Changing)
        study = asking.overseen(request, identity)
        changes = body.model_dump(exclude_unset=True)
        if body.title is not None:
            changes["title"] = read_title(body.title)
        changes = {name: value for name, value in changes.items() if value is not None or name == "due"}
        await study.change(changes)
        return _results(context, study)

    @router.post("/scores")
    async def resend_scores(request: Request, identity: str) -> JSONResponse:
        """Resend the scores that have not reached the LMS gradebook."""
        await asking.body(request, Nothing)
        study = asking.overseen(request, identity)
        await context.courses.resend(study)
        return _results(context, study)

    @router.delete("")
    async def forget(request: Request, identity: str) -> JSONResponse:
        """Delete the assignment and all student work."""
        asking.check_origin(request)
        await studies.forget(asking.overseen(request, identity))
        return JSONResponse({})

    @router.post("/grades")
    async def make(request: Request, identity: str) -> JSONResponse:
        """Grade the submissions, and return the totals or a file."""
        body = await asking.body(request, Grading, MAX_TABLE_BYTES)
        study = asking.overseen(request, identity)
        making = grades(study, context.signer, context.workers, body.options(context.words(request)))
        return await answer(making, body, study.task.code, _list_document(study.task), studies.expires_at(study))

    @router.put("/list")
    async def keep_list(request: Request, identity: str) -> JSONResponse:
        """Replace the class list."""
        body = await asking.body(request, Listing, MAX_TABLE_BYTES)
        study = asking.overseen(request, identity)
        people = read_class_list(body.text)
        await study.log.write("listed", people=[asdict(person) for person in people])
        return JSONResponse(_list_document(study.task), headers=NO_STORE)

    @router.get("/handed-in")
    async def handed_in(request: Request, identity: str) -> Response:
        """Download all submissions as signed traces."""
        study = asking.overseen(request, identity)
        folders = {
            student.identity.replace("/", "_"): [(each.name, each.text) for each in study.inbox.read(student.id)]
            for student in study.task.students.values()
        }
        return _zip(recordings_zip(folders), f"homework-{study.task.code}-with-names")

    @router.get("/autograder")
    async def autograder(request: Request, identity: str) -> Response:
        """Download a Gradescope autograder that contains the server's key and the class list."""
        # Course teachers are not enough here: the key can sign traces for every course.
        asking.check_instructor(request)
        study = studies.find(identity)
        task = study.task
        assigned = assignments_of(study, GradeRequest(points=task.points))
        package = grade_package(assigned[task.lesson], context.signer.key, _roster(task))
        return _zip(package, f"homework-{task.code}-autograder")

    return router


def students_router(context: Context) -> APIRouter:
    """Create the routes for managing one student."""
    router = APIRouter(prefix="/api/homework/{identity}/members/{member}")
    asking, studies = HomeworkAuth(context), context.studies

    @router.put("/entry")
    async def identify(request: Request, identity: str, member: str) -> JSONResponse:
        """Link a student to a class list entry."""
        body = await asking.body(request, Identifying)
        study = asking.overseen(request, identity)
        await study.log.write("identified", member=study.find(member).id, entry=body.entry)
        return JSONResponse(_list_document(study.task), headers=NO_STORE)

    @router.post("/link")
    async def link(request: Request, identity: str, member: str) -> JSONResponse:
        """Return a token for a student who has lost their personal link."""
        await asking.body(request, Nothing)
        study = asking.overseen(request, identity)
        token, _ = studies.token(study, study.find(member))
        return JSONResponse({"token": token}, headers=NO_STORE)

    @router.post("/forget")
    async def forget(request: Request, identity: str, member: str) -> JSONResponse:
        """Delete a student's name and work."""
        await asking.body(request, Nothing)
        study = asking.overseen(request, identity)
        await study.forget_student(study.find(member))
        return JSONResponse({})

    return router


def drawing_router(context: Context) -> APIRouter:
    """Create the QR code route."""
    router = APIRouter()
    asking = HomeworkAuth(context)

    @router.post("/api/qr")
    async def draw(request: Request) -> JSONResponse:
        """Return a link's QR code as rows of 0 (light) and 1 (dark)."""
        body = await asking.body(request, Linked)
        asking.check_instructor(request)
        rows = segno.make_qr(body.link, error="m").matrix
        return JSONResponse({"rows": ["".join(map(str, row)) for row in rows]})

    return router


def _results(context: Context, study: Study, status: int = 200) -> JSONResponse:
    document = results_document(study, study.catalogue, context.studies.expires_at(study))
    return JSONResponse(document, status, headers=NO_STORE)


def _scenarios(context: Context, body: Setting) -> list[str]:
    """Return the requested scenarios in lesson order, or all of them if none is given. Raises RequestError."""
    catalogue = context.catalogue
    try:
        lesson = catalogue.lesson(body.lesson)
    except KeyError:
        legal = [lesson.id for lesson in catalogue.working]
        raise RequestError("unknown_lesson", Errors.no_such_lesson(), legal=legal, status=404) from None
    there = [scenario.id for scenario in lesson.scenarios]
    for wanted in body.scenarios:
        if wanted not in there:
            raise RequestError("unknown_scenario", Errors.no_such_scenario(), legal=there, status=404)
    return [name for name in there if name in body.scenarios or not body.scenarios]


def _roster(task: Task) -> dict[str, Person]:
    """Index the class list by every identifier that a trace may use for a student."""
    roster: dict[str, Person] = {}
    for person in task.class_list:
        for name in (task.identity_of(person), person.name, person.id, person.email, person.login):
            if name:
                roster.setdefault(name, person)
    return roster


def _list_document(task: Task) -> dict[str, Any]:
    return list_document(task.named, task.class_list)


def _zip(content: bytes, name: str) -> Response:
    headers = {"Content-Disposition": f'attachment; filename="{name}.zip"', **NO_STORE}
    return Response(content, media_type="application/zip", headers=headers)


ROUTERS: Final = (setting_router, results_router, students_router, drawing_router)
