"""The keys and registrations of the data folder, kept equal on all servers through the database.

The rest of the program reads and writes them as files, as it does on a single server. So does `orbital-raft lti`, which
therefore works on the folder of any running server.
"""

from __future__ import annotations

import threading
from pathlib import Path
from typing import Final

from app.common.private_files import write_private
from app.common.security import KEY_FILE as SIGNING_KEY
from app.common.security import Signer
from app.server.several_servers.database import SCHEMA_LOCK, Database
from app.storage.copy import RESTORED_AT
from app.storage.journal import FILE as JOURNAL
from app.teaching.auth.instructor_key import FILE as INSTRUCTOR_KEY
from app.teaching.auth.instructor_key import Instructor
from app.teaching.lti.platforms import FILE as PLATFORMS
from app.teaching.lti.signing_keys import FILE as LTI_KEYS
from app.teaching.lti.signing_keys import SigningKeys

NAMES: Final = (SIGNING_KEY, INSTRUCTOR_KEY, PLATFORMS, LTI_KEYS, RESTORED_AT)
STORE: Final = "INSERT INTO orbital.file VALUES (%s, %b) ON CONFLICT (name) DO UPDATE SET content = excluded.content"


class SharedFiles:
    """A data folder as a copy of the files in the database. Methods block, and raise JournalError or OSError."""

    def __init__(self, database: Database, folder: Path) -> None:
        self._database = database
        self._folder = folder
        self._synchronized: dict[str, bytes | None] = {}
        self._lock = threading.Lock()

    def open(self) -> str | None:
        """Fetch the files, and create the keys for a new database. Return the instructor key if it is new.

        Raises ValueError if the folder has the journal of a single server, whose keys must not be replaced.
        """
        if (self._folder / JOURNAL).exists():
            raise ValueError(
                f"{self._folder} holds the journal of a single server. Copy it into the database with "
                "`orbital-raft database import`, and give this server an empty --data-dir"
            )
        self._folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        with self._database.transaction() as connection:
            connection.execute("SELECT pg_advisory_xact_lock(%s)", (SCHEMA_LOCK,))
            self.synchronize()
            Signer(self._folder)
            # If each server generated this key on first use, a platform could cache one that is then replaced.
            if not (self._folder / LTI_KEYS).exists():
                SigningKeys(self._folder).rotate()
            fresh = Instructor(self._folder).fresh
            self.synchronize()
        return fresh

    def synchronize(self) -> None:
        """Store the files that have changed here since the last call, and fetch the others."""
        with self._lock:
            stored = dict(self._database.query("SELECT name, content FROM orbital.file"))
            for name in NAMES:
                local, remote = self._read(name), stored.get(name)
                is_changed_here = local != self._synchronized.get(name, local if remote is not None else None)
                # Other servers sign with the stored key, so it is never replaced.
                if is_changed_here and local is not None and (name != SIGNING_KEY or remote is None):
                    self._database.query(STORE, name, local)
                    remote = local
                elif remote is not None and remote != local:
                    write_private(self._folder / name, remote)
                self._synchronized[name] = remote

    def has_changes(self) -> bool:
        """Return whether a file has changed here, and is not stored yet."""
        return any(self._read(name) not in (None, self._synchronized.get(name)) for name in NAMES)

    def _read(self, name: str) -> bytes | None:
        try:
            return (self._folder / name).read_bytes()
        except FileNotFoundError:
            return None


def replace_instructor_key(database: Database, content: bytes) -> None:
    """Store the file of a new key, which running servers then fetch. Raises ValueError if no server has run yet."""
    [(has_table,)] = database.query("SELECT to_regclass('orbital.file') IS NOT NULL")
    if not has_table:
        raise ValueError("no server has used this database yet; the first one prints the key")
    database.query(STORE, INSTRUCTOR_KEY, content)
