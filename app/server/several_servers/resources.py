"""The names of resources, and the journal records that link them into trees.

The links are computed from the records and stored in the same transaction, so they cannot disagree with the journal.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Final

import orjson

from app.lab.saving.records import ROOM_STREAM
from app.storage.store import Encoded
from app.storage.typed_records import TypedRecord
from app.teaching.courses.kinds.puzzle_records import PUZZLE_STREAM, PuzzleBegun
from app.teaching.courses.records import COURSE_STREAM, CourseCreated
from app.teaching.homework.records import HOMEWORK_STREAM, HomeworkSet, RoomBegun
from app.teaching.lectures.records import (
    LECTURE_STREAM,
    DemonstrationStarted,
    LectureOpened,
    MemberExplored,
    RoundStarted,
)
from app.teaching.lti.records import CONNECTION_STREAM, ConnectionChanged
from app.teaching.sessions.records import Adopted
from app.teaching.sessions.resource_link import ResourceLink

ROOM: Final = ROOM_STREAM.prefix
LECTURE: Final = LECTURE_STREAM.prefix
HOMEWORK: Final = HOMEWORK_STREAM.prefix
COURSE: Final = COURSE_STREAM.prefix
CONNECTION: Final = CONNECTION_STREAM.prefix
"""The prefix of the stream that connects a course to a learning platform, followed by the course's ID."""
LTI_CONTEXT: Final = "lti-context:"
"""The prefix of a course on a learning platform. It has no stream, and is the root of all that launches create."""
TREES: Final = (LECTURE, HOMEWORK, COURSE, LTI_CONTEXT)
_LINKING: Final[dict[str, tuple[type[TypedRecord], ...]]] = {
    LECTURE: (LectureOpened, RoundStarted, MemberExplored, DemonstrationStarted, Adopted),
    HOMEWORK: (HomeworkSet, RoomBegun, Adopted),
    COURSE: (CourseCreated,),
    PUZZLE_STREAM.prefix: (PuzzleBegun,),
    CONNECTION: (ConnectionChanged,),
}
"""The kinds of records that establish links, by their stream's prefix. Others are not parsed."""


def is_leased(stream: str) -> bool:
    """Return whether only the holder of a stream's lease may list it. Other streams are found through these."""
    return stream.startswith((ROOM, LECTURE, HOMEWORK, COURSE, CONNECTION))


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
    types = _LINKING.get(f"{stream.partition(':')[0]}:", ())
    known = next((each for each in types if each.kind == record.kind), None)
    match typed := known and known.from_data(orjson.loads(record.data)):
        case RoundStarted() | MemberExplored() | DemonstrationStarted() | RoomBegun() if typed.room:
            yield ROOM + typed.room, stream
        case PuzzleBegun():
            yield ROOM + typed.room, COURSE + stream.split(":")[1]
        case LectureOpened() | HomeworkSet():
            yield code_name(stream.partition(":")[0], typed.code), stream
            if typed.place:
                yield stream, context_name(ResourceLink(**typed.place))
            if typed.course:
                yield stream, COURSE + typed.course
        case Adopted() if typed.course:
            yield stream, COURSE + typed.course
        case CourseCreated() if real := typed.settings.get("preview_of"):
            # A student view stays with its course, which replaces and deletes it.
            yield stream, COURSE + real
        case ConnectionChanged(changes=changes) if "platform" in changes:
            course = COURSE + stream.removeprefix(CONNECTION)
            yield stream, course
            link = ResourceLink(changes["platform"], changes.get("deployment", ""), changes.get("context", ""), "")
            yield course, context_name(link)
