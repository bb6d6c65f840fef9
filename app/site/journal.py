"""The journal in a browser: in memory, with a copy of each stream in IndexedDB."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Awaitable, Callable, Iterable
from typing import Final

from app.storage import MemoryJournal, Record

VERSION: Final = 1

Save = Callable[[str, str | None], Awaitable[None]]
"""A function that stores the document of a stream, or with None deletes it."""


class BrowserJournal(MemoryJournal):
    """A journal that starts with the `saved` documents, and saves each stream that changes.

    A stream is always saved whole. If two tabs with a worker each write to one room, the later one wins, and their
    records are never mixed.
    """

    def __init__(self, saved: Iterable[str], save: Save) -> None:
        super().__init__()
        self._save = save
        self._changed: set[str] = set()
        self._saving: asyncio.Task[None] | None = None
        for document in map(json.loads, saved):
            if document["version"] == VERSION:
                stream = document["stream"]
                self._streams[stream] = [Record(stream, kind, data) for kind, data in document["records"]]
                self._written[stream] = document["written"]

    async def write(self, *records: Record) -> None:
        self.write_soon(*records)
        await self.flush()

    def write_soon(self, *records: Record) -> None:
        super().write_soon(*records)
        for record in records:
            self._save_soon(record.stream)

    async def flush(self) -> None:
        if self._saving is not None:
            await asyncio.shield(self._saving)

    def forget(self, stream: str) -> asyncio.Future[None]:
        self._save_soon(stream)
        return super().forget(stream)

    def _save_soon(self, stream: str) -> None:
        self._changed.add(stream)
        if self._saving is None or self._saving.done():
            self._saving = asyncio.create_task(self._save_changes())

    async def _save_changes(self) -> None:
        while self._changed:
            stream = self._changed.pop()
            await self._save(stream, self._document(stream) if stream in self._streams else None)

    def _document(self, stream: str) -> str:
        records = [(record.kind, record.data) for record in self._streams[stream]]
        return json.dumps({"version": VERSION, "stream": stream, "written": self._written[stream], "records": records})
