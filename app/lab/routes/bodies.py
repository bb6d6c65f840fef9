"""Validation of the JSON bodies of the lab's routes."""

from __future__ import annotations

from typing import Final

from fastapi import Request
from pydantic import BaseModel, ValidationError

from app.common.errors import RequestError
from app.common.http.own_pages import check_type
from app.common.http.request_body import check_json_size, read_body
from app.common.texts import Errors, Legal
from app.common.wire.validation import invalid_field
from app.lab.live.opening import MAX_TRACE
from raft_core.script.words import MAX_BYTES

MAX_BODY_BYTES: Final = max(6 * MAX_BYTES, 2 * MAX_TRACE)
"""The request size limit. JSON escaping can make a script six times as long, and a trace twice as long."""


async def parse_body[Body: BaseModel](
    request: Request, model: type[Body], examples: str | None, largest: int = MAX_BODY_BYTES
) -> Body:
    """Read and validate a request's body. Raises RequestError, which shows the `examples` of valid bodies."""
    check_type(request)
    body = check_json_size(await read_body(request, largest))
    try:
        return model.model_validate_json(body)
    except ValidationError as error:
        found = error.errors(include_url=False)[0]
        where = ".".join(["body", *map(str, found["loc"])])
        if found["type"] == "string_too_long":
            most = f"{found['ctx']['max_length']:,}"
            says, legal = Errors.too_large(most), Legal.most_characters(most)
            raise RequestError("too_large", says, where=where, legal=legal, status=413) from None
        raise RequestError("bad_body", invalid_field(where, found), where=where, legal=examples, status=422) from None
