"""The records in the journal stream of a course's connection to a learning platform.

A record about a student has their ID in the course as its `member`.
"""

from __future__ import annotations

from typing import Final, TypedDict

from app.common.wire.course.assignments import KindName
from app.common.wire.lti import LinkWarning
from app.storage.typed_records import StreamType, TimedRecord
from app.teaching.courses.options import OptionFields
from app.teaching.event_log.records import MemberForgotten, MemberRecord, Tidied


class ConnectionFields(TypedDict, total=False):
    """Attributes of a `Connection`."""

    platform: str
    deployment: str
    context: str
    title: str
    base_url: str
    is_canvas: bool
    is_moodle: bool
    roster_url: str
    roster_fetched_at: int
    is_upgraded: bool


class Selection(TypedDict):
    """The content from which a link's assignment was made."""

    kind: KindName
    options: OptionFields


class LinkSettings(TypedDict):
    """The settings of an assignment that a launch reports."""

    title: str
    due: int | None
    late_per_day: float


class LinkFields(TypedDict, total=False):
    """Attributes of a `PlatformLink`."""

    assignment: str
    selection: Selection
    edited: dict[str, str] | None
    settings: LinkSettings
    follows_platform: bool
    platform_due: int | None
    warnings: list[LinkWarning]
    column_url: str
    columns_url: str
    may_read_results: bool


class DeliveryFields(TypedDict):
    """A stored `Delivery`, without `unauthorized_since`."""

    given: float
    possible: float
    is_sent: bool
    error: str
    refusal: str
    accepted: float | None
    accepted_at: int
    has_submission: bool
    comment: str


class ConnectionChanged(TimedRecord, kind="changed"):
    """Attributes of the `Connection` have changed."""

    changes: ConnectionFields


class PlatformLinkChanged(TimedRecord, kind="linked"):
    """A `PlatformLink` was added, or attributes of it have changed."""

    link: str
    changes: LinkFields


class ScoreDelivered(MemberRecord, kind="delivered"):
    """The server has tried to send a score.

    `unauthorized_since` is outside the `delivery`, because the releases up to 0.9.0 refuse unknown names in that.
    """

    link: str
    delivery: DeliveryFields
    unauthorized_since: int = 0


class DueDateReported(MemberRecord, kind="dated"):
    """The platform has given a student a due date."""

    link: str
    due: int


ConnectionRecord = ConnectionChanged | PlatformLinkChanged | ScoreDelivered | DueDateReported | MemberForgotten | Tidied
CONNECTION_STREAM: Final = StreamType[ConnectionRecord]("lti:", ConnectionRecord)
