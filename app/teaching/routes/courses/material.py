"""Routes with which staff write, check and publish a course's own lessons."""

from __future__ import annotations

import asyncio
import binascii
from base64 import b64decode, b64encode
from collections.abc import Callable
from functools import partial
from typing import Final
from weakref import WeakValueDictionary

from fastapi import APIRouter, Request
from starlette.responses import HTMLResponse, JSONResponse

from app.common.errors import RequestError
from app.common.security import POLICY_HEADER, policy_for
from app.common.wire import material as wire
from app.common.wire.course.base import CourseRequest
from app.common.wire.course.grades import ExportedFile
from app.lab.live.opening import SANDBOX, OpenRoomRequest, open_room
from app.learning.lessons import Catalogue
from app.learning.lessons.history import Document, read_revision
from app.learning.practice.documents import translate
from app.teaching.context import Context
from app.teaching.courses.course import Course
from app.teaching.courses.examples import add_example, open_lectures
from app.teaching.courses.material import PREVIEW, Material, check_version
from app.teaching.drafts import archive, examples, jobs
from app.teaching.drafts.preview import play_steps
from app.teaching.drafts.texts import DraftErrors, DraftLabels
from app.teaching.drafts.writing import one_line
from app.teaching.routes.courses.auth import CourseAuth, respond
from raft_core.sim.scenario import EDITION

MAX_BODY_BYTES: Final = 3 * wire.MAX_ARCHIVE_BYTES
"""The request size limit, which leaves room for base64 and for JSON's escapes."""
BLANK: Final = wire.Draft(
    title="",
    summary="",
    setup=f"{SANDBOX} edition={EDITION}",
    steps=[wire.DraftStep(title="", text="", buttons=[], goals=[], question=None)],
)


class _JobRunner:
    """Runs the editor's jobs in worker processes. A course runs one at a time, so that it cannot delay grading."""

    def __init__(self, context: Context) -> None:
        self._workers = context.workers
        self._locks: WeakValueDictionary[str, asyncio.Lock] = WeakValueDictionary()

    async def attempt[T](self, course: Course, job: Callable[[], T]) -> tuple[T | None, str]:
        """Return a job's result, or None and the reason."""
        async with self._locks.setdefault(course.id, asyncio.Lock()):
            return await self._workers.submit(jobs.run_job, job)

    async def run[T](self, course: Course, job: Callable[[], T]) -> T:
        """Return a job's result. Raises RequestError if it fails."""
        result, reason = await self.attempt(course, job)
        if result is None:
            raise _invalid(reason)
        return result


def _invalid(reason: str) -> RequestError:
    return RequestError("bad_material", reason, where="material", status=422)


def material_router(context: Context) -> APIRouter:
    """Create the routes for a course's material."""
    router = APIRouter(prefix="/api/courses/{identity}/material")
    auth, store, runner = CourseAuth(context), context.courses.material, _JobRunner(context)
    _add_authoring_routes(router, context, runner)

    @router.get("")
    async def list_material(request: Request, identity: str) -> JSONResponse:
        """List the course's material."""
        course, _ = auth.staff(request, identity)
        return respond([store.summary(each) for each in store.all(course.id)])

    @router.post("")
    async def add(request: Request, identity: str) -> JSONResponse:
        """Add an empty draft, or an uploaded lesson."""
        course, staff = auth.staff(request, identity)
        body = await auth.body(request, wire.NewMaterial, MAX_BODY_BYTES, archive.TOO_LARGE)
        try:
            data = b64decode(body.archive.encode(), validate=True) if body.archive is not None else None
        except binascii.Error:
            raise _invalid(DraftErrors.not_an_archive()) from None
        content = await runner.run(course, partial(jobs.upload, data)) if data is not None else BLANK
        return respond(store.summary(await store.add(course, content, context.courses.now(), by=staff.name)), 201)

    @router.get("/{material}")
    async def read(request: Request, identity: str, material: str) -> JSONResponse:
        """Return material with its contents."""
        found = store.find(auth.staff(request, identity)[0], material)
        return respond({"summary": store.summary(found), "version": found.version, "content": found.stored})

    @router.put("/{material}")
    async def save(request: Request, identity: str, material: str) -> JSONResponse:
        """Save a draft, whatever its problems."""
        course, staff = auth.staff(request, identity)
        body = await auth.body(request, wire.MaterialChange, MAX_BODY_BYTES, archive.TOO_LARGE)
        found = store.find(course, material)
        # A client that got no response sends the same version again.
        if found.version != body.version:
            check_version(found, body.base)
        if isinstance(body.content, wire.LessonFolder):
            try:
                archive.check_folder(body.content)
            except ValueError as error:
                raise _invalid(error.args[0]) from None
        saved = await store.save(course, found, body.version, body.content, context.courses.now(), by=staff.name)
        return respond(store.summary(saved))

    @router.delete("/{material}")
    async def delete(request: Request, identity: str, material: str) -> JSONResponse:
        """Delete material that no assignment uses."""
        auth.check_origin(request)
        await store.delete(auth.owner(request, identity)[0], material)
        return respond({})

    return router


