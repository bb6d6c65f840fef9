"""The HTTP API: rooms, rules, lessons, downloads, health and metrics."""

from __future__ import annotations

import asyncio
import contextlib
from collections.abc import AsyncIterator, Awaitable, Callable
from typing import Annotated
from urllib.parse import quote

from fastapi import APIRouter, Depends, Query, Request, Response
from starlette.responses import JSONResponse, PlainTextResponse

from app.common.errors import RequestError
from app.common.http.own_pages import check_origin
from app.common.http.rate_limits import JobLimit, TokenBucket, address_of, too_many
from app.common.texts import Errors, Legal
from app.common.workers import Workers
from app.lab.context import LabContext
from app.lab.live.exporting import exported, kind_of
from app.lab.live.notes import file_stem
from app.lab.live.opening import OpenRoomRequest, open_room
from app.lab.live.own_work import entries_to_hand_in
from app.lab.live.puzzle_rules import PUZZLE, PuzzleRefusals
from app.lab.live.puzzles import best_branch, is_solved
from app.lab.live.recording import script_in_slices, sign
from app.lab.live.room import Room
from app.lab.live.shown_run import ShownRun, find_shown_run
from app.lab.live.turns import wait_for_turn
from app.lab.offline.rooms import RoomPages
from app.lab.offline.saved_work import BROWSER_ID, SavedPuzzleWork, save_puzzle_work
from app.lab.routes.bodies import parse_body
from app.learning.explain.rulebook import rulebook
from app.learning.explain.sheet import demonstration_document, sheet_document
from app.learning.lessons.document import catalogue_document
from raft_core import ENGINE_VERSION
from raft_core.explore.demonstration import list_scripts
from raft_core.export.forms import FORMS
from raft_core.programs.transcript import log_of
from raft_core.sim.timeline import Branch
from raft_core.trace.record import Extras

BrowserId = Annotated[str, Query(pattern=BROWSER_ID)]
ROOM_BODIES = Legal.room_bodies(
    empty="{}", lesson='{"lesson": "..", "scenario": ".."}', script='{"script": ".."}', trace='{"trace": ".."}'
)


def api_router(context: LabContext) -> APIRouter:
    """Create the routes for rooms, health checks and metrics."""
    router = APIRouter(dependencies=[Depends(_room_loader(context))])
    openings = TokenBucket(context.settings.max_openings)
    replays = JobLimit(context.settings.max_jobs)

    @router.post("/api/rooms")
    async def open_a_room(request: Request) -> JSONResponse:
        """Create a room and return its keys."""
        check_origin(request, context.settings, Errors.origin_cannot_open)
        _check_rate(openings, request)
        body = await parse_body(request, OpenRoomRequest, ROOM_BODIES)
        words = context.words(request)
        # Authors want to see their latest change, so their traces do not open with a stored revision.
        history = None if context.settings.authoring else context.library.history
        # A whole class may open a lesson at once, which runs no steps.
        async with replays.queue(request) if body.script or body.trace else contextlib.nullcontext():
            await wait_for_turn()
            context.rooms.check_space()
            workers = context.workers.for_visitor(address_of(request))
            services = context.catalogue, context.settings, context.metrics, workers
            room = await open_room(body, *services, words, context.guest, history, context.signer)
            await context.rooms.keep(room)
        return JSONResponse({"room": room.id, "control": room.control, "watch": room.watch}, 201)

    @router.get("/api/rooms/{room_id}")
    async def room(room_id: str, key: str = "") -> JSONResponse:
        """Return a room's title and lesson, and the role that the key grants."""
        found, role = context.rooms.admit(room_id, key)
        lesson = found.guide.id if found.guide is not None else None
        document = {"room": found.id, "role": role, "title": found.title, "lesson": lesson}
        return JSONResponse(document, headers={"Cache-Control": "no-store"})

    @router.delete("/api/rooms/{room_id}")
    async def forget(request: Request, room_id: str, key: str = "") -> Response:
        """Close a room and delete its saved data. Requires the control key."""
        check_origin(request, context.settings, Errors.origin_cannot_open)
        found, role = context.rooms.admit(room_id, key)
        if role != "control":
            says = Errors.watching_cannot_delete()
            raise RequestError("watching", says, where="key", legal=Legal.control_key(), status=403)
        if found.owner is not None:
            says = Errors.deleted_with_class()
            raise RequestError("not_allowed", says, where="room", legal="DELETE /api/classes/ID", status=403)
        await context.rooms.forget(found)
        return Response(status_code=204)

    @router.get("/healthz")
    async def health() -> dict[str, object]:
        """Report that the server is running, with its engine version and room count."""
        return {"status": "ok", "engine": ENGINE_VERSION, "rooms": len(context.rooms)}

    @router.get("/readyz")
    async def readiness() -> JSONResponse:
        """Report whether the server can save and grade work, with status 503 if it cannot."""
        if context.journal.trouble is None:
            # A database that was locked a moment ago has not caused an error yet.
            await context.journal.flush()
        if context.journal.trouble is not None:
            return JSONResponse({"status": "read-only"}, 503)
        if not (await context.workers.are_working() and await context.practice.is_working()):
            return JSONResponse({"status": "no-workers"}, 503)
        return JSONResponse({"status": "ready"})

    @router.get("/metrics")
    async def metrics() -> Response:
        """Return the metrics in the Prometheus text format."""
        return PlainTextResponse(context.metrics.text(), media_type="text/plain; version=0.0.4")

    return router


