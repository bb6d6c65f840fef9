"""Durable storage for named streams of records, in SQLite or PostgreSQL, independent of rooms and lectures.

Read `record` first: it has the journal's interface. `journal` implements it with SQLite (`store`, `batching`), and
`memory` without a disk. `copy` makes backups, and `repair` recovers a damaged file. `typed_records` is the base
of the modules that declare each stream's kinds of records, and `unknown_names` keeps what later versions add to them.
"""

from app.storage.journal import SqliteJournal
from app.storage.memory import MemoryJournal
from app.storage.record import Journal, JournalError, JournalFull, JournalUnreachableError, Record

__all__ = [
    "Journal",
    "JournalError",
    "JournalFull",
    "JournalUnreachableError",
    "MemoryJournal",
    "Record",
    "SqliteJournal",
]
