"""The homework API for students."""

from __future__ import annotations

import asyncio
from typing import Final

from fastapi import APIRouter, Request, Response
from starlette.responses import JSONResponse

from app.common.errors import RequestError
from app.common.http.rate_limits import address_of
from app.common.texts import Errors, Legal, Parts
from app.common.wire.homework import Own
from app.lab.live.opening import OpenRoomRequest, open_room
from app.lab.live.room import Room
from app.lab.offline.saved_work import save_work
from app.teaching.auth.tokens import delete_cookie
from app.teaching.context import Context
from app.teaching.courses.ownership import ownership_of
from app.teaching.courses.progress import homework_points
from app.teaching.courses.texts import CourseErrors
from app.teaching.grading.naming import PSEUDONYM
from app.teaching.grading.pages import is_page, traces_in
from app.teaching.grading.signature import check_signature
from app.teaching.homework.documents import homework_document, student_document
from app.teaching.homework.gradebook import assignment_of, problem_set, recordings_zip, report
from app.teaching.homework.session import HomeworkSession
from app.teaching.homework.state import HomeworkStudent
from app.teaching.roster.entries import offered_names
from app.teaching.roster_files.people import plain
from app.teaching.routes.homework.requests import (
    MAX_FILE_BYTES,
    BeginRequest,
    HintsRequest,
    HomeworkAuth,
    OpenScenarioRequest,
    PersonalLinkRequest,
    RenameRequest,
    UploadRequest,
    cookie_of,
)
from app.teaching.routes.personal_pages import personal_page
from app.teaching.routes.requests import NO_STORE, CodeRequest, EmptyRequest
from raft_core.text import TextError, text_of
from raft_core.trace.read import TraceError, read_header, read_trace
from raft_core.trace.record import Header


def enrolment_router(context: Context) -> APIRouter:
    """Create the routes that need only the homework code or a personal link."""
    router = APIRouter(prefix="/api/homework")
    auth, registry = HomeworkAuth(context), context.homework

    def welcome(request: Request, homework: HomeworkSession, student: HomeworkStudent, status: int) -> JSONResponse:
        answer = JSONResponse(_own_document(context, homework, student), status, headers=NO_STORE)
        if homework.state.admits_by_name:
            auth.remember(request, answer, homework, student)
        return answer

    @router.post("/look")
    async def look(request: Request) -> JSONResponse:
        """Look up an assignment by its code, and report whether the client has already started it."""
        body = await auth.body(request, CodeRequest)
        homework = registry.look(body.code, address_of(request))
        student, state = auth.known(request, homework), homework.state
        if student is None:
            student = await auth.courses.begin_homework(request, homework, required=False)
        if student is None and state.admits_by_name and state.resource_link is not None:
            raise RequestError("opens_elsewhere", Errors.opens_in_course(), where="homework", status=403)
        accepts = state.identifiers or [state.asks]
        free = offered_names(state.roster.free) if accepts == ["name"] and state.admits_by_name else []
        you = student.identity if student is not None else None
        return JSONResponse(
            {**homework_document(state, homework.catalogue), "accepts": accepts, "names": free, "you": you},
            headers=NO_STORE,
        )

    @router.post("/begin")
    async def begin(request: Request) -> JSONResponse:
        """Start the assignment under the given identity."""
        body = await auth.body(request, BeginRequest)
        homework = registry.look(body.code, address_of(request))
        known = auth.known(request, homework)
        student = known or await auth.courses.begin_homework(
            request, homework, required=not homework.state.admits_by_name
        )
        if student is None:
            with registry.joins.joining(homework.state.id, address_of(request), context.settings.max_members):
                student = await registry.begin(homework, body.identity, body.sure)
            await context.courses.link_members(homework.state)
        return welcome(request, homework, student, 200 if known is not None else 201)

    @router.post("/{identity}/back")
    async def come_back(request: Request, identity: str) -> JSONResponse:
        """Continue in another browser, with the student's personal link."""
        body = await auth.body(request, PersonalLinkRequest)
        homework = registry.find(identity)
        student = registry.student(homework, body.token)
        if student is None and not homework.state.admits_by_name:
            return await sign_in_to_course(request, homework, body.token)
        if student is None:
            says = Errors.link_not_valid()
            raise RequestError("bad_ticket", says, where="token", status=403)
        answer = welcome(request, homework, student, 200)
        if not homework.state.admits_by_name:
            # The link of a student who joined by name opens only this homework.
            auth.remember(request, answer, homework, student)
        return answer

    async def sign_in_to_course(request: Request, homework: HomeworkSession, token: str) -> JSONResponse:
        course, assignment = auth.courses.assignment_of(homework.state)
        person = await auth.courses.sign_in(course, token)
        student = await context.courses.homework.admit(course, assignment, course.find_student(person.id).id)
        answer = welcome(request, homework, student, 200)
        auth.courses.remember(request, answer, course, person)
        return answer

    return router