def reading_router(context: LabContext) -> APIRouter:
    """Create the read-only routes for rules and lessons."""
    router = APIRouter()
    headers = {"Cache-Control": "no-cache", "Vary": "Accept-Language, Cookie"}
    scripts = list_scripts()

    @router.get("/api/rules")
    async def rules(request: Request) -> JSONResponse:
        """Return the rules in Figure 2's order, each with the variants that break it."""
        return JSONResponse(rulebook(context.words(request)), headers=headers)

    @router.get("/api/rule-sheet")
    async def rule_sheet(request: Request) -> JSONResponse:
        """Return the rules as statements in plain words, and the variants that replace each one."""
        return JSONResponse(sheet_document(context.words(request)), headers=headers)

    @router.get("/api/demonstrations/{variant}")
    async def demonstration(variant: str, request: Request) -> JSONResponse:
        """Return the script in which a variant harms a client, with a sentence that says how."""
        if variant not in scripts:
            says = Errors.unknown_variant(repr(variant))
            raise RequestError("unknown_variant", says, where="variant", legal=Legal.name_of_rules(), status=404)
        return JSONResponse(demonstration_document(scripts[variant], context.words(request)), headers=headers)

    @router.get("/api/lessons")
    async def lessons(request: Request) -> JSONResponse:
        """Return all lessons and their scenarios in the user's language."""
        catalogue = catalogue_document(context.catalogue.spoken(context.words(request).tag))
        return JSONResponse(catalogue, headers=headers)

    return router


def downloads_router(context: LabContext) -> APIRouter:
    """Create the routes that download a room's branch, or a `preview` of another run, in various formats."""
    downloads = JobLimit(context.settings.max_jobs)

    async def admit(request: Request, room_id: str, key: str = "") -> AsyncIterator[None]:
        room, _ = context.rooms.admit(room_id, key)
        # A whole class may save its run at once.
        async with downloads.queue(request) if room.owner is None else contextlib.nullcontext():
            await wait_for_turn()
            yield

    router = APIRouter(dependencies=[Depends(_room_loader(context)), Depends(admit)])
    pages = RoomPages(context.signer)

    @router.get("/api/rooms/{room_id}/trace")
    async def trace(room_id: str, key: str = "", branch: str | None = None, preview: str = "") -> Response:
        """Download the trace of a branch."""
        shown = await _find_run(context, room_id, key, branch, preview)
        room, found = shown.room, shown.run.branch
        if shown.is_preview:
            text = await shown.trace()
        else:
            _check_replayable(room)
            text = await _signed_trace_of(context, room, found, room.guide.extras(found) if room.guide else Extras())
        return _download(text, f"{shown.stem}.trace.jsonl", "application/x-ndjson")

    @router.get("/api/rooms/{room_id}/work")
    async def work(room_id: str, key: str = "") -> JSONResponse:
        """Return the traces that together have all goals and answers of a room, whichever branch is active."""
        room, _ = context.rooms.admit(room_id, key)
        entries = entries_to_hand_in(room)
        traces = [await _signed_trace_of(context, room, each.branch, each.extras) for each in entries]
        return JSONResponse({"traces": traces}, headers={"Cache-Control": "no-store"})

    @router.get("/api/rooms/{room_id}/puzzle-work")
    async def puzzle_work(request: Request, room_id: str, key: str = "", browser: BrowserId = "") -> Response:
        """Download the file in which a student hands in their best run of a puzzle."""
        room, _ = context.rooms.admit(room_id, key)
        if (terms := room.puzzle.terms) is None:
            raise RequestError(PUZZLE, PuzzleRefusals.no_puzzle(), where="room", status=409)
        branch, notebook, signer = best_branch(room), room.session.notebook, context.signer
        work = SavedPuzzleWork(notebook.title, terms, is_solved(room), notebook.on(branch))
        text = await _signed_trace_of(context, room, branch, Extras())
        page = save_puzzle_work(
            work, text, browser, signer.key if signer.signs_traces else None, context.words(request)
        )
        return _download(page, f"{file_stem(notebook, room.id, branch.id)}.html", "text/html")

    @router.get("/api/rooms/{room_id}/script")
    async def script(room_id: str, key: str = "", branch: str | None = None, preview: str = "") -> Response:
        """Download a branch as a Raft script."""
        shown = await _find_run(context, room_id, key, branch, preview)
        text = await script_in_slices(shown.run.session, shown.run.branch, wait_for_turn)
        return _download(text, f"{shown.stem}.raft", "text/plain")

    @router.get("/api/rooms/{room_id}/log")
    async def log(room_id: str, key: str = "", branch: str | None = None) -> Response:
        """Download the log of a student's program on a branch. The lab and `import` can open it."""
        shown = await _find_run(context, room_id, key, branch)
        if shown.room.processes is None:
            says = Errors.no_program_here()
            raise RequestError("not_played", says, where="room", legal=Legal.the_trace(), status=409)
        return _download(await _log_of(shown), f"{shown.stem}.jsonl", "application/x-ndjson")

    @router.get("/api/rooms/{room_id}/offline")
    async def offline(
        request: Request, room_id: str, key: str = "", branch: str | None = None, preview: str = ""
    ) -> Response:
        """Download the room, with all its branches, as an offline page."""
        shown = await _find_run(context, room_id, key, branch, preview)
        room, workers, words = shown.room, _workers_for(context, request, shown.room), context.words(request)
        page: str | bytes
        if room.processes is not None:
            # The static site's lab has no such rooms, and so need not download the readers of logs.
            from app.lab.offline.imported_log import page_of_played

            page = await workers.submit(page_of_played, await _log_of(shown), room.title)
        elif shown.is_preview:
            page = await pages.preview_page(workers, room, shown.run, words)
        else:
            page = await pages.page(workers, room, shown.run.branch, words)
        return _download(page, f"{shown.stem}.html", "text/html")

    @router.get("/api/rooms/{room_id}/export/{form}")
    async def export(
        request: Request, room_id: str, form: str, key: str = "", branch: str | None = None, preview: str = ""
    ) -> Response:
        """Download a branch in another tool's format."""
        shown = await _find_run(context, room_id, key, branch, preview)
        _check_replayable(shown.room)
        if form not in FORMS:
            says = Errors.no_such_format(repr(form))
            raise RequestError("unknown_form", says, where="form", legal=list(FORMS), status=404)
        ending, media_type = kind_of(form)
        return _download(
            await _workers_for(context, request, shown.room).submit(exported, await shown.trace(), form),
            shown.stem + ending,
            media_type,
        )

    return router


