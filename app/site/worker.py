"""The entry point under Pyodide. It answers the messages of pages, which static/js/site/python.js describes."""

from __future__ import annotations

import asyncio
import gc
import pickle
import traceback
from collections.abc import Awaitable, Callable, Iterable
from dataclasses import asdict
from pathlib import Path
from typing import Any, Final

from app.common.data import data_folder
from app.learning.lessons.history import packaged_index
from app.site import bridge
from app.site.application import ROUTERS, CreateRouter, build_context, create_app
from app.site.journal import BrowserJournal, Save
from app.site.openings import openings_of
from app.storage import Journal

LESSONS: Final = "lessons.pickle"
"""The parsed lessons, which the build writes into their folder."""

Message = dict[str, Any]
Reply = Callable[[Message], None]
Download = Callable[[], Awaitable[None]]
"""A function that downloads the parts of an offline page and the lessons' earlier revisions, unless it has done so."""


class Worker:
    """The lab for the pages that are connected to one Web Worker."""

    def __init__(self, journal: Journal, *routers: CreateRouter, download: Download | None = None) -> None:
        self._download = download
        lessons = pickle.loads(lessons_file().read_bytes())  # noqa: S301 - part of the site
        self.context = build_context(journal, lessons)
        self._app = create_app(self.context, *routers)
        self._connections: dict[str, bridge.BridgedConnection] = {}
        self._tasks: set[asyncio.Future[None]] = set()
        self.start_task(self.context.rooms.sweep_forever())
        gc.freeze()
        gc.enable()

    def receive(self, message: Message, reply: Reply) -> None:
        """Handle a message. A request or a connection continues in the background."""
        connection = self._connections.get(message["id"])
        if message["type"] in ("request", "connect"):
            if message["type"] == "connect":
                self._connections[message["id"]] = bridge.BridgedConnection()
            self.start_task(self._serve(message, reply))
        elif connection is not None and message["type"] == "send":
            connection.send(message["text"])
        elif connection is not None:
            connection.close()

    def start_task(self, work: Awaitable[None]) -> None:
        """Run a coroutine in the background."""
        self._tasks.add(task := asyncio.ensure_future(work))
        task.add_done_callback(self._tasks.discard)

    async def _serve(self, message: Message, reply: Reply) -> None:
        call = self._app, message["url"], message["language"]
        try:
            if message["type"] == "request":
                await self._download_for(message)
                reply({"type": "response", **asdict(await bridge.request(*call, message["method"], message["body"]))})
            else:
                connection = self._connections[message["id"]]
                room = message["url"].partition("?")[0].rpartition("/")[2]
                await openings_of(self.context.rooms).create(room, message.get("played", ()))
                code = await connection.run(*call, lambda text: reply({"type": "text", "text": text}))
                reply({"type": "close", "code": code})
        except Exception:  # noqa: BLE001 - the page would wait forever
            reply({"type": "error", "text": traceback.format_exc()})
        finally:
            self._connections.pop(message["id"], None)

    async def _download_for(self, request: Message) -> None:
        """Download what a page or a trace needs. A saved room has its lesson's revision in the journal."""
        writes_page = any(part in request["url"] for part in ("/offline?", "/puzzle-work?", "/api/saved-work"))
        if self._download is not None and (writes_page or '"trace"' in request["body"]):
            await self._download()
            packaged_index.cache_clear()


def start_lab(saved: Iterable[str], save: Save, download: Download) -> Worker:
    """Create the worker that all pages but the editor share."""
    return Worker(BrowserJournal(saved, save), *ROUTERS, download=download)


def lessons_file() -> Path:
    """Return the path of the parsed lessons."""
    return data_folder("lessons") / LESSONS
