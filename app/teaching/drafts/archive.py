"""A lesson's folder as a ZIP archive. Archives are only read in memory, and never extracted."""

from __future__ import annotations

import re
from typing import Final

from app.common.archives import ArchiveError, ArchiveTooLargeError, RepeatedNameError, read_archive, write_archive
from app.common.wire.material import MAX_ARCHIVE_BYTES, MAX_FILES, LessonFolder
from app.learning.lessons.files import FOLDER
from app.learning.lessons.load import LESSON_FILE
from app.teaching.drafts.texts import DraftErrors
from raft_core.script.error import shown
from raft_core.text import TextError, text_of

_PATH: Final = re.compile(r"\w[\w .-]{0,79}(?:/\w[\w .-]{0,79}){0,3}")
_SYSTEM_FILE: Final = re.compile(r"__MACOSX/.*|(?:.*/)?(?:\.DS_Store|Thumbs\.db)")
MAX_FOLDER_NAME: Final = 100
TOO_LARGE: Final = DraftErrors.too_large(files=MAX_FILES, size=MAX_ARCHIVE_BYTES // 1024)


def pack(folder: LessonFolder) -> bytes:
    """Return the archive of a lesson."""
    return write_archive({f"{folder.name}/{path}": text.encode() for path, text in folder.files.items()})


def unpack(content: bytes) -> LessonFolder:
    """Return the lesson in an archive, with all its files. Raises ValueError with a translatable message."""
    entries = _read_entries(content)
    roots = [name.removesuffix(LESSON_FILE) for name in entries if name.rpartition("/")[2] == LESSON_FILE]
    if len(roots) != 1:
        raise ValueError(DraftErrors.no_lesson())
    files = {}
    for name, data in entries.items():
        if not name.startswith(roots[0]):
            raise ValueError(DraftErrors.bad_path(shown(name)))
        try:
            files[name.removeprefix(roots[0])] = text_of(data)
        except TextError:
            raise ValueError(DraftErrors.not_text(shown(name))) from None
    folder = LessonFolder(name=roots[0].rstrip("/").rpartition("/")[2][: MAX_FOLDER_NAME + 1], files=files)
    check_folder(folder)
    return folder


def check_folder(folder: LessonFolder) -> None:
    """Check a lesson's size, and that its paths are safe to extract. Raises ValueError with a translatable message."""
    if len(folder.name) > MAX_FOLDER_NAME or not FOLDER.fullmatch(folder.name) or LESSON_FILE not in folder.files:
        raise ValueError(DraftErrors.no_lesson())
    for path in folder.files:
        if not _PATH.fullmatch(path):
            raise ValueError(DraftErrors.bad_path(shown(path)))
    if sum(len(text.encode()) for text in folder.files.values()) > MAX_ARCHIVE_BYTES:
        raise ValueError(TOO_LARGE)


def _read_entries(content: bytes) -> dict[str, bytes]:
    if len(content) > MAX_ARCHIVE_BYTES:
        raise ValueError(TOO_LARGE)
    try:
        return read_archive(content, MAX_ARCHIVE_BYTES, MAX_FILES, _SYSTEM_FILE.fullmatch)
    except ArchiveTooLargeError:
        raise ValueError(TOO_LARGE) from None
    except RepeatedNameError as error:
        raise ValueError(DraftErrors.bad_path(shown(error.args[0]))) from None
    except ArchiveError:
        raise ValueError(DraftErrors.not_an_archive()) from None
