"""The key-value store that a server applies its log to, and the text of its commands."""

from __future__ import annotations

import json
import secrets
from dataclasses import dataclass
from typing import Final
from urllib.parse import quote, unquote

from app.checking.own_raft.process import shown
from raft_core.machine import Command, Machine, Result
from raft_core.programs.moment import ProgramError

MAX_STORE_BYTES: Final = 4 * 1024 * 1024
"""The size of all keys and values as JSON, which is that of a snapshot. A program handles a snapshot in one piece."""
LIMIT: Final = " max="
"""A write carries its limit, so that every server decides alike, also when a later release replays the log."""


@dataclass(slots=True, frozen=True)
class StoreFull:
    """The result of a write that was not carried out, because the store would have grown beyond `limit` bytes."""

    limit: int


class KeyValueStore:
    """Keys and values, at first those of a snapshot. The constructor raises ProgramError for other data."""

    def __init__(self, snapshot: str = "{}") -> None:
        try:
            self._machine = Machine.holding(dict(json.loads(snapshot)), {})
        except ValueError, TypeError:
            raise ProgramError("it restores the data of a snapshot that nobody took") from None
        self._size = sum(_size_of(key, value) for key, value in self._machine.values.items())

    def snapshot(self) -> str:
        """Return all keys and values as text."""
        return json.dumps(self._machine.values)

    def execute(self, text: str) -> Result | StoreFull:
        """Carry out a command from `format_request`. Raises ProgramError for any other text."""
        command, limit = parse_request(text)
        if command.op == "get":
            return self._machine.execute(command)
        old = self._machine.read(command.key)
        new = {"put": command.value, "append": f"{old or ''}{command.value}"}.get(command.op)
        growth = _size_of(command.key, new) - _size_of(command.key, old)
        if growth > 0 and limit is not None and self._size + growth > limit:
            return StoreFull(limit)
        self._size += growth
        return self._machine.execute(command)


def format_request(op: str, key: str, value: str) -> str:
    """Return the text of a command. Each request is a client of its own, so the store needs no sessions."""
    text = f"c{secrets.randbits(48)}/1 {op} {quote(key)} {quote(value)}".rstrip()
    return f"{text}{LIMIT}{MAX_STORE_BYTES}" if op in ("put", "append") else text


def parse_request(text: str) -> tuple[Command, int | None]:
    """Return a command and its limit, which the writes in a folder of version 1 lack. Raises ProgramError."""
    words, _, limit = text.partition(LIMIT)
    try:
        _, op, key, *value = words.split(" ")
        return Command(op, unquote(key), unquote("".join(value))), int(limit) if limit else None
    except ValueError:
        raise ProgramError(f"it applies a command that no client sent: {shown(text.encode())}") from None


def _size_of(key: str, value: str | None) -> int:
    return 0 if value is None else len(json.dumps({key: value}))
