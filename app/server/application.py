"""The application factory."""

from __future__ import annotations

import asyncio
import contextlib
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from dataclasses import replace
from functools import partial
from typing import Final

from fastapi import APIRouter, FastAPI
from starlette.middleware.trustedhost import TrustedHostMiddleware

from app.checking.own_raft.live import LOOPBACK, GuestProgram
from app.common.assets.static_files import Files
from app.common.data import data_folder
from app.common.http.forwarded import ProxyMiddleware
from app.common.languages import load_languages
from app.common.monitoring.logging_json import RequestLog
from app.common.monitoring.loop_lag import measure_loop_lag
from app.common.monitoring.metrics import Metrics
from app.common.security import SecurityHeaders, Signer
from app.common.settings import Settings
from app.common.templates import Templates
from app.common.workers import Workers
from app.lab.live.rooms import Rooms
from app.lab.live.store.room_store import RoomStore
from app.lab.own_raft.preparation import EditorPreparation
from app.lab.routes.api import api_router, downloads_router, reading_router
from app.lab.routes.authoring import authoring_router
from app.lab.routes.design_attacks import design_attacks_router
from app.lab.routes.handbook import handbook_figures_router, handbook_router
from app.lab.routes.home_cluster import home_cluster_router
from app.lab.routes.lesson_endings import lesson_endings_router
from app.lab.routes.log_imports import imports_router
from app.lab.routes.pages import add_error_handlers, pages_router
from app.lab.routes.practice import practice_pages_router, practice_router
from app.lab.routes.progress_copy import progress_copy_router
from app.lab.routes.public_turns import PublicTurns
from app.lab.routes.puzzles import puzzles_router
from app.lab.routes.recordings import recordings_router
from app.lab.routes.reference import reference_router
from app.lab.routes.room_socket import socket_router
from app.lab.routes.saved_work import saved_work_router
from app.lab.routes.scenario_pages import scenario_pages_router
from app.lab.routes.setups import setups_router
from app.lab.routes.starting_states import starting_states_router
from app.lab.saving.progress_copies import ProgressCopies
from app.learning.lessons import Library
from app.learning.lessons.history import packaged_files
from app.learning.practice.service import Practice
from app.server.own_raft_page import own_raft_router
from app.server.security_contact import security_contact_router
from app.server.site_files import PREFIX, SiteFiles
from app.storage import Journal, JournalError, SqliteJournal
from app.storage.batching import BatchingJournal
from app.storage.copy import BACKUP_NOTE, open_backup
from app.storage.figures import commit_lag, watch
from app.teaching.context import Context
from app.teaching.courses.implicit import add_missing_courses
from app.teaching.courses.registry import Courses
from app.teaching.grading.uploads.registry import Uploads
from app.teaching.grading.uploads.texts import UploadTexts
from app.teaching.homework.registry import HomeworkRegistry
from app.teaching.lectures.registry import LectureRegistry
from app.teaching.lti.auto_submit import AutoSubmitter
from app.teaching.lti.connections import Connections
from app.teaching.lti.grade_sync import GradeSync
from app.teaching.lti.tool import Tool
from app.teaching.lti.upgrade import Upgrade
from app.teaching.routes.browser_session import session_router
from app.teaching.routes.course_pages import course_pages_router
from app.teaching.routes.courses import ROUTERS as COURSE_ROUTERS
from app.teaching.routes.dates_socket import dates_socket_router
from app.teaching.routes.embed_sites import embed_sites_router
from app.teaching.routes.homework import instructor, student
from app.teaching.routes.homework.pages import homework_pages_router
from app.teaching.routes.homework.problems import homework_problems_router
from app.teaching.routes.lectures import control, exports, join
from app.teaching.routes.lectures.pages import lecture_pages_router
from app.teaching.routes.lectures.review import review_router
from app.teaching.routes.lectures.socket import lecture_socket_router
from app.teaching.routes.lti import ROUTERS as LTI_ROUTERS
from app.teaching.routes.marking import marking_router
from app.teaching.routes.scenario_access import ScenarioAccess
from app.teaching.routes.tables import tables_router
from app.teaching.routes.uploads import uploads_router
from raft_core import ENGINE_VERSION

