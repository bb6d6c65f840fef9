"""Anonymous copies of the progress that browsers store, because Safari deletes that after a week without a visit.

A copy has a stream for each item of the browser's storage, so a change rewrites only that item. The server doesn't read
the items, and they earn no points.
"""

from __future__ import annotations

import asyncio
from collections.abc import Mapping
from dataclasses import dataclass
from hashlib import sha256
from time import time
from typing import Final

from app.common.settings import DAY_S, Settings
from app.storage import Journal
from app.storage.copy import restored_at
from app.storage.typed_records import StreamType, TypedRecord

MAX_CHARACTERS: Final = 2_000_000
"""The size limit of a copy."""
MAX_ITEMS: Final = 500
TIDY_S: Final = 3_600.0


class ItemCopied(TypedRecord, kind="copied"):
    """An item of a browser's storage."""

    key: str
    text: str


PROGRESS_STREAM: Final = StreamType[ItemCopied]("progress:", ItemCopied)


@dataclass(slots=True, frozen=True)
class ProgressCopies:
    """The copies in a journal, by the random ID in their cookie. Methods raise JournalError."""

    journal: Journal
    settings: Settings

    def read(self, copy: str) -> dict[str, str]:
        """Return a copy's items by key."""
        streams = self.journal.read_streams(_prefix(copy)).values()
        return {item.key: item.text for records in streams for item in PROGRESS_STREAM.read_all(records)}

    async def update(self, copy: str, changes: Mapping[str, str | None]) -> list[str] | None:
        """Store some items, or delete them with None. Return the copy's keys, or None if it would be too large."""
        items = {key: text for key, text in {**self.read(copy), **changes}.items() if text is not None}
        if len(items) > MAX_ITEMS or sum(len(key) + len(text) for key, text in items.items()) > MAX_CHARACTERS:
            return None
        await asyncio.gather(*(self._write(copy, key, text) for key, text in changes.items()))
        return list(items)

    async def _write(self, copy: str, key: str, text: str | None) -> None:
        stream = _prefix(copy) + sha256(key.encode()).hexdigest()[:16]
        if text is None:
            await self.journal.forget(stream)
        else:
            await self.journal.replace(stream, ItemCopied(key=key, text=text).to_record(stream))

    async def forget(self, copy: str) -> None:
        """Delete a copy."""
        await asyncio.gather(*map(self.journal.forget, self.journal.streams(_prefix(copy))))

    async def delete_expired(self) -> None:
        """Delete the copies that haven't changed for `keep_days`. Restoring a backup restarts that period."""
        oldest = time() - self.settings.keep_days * DAY_S
        if restored_at(self.settings.data_dir) > oldest:
            return
        written = [(name.split(":")[1], at) for name, at in self.journal.last_written(PROGRESS_STREAM.prefix).items()]
        for copy in {copy for copy, _ in written} - {copy for copy, at in written if at >= oldest}:
            await self.forget(copy)

    async def tidy_forever(self) -> None:
        """Delete expired copies once an hour."""
        while True:
            await self.delete_expired()
            await asyncio.sleep(TIDY_S)


def _prefix(copy: str) -> str:
    return f"{PROGRESS_STREAM.prefix}{copy}:"