def _add_authoring_routes(router: APIRouter, context: Context, runner: _JobRunner) -> None:
    """Add the routes that work on the saved draft in a worker process."""
    auth, store = CourseAuth(context), context.courses.material

    def find(request: Request, identity: str, material: str) -> tuple[Course, Material]:
        course, _ = auth.staff(request, identity)
        return course, store.find(course, material)

    @router.get("/{material}/review")
    async def review(request: Request, identity: str, material: str) -> JSONResponse:
        """Return the lesson's mistakes, and the goals and questions that would fit each step."""
        course, found = find(request, identity, material)
        result, reason = await runner.attempt(course, partial(jobs.review, found.content))
        failed = wire.Review(problems=[{"field": "", "says": reason}], warnings=[], conditions=[], steps=[], script="")
        return respond(translate(result or failed, context.words(request)))

    @router.post("/{material}/recording")
    async def record(request: Request, identity: str, material: str) -> JSONResponse:
        """Convert a run to steps, one for each note. The draft is not changed."""
        course, found = find(request, identity, material)
        body, draft = await auth.body(request, wire.RecordedRun, MAX_BODY_BYTES), found.content
        if not isinstance(draft, wire.Draft):
            raise _invalid(DraftErrors.not_a_draft())
        label = context.words(request)(DraftLabels.play())
        return respond(await runner.run(course, partial(examples.record, draft, body.script, label)))

    @router.post("/{material}/preview")
    async def preview(
        request: Request, identity: str, material: str, scenario: str | None = None, played: int = 0
    ) -> JSONResponse:
        """Open a room with the draft, and return its seat. The first `played` steps of a form have already run."""
        await auth.body(request, CourseRequest)
        course, found = find(request, identity, material)
        revision = await runner.run(course, partial(jobs.build, found.content, found.lesson_id + PREVIEW, False))
        async with course.lock:
            await store.delete_previews(store.find(course, material))
            context.rooms.check_space()
            lesson, words = read_revision(revision), context.words(request)
            wanted, catalogue = (
                OpenRoomRequest(lesson=lesson.id, scenario=(scenario or "")[:200] or None),
                Catalogue((lesson,)),
            )
            room = await open_room(wanted, catalogue, context.settings, context.metrics, context.workers, words)
            await context.rooms.keep(room)
        if played > 0 and room.guide is not None and isinstance(found.content, wire.Draft):
            await play_steps(room, room.guide, played)
        return respond({"room": room.id, "key": room.control}, 201)

    @router.post("/{material}/publish")
    async def publish(request: Request, identity: str, material: str) -> JSONResponse:
        """Publish material that has no problems. Existing assignments keep their revision."""
        body = await auth.body(request, wire.Publication)
        course, found = find(request, identity, material)
        check_version(found, body.version)
        revision = await runner.run(course, partial(jobs.build, found.content, found.lesson_id, True))
        return respond(store.summary(await store.publish(course, found, revision)))

    @router.get("/{material}/archive")
    async def download(request: Request, identity: str, material: str) -> JSONResponse:
        """Return the draft as the ZIP archive of a lesson."""
        course, found = find(request, identity, material)
        name, content = await runner.run(course, partial(jobs.download, found.content))
        return respond(ExportedFile(name=name, content=b64encode(content).decode(), notes=[]))


def examples_router(context: Context) -> APIRouter:
    """Create the routes that add a run to a lecture."""
    router = APIRouter(prefix="/api")
    auth, courses, runner = CourseAuth(context), context.courses, _JobRunner(context)
    adding: WeakValueDictionary[str, asyncio.Lock] = WeakValueDictionary()

    @router.get("/lectures")
    async def list_open_lectures(request: Request) -> JSONResponse:
        """List the planned and running lectures to which the client can add an example."""
        own = (each for each in courses.all if auth.courses.staff(request, each) is not None)
        return respond([lecture for course in own for lecture in open_lectures(courses, course)])

    @router.post("/courses/{identity}/assignments/{assignment}/examples")
    async def add(request: Request, identity: str, assignment: str) -> JSONResponse:
        """Add a run with its notes to a lecture, after its other planned scenarios."""
        course, staff = auth.staff(request, identity)
        body = await auth.body(request, wire.NewExample, MAX_BODY_BYTES, DraftErrors.run_too_long())
        async with adding.setdefault(course.id, asyncio.Lock()):
            label = context.words(request)(DraftLabels.play())
            draft = await runner.run(course, partial(examples.draft_of, body.script, label, one_line(body.title)))
            if not draft.title:
                raise _invalid(DraftErrors.no_title())

            async def build(lesson: str) -> Document:
                return await runner.run(course, partial(jobs.build, draft, lesson, False))

            options = {"replaces": body.replaces, "discards_edits": body.discards_edits}
            added = await add_example(courses, course, assignment, draft, build, by=staff.name, **options)
        return respond(added, 201)

    return router


def editor_pages_router(context: Context) -> APIRouter:
    """Create the routes for the editor's pages. They contain no data of a course."""
    router = APIRouter(prefix="/courses/{identity}", default_response_class=HTMLResponse)

    @router.get("/material/{material}")
    async def editor(request: Request, identity: str, material: str) -> HTMLResponse:
        """Render the editor."""
        return context.templates.page(
            "teaching/lesson_editor.html", context.words(request), course=identity, material=material
        )

    @router.get("/lab")
    async def lab(request: Request, identity: str) -> HTMLResponse:
        """Render the lab for the editor's frame."""
        words, layout = context.words(request), {"data-in-editor": "yes"}
        page = context.templates.page("lab/lab.html", words, authoring=False, embed_origins=(), layout=layout)
        # A browser checks every ancestor, and the editor may itself be framed by a learning platform.
        page.headers[POLICY_HEADER] = policy_for(("'self'", *context.lti.platforms.origins))
        return page

    return router


ROUTERS: Final = (material_router, examples_router, editor_pages_router)