SAVE_TIMEOUT_S: Final = 1.0
"""The time limit for saving room checkpoints at shutdown."""
RETRY_S: Final = 1.0

OpenJournal = Callable[[Callable[[float], None]], BatchingJournal]
"""A function that opens a journal, given the callback for its commit latencies."""


def create_app(
    settings: Settings | None = None, guest: GuestProgram | None = None, open_journal: OpenJournal | None = None
) -> FastAPI:
    """Create the application. Raises OSError or ValueError if the data folder is unusable.

    With a `guest` program, only requests for a loopback host name are accepted. `open_journal` replaces the SQLite
    journal in the data folder.
    """
    settings = settings if settings is not None else Settings()
    if (settings.data_dir / BACKUP_NOTE).exists():
        settings = settings.model_copy(update={"data_dir": open_backup(settings.data_dir)})
    context = replace(build_context(settings, open_journal), guest=guest)

    @contextlib.asynccontextmanager
    async def lifespan(_: FastAPI) -> AsyncIterator[None]:
        async with housekeeping(context):
            yield

    # FastAPI's documentation pages load scripts from a CDN, so /reference replaces them.
    app = FastAPI(title="Orbital Raft", version=ENGINE_VERSION, lifespan=lifespan, docs_url=None, redoc_url=None)
    app.openapi_url = None
    app.state.context = context
    app.add_middleware(SecurityHeaders, framers=lambda: context.trusted_framers)
    app.add_middleware(RequestLog)
    app.add_middleware(ProxyMiddleware, settings=settings)
    app.add_middleware(PublicTurns)
    if guest is not None:
        # Prevent DNS rebinding, which would make another site's page same-origin.
        app.add_middleware(TrustedHostMiddleware, allowed_hosts=LOOPBACK, www_redirect=False)
    # Mount static files first, because they account for most requests.
    app.mount("/static", context.files, name="static")
    app.mount(PREFIX, SiteFiles(context))
    for router in routers(context):
        # `include_router` would analyse every endpoint a second time, only to apply options that we do not use.
        app.router.routes.extend(router.routes)
    add_error_handlers(app, context)
    return app


def library_of(settings: Settings, journal: Journal | None = None) -> Library:
    """Create the lesson library from the built-in course, the configured folders, or both."""
    own = settings.lesson_folders
    first, *more = own if own and settings.only_lessons_dir else (data_folder("lessons"), *own)
    return Library(first, settings.authoring, more, journal)


def store_added_lessons(library: Library, journal: Journal) -> None:
    """Store the lessons that are not in the package, so that work from before an upgrade survives their next edit."""
    for lesson in library.catalogue.working:
        if lesson.revision.id not in packaged_files(lesson.id) and (records := library.history.records(lesson)):
            journal.write_soon(*records)


def build_context(settings: Settings, open_journal: OpenJournal | None = None) -> Context:
    """Create the application's shared services, and restore its lectures, homework and courses."""
    editor = EditorPreparation(settings)
    metrics = Metrics()
    signer = Signer(settings.data_dir)
    journal = (open_journal or partial(SqliteJournal, settings.data_dir))(commit_lag(metrics.registry).observe)
    watch(journal, metrics.registry)
    templates, static = data_folder("templates"), data_folder("static")
    languages = load_languages()
    files = Files(static, languages.browser_modules(), reloads=settings.authoring)
    library, workers = library_of(settings, journal), Workers()
    store_added_lessons(library, journal)
    store = RoomStore(journal, signer, settings, metrics, library, languages, workers)
    rooms = Rooms(settings, metrics, store)
    lectures = LectureRegistry(settings, rooms, signer, journal)
    homework = HomeworkRegistry(settings, rooms, signer, journal, library.history)
    practice = Practice()
    courses = Courses(settings, rooms, lectures, homework, practice, library, journal, signer, workers)
    tool, connections = Tool(settings, signer), Connections(courses, journal)
    homework.listeners.append(AutoSubmitter(courses, connections).on_progress)
    has_own_raft = settings.editor or settings.site_dir is not None
    pages = Templates(
        templates,
        languages,
        settings.root_path,
        lambda: files.address,
        has_own_raft=has_own_raft,
        texts={"grading": UploadTexts},
    )
    context = Context(
        settings,
        rooms,
        metrics,
        signer,
        library,
        languages,
        files,
        pages,
        workers,
        journal,
        lectures,
        homework,
        tool,
        GradeSync(tool, courses, connections, homework.retention.restored_at),
        courses,
        connections,
        editor,
        Uploads(settings.data_dir, workers, library.history, signer.key),
        practice=practice,
    )
    restore(context)
    return context


