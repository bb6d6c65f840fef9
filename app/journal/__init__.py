"""Durable storage for named streams of records, independent of rooms and classes."""

from app.journal.journal import SqliteJournal
from app.journal.memory import MemoryJournal
from app.journal.record import Journal, JournalError, JournalFull, JournalUnreachableError, Record

__all__ = [
    "Journal",
    "JournalError",
    "JournalFull",
    "JournalUnreachableError",
    "MemoryJournal",
    "Record",
    "SqliteJournal",
]