def _room_loader(context: LabContext) -> Callable[[Request], Awaitable[None]]:
    """Create a dependency that loads a saved room before a request with its key is handled."""

    async def wake(request: Request) -> None:
        room_id = request.path_params.get("room_id")
        if room_id is not None:
            await context.rooms.wake(room_id, request.query_params.get("key", ""))

    return wake


def _check_rate(openings: TokenBucket, request: Request) -> None:
    wait_s = openings.take(address_of(request))
    if wait_s:
        says = Errors.too_many_openings(wait_s)
        raise too_many("openings_limit", says, Legal.most_rooms_a_minute(openings.most), wait_s)


async def _find_run(context: LabContext, room_id: str, key: str, branch: str | None, preview: str = "") -> ShownRun:
    room, _ = context.rooms.admit(room_id, key)
    return await find_shown_run(room, branch, preview)


def _check_replayable(room: Room) -> None:
    """Raise RequestError if an external program runs the servers."""
    if room.processes is not None:
        says = Errors.played_by_program()
        raise RequestError("played", says, where="room", legal=["script", "log", "offline"], status=409)


def _workers_for(context: LabContext, request: Request, room: Room) -> Workers:
    """Return the workers for a download. Those of a lecture or homework do not wait for visitors."""
    return context.workers.for_visitor(address_of(request) if room.owner is None else None)


async def _signed_trace_of(context: LabContext, room: Room, branch: Branch, extras: Extras) -> str:
    """Return a branch's trace, with a signature if the server has seen all of the room's work."""
    text = await room.trace(branch, room.header(branch), extras, wait_for_turn)
    return sign(text, context.signer if room.is_signable else None)


async def _log_of(shown: ShownRun) -> str:
    async with shown.room.writing():
        return await asyncio.to_thread(log_of, shown.run.session.timeline, shown.run.branch)


def _download(content: str | bytes, name: str, media_type: str) -> Response:
    parameter = f'filename="{name}"' if name.isascii() else f"filename*=utf-8''{quote(name)}"
    headers = {"Content-Disposition": f"attachment; {parameter}", "Cache-Control": "no-store"}
    charset = "; charset=utf-8" if isinstance(content, str) else ""
    return Response(content, media_type=f"{media_type}{charset}", headers=headers)