def restore(context: Context) -> None:
    """Load everything that the journal lists, except rooms, which are loaded when someone enters them."""
    context.lectures.restore()
    context.homework.restore()
    context.courses.restore()
    add_missing_courses(context.courses)


async def _keep_running(task: Callable[[], Awaitable[None]]) -> None:
    """Run a background task, and start it again if it cannot read the journal for a while."""
    while True:
        try:
            return await task()
        except JournalError:
            await asyncio.sleep(RETRY_S)


@contextlib.asynccontextmanager
async def housekeeping(context: Context) -> AsyncIterator[None]:
    """Run the background tasks while the application is up, and clean up at shutdown."""
    context.rooms.listen()
    loops: list[Callable[[], Awaitable[None]]] = [
        context.rooms.sweep_forever,
        context.rooms.save_forever,
        ProgressCopies(context.journal, context.settings).tidy_forever,
        context.lectures.tidy_forever,
        context.homework.tidy_forever,
        context.courses.tick_forever,
        Upgrade(context.courses, context.connections, context.lti.platforms).run_forever,
        context.grade_sync.run_forever,
        context.editor.run,
        context.uploads.tidy_forever,
        partial(measure_loop_lag, context.metrics),
    ]
    tasks = [asyncio.create_task(_keep_running(loop)) for loop in loops]
    yield
    for task in tasks:
        task.cancel()
    context.courses.close()
    await context.rooms.save_all(SAVE_TIMEOUT_S)
    context.lectures.close_all()
    context.rooms.close_all()
    await context.uploads.close()
    context.workers.close()
    context.practice.close()
    await asyncio.to_thread(context.journal.close)


def routers(context: Context) -> Iterator[APIRouter]:
    """Yield all routers."""
    yield api_router(context)
    yield security_contact_router(context.settings.security_contact)
    yield reading_router(context)
    yield downloads_router(context)
    yield saved_work_router(context)
    yield puzzles_router(context)
    yield progress_copy_router(context)
    yield imports_router(context)
    yield recordings_router(context)
    yield practice_router(context)
    if context.settings.authoring:
        yield authoring_router(context)
    yield own_raft_router(context)
    yield session_router(context)
    yield embed_sites_router(context)
    for router in (*join.ROUTERS, *control.ROUTERS, *exports.ROUTERS, lecture_socket_router, review_router):
        yield router(context, context.lectures)
    for each in (*student.ROUTERS, *instructor.ROUTERS, *COURSE_ROUTERS, *LTI_ROUTERS):
        yield each(context)
    yield socket_router(context)
    yield pages_router(context)
    yield home_cluster_router(context)
    yield starting_states_router(context)
    yield setups_router(context)
    yield design_attacks_router(context)
    yield handbook_router(context)
    yield handbook_figures_router(context)
    yield practice_pages_router(context)
    yield lesson_endings_router(context)
    yield scenario_pages_router(context, ScenarioAccess(context).find)
    yield lecture_pages_router(context)
    yield homework_pages_router(context)
    yield course_pages_router(context)
    yield tables_router(context)
    yield uploads_router(context)
    yield marking_router(context)
    yield homework_problems_router(context)
    yield dates_socket_router(context)
    yield reference_router(context)
