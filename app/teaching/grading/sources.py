"""Finds traces in files, folders and archives, using bounded memory.

Traces are recognized by content as well as by extension, since students rename files. An offline page contains one
trace per branch. Skipped files are reported.
"""

from __future__ import annotations

import hmac
import io
import unicodedata
import zipfile
import zlib
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path, PurePosixPath
from typing import IO, Final

from app.learning.judging.file_signature import digest_of_work, sign_work
from app.teaching.grading.pages import (
    PageTooLargeError,
    author_of,
    browser_of,
    is_damaged,
    is_page,
    read_files,
    traces_in,
)
from app.teaching.grading.texts import Grades
from app.teaching.grading.zip_entries import open_archive

MAX_BYTES: Final = 32 * 1024 * 1024
"""The maximum size of a trace. A session with 500 interventions takes 60 KB."""
MAX_TOTAL: Final = 2 * 1024 * 1024 * 1024
"""The maximum uncompressed size of an archive."""
MAX_FILES: Final = 20_000
MAX_DEPTH: Final = 2
"""The maximum archive nesting: students' archives inside the course's archive."""
SUFFIXES: Final = (".jsonl", ".json")
PAGE_SUFFIXES: Final = (".html", ".htm")
SCRIPT_SUFFIXES: Final = (".raft", ".raft.txt")
TRACE: Final = b'"orbital-raft-trace"'
"""A marker in the first line of every trace."""
FIRST_BYTES: Final = 1_024
SYSTEM_FILES: Final = ("thumbs.db", "desktop.ini", "__macosx")
"""Metadata that Windows and macOS add to folders and archives. It is ignored, as are dotfiles."""
METADATA: Final = "submission_metadata.yml"
"""The file in a Gradescope export that lists the submitters."""
GRADING: Final = "lecture.grading"
"""The file in the export of a lecture that says how it is graded."""
HOMEWORK_GRADING: Final = "homework.grading"
COMPANIONS: Final = (METADATA, "members.csv")
"""Non-trace files that are expected in an archive of submissions or of a lecture."""
ZIP_ERRORS: Final = (zipfile.BadZipFile, zlib.error, RuntimeError, EOFError, KeyError, UnicodeDecodeError)
"""The exceptions that `zipfile` raises for a corrupt, encrypted or unsupported archive."""
ZIP_METHODS: Final = (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED)
"""The methods with which `zipfile` can stop at a given size. With the others, a few kilobytes can hold gigabytes."""
ZIP: Final = b"PK\x03\x04"
EMPTY_ZIP: Final = b"PK\x05\x06"


class SourceError(ValueError):
    """An input file cannot be opened or read."""


@dataclass(slots=True, frozen=True)
class Source:
    """A file that may be a trace, located by `path` and the nested archive entries in `inside`.

    `given` is the input path under which it was found, and `folders` lists the folders and archives in between.
    `problem` is set if the file is known to be unreadable. If the trace `is_in_page`, the last name in `inside` is made
    up from its branch. Saved work has the `author` that the student has typed, and the ID of their `browser`. It may
    also have attempts at generated problems, and a `signature` of its `digest`. `zip_encoding` is that of the
    names in the archives.
    """

    path: Path
    inside: tuple[str, ...] = ()
    problem: str = ""
    folders: tuple[str, ...] = ()
    given: str = ""
    is_in_page: bool = False
    author: str = ""
    browser: str = ""
    has_attempts: bool = False
    digest: str = ""
    signature: str = ""
    zip_encoding: str = "utf-8"

    @property
    def name(self) -> str:
        """The display name, including any enclosing archives."""
        return " > ".join([self.path.name, *self.inside])

    @property
    def label(self) -> str:
        """The file's path within its input, with archives written like folders."""
        return "/".join((*self.folders, self.file_name))

    @property
    def place(self) -> tuple[str, ...]:
        """The input, followed by the folders, archives and file within it."""
        is_input = not self.inside and self.path == Path(self.given)
        return (self.given,) if is_input else (self.given, *self.folders, self.file_name)

    @property
    def submitted(self) -> Source:
        """The file that was handed in, which is the same for all traces of a page."""
        return replace(self, inside=self.inside[:-1], is_in_page=False) if self.is_in_page else self

    @property
    def branch(self) -> str:
        """The ID of the branch of a trace that is in a page."""
        return self.inside[-1].partition("/")[0]

    @property
    def file_name(self) -> str:
        """The base name of the file."""
        return _parts(self.inside[-1])[-1] if self.inside else _composed(self.path.name)

    def is_signed_by(self, key: bytes) -> bool:
        """Return whether this is saved work with the right signature of the whole file."""
        return hmac.compare_digest(sign_work(self.digest, key).encode(), self.signature.encode())

    def read(self, most: int = MAX_BYTES) -> bytes:
        """Return the file's contents. Raises SourceError if it is unreadable or larger than `most` bytes."""
        if self.problem:
            raise SourceError(self.problem)
        try:
            with self.path.open("rb") as file:
                return _unpacked(file, self.inside, most, self.zip_encoding)
        except OSError as error:
            raise SourceError(f"cannot be read: {error.strerror or error}") from None


