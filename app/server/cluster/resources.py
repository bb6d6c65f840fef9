"""The names of resources, and the journal records that link them into trees.

The links are computed from the records and stored in the same transaction, so they cannot disagree with the journal.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Final

import orjson

from app.lab.saving import notes
from app.storage.store import Encoded
from app.teaching.classroom import session as class_session
from app.teaching.courses import storage
from app.teaching.homework import session as homework_session
from app.teaching.lti import connection
from app.teaching.roster.resource_link import ResourceLink

ROOM: Final = notes.PREFIX
CLASS: Final = class_session.PREFIX
HOMEWORK: Final = homework_session.PREFIX
COURSE: Final = storage.PREFIX
CONNECTION: Final = connection.PREFIX
"""The prefix of the stream that connects a course to a learning platform, followed by the course's ID."""
LTI_CONTEXT: Final = "lti-context:"
"""The prefix of a course on a learning platform. It has no stream, and is the root of all that launches create."""
TREES: Final = (CLASS, HOMEWORK, COURSE, LTI_CONTEXT)


def is_leased(stream: str) -> bool:
    """Return whether only the holder of a stream's lease may list it. Other streams are found through these."""
    return stream.startswith((ROOM, CLASS, HOMEWORK, COURSE, CONNECTION))


def ids_of(prefix: str, names: Iterable[str]) -> list[str]:
    """Return the IDs of the resources of one kind."""
    return [name.removeprefix(prefix) for name in names if name.startswith(prefix)]


def code_name(kind: str, code: str) -> str:
    """Return the resource for the join code of a "class" or of "homework"."""
    return f"code:{kind}:{code}"


def context_name(link: ResourceLink) -> str:
    """Return the resource for the platform's course that has a link."""
    return LTI_CONTEXT + link.course_id


def links_in(record: Encoded) -> Iterator[tuple[str, str]]:
    """Yield the (child, parent) pairs that a record establishes."""
    stream = record.stream
    if stream.startswith((CLASS, HOMEWORK)):
        data = orjson.loads(record.data)
        if record.kind in ("moved", "explored", "demonstrated", "began") and data.get("room"):
            yield ROOM + data["room"], stream
        elif record.kind in ("opened", "set"):
            yield code_name(stream.partition(":")[0], data["code"]), stream
            if data.get("place"):
                yield stream, context_name(ResourceLink(**data["place"]))
        if record.kind in ("opened", "set", "adopted") and data.get("course"):
            yield stream, COURSE + data["course"]
    elif stream.startswith(COURSE) and record.kind == "created":
        # A student view stays with its course, which replaces and deletes it.
        if real := orjson.loads(record.data)["settings"].get("preview_of"):
            yield stream, COURSE + real
    elif stream.startswith(CONNECTION) and record.kind == "changed":
        data, course = orjson.loads(record.data)["changes"], COURSE + stream.removeprefix(CONNECTION)
        if "platform" in data:
            yield stream, course
            link = ResourceLink(data["platform"], data.get("deployment", ""), data.get("context", ""), "")
            yield course, context_name(link)