def work_router(context: Context) -> APIRouter:
    """Create the routes for students who have started the assignment."""
    router = APIRouter(prefix="/api/homework/{identity}")
    auth = HomeworkAuth(context)

    @router.get("/score")
    async def score(request: Request, identity: str) -> JSONResponse:
        """Grade what the student has handed in, unless that is done, and return the assignment with the points."""
        homework, student = auth.student(request, identity)
        await context.courses.link_members(homework.state)
        if (found := auth.courses.student_of(homework, student.id)) is not None:
            course, entry, assignment = found
            await context.courses.gradebook(course).wait_for(assignment, entry.id)
            if context.courses.final(course, assignment, entry.id).status == "failed":
                raise RequestError("not_graded", CourseErrors.not_graded(), status=503)
        return JSONResponse(_own_document(context, homework, student), headers=NO_STORE)

    @router.get("")
    async def whole(request: Request, identity: str) -> JSONResponse:
        """Return the assignment and the student's progress."""
        homework, student = auth.student(request, identity)
        return JSONResponse(_own_document(context, homework, student), headers=NO_STORE)

    @router.get("/report")
    async def get_report(request: Request, identity: str) -> Response:
        """Return the student's report on what they have handed in."""
        homework, student = auth.student(request, identity)
        page = await report(homework, context.signer, context.workers, student)
        # The page declares its own policy for its inline scripts and styles.
        framers = " ".join(context.lti.platforms.origins) or "'none'"
        return personal_page(page, context.settings.root_path, f"frame-ancestors {framers}")

    @router.get("/link")
    async def link(request: Request, identity: str) -> JSONResponse:
        """Return the token for the student's personal link."""
        homework, student = auth.student(request, identity)
        token = await auth.token(request, homework, student, is_own=True)
        return JSONResponse({"token": token}, headers=NO_STORE)

    @router.post("/room")
    async def enter(request: Request, identity: str) -> JSONResponse:
        """Open the student's room for a scenario, or start the scenario over."""
        body = await auth.body(request, OpenScenarioRequest)
        homework, student = auth.student(request, identity)
        words = context.words(request)

        async def new_room() -> Room:
            _check_open(homework, student)
            context.rooms.check_space()
            wanted = OpenRoomRequest(lesson=homework.state.lesson, scenario=body.scenario)
            return await open_room(
                wanted, homework.catalogue, context.settings, context.metrics, context.workers, words
            )

        seat = await homework.seat_of(student, body.scenario, body.anew, new_room)
        # A client that was signed out while it waited must not get the new key.
        auth.student(request, identity)
        return JSONResponse({"seat": seat.model_dump()}, headers=NO_STORE)

    @router.post("/hints")
    async def note_hints(request: Request, identity: str) -> JSONResponse:
        """Record the hints that the student has opened in a round. They cost no points."""
        body = await auth.body(request, HintsRequest)
        homework, student = auth.student(request, identity)
        await homework.note_hints(student, body.scenario, body.step, body.opened)
        return JSONResponse({})

    @router.post("/hand-in")
    async def hand_in(request: Request, identity: str) -> JSONResponse:
        """Submit all of the student's work so far."""
        await auth.body(request, EmptyRequest)
        homework, student = auth.student(request, identity)
        _check_open(homework, student)
        await homework.hand_in(student)
        context.courses.member_worked(homework.state, student.id)
        return JSONResponse(_own_document(context, homework, student), headers=NO_STORE)

    @router.post("/files")
    async def hand_in_file(request: Request, identity: str) -> JSONResponse:
        """Submit a trace, an offline page or a file of saved work that was recorded elsewhere."""
        body = await auth.body(request, UploadRequest, MAX_FILE_BYTES)
        homework, student = auth.student(request, identity)
        _check_open(homework, student)
        content = body.text.encode()
        traces = [trace.decode() for trace in traces_in(content).values()] if is_page(content) else [body.text]
        if not traces and b"</html>" not in content.lower():
            raise _unreadable(Errors.page_cut_off())
        # A file from "Save my work" may also have scenarios that are not assigned.
        traces = [trace for trace in traces if _is_assigned(trace, homework)] or traces
        for trace in traces or [""]:
            _check_trace(trace, homework, student, context.signer.key)
            await asyncio.to_thread(_check_complete, trace)
        await homework.hand_in_files(student, traces)
        context.courses.member_worked(homework.state, student.id)
        return JSONResponse(_own_document(context, homework, student), headers=NO_STORE)

    return router


