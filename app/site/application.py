"""The application of the static site, which has the lab's routes and nothing of teaching."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Final

from fastapi import APIRouter, FastAPI

from app.common.assets.static_files import Files
from app.common.data import data_folder
from app.common.languages import load_languages
from app.common.monitoring.metrics import Metrics
from app.common.settings import Settings
from app.common.templates import Templates
from app.lab.context import LabContext
from app.lab.routes.api import api_router, downloads_router
from app.lab.routes.design_attacks import design_attacks_router
from app.lab.routes.handbook import handbook_figures_router, handbook_router
from app.lab.routes.pages import add_error_handlers
from app.lab.routes.practice import practice_router
from app.lab.routes.puzzles import puzzles_router
from app.lab.routes.room_socket import socket_router
from app.lab.routes.saved_work import saved_work_router
from app.lab.routes.setups import setups_router
from app.lab.routes.starting_states import starting_states_router
from app.learning.lessons import Catalogue, Library
from app.site.openings import RoomsWithOpenings
from app.site.services import InlinePractice, InlineWorkers, KeylessSigner, OwnRoomStore
from app.storage import Journal

SETTINGS: Final = Settings(
    # Nothing is written there, because rooms are restored without checkpoints.
    data_dir=Path("/nonexistent"),
    max_rooms=12,
    # The presses that wait for Python arrive all at once.
    max_rate=1_000,
    keep_days=365,
)

CreateRouter = Callable[[LabContext], APIRouter]
ROUTERS: Final[tuple[CreateRouter, ...]] = (
    api_router,
    downloads_router,
    saved_work_router,
    puzzles_router,
    socket_router,
    practice_router,
    setups_router,
    starting_states_router,
    design_attacks_router,
    handbook_router,
    handbook_figures_router,
)
"""The routes that depend on what the user does. The responses of all others are files of the site."""


def build_context(journal: Journal, lessons: Catalogue | None = None) -> LabContext:
    """Create the services. `lessons` saves the time for parsing the built-in lessons."""
    metrics, signer, workers = Metrics(), KeylessSigner(), InlineWorkers()
    languages = load_languages()
    library = Library(data_folder("lessons"), journal=journal, loaded=lessons)
    store = OwnRoomStore(journal, signer, SETTINGS, metrics, library, languages, workers)
    rooms = RoomsWithOpenings(SETTINGS, metrics, store)
    files = Files(data_folder("static"), languages.browser_modules())
    templates = Templates(data_folder("templates"), languages)
    return LabContext(
        SETTINGS,
        rooms,
        metrics,
        signer,
        library,
        languages,
        files,
        templates,
        workers,
        journal,
        practice=InlinePractice(),
    )


def create_app(context: LabContext, *routers: CreateRouter) -> FastAPI:
    """Create an application with the given routes."""
    app = FastAPI(openapi_url=None)
    for create_router in routers:
        app.router.routes.extend(create_router(context).routes)
    add_error_handlers(app, context)
    return app
