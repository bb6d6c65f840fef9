"""The connection between a course and its context on a platform: the links, and the scores that were sent.

It is computed from the journal stream `lti:COURSE`.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import asdict, dataclass, field
from typing import Any, Unpack, assert_never, cast

from app.common.wire.lti import LinkWarning
from app.storage import Journal
from app.storage.unknown_names import keep_unknown
from app.teaching.event_log.log import EventLog
from app.teaching.event_log.records import MemberForgotten, Tidied
from app.teaching.event_log.state import EventSourced
from app.teaching.lti.records import (
    CONNECTION_STREAM,
    ConnectionChanged,
    ConnectionFields,
    DeliveryFields,
    DueDateReported,
    LinkFields,
    LinkSettings,
    PlatformLinkChanged,
    ScoreDelivered,
    Selection,
)
from app.teaching.sessions.resource_link import ResourceLink


@dataclass(slots=True, frozen=True)
class Delivery:
    """The last attempt to send a student's score, and what the platform has accepted so far.

    `error` describes a failed attempt, and `refusal` is its code if retrying cannot help.
    `accepted` is the last accepted score, as a fraction. `comment` is a digest of the last accepted comment.
    `unauthorized_since` is when the platform first responded with 401 to a score that is still being retried.
    """

    given: float
    possible: float
    is_sent: bool = False
    error: str = ""
    refusal: str = ""
    accepted: float | None = None
    accepted_at: int = 0
    has_submission: bool = False
    comment: str = ""
    unauthorized_since: int = 0


@dataclass(slots=True)
class PlatformLink:
    """A resource link and its assignment.

    `selection` is the content from which the assignment was made, and `edited` has the parameters of other content that
    the link opens by now. `settings` are the title, due date and late penalty of the last launch. Only a change of them
    is applied, so that changes on the course page last. A link `follows_platform` once that has reported a due date;
    `platform_due` is the earliest, and `student_due` has those of the students. A link `has_added_column` if it got its
    column after its assignment. That is not stored, but follows from the order of the records.
    """

    id: str
    assignment: str = ""
    selection: Selection | None = None
    edited: dict[str, str] | None = None
    settings: LinkSettings | None = None
    follows_platform: bool = False
    platform_due: int | None = None
    warnings: list[LinkWarning] = field(default_factory=list)
    column_url: str = ""
    has_added_column: bool = False
    columns_url: str = ""
    may_read_results: bool = False
    student_due: dict[str, int] = field(default_factory=dict)
    deliveries: dict[str, Delivery] = field(default_factory=dict)


class Connection(EventSourced):
    """A course's context on a platform, and its links by ID. `id` is the course's."""

    def __init__(self, course_id: str, journal: Journal, clock: Callable[[], float]) -> None:
        super().__init__(course_id)
        self.log = EventLog(self, journal, clock, CONNECTION_STREAM)
        self.platform = ""
        self.deployment = ""
        self.context = ""
        self.title = ""
        """The title of the context at the last launch."""
        self.base_url = ""
        self.is_canvas = False
        self.is_moodle = False
        self.roster_url = ""
        self.roster_fetched_at = 0
        self.is_upgraded = False
        """Whether the homework and lectures that an earlier version created for the context are in the course."""
        self.links: dict[str, PlatformLink] = {}

    def resource_link(self, link_id: str = "") -> ResourceLink:
        """Return the full identity of one of the links."""
        return ResourceLink(self.platform, self.deployment, self.context, link_id)

    def link_of(self, assignment_id: str) -> PlatformLink | None:
        """Return the link that opens an assignment."""
        return next((link for link in self.links.values() if link.assignment == assignment_id), None)

    async def update(self, **values: Unpack[ConnectionFields]) -> None:
        """Store the attributes that have changed."""
        if changes := _changes(self, values):
            await self.log.write(ConnectionChanged(changes=changes))

    async def update_link(self, link_id: str, **values: Unpack[LinkFields]) -> PlatformLink:
        """Store the attributes of a link that have changed, adding the link if it is new."""
        link = self.links.get(link_id) or PlatformLink(link_id)
        if changes := keep_unknown(_changes(link, values), {"settings": link.settings}):
            await self.log.write(PlatformLinkChanged(link=link_id, changes=changes))
        return self.links[link_id]

    async def record_delivery(self, link: PlatformLink, student: str, delivery: Delivery) -> None:
        """Store the outcome of sending a score."""
        if delivery != link.deliveries.get(student):
            fields = asdict(delivery)
            since = fields.pop("unauthorized_since")
            stored = cast("DeliveryFields", fields)
            await self.log.write(
                ScoreDelivered(link=link.id, member=student, delivery=stored, unauthorized_since=since)
            )

    async def record_due(self, link: PlatformLink, student: str, due: int) -> None:
        """Store the due date that the platform gives a student."""
        await self.log.write(DueDateReported(link=link.id, member=student, due=due))

    def apply(self, kind: str, data: Mapping[str, Any]) -> None:
        """Apply a stored record."""
        match record := CONNECTION_STREAM.read(kind, data):
            case ConnectionChanged():
                for name, value in record.changes.items():
                    setattr(self, name, value)
            case PlatformLinkChanged():
                self._change_link(record)
            case ScoreDelivered():
                delivery = Delivery(**record.delivery, unauthorized_since=record.unauthorized_since)
                self.links[record.link].deliveries[record.member] = delivery
            case DueDateReported():
                self.links[record.link].student_due[record.member] = record.due
            case MemberForgotten():
                for link in self.links.values():
                    link.student_due.pop(record.member, None)
                    link.deliveries.pop(record.member, None)
            case Tidied() | None:
                pass
            case _:
                assert_never(record)

    def _change_link(self, record: PlatformLinkChanged) -> None:
        link = self.links.setdefault(record.link, PlatformLink(record.link))
        if record.changes.keys() & {"assignment", "column_url"}:
            link.deliveries.clear()
        if "column_url" in record.changes:
            link.has_added_column = bool(link.assignment) and not link.column_url
        for name, value in record.changes.items():
            setattr(link, name, value)


def _changes[Fields: (ConnectionFields, LinkFields)](target: object, values: Fields) -> Fields:
    return cast("Fields", {name: value for name, value in values.items() if getattr(target, name) != value})