@dataclass(slots=True)
class Inventory:
    """The traces, skipped files and submission metadata found in the input."""

    traces: list[Source] = field(default_factory=list)
    passed_over: list[str] = field(default_factory=list)
    metadata: list[Source] = field(default_factory=list)
    gradings: list[Source] = field(default_factory=list)
    scripts: list[Source] = field(default_factory=list)
    """The skipped files that may be a puzzle."""

    @property
    def with_attempts(self) -> list[Source]:
        """The files of saved work that have attempts at generated problems."""
        return list(dict.fromkeys(source.submitted for source in self.traces if source.has_attempts))

    def add(self, source: Source, begin: bytes) -> None:
        """Classify a file by its name and first bytes."""
        name = source.file_name
        if name == METADATA:
            self.metadata.append(source)
        elif name in (GRADING, HOMEWORK_GRADING):
            self.gradings.append(source)
        elif source.problem or name.endswith(SUFFIXES) or _begins_a_trace(begin):
            self.traces.append(source)
        elif name.endswith(PAGE_SUFFIXES) and not begin.strip(b"\0"):
            self.traces.append(replace(source, problem=Grades.page_damaged()))
        elif name not in COMPANIONS:
            self.passed_over.append(source.name)
            if name.lower().endswith(SCRIPT_SUFFIXES):
                self.scripts.append(source)


def find(given: Sequence[str]) -> Iterator[Source]:
    """Yield every trace under the given paths. See `take_inventory`."""
    yield from take_inventory(given).traces


def take_inventory(given: Sequence[str], zip_encoding: str = "utf-8") -> Inventory:
    """Scan the given files, folders and archives. Raises SourceError if a path does not exist.

    An unreadable archive becomes a single source with a `problem`, so one bad submission does not prevent grading the
    others.
    """
    inventory = Inventory()
    for name in given:
        path = Path(name)
        if path.is_dir():
            for file in sorted(path.rglob("*")):
                folders = tuple(map(_composed, file.relative_to(path).parts[:-1]))
                if file.is_file() and not any(_is_system_file(part) for part in (*folders, file.name)):
                    _scan_file(Source(file, folders=folders, zip_encoding=zip_encoding), inventory)
        elif path.exists():
            _scan_file(Source(path, zip_encoding=zip_encoding), inventory, is_given=True)
        else:
            raise SourceError(f"there is no file {name}")
        for sources in (inventory.traces, inventory.metadata, inventory.gradings, inventory.scripts):
            sources[:] = [source if source.given else replace(source, given=name) for source in sources]
    return inventory


def _scan_file(source: Source, inventory: Inventory, *, is_given: bool = False) -> None:
    path, folders = source.path, source.folders
    try:
        with path.open("rb") as file:
            # Office documents are zip files too, so check the extension as well.
            if not _is_zip(file) or not (is_given or path.suffix.lower() == ".zip"):
                begin = file.read(FIRST_BYTES)
                if is_page(begin) and (pages := _in_page(source, path.stem, begin + _bounded(file, MAX_BYTES))):
                    inventory.traces += pages
                    return
                # A file passed explicitly is treated as a trace, regardless of its name.
                inventory.add(source, TRACE if is_given else begin)
                return
            # An archive inside a folder is like a subfolder.
            folders = folders if is_given else (*folders, _composed(path.stem))
            # An archive past a limit is refused as a whole, because grading a part of it would lose students.
            for found, begin, _ in list(_limited(_listed(file, source, folders))):
                inventory.add(found, begin)
    except OSError as error:
        inventory.add(replace(source, problem=f"cannot be read: {error.strerror or error}"), b"")
    except SourceError as error:
        inventory.add(replace(source, problem=error.args[0]), b"")


_Listed = tuple[Source, bytes, int]
"""A file in an archive, with its first bytes and the size that reading it unpacks."""


def _limited(files: Iterable[_Listed]) -> Iterator[_Listed]:
    """Yield the files of an archive, and raise SourceError once they are too many or too large."""
    total = 0
    for count, (source, begin, size) in enumerate(files, 1):
        total += size
        if total > MAX_TOTAL or count > MAX_FILES:
            raise SourceError(Grades.archive_too_large(files=f"{MAX_FILES:,}", size=f"{MAX_TOTAL // 1024**2:,}"))
        yield source, begin, size


def _listed(file: IO[bytes], above: Source, folders: tuple[str, ...]) -> Iterator[_Listed]:
    """Yield the files in an archive. One that cannot be unpacked gets a `problem`, and does not affect the others."""
    try:
        with open_archive(file, above.zip_encoding) as archive:
            for entry in archive.infolist():
                parts = _parts(entry.filename)
                if entry.is_dir() or any(_is_system_file(part) for part in parts):
                    continue
                source = replace(above, inside=(*above.inside, entry.filename), folders=(*folders, *parts[:-1]))
                try:
                    yield from _in_entry(archive, entry, source)
                except SourceError as error:
                    yield replace(source, problem=error.args[0]), b"", 0
    except ZIP_ERRORS as error:
        raise SourceError(Grades.bad_archive(str(error))) from None


