"""ZIP archives from users. They are read in memory, with a limit on their unpacked size."""

from __future__ import annotations

import zlib
from collections.abc import Callable, Mapping
from io import BytesIO
from typing import Final
from zipfile import ZIP_DEFLATED, ZIP_STORED, BadZipFile, ZipFile, ZipInfo

from raft_core.phrase import Text, Texts

EPOCH: Final = (1980, 1, 1, 0, 0, 0)
UNIX: Final = 3


class Excess(Texts):
    """The limits that an archive or the table in it can exceed."""

    unpacked = Text("it unpacks to more than {most} bytes")
    files = Text("it has more than {most} files")
    rows = Text("it has more than {most} rows")
    cells = Text("it has more than {most} cells")
    characters = Text("it has more than {most} characters")


class ArchiveError(ValueError):
    """The content is not a ZIP archive that can be read."""


class ArchiveTooLargeError(ArchiveError):
    """An archive exceeds a limit, which this error's argument names with a text of `Excess`."""


class RepeatedNameError(ArchiveError):
    """An archive has two files with the name that is this error's argument."""


def read_archive(
    content: bytes, max_bytes: int, max_files: int, ignores: Callable[[str], object] = lambda _: False
) -> dict[str, bytes]:
    """Return an archive's files by path. The sizes that it declares are not trusted. Raises ArchiveError."""
    files: dict[str, bytes] = {}
    left = max_bytes
    try:
        with ZipFile(BytesIO(content)) as archive:
            for entry in archive.infolist():
                name = entry.filename
                if name.endswith("/") or ignores(name):
                    continue
                if name in files:
                    raise RepeatedNameError(name)
                # Only these two methods can stop decompressing at a given size.
                if entry.compress_type not in (ZIP_STORED, ZIP_DEFLATED) or entry.header_offset < 0:
                    raise BadZipFile
                with archive.open(entry) as file:
                    files[name] = file.read(left + 1)
                left -= len(files[name])
                if left < 0:
                    raise ArchiveTooLargeError(Excess.unpacked(f"{max_bytes:,}"))
                if len(files) > max_files:
                    raise ArchiveTooLargeError(Excess.files(f"{max_files:,}"))
    except BadZipFile, RuntimeError, EOFError, OSError, OverflowError, UnicodeDecodeError, zlib.error:
        raise ArchiveError from None
    return files


def write_archive(files: Mapping[str, bytes]) -> bytes:
    """Return an archive of files. They have a fixed timestamp, so the same files give the same archive."""
    content = BytesIO()
    with ZipFile(content, "w") as archive:
        for path, data in files.items():
            archive.writestr(archive_entry(path), data)
    return content.getvalue()


def archive_entry(path: str, time: tuple[int, int, int, int, int, int] = EPOCH, mode: int = 0o644) -> ZipInfo:
    """Return the entry of a compressed file, which is the same on every system."""
    entry = ZipInfo(path, time)
    # unzip ignores the mode of an entry that says it was made on Windows.
    entry.create_system = UNIX
    entry.external_attr = mode << 16
    entry.compress_type = ZIP_DEFLATED
    return entry
