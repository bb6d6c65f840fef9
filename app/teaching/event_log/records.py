"""The records that an event log itself creates when it erases a member or rewrites its stream."""

from __future__ import annotations

from collections.abc import Sequence

from app.storage.typed_records import Subject, TimedRecord


class MemberRecord(TimedRecord):
    """A record about one member."""

    member: Subject[str]


class AttemptDeleted(TimedRecord, kind="attempt_deleted"):
    """A member's work was deleted. The fingerprints are salted hashes, which recognize them if they begin again."""

    fingerprints: Sequence[str]


class MemberForgotten(MemberRecord, kind="forgotten"):
    """A member's records were erased. This is applied in memory, and never stored."""


class Tidied(TimedRecord, kind="tidied"):
    """The stream is about to be rewritten. Writing this flushes the earlier records, and it has no other effect."""
