"""Checkpoint files, stored next to the journal. They are a cache and can be deleted safely."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Final

from app.common.security import Signer

FOLDER: Final = "checkpoints"

_ROOM: Final = re.compile(r"[A-Za-z0-9_-]+")


class CheckpointFiles:
    """One checkpoint file per room. Files are signed with the server's key and verified before use."""

    def __init__(self, data_dir: Path, signer: Signer) -> None:
        self._folder = data_dir / FOLDER
        self._signer = signer

    def write(self, room: str, content: bytes) -> None:
        """Replace a room's checkpoint atomically. Raises OSError."""
        self._folder.mkdir(mode=0o700, exist_ok=True)
        path = self._path(room)
        new = path.with_suffix(".new")
        new.write_bytes(self._signature(room, content) + b"\n" + content)
        new.chmod(0o600)
        new.replace(path)

    def read(self, room: str) -> bytes | None:
        """Return a room's checkpoint, or None if it is missing or its signature is invalid."""
        try:
            signature, _, content = self._path(room).read_bytes().partition(b"\n")
        except OSError:
            return None
        # The signature rejects files that were truncated, modified or copied from another room.
        return content if signature == self._signature(room, content) else None

    def forget(self, room: str) -> None:
        """Delete a room's checkpoint, and any that a crash has left half written."""
        self._path(room).unlink(missing_ok=True)
        self._path(room).with_suffix(".new").unlink(missing_ok=True)

    def _path(self, room: str) -> Path:
        if not _ROOM.fullmatch(room):
            raise ValueError(f"{room!r} is no room")
        return self._folder / room

    def _signature(self, room: str, content: bytes) -> bytes:
        return self._signer.sign(b"checkpoint " + room.encode() + b"\n" + content).encode()
