"""The links in courses whose homework was deleted.

A learning platform keeps a link and its grades after the homework is gone. Without this record, the next launch would
create empty homework, whose scores would replace those grades.
"""

from __future__ import annotations

import json
from dataclasses import astuple
from hashlib import sha256
from typing import Final

from app.storage import Journal
from app.storage.typed_records import StreamType, TypedRecord
from app.storage.writing import durably
from app.teaching.sessions.resource_link import ResourceLink


class LinkDeletion(TypedRecord, kind="deleted"):
    """The time of a deletion, and whether the homework `expired` or an instructor deleted it."""

    at: int
    expired: bool


DELETED_LINK_STREAM: Final = StreamType[LinkDeletion]("deleted-link:", LinkDeletion)


class DeletedLinks:
    """The deletions by link. The journal holds only a hash of each link, and nothing about students."""

    def __init__(self, journal: Journal) -> None:
        self._journal = journal

    def find(self, resource_link: ResourceLink) -> LinkDeletion | None:
        """Return the latest deletion of a link's homework, if there was one."""
        deletions = DELETED_LINK_STREAM.read_all(self._journal.read(_stream(resource_link)))
        return deletions[-1] if deletions else None

    async def add(self, resource_link: ResourceLink, deletion: LinkDeletion) -> None:
        """Record a deletion. Raises RequestError if the journal cannot be written."""
        stream = _stream(resource_link)
        await durably(self._journal.replace(stream, deletion.to_record(stream)))


def _stream(resource_link: ResourceLink) -> str:
    return DELETED_LINK_STREAM.prefix + sha256(json.dumps(astuple(resource_link)).encode()).hexdigest()
