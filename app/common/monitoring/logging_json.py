"""Structured logging: one JSON object per line on stderr, or only the problems in a terminal.

Requests are logged here rather than by uvicorn, because query strings can contain room keys.
"""

from __future__ import annotations

import json
import logging
import re
import sys
import time
from datetime import UTC, datetime
from typing import Final

from starlette.types import ASGIApp, Message, Receive, Scope, Send

LOGGER: Final = "orbital"

_PRIVATE: Final = re.compile(r"(/(?:lti/report|lti/register|imports)/).+", re.DOTALL)
"""Paths that contain a secret token, which grants access to a report, a log or platform registration."""
_PLAIN: Final = frozenset({*vars(logging.makeLogRecord({})), "message", "color_message"})


class JsonFormatter(logging.Formatter):
    """A JSON formatter with time, level, logger, message, `extra` fields and any traceback."""

    def format(self, record: logging.LogRecord) -> str:
        line: dict[str, object] = {
            "time": datetime.fromtimestamp(record.created, UTC).isoformat(timespec="milliseconds"),
            "level": record.levelname.lower(),
            "logger": record.name,
            "message": record.getMessage(),
        }
        line.update(_extra_fields(record))
        if record.exc_info:
            line["traceback"] = self.formatException(record.exc_info)
        return json.dumps(line, default=str, ensure_ascii=False)


class TerminalFormatter(logging.Formatter):
    """A formatter for a person: the level, the message and the `extra` fields in one line, and any traceback."""

    def formatMessage(self, record: logging.LogRecord) -> str:  # noqa: N802 - overrides the base class
        fields = ", ".join(f"{key}: {value}" for key, value in _extra_fields(record).items())
        line = f"orbital-raft: {record.levelname.lower()}: {record.message.strip()}{fields and f' ({fields})'}"
        # A message can quote a visitor or a learning platform, which must not send control sequences to the terminal.
        return "".join(each if each.isprintable() else repr(each)[1:-1] for each in line)


def _extra_fields(record: logging.LogRecord) -> dict[str, object]:
    return {key: value for key, value in vars(record).items() if key not in _PLAIN}


def start_logging(level: str, *, is_chosen: bool) -> None:
    """Configure logging. uvicorn and websockets log only warnings and errors.

    Unless the user has chosen the level, a terminal gets only warnings and errors, so that the address and the
    instructor key stay on the screen.
    """
    is_brief = not is_chosen and sys.stderr is not None and sys.stderr.isatty()
    handler = logging.StreamHandler()
    handler.setFormatter(TerminalFormatter() if is_brief else JsonFormatter())
    logging.basicConfig(level=logging.WARNING if is_brief else level.upper(), handlers=[handler], force=True)
    for name in ("uvicorn", "uvicorn.error", "uvicorn.access", "websockets"):
        logging.getLogger(name).setLevel(logging.WARNING)


class RequestLog:
    """Middleware that logs each request's method, path, status and duration. The query string is omitted."""

    def __init__(self, app: ASGIApp) -> None:
        self.app = app
        self._log = logging.getLogger(f"{LOGGER}.http")

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            await self.app(scope, receive, send)
            return
        began = time.perf_counter()
        status = 500

        async def watch(message: Message) -> None:
            nonlocal status
            if message["type"] == "http.response.start":
                status = message["status"]
            await send(message)

        try:
            await self.app(scope, receive, watch)
        finally:
            spent_ms = round((time.perf_counter() - began) * 1000, 1)
            path = _PRIVATE.sub(r"\1...", scope["path"])
            fields = {"method": scope["method"], "path": path, "status": status, "ms": spent_ms}
            self._log.info("request", extra=fields)
