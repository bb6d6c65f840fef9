"""Declared types for the journal's records. Each stream has a module with one class for each kind of record.

The kinds and the names of the fields are stored, so they never change. A field that an earlier release did not write
needs a default. A mapping inside a field declares its names too, as `unknown_names` describes.
"""

from __future__ import annotations

import logging
from collections.abc import Iterable, Mapping
from dataclasses import MISSING, dataclass, field, fields, replace
from enum import Enum, auto
from functools import cache
from typing import (
    Annotated,
    Any,
    ClassVar,
    Final,
    Literal,
    Self,
    TypeVar,
    cast,
    dataclass_transform,
    get_args,
    get_type_hints,
)

from app.storage.record import Record
from app.storage.unknown_names import Reader, as_stored, mapping_reader, reader_for


class Privacy(Enum):
    """How a field relates to personal data. `tests/app/storage/test_personal_fields.py` holds erasure to this."""

    SUBJECT = auto()
    """The ID of the student or member whom the record is about. Erasing them deletes the record."""
    PERSONAL = auto()
    """A name, an identifier or a text of one student. It is deleted with its record, or with that student's stream."""
    PER_STUDENT = auto()
    """A list with an item for each of several students. Erasing a student removes their item."""
    STAFF = auto()
    """The name or login of a staff member. A name stays until the course is deleted."""


# These are plain aliases, so that a field's annotation is the `Annotated` itself.
T = TypeVar("T")
Subject = Annotated[T, Privacy.SUBJECT]
Personal = Annotated[T, Privacy.PERSONAL]
PerStudent = Annotated[T, Privacy.PER_STUDENT]
OfStaff = Annotated[T, Privacy.STAFF]


class Absent(Enum):
    """The type of `ABSENT`, the default of an optional field in which None has a meaning of its own."""

    ABSENT = auto()

    def __bool__(self) -> Literal[False]:
        return False


ABSENT: Final = Absent.ABSENT


def optional[T](default: T) -> T:
    """Declare a field that is not stored while it has its default."""
    return field(default=default, metadata={"omitted": default})


@dataclass_transform(kw_only_default=True, frozen_default=True, field_specifiers=(field,))
class TypedRecord:
    """The base class for kinds of records. A subclass is a frozen dataclass whose fields have JSON values."""

    kind: ClassVar[str]
    _omitted: ClassVar[dict[str, object]]
    """The name of each field, with the value that is not stored."""

    def __init_subclass__(cls, kind: str = "") -> None:
        cls.kind = kind
        declared = fields(cast("Any", dataclass(cls, frozen=True, kw_only=True)))
        cls._omitted = {each.name: each.metadata.get("omitted", MISSING) for each in declared}

    @classmethod
    def from_data(cls, data: Mapping[str, Any]) -> Self:
        """Build a record from stored data, without the names of later versions. Raises TypeError if incomplete."""
        try:
            # Most records have neither a mapping nor an unknown field, and loading spends much of its time here.
            return cls(**(cls._reader()(data) if cls._nested_fields() else data))
        except TypeError:
            return cls(**cls._reader()(data))

    @classmethod
    def match(cls, record: Record) -> Self | None:
        """Return a stored record as this type, or None if it is of another kind."""
        return cls.from_data(record.data) if record.kind == cls.kind else None

    @property
    def data(self) -> dict[str, Any]:
        """The fields as they are stored, with the names that later versions have stored inside them."""
        values = vars(self)
        data = {name: values[name] for name, omitted in self._omitted.items() if values[name] is not omitted}
        return data | {name: as_stored(data[name]) for name in self._nested_fields() if name in data}

    def to_record(self, stream: str) -> Record:
        """Return the record to store in a stream."""
        return Record(stream, self.kind, self.data)

    def in_place_of(self, stored: Record) -> Record:
        """Return a stored record with these fields. It keeps the fields of later versions."""
        return replace(stored, data={**stored.data, **self.data})

    @classmethod
    def field_types(cls) -> dict[str, object]:
        """Return the declared type of each field."""
        hints = get_type_hints(cls, include_extras=True)
        return {name: hints[name] for name in cls._omitted}

    @classmethod
    @cache
    def _reader(cls) -> Reader:
        return mapping_reader(cls.field_types())

    @classmethod
    @cache
    def _nested_fields(cls) -> list[str]:
        return [name for name, hint in cls.field_types().items() if reader_for(hint) is not None]


class TimedRecord(TypedRecord):
    """A record with a Unix time."""

    at: int = 0

    def stamped(self, stream: str, now: float) -> Record:
        """Return the record to store in a stream, with the current time unless the writer has given one."""
        return Record(stream, self.kind, {**self.data, "at": self.at or int(now)})


class StreamType[R: TypedRecord]:
    """The kinds of records in the streams with a prefix. Pass their union both as `R` and as `types`."""

    def __init__(self, prefix: str, types: object) -> None:
        self.prefix = prefix
        self.types: dict[str, type[R]] = {each.kind: each for each in get_args(types) or (cast("Any", types),)}
        self._unknown: set[str] = set()

    def read(self, kind: str, data: Mapping[str, Any]) -> R | None:
        """Return a record as its type, or None for a kind that a later version wrote. That stays in the journal."""
        if (known := self.types.get(kind)) is not None:
            return known.from_data(data)
        if kind not in self._unknown:
            self._unknown.add(kind)
            logging.getLogger("orbital.journal").warning(
                "records of an unknown kind are kept, but not read", extra={"stream": self.prefix, "kind": kind}
            )
        return None

    def read_all(self, records: Iterable[Record]) -> list[R]:
        """Return the records of known kinds as their types."""
        return [typed for each in records if (typed := self.read(each.kind, each.data)) is not None]
