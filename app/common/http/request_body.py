"""Reading of request bodies, with limits on size and time."""

from __future__ import annotations

import asyncio
from typing import Final
from urllib.parse import parse_qsl

from starlette.requests import ClientDisconnect, Request

from app.common.errors import RequestError
from app.common.texts import Errors, Legal

MAX_UPLOAD_BYTES: Final = 32 * 1024 * 1024
"""The size of the largest body that any route accepts. Forwarding and the example proxies have the same limit."""
MAX_JSON_VALUES: Final = 50_000
"""Parsing blocks the event loop, and its time depends on the number of values much more than on their length."""
MAX_FORM_FIELDS: Final = 1_000
BODY_S: Final = 60.0
"""The timeout for receiving a body."""


async def read_body(request: Request, largest: int, says: str = "") -> bytes:
    """Read the body. Raise RequestError with 413 as soon as it is too large, or with 408 on a timeout.

    If the body carries a file, `says` names the limit of that file in place of the limit of the body.
    """
    says, legal = says or Errors.body_too_large(f"{largest:,}"), Legal.most_bytes(f"{largest:,}")
    too_large = RequestError("too_large", says, where="body", legal=legal, status=413)
    announced = request.headers.get("content-length", "")
    if announced.isascii() and announced.isdigit() and int(announced) > largest:
        raise too_large
    body = bytearray()
    try:
        async with asyncio.timeout(BODY_S):
            async for chunk in request.stream():
                body += chunk
                if len(body) > largest:
                    raise too_large
    except TimeoutError:
        legal = Legal.body_within(f"{BODY_S:.0f}")
        raise RequestError("too_slow", Errors.body_too_slow(), where="body", legal=legal, status=408) from None
    except ClientDisconnect:
        raise RequestError("gone", Errors.body_incomplete(), where="body") from None
    return bytes(body)


def has_many_values(body: bytes) -> bool:
    """Return whether a JSON body has too many values to be parsed on the event loop."""
    if len(body) <= MAX_JSON_VALUES:
        return False
    # A value and its key have at most four quotation marks.
    max_quotes = 4 * MAX_JSON_VALUES
    parts = body.replace(b"\\\\", b"").replace(b'\\"', b"").split(b'"', max_quotes)
    outside_strings = b"".join(parts[::2])
    return len(parts) > max_quotes or sum(map(outside_strings.count, b",[{")) > MAX_JSON_VALUES


def check_json_size(body: bytes) -> bytes:
    """Return the body of a request that takes no lists. Raises RequestError with 413 if it has too many values."""
    if has_many_values(body):
        says, legal = Errors.too_many_values(f"{MAX_JSON_VALUES:,}"), Legal.most_values(f"{MAX_JSON_VALUES:,}")
        raise RequestError("too_large", says, where="body", legal=legal, status=413)
    return body


def parse_form(body: bytes) -> dict[str, str]:
    """Parse a URL-encoded form. Fields after the first `MAX_FORM_FIELDS` are ignored, which limits the time."""
    fields = body.decode("utf-8", "replace").split("&", MAX_FORM_FIELDS)[:MAX_FORM_FIELDS]
    return dict(parse_qsl("&".join(fields), keep_blank_values=True))