def _in_entry(archive: zipfile.ZipFile, entry: zipfile.ZipInfo, source: Source) -> list[_Listed]:
    """Return the files of an inner archive, the traces of a page, or else the entry itself. Raises SourceError."""
    stem = PurePosixPath(source.file_name).stem
    if source.file_name.lower().endswith(".zip") and len(source.inside) < MAX_DEPTH:
        inner = io.BytesIO(_entry(archive, entry.filename))
        return list(_limited(_listed(inner, source, (*source.folders, stem))))
    begin = _first_bytes(archive, entry)
    if is_page(begin) and (traces := _in_page(source, stem, _entry(archive, entry.filename))):
        return [(trace, TRACE, entry.file_size // len(traces)) for trace in traces]
    # A larger file is refused without being unpacked.
    return [(source, begin, entry.file_size if entry.file_size <= MAX_BYTES else 0)]


def _in_page(page: Source, stem: str, content: bytes) -> list[Source]:
    """Return the traces in an offline page, named after the page, which often has the student's name.

    A damaged page is returned itself, so that its student is listed.
    """
    try:
        page = replace(page, author=author_of(content), browser=browser_of(content))
        files = read_files(content)
    except UnicodeDecodeError:
        raise SourceError(Grades.author_not_utf8()) from None
    except PageTooLargeError as error:
        raise SourceError(error.args[0]) from None
    inside = [f"{branch}/{stem}.trace.jsonl" for branch in files.traces]
    digest = digest_of_work(page.author, page.browser, files.traces.values(), files.attempts) if files.signature else ""
    page = replace(page, has_attempts=bool(inside and files.attempts), digest=digest, signature=files.signature)
    if not inside and is_damaged(content):
        return [replace(page, problem=Grades.page_damaged())]
    return [replace(page, inside=(*page.inside, name), is_in_page=True) for name in inside]


def _parts(name: str) -> tuple[str, ...]:
    """Split an archive entry's path into components. Some Windows programs use backslashes."""
    return PurePosixPath(_composed(name).replace("\\", "/")).parts or (name,)


def _composed(name: str) -> str:
    """Join letters with their accents, which macOS stores separately."""
    return unicodedata.normalize("NFC", name)


def _first_bytes(archive: zipfile.ZipFile, entry: zipfile.ZipInfo) -> bytes:
    try:
        with _open_entry(archive, entry) as file:
            return file.read(FIRST_BYTES)
    except ZIP_ERRORS:
        return b""


def _unpacked(file: IO[bytes], inside: tuple[str, ...], most: int, zip_encoding: str) -> bytes:
    if not inside:
        return _bounded(file, most)
    if not _is_zip(file):
        found = traces_in(_bounded(file, most)).get(inside[0].partition("/")[0])
        if found is None:
            raise SourceError("cannot be unpacked: this is neither an archive nor an offline page")
        return _bounded(io.BytesIO(found), most)
    try:
        with open_archive(file, zip_encoding) as archive:
            content = _entry(archive, inside[0], most)
    except ZIP_ERRORS as error:
        raise SourceError(f"cannot be unpacked: {error}") from None
    return _unpacked(io.BytesIO(content), inside[1:], most, zip_encoding)


def _entry(archive: zipfile.ZipFile, name: str, most: int = MAX_BYTES) -> bytes:
    """Read an archive entry with a size limit, which applies whatever size it declares. Raises SourceError."""
    if archive.getinfo(name).file_size > most:
        raise SourceError(Grades.file_too_large(most // 1024**2))
    try:
        with _open_entry(archive, archive.getinfo(name)) as file:
            return _bounded(file, most)
    except ZIP_ERRORS as error:
        raise SourceError(f"cannot be unpacked: {error}") from None


def _open_entry(archive: zipfile.ZipFile, entry: zipfile.ZipInfo) -> IO[bytes]:
    if entry.compress_type not in ZIP_METHODS:
        raise SourceError(Grades.other_compression())
    return archive.open(entry)


def _bounded(file: IO[bytes], most: int) -> bytes:
    content = file.read(most + 1)
    if len(content) > most:
        raise SourceError(Grades.file_too_large(most // 1024**2))
    return content


def _begins_a_trace(begin: bytes) -> bool:
    # In UTF-16, each ASCII character is paired with a zero byte.
    return TRACE in begin.replace(b"\0", b"")


def _is_system_file(name: str) -> bool:
    return name.startswith(".") or name.lower() in SYSTEM_FILES


def _is_zip(file: IO[bytes]) -> bool:
    begin = file.read(4)
    file.seek(0)
    return begin in (ZIP, EMPTY_ZIP)
