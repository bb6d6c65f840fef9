"""The files of one upload, in a temporary folder.

A client announces all files first, so that those past a limit are refused before they are sent. It then sends each in
parts, because a learning platform's archive can be larger than any request may be.
"""

from __future__ import annotations

import shutil
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from typing import Final

from app.common.errors import RequestError
from app.common.wire.uploads import UnusedFile
from app.storage.lock import FolderLock
from app.teaching.grading.sources import MAX_BYTES
from app.teaching.grading.uploads.texts import UploadTexts

INNER_FOLDER: Final = "upload"
MB: Final = 1024 * 1024
MAX_TOTAL_BYTES: Final = 512 * MB
MAX_PART_BYTES: Final = 4 * MB


def delete_abandoned(folder: Path) -> None:
    """Delete the uploads that no running server has locked. The servers of one machine share their folder."""
    for upload in folder.glob("*"):
        # A server creates the inner folder once it has the lock.
        with suppress(OSError):
            if (upload / INNER_FOLDER).exists():
                FolderLock(upload).release()
                shutil.rmtree(upload)


class UploadedFiles:
    """The announced files, by their numbers. The methods use the disk, and raise OSError, so call them in a thread."""

    def __init__(self, folder: Path, announced: Sequence[tuple[str, int]]) -> None:
        """Create an empty file for each path and size that is accepted."""
        self.folder = folder
        self.accepted: dict[int, tuple[Path, int]] = {}
        self.refused: list[UnusedFile] = []
        self._root = folder / INNER_FOLDER
        self._lock = FolderLock(folder)
        self._root.mkdir()
        room = MAX_TOTAL_BYTES
        for number, (name, size) in enumerate(announced):
            limit = MAX_TOTAL_BYTES if name.lower().endswith(".zip") else MAX_BYTES
            if size > limit:
                self._refuse(name, UploadTexts.too_large(limit // MB))
            elif size > room:
                self._refuse(name, UploadTexts.no_room(MAX_TOTAL_BYTES // MB))
            elif (path := self._create(name)) is None:
                self._refuse(name, UploadTexts.bad_path())
            else:
                self.accepted[number] = path, size
                room -= size

    def write(self, number: int, offset: int, part: bytes) -> None:
        """Store a part of a file. It may repeat an earlier part, but not leave a gap. Raises RequestError."""
        path, size = self.accepted.get(number, (None, 0))
        if path is None or offset > path.stat().st_size or offset + len(part) > size:
            raise RequestError("bad_part", UploadTexts.bad_part(), where="offset", status=409)
        with path.open("r+b") as file:
            file.seek(offset)
            file.write(part)

    def input_path(self) -> Path:
        """Return what one would pass to `orbital-raft grade`. Raises RequestError if a file is incomplete."""
        if any(path.stat().st_size != size for path, size in self.accepted.values()):
            raise RequestError("incomplete", UploadTexts.incomplete(), status=409)
        # Among several files, an archive or a folder is one student's. Alone, it holds the work of the whole class.
        first, *others = list(self._root.iterdir()) or [self._root]
        return first if not others and (first.is_dir() or first.suffix.lower() == ".zip") else self._root

    def delete(self) -> None:
        """Delete the folder."""
        self._lock.release()
        shutil.rmtree(self.folder, ignore_errors=True)

    def _refuse(self, name: str, says: str) -> None:
        self.refused.append({"file": name, "student": "", "says": says})

    def _create(self, name: str) -> Path | None:
        """Create an empty file, or return None if its name is invalid, is taken, or leads out of the folder."""
        try:
            path = (self._root / name).resolve()
            if self._root.resolve() not in path.parents:
                return None
            path.parent.mkdir(parents=True, exist_ok=True)
            path.touch(exist_ok=False)
        except OSError, ValueError:
            return None
        return path
