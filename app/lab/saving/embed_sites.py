"""The sites that instructors have allowed to embed figures.

Each has its own stream, which is read for every request, so a change applies to all servers immediately.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from typing import Final

from app.common.errors import RequestError
from app.common.settings import ORIGIN
from app.storage import Journal
from app.storage.typed_records import StreamType, TypedRecord
from app.storage.writing import durably
from raft_core.phrase import Text, Texts

MAX_SITES: Final = 50


class EmbedSiteErrors(Texts):
    """The reasons why a site can't be allowed."""

    not_a_site = Text("Enter the address of one site, such as https://course.example. Wildcards aren't allowed.")
    too_many = Text("This server already allows {most} sites, which is the limit. Remove one first.")


class SiteAllowed(TypedRecord, kind="allowed"):
    """An instructor has allowed an origin to show `/embed` in a frame."""

    origin: str


EMBED_STREAM: Final = StreamType[SiteAllowed]("embed:", SiteAllowed)


@dataclass(slots=True, frozen=True)
class EmbedSites:
    """The allowed origins in a journal."""

    journal: Journal

    def read(self) -> list[str]:
        """Return all origins, oldest first."""
        return [stream.removeprefix(EMBED_STREAM.prefix) for stream in self.journal.streams(EMBED_STREAM.prefix)]

    def select(self, named: Collection[str]) -> list[str]:
        """Return the origins that are both allowed and named, so that a response never reveals the others."""
        return [origin for origin in self.read() if origin in named] if named else []

    async def allow(self, origin: str) -> None:
        """Add an origin. Raises RequestError if it is invalid or there are too many."""
        if "*" in origin or not ORIGIN.fullmatch(origin):
            raise RequestError("bad_origin", EmbedSiteErrors.not_a_site(), where="origin", status=422)
        if len({*self.read(), origin}) > MAX_SITES:
            raise RequestError("sites_limit", EmbedSiteErrors.too_many(MAX_SITES), where="origin", status=409)
        stream = EMBED_STREAM.prefix + origin
        await durably(self.journal.replace(stream, SiteAllowed(origin=origin).to_record(stream)))

    async def remove(self, origin: str) -> None:
        """Remove an origin, if it is allowed."""
        if origin in self.read():
            await durably(self.journal.forget(EMBED_STREAM.prefix + origin))
