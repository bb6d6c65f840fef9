"""The file that says which cluster a data folder belongs to."""

from __future__ import annotations

import json
from collections.abc import Sequence
from pathlib import Path
from typing import Final

from app.common import shell
from app.local_cluster.layout import DISK, ClusterError

MANIFEST: Final = "cluster.json"
VERSIONS: Final = (1, 2)
"""Version 2 names the program, and its writes carry the store's limit, which version 1 would take for their value."""
ADVICE: Final = "Delete it, or name another folder with --data"


class DataFolder:
    """A folder that a cluster is about to use. The constructor raises ClusterError if it has another one's data.

    `command` is None for the built-in Raft.
    """

    def __init__(self, path: Path, size: int, command: Sequence[str] | None) -> None:
        self._path = path
        self._manifest = {"version": VERSIONS[-1], "servers": size, "built_in": command is None}
        self.command = None if command is None else list(command)
        self._has_data = any(path.glob(f"*/{DISK}")) and (path / MANIFEST).exists()
        self._writer = self._read_writer() if self._has_data else self.command

    @property
    def warning(self) -> str:
        """The warning about data that another command has written, or ""."""
        if self._writer in (None, self.command):
            return ""
        says = f"{self._path} has the data of another command: {shell.join(self._writer or ())}"
        return f"{says}. One program cannot use the data of another. {ADVICE}."

    @property
    def likely_cause(self) -> str:
        """The advice for a server that has failed, if the folder may be the reason, or ""."""
        if self.warning:
            return f"The likely cause: {self.warning}"
        if self._has_data and self.command is not None:
            says = f"If another program, or another version of this one, has written {self._path}"
            return f"{says}, that is the likely cause. {ADVICE}."
        return ""

    def claim(self, *, has_started: bool) -> None:
        """Write the manifest. It names the command only once that `has_started` with the data. Raises OSError."""
        manifest = self._manifest | {"command": self.command if has_started else self._writer}
        temporary = self._path / f"{MANIFEST}.new"
        temporary.write_text(json.dumps(manifest), encoding="utf-8")
        temporary.replace(self._path / MANIFEST)

    def _read_writer(self) -> list[str] | None:
        try:
            found = json.loads((self._path / MANIFEST).read_bytes())
            if found["version"] not in VERSIONS:
                raise ClusterError(f"{self._path} has the data of a newer release. {ADVICE}")
            if (found["servers"], found["built_in"]) == (self._manifest["servers"], self._manifest["built_in"]):
                return [str(word) for word in found.get("command") or ()] or None
            whose = f"{found['servers']} servers of {'the built-in Raft' if found['built_in'] else 'your own program'}"
        except ValueError, LookupError, TypeError:
            whose = "an unknown cluster"
        raise ClusterError(f"{self._path} has the data of {whose}. {ADVICE}")
