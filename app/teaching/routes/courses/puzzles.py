"""Routes with which students solve an assigned puzzle, and staff mark their explanations."""

from __future__ import annotations

import json
from typing import Final

from fastapi import APIRouter, Request
from starlette.responses import JSONResponse, Response

from app.common.archives import write_archive
from app.common.errors import RequestError
from app.common.wire.course import puzzle_homework as wire
from app.common.wire.course.base import CourseRequest
from app.lab.live.opening import OpenRoomRequest, open_room
from app.lab.live.room import Room
from app.learning.practice.documents import translate
from app.teaching.context import Context
from app.teaching.courses import marking
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.course import Course, Student
from app.teaching.courses.texts import CourseErrors
from app.teaching.routes.courses.auth import CourseAuth, respond
from app.teaching.routes.requests import NO_STORE

MAX_PUZZLE_BYTES: Final = 3 * wire.MAX_PUZZLE
MAX_MARK_BYTES: Final = 32_768


def solving_router(context: Context) -> APIRouter:
    """Create the routes for a student's work on a puzzle."""
    router = APIRouter(prefix="/api/courses/{identity}/me/assignments/{assignment}/puzzle")
    auth, courses, kind = CourseAuth(context), context.courses, context.courses.puzzle

    def authorize(request: Request, identity: str, assignment: str) -> tuple[Course, Assignment, Student]:
        course, student = auth.student(request, identity)
        return course, course.find_assignment(assignment, visible_at=courses.now()), student

    @router.get("")
    async def read(request: Request, identity: str, assignment: str) -> JSONResponse:
        """Return the puzzle's dates, what the student has handed in, and its mark."""
        course, found, student = authorize(request, identity, assignment)
        return respond(kind.own_document(course, found, student.id))

    @router.post("/room")
    async def enter(request: Request, identity: str, assignment: str) -> JSONResponse:
        """Open the student's room with their variation, or start over."""
        body = await auth.body(request, wire.EnterPuzzle)
        course, found, student = authorize(request, identity, assignment)

        async def new_room(script: str) -> Room:
            context.rooms.check_space()
            wanted, words = OpenRoomRequest(script=script), context.words(request)
            return await open_room(wanted, context.catalogue, context.settings, context.metrics, context.workers, words)

        seat = await kind.rooms(course, found).enter(student.id, new_room, anew=body.anew)
        courses.work_arrived(course, found, student.id)
        # A client that was signed out while it waited must not get the new key.
        auth.student(request, identity)
        return respond({"seat": seat.model_dump()})

    @router.post("/hand-in")
    async def hand_in(request: Request, identity: str, assignment: str) -> JSONResponse:
        """Hand in the student's best run with its notes."""
        await auth.body(request, CourseRequest)
        course, found, student = authorize(request, identity, assignment)
        await kind.rooms(course, found).hand_in(student.id)
        courses.work_arrived(course, found, student.id)
        return respond(kind.own_document(course, found, student.id))

    @router.get("/archive")
    async def download(request: Request, identity: str, assignment: str) -> Response:
        """Download the student's runs with their notes, and the staff's marks, as a ZIP archive."""
        course, found, student = authorize(request, identity, assignment)
        rooms = kind.rooms(course, found)
        files = {f"handed-in-{name}.trace.jsonl": text for name, text in rooms.traces(student.id).items()}
        if (current := await rooms.current_trace(student.id)) is not None:
            files["current.trace.jsonl"] = current
        if not files:
            raise RequestError("no_work", CourseErrors.no_puzzle_work(), where="assignment", status=404)
        work = kind.work(course, found, student.id)
        history = {
            "hand_ins": [each.data for each in work.hand_ins],
            "marks": [each.data for each in work.marks.values()],
        }
        files["marks.json"] = json.dumps(history, ensure_ascii=False, indent=2)
        headers = {"Content-Disposition": f'attachment; filename="puzzle-{found.id}.zip"', **NO_STORE}
        content = write_archive({name: text.encode() for name, text in files.items()})
        return Response(content, media_type="application/zip", headers=headers)

    return router


def marking_router(context: Context) -> APIRouter:
    """Create the routes with which staff read a puzzle's file, and mark explanations."""
    router = APIRouter(prefix="/api/courses/{identity}")
    auth, courses = CourseAuth(context), context.courses

    @router.post("/puzzles")
    async def read_file(request: Request, identity: str) -> JSONResponse:
        """Check an author's file, and return the options that assign it. Nothing is stored."""
        course, _ = auth.staff(request, identity)
        body = await auth.body(request, wire.PuzzleFile, MAX_PUZZLE_BYTES)
        return respond(await courses.puzzle.read(course, body.text))

    @router.get("/assignments/{assignment}/marking")
    async def list_hand_ins(request: Request, identity: str, assignment: str) -> JSONResponse:
        """List the students who have handed in a puzzle."""
        course, _ = auth.staff(request, identity)
        return respond(marking.list_hand_ins(courses, course, course.find_assignment(assignment)))

    @router.get("/assignments/{assignment}/students/{student}/mark")
    async def sheet(request: Request, identity: str, assignment: str, student: str) -> JSONResponse:
        """Return a student's run, notes and mark."""
        (course, _), words = auth.staff(request, identity), context.words(request)
        found = course.find_assignment(assignment), course.find_student(student)
        return respond(translate(await marking.marking_sheet(courses, course, *found, words.tag), words))

    @router.put("/assignments/{assignment}/students/{student}/mark")
    async def save(request: Request, identity: str, assignment: str, student: str) -> JSONResponse:
        """Set the points and the comment for a student's explanation."""
        body = await auth.body(request, wire.NewMark, MAX_MARK_BYTES)
        course, staff = auth.staff(request, identity)
        found = course.find_assignment(assignment), course.find_student(student)
        await marking.save_mark(courses, course, *found, body, by=staff.name)
        return respond({})

    return router


ROUTERS: Final = (solving_router, marking_router)
