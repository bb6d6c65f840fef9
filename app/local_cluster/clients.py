"""Clients that append to keys and read them over HTTP, and record what they were told."""

from __future__ import annotations

import secrets
import time
from collections.abc import Callable, Collection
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


class Workload:
    """The operations of all clients. Each write appends a word of its own, so a later read shows whether it is lost.

    The keys change during the run, which keeps their values and the search for a valid order short. `confirmed` has
    each confirmed write with the server that confirmed it. `is_full` is set once the store has refused one. A
    client leaves a server that is `avoided`, even if that answers.
    """

    def __init__(self, now_us: Callable[[], int]) -> None:
        self.now_us = now_us
        self.calls: list[Call] = []
        self.confirmed: list[tuple[Call, str]] = []
        self.is_full = False
        self.avoided: Collection[str] = ()
        self._numbers = count()
        # The folder may have the keys of earlier runs.
        self._prefix = secrets.token_hex(2)
        self._random = Random()  # noqa: S311 - no secret

    def next_command(self, read_share: float = READ_SHARE) -> Command:
        """Return the next operation."""
        number = next(self._numbers)
        key = f"{self._prefix}-{number // OPERATIONS_PER_KEY}"
        return Command("get", key) if self._random.random() < read_share else Command("append", key, f"{number},")


class HttpClient:
    """A client that has one request at a time, and follows redirects. It begins with `server`, or else with any."""

    def __init__(self, name: str, layout: Layout, workload: Workload, server: str = "") -> None:
        self._name = name
        self._servers = {layout.http_port(each): each for each in layout.names}
        self._workload = workload
        port = layout.http_port(server or secrets.choice(layout.names))
        self._connection = HTTPConnection(HOST, port, timeout=TIMEOUT_S)

    def send(self, command: Command) -> Call | None:
        """Send a command, and record it. Return None if it had no effect, and turn to another server.

        Do not send it again after a request without an answer, because it could then take effect twice.
        """
        try:
            if self._connection.sock is None:
                self._connection.connect()
        except OSError:
            self._move_on()
            return None
        call = Call(self._name, command, self._workload.now_us(), PENDING, None)
        try:
            if not self._request(call):
                return None
        except OSError, HTTPException:
            self._move_on()
        self._workload.calls.append(call)
        return call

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
        if response.status == HTTPStatus.INSUFFICIENT_STORAGE:
            self._workload.is_full = True
            return False
        if response.status in (HTTPStatus.OK, HTTPStatus.NOT_FOUND):
            call.result = text if call.command.op == "get" and response.status == HTTPStatus.OK else None
            call.completed = self._workload.now_us()
            server = self._servers[self._connection.port]
            if call.command.op == "append":
                self._workload.confirmed.append((call, server))
            if server in self._workload.avoided:
                self._move_on()
        return True

    def _move_on(self, port: int | None = None) -> None:
        """Turn to the server on a port, or else to any other one after a pause."""
        self._connection.close()
        if port is None:
            time.sleep(RETRY_S)
        others = [other for other in self._servers if other != self._connection.port]
        self._connection = HTTPConnection(HOST, port or secrets.choice(others), timeout=TIMEOUT_S)
