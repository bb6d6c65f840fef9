"""Journal writes on behalf of a request, whose failure becomes an error response."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable
from typing import Final

from app.common.errors import RequestError
from app.common.texts import Errors, Legal
from app.storage.record import Journal, JournalError, JournalFull, JournalUnreachableError, Record

RETRY_S: Final = 2


async def durably(*writes: Awaitable[None]) -> None:
    """Wait for journal operations, which then share a commit. Raises RequestError if one fails."""
    try:
        # A single write is queued at once. `gather` would let other tasks queue theirs first.
        await (writes[0] if len(writes) == 1 else asyncio.gather(*writes))
    except JournalError as error:
        raise read_only(error) from None


def read_only(error: JournalError) -> RequestError:
    """Return the error to report for an action that the journal cannot save."""
    code = "disk_full" if isinstance(error, JournalFull) else "journal"
    return RequestError(code, Errors.cannot_save(), legal=Legal.watch_for_now(), status=503, retry_after_s=RETRY_S)


def is_outage(error: Exception) -> bool:
    """Return whether an error says that the journal cannot be reached or written for now."""
    if isinstance(error, RequestError):
        return error.code in {"disk_full", "journal"}
    return isinstance(error, JournalUnreachableError)


async def copy_stream(journal: Journal, source: str, target: str) -> None:
    """Replace the records of one stream with those of another. Raises RequestError."""
    await durably(journal.replace(target, *(Record(target, each.kind, each.data) for each in journal.read(source))))
