"""Clients that append to keys and read them over HTTP, and record what they were told."""

from __future__ import annotations

import secrets
import time
from collections.abc import Callable
from http import HTTPStatus
from http.client import HTTPConnection, HTTPException
from itertools import count
from random import Random
from typing import Final
from urllib.parse import urlsplit

from app.local_cluster.layout import HOST, Layout
from raft_core.check import PENDING, Call
from raft_core.machine import Command

TIMEOUT_S: Final = 1.0
RETRY_S: Final = 0.02
OPERATIONS_PER_KEY: Final = 40
READ_SHARE: Final = 0.25
METHODS: Final = {"get": "GET", "append": "PATCH"}


def now_us() -> int:
    """Return the time on the clock of the history."""
    return time.monotonic_ns() // 1000


class Workload:
    """The operations of all clients. Each write appends a word of its own, so a later read shows whether it is lost.

    The keys change during the run, which keeps their values and the search for a valid order short.
    """

    def __init__(self) -> None:
        self.calls: list[Call] = []
        self._numbers = count()
        # The folder may have the keys of earlier runs.
        self._prefix = secrets.token_hex(2)
        self._random = Random()  # noqa: S311 - no secret

    def next_command(self) -> Command:
        """Return the next operation."""
        number = next(self._numbers)
        key = f"{self._prefix}-{number // OPERATIONS_PER_KEY}"
        return Command("get", key) if self._random.random() < READ_SHARE else Command("append", key, f"{number},")

    @property
    def confirmed(self) -> list[Call]:
        """The writes that were confirmed."""
        return [call for call in self.calls if call.command.op == "append" and call.completed != PENDING]


class Client:
    """A client that has one request at a time, and follows redirects."""

    def __init__(self, name: str, layout: Layout, calls: list[Call]) -> None:
        self._name = name
        self._ports = [layout.http_port(server) for server in layout.names]
        self._calls = calls
        self._connection = HTTPConnection(HOST, secrets.choice(self._ports), timeout=TIMEOUT_S)

    def execute(self, command: Command, gives_up: Callable[[], bool]) -> Call | None:
        """Send a command until a server accepts it, and record it. Return None if no server did.

        It is never sent again after a request without an answer, because it could then take effect twice.
        """
        call = Call(self._name, command, now_us(), PENDING, None)
        while not gives_up():
            try:
                if self._connection.sock is None:
                    self._connection.connect()
            except OSError:
                self._move_on()
                continue
            try:
                if not self._request(call):
                    continue
            except (OSError, HTTPException):
                self._move_on()
            self._calls.append(call)
            return call
        return None

    def close(self) -> None:
        """Close the connection."""
        self._connection.close()

    def _request(self, call: Call) -> bool:
        """Send a request, complete its call if it has succeeded, and return False if it was refused."""
        self._connection.request(METHODS[call.command.op], f"/kv/{call.command.key}", call.command.value)
        response = self._connection.getresponse()
        text = response.read().decode().removesuffix("\n")
        if response.status in (HTTPStatus.TEMPORARY_REDIRECT, HTTPStatus.SERVICE_UNAVAILABLE):
            self._move_on(urlsplit(response.getheader("Location", "")).port)
            return False
        if response.status in (HTTPStatus.OK, HTTPStatus.NOT_FOUND):
            call.result = text if call.command.op == "get" and response.status == HTTPStatus.OK else None
            call.completed = now_us()
        return True

    def _move_on(self, port: int | None = None) -> None:
        """Turn to the server on a port, or else to any other one after a pause."""
        self._connection.close()
        if port is None:
            time.sleep(RETRY_S)
        others = [other for other in self._ports if other != self._connection.port]
        self._connection = HTTPConnection(HOST, port or secrets.choice(others), timeout=TIMEOUT_S)
