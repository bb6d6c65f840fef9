"""A program's disk: keys with JSON values, in SQLite."""

from __future__ import annotations

import json
import sqlite3
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from app.local_cluster.layout import ClusterError


class Disk:
    """The persistent state of one server. All methods raise ClusterError."""

    def __init__(self, path: Path) -> None:
        self._path = path
        with self._reporting("open"):
            self._database = sqlite3.connect(path)
            self._database.executescript(
                "PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA fullfsync = ON;"
                "CREATE TABLE IF NOT EXISTS disk (key TEXT PRIMARY KEY, value TEXT NOT NULL)"
            )

    def read(self) -> dict[str, Any]:
        """Return all keys with their values."""
        with self._reporting("read"):
            return {key: json.loads(value) for key, value in self._database.execute("SELECT key, value FROM disk")}

    def write(self, changes: Mapping[str, Any]) -> None:
        """Change some keys atomically, and return once that is synced. None removes a key."""
        with self._reporting("write to"), self._database:
            for key, value in changes.items():
                if value is None:
                    self._database.execute("DELETE FROM disk WHERE key = ?", (key,))
                else:
                    self._database.execute("REPLACE INTO disk VALUES (?, ?)", (key, json.dumps(value)))

    def close(self) -> None:
        """Close the database."""
        self._database.close()

    @contextmanager
    def _reporting(self, verb: str) -> Iterator[None]:
        try:
            yield
        except sqlite3.Error as error:
            may_be_full = error.sqlite_errorname.startswith(("SQLITE_FULL", "SQLITE_IOERR"))
            advice = ". If the disk is full, make room and restart the server" if may_be_full else ""
            raise ClusterError(f"cannot {verb} {self._path}: {error}{advice}") from None
