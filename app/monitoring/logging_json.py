"""The server's log: one JSON object per line on standard error.

Request lines are written here and not by the web server, because a query string may hold a room's key.
"""

from __future__ import annotations

import json
import logging
import re
import time
from datetime import UTC, datetime
from typing import Final

from starlette.types import ASGIApp, Message, Receive, Scope, Send

LOGGER: Final = "orbital"

_PRIVATE: Final = re.compile(r"(/(?:lti/report|lti/register|imports)/).+", re.DOTALL)
"""The paths that hold a secret: anyone who knows one can open a report or a log, or register a platform."""
_PLAIN: Final = frozenset(vars(logging.makeLogRecord({})))


class JsonFormatter(logging.Formatter):
    """A record as JSON: time, level, logger, message, whatever `extra` brought, and a traceback if there is one."""

    def format(self, record: logging.LogRecord) -> str:
        line: dict[str, object] = {
            "time": datetime.fromtimestamp(record.created, UTC).isoformat(timespec="milliseconds"),
            "level": record.levelname.lower(),
            "logger": record.name,
            "message": record.getMessage(),
        }
        line.update({key: value for key, value in vars(record).items() if key not in _PLAIN and key != "color_message"})
        if record.exc_info:
            line["traceback"] = self.formatException(record.exc_info)
        return json.dumps(line, default=str, ensure_ascii=False)


def start_logging(level: str) -> None:
    """Let everything be logged as JSON. The web server itself only speaks up when something is wrong."""
    handler = logging.StreamHandler()
    handler.setFormatter(JsonFormatter())
    logging.basicConfig(level=level.upper(), handlers=[handler], force=True)
    for name in ("uvicorn", "uvicorn.error", "uvicorn.access", "websockets"):
        logging.getLogger(name).setLevel(logging.WARNING)


class RequestLog:
    """Writes a line for every request: method, path without its query, status, milliseconds."""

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
