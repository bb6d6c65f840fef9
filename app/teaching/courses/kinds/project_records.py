"""The records in a student's journal streams of a programming project."""

from __future__ import annotations

import secrets
from collections.abc import Sequence
from dataclasses import field
from typing import Final, NotRequired, TypedDict

from app.storage.typed_records import Personal, StreamType, TypedRecord, optional


class CheckFields(TypedDict):
    """The check in a report that decides one goal of a stage."""

    name: str
    state: str
    says: str
    counts: NotRequired[bool]
    own_passed: NotRequired[bool]


class StageFields(TypedDict):
    """A stage in a report. Only an incomplete one has a `state`, and `says` what to do about it."""

    name: str
    checks: list[CheckFields]
    state: NotRequired[str]
    says: NotRequired[str]


class VersionRecord(TypedRecord):
    """A record with a random ID. The latest ID is the version of the student's work."""

    id: str = field(default_factory=lambda: secrets.token_hex(4))


class ProjectSubmitted(VersionRecord, kind="submitted"):
    """An upload, with the `stages` of its report and the digests of the `report` and the `source`.

    A score from Gradescope has `points` and `possible` instead, and may have no time.
    """

    at: int | None
    stages: Sequence[StageFields] = optional(())
    report: str | None = optional(None)
    source: str | None = optional(None)
    points: float | None = optional(None)
    possible: float | None = optional(None)


class UploadChecked(VersionRecord, kind="checked"):
    """Staff have tested the upload `of` with these stages."""

    of: str
    says: Personal[str]
    stages: Sequence[str]
    points: float
    possible: float


class UploadUntestable(VersionRecord, kind="untestable"):
    """Staff could not test the upload `of`."""

    of: str
    says: Personal[str]


class SourceUploaded(TypedRecord, kind="source"):
    """The source code of the upload `of`, as an archive in base64. Grading does not read this stream."""

    of: str
    zip: Personal[str]


ProjectRecord = ProjectSubmitted | UploadChecked | UploadUntestable
PROJECT_STREAM: Final = StreamType[ProjectRecord]("course-project:", ProjectRecord)
SOURCE_STREAM: Final = StreamType[SourceUploaded]("course-source:", SourceUploaded)
