"""The values and base classes that the requests about a course share."""

from __future__ import annotations

from typing import Annotated, Final

from pydantic import BaseModel, ConfigDict, Field

LATEST: Final = 32_503_680_000
"""The year 3000, the latest accepted time."""
MAX_POINTS: Final = 10_000

Time = Annotated[int, Field(ge=0, le=LATEST)]
Points = Annotated[float, Field(ge=0, le=MAX_POINTS)]
Percent = Annotated[float, Field(ge=0, le=100)]
Line = Annotated[str, Field(max_length=200)]
Comment = Annotated[str, Field(max_length=4_000)]


class CourseRequest(BaseModel):
    """The base class of request bodies. Validation is strict and rejects unknown fields."""

    model_config = ConfigDict(extra="forbid", strict=True)


class PreviewedChange(CourseRequest):
    """A request that can change students' scores or places. Without `accepted_effects`, it has no preview.

    If that field is "", the request is refused if it affects a student. The error has the `effects`, and the `digest`
    that accepts them.
    """

    accepted_effects: Line | None = None