def downloads_router(context: Context) -> APIRouter:
    """Create the routes with which students save their work, to hand it in elsewhere."""
    router = APIRouter(prefix="/api/homework/{identity}")
    auth = HomeworkAuth(context)

    @router.get("/saved-work")
    async def saved_work(request: Request, identity: str) -> JSONResponse:
        """Return the file with all of the student's work, and the points of its goals and questions."""
        homework, student = auth.student(request, identity)
        texts, words = [each.text for each in await homework.recordings(student)], context.words(request)
        if not texts:
            raise RequestError("no_work", Errors.no_work_yet(), status=409)
        assignment = assignment_of(homework).with_extension(homework.state.extension(student.id))
        lesson = homework.catalogue.spoken(words.tag).working[0]
        exercises = problem_set(homework, assignment, student).export(lesson.id)
        arguments = assignment, lesson, texts, student.identity, context.signer, words, "", (), exercises
        return JSONResponse(await context.workers.submit(save_work, *arguments), headers=NO_STORE)

    @router.get("/traces")
    async def traces(request: Request, identity: str) -> Response:
        """Download the student's work as a ZIP archive of signed traces."""
        homework, student = auth.student(request, identity)
        recordings = [(each.name, each.text) for each in await homework.recordings(student)]
        headers = {"Content-Disposition": f'attachment; filename="homework-{homework.state.code}.zip"', **NO_STORE}
        return Response(recordings_zip(recordings), media_type="application/zip", headers=headers)

    return router


def identity_router(context: Context) -> APIRouter:
    """Create the routes with which a student changes or deletes their identity."""
    router = APIRouter(prefix="/api/homework/{identity}")
    auth, registry = HomeworkAuth(context), context.homework

    @router.put("/identity")
    async def rename(request: Request, identity: str) -> JSONResponse:
        """Continue under another identity, after a wrong one was chosen."""
        body = await auth.body(request, RenameRequest)
        homework, student = auth.student(request, identity)
        registry.joins.release(identity, address_of(request))
        with registry.joins.joining(identity, address_of(request), context.settings.max_members):
            await registry.rename(homework, student, body.identity, body.sure)
        await context.courses.link_members(homework.state, rematch=[student.id])
        return JSONResponse(_own_document(context, homework, student), headers=NO_STORE)

    @router.post("/forget")
    async def forget(request: Request, identity: str) -> JSONResponse:
        """Delete the student's identity, or ask the instructor to if they have begun to work."""
        await auth.body(request, EmptyRequest)
        homework, student = auth.student(request, identity)
        registry.joins.release(identity, address_of(request))
        if await auth.courses.delete_own_work(homework, student.id):
            return JSONResponse({"requested": True}, 202)
        answer = JSONResponse({})
        delete_cookie(request, answer, cookie_of(identity), in_frames=context.lti.is_used)
        return answer

    return router


def _own_document(context: Context, homework: HomeworkSession, member: HomeworkStudent) -> Own:
    owner, points = ownership_of(homework.state), None
    if (student := owner.student(member.id)) is not None:
        gradebook = context.courses.gradebook(owner.course)
        gradebook.request_grades([student.id])
        points = homework_points(gradebook, owner.assignment, student.id)
    return student_document(homework, member, homework.catalogue, points)


def _check_open(homework: HomeworkSession, student: HomeworkStudent) -> None:
    if not homework.state.is_open_for(student, homework.now()):
        raise RequestError("homework_closed", Errors.homework_closed(), where="homework", status=403)


def _header_of(text: str) -> Header | None:
    return read_header(text.partition("\n")[0].removeprefix("\ufeff"))


def _is_assigned(text: str, homework: HomeworkSession) -> bool:
    """Return whether a trace belongs to one of the homework's scenarios."""
    header, state = _header_of(text), homework.state
    return header is not None and header.lesson in (f"{state.lesson}/{each}" for each in state.scenarios)


def _check_trace(text: str, homework: HomeworkSession, student: HomeworkStudent, key: bytes) -> None:
    """Raise RequestError unless the text is a trace of this assignment that no other student recorded."""
    header = _header_of(text)
    if header is None:
        says = Errors.not_a_recording()
        legal = Legal.recording()
        raise RequestError("bad_file", says, where="text", legal=legal, status=422)
    if not _is_assigned(text, homework):
        says = Errors.recording_of_another(header.lesson or Parts.the_sandbox())
        raise RequestError("bad_file", says, where="text", legal=list(homework.state.scenarios), status=422)
    names_another = header.participant and plain(header.participant) != plain(student.identity)
    is_signed = check_signature(text.encode(), key) == "valid"
    if is_signed and names_another and not PSEUDONYM.fullmatch(header.participant):
        says = Errors.recording_by_another(header.participant)
        raise RequestError("not_yours", says, where="text", status=409)


def _check_complete(text: str) -> None:
    """Raise RequestError unless the grader can read a trace to its end."""
    try:
        read_trace(text_of(text.encode()))
    except (TextError, TraceError) as error:
        raise _unreadable(Errors.recording_unreadable(error.message)) from None


def _unreadable(says: str) -> RequestError:
    return RequestError("unreadable_file", says, where="text", legal=Legal.recording(), status=422)


ROUTERS: Final = (enrolment_router, work_router, downloads_router, identity_router)
