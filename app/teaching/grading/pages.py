"""Extracts the traces and attempts from a student's saved work, or from an offline page."""

from __future__ import annotations

import codecs
import json
import re
import zlib
from base64 import b64decode
from binascii import Error as NotBase64
from collections.abc import Iterator, Mapping
from functools import lru_cache
from html import unescape
from itertools import islice
from typing import Final, NamedTuple

from app.teaching.grading.texts import Grades

BEGIN: Final = b"<!doctype html"
RECORDING: Final = re.compile(rb'<script type="text/plain" id="recording">([A-Za-z0-9+/=\s]+)</script>')
AUTHOR: Final = re.compile(rb'<meta name="author" content="([^"]{1,1000})">')
BROWSER: Final = re.compile(rb'<meta name="orbital-raft-browser" content="(\w{1,64})">')
SAVED_FILE: Final = re.compile(rb'\{"type":"file"[^\n]*')
"""The start of a line with a saved file. Matching it avoids parsing the many lines of frames and explanations."""
MAX_UNPACKED_BYTES: Final = 512 * 1024 * 1024
MAX_TRACES: Final = 2_000
GZIP_BEGIN: Final = b"\x1f\x8b"
GZIP: Final = 31
"""The zlib `wbits` value that selects the gzip format."""


class PageTooLargeError(ValueError):
    """A page's recording exceeds a limit."""


class PageFiles(NamedTuple):
    """A page's traces by branch ID, and its attempts at problems and its signature if it has those."""

    traces: Mapping[str, bytes]
    attempts: bytes = b""
    signature: str = ""


def is_page(begin: bytes) -> bool:
    """Return whether a file's first bytes are those of an HTML page."""
    return _as_utf8(begin).lstrip()[: len(BEGIN)].lower() == BEGIN


def is_damaged(page: bytes) -> bool:
    """Return whether a page in which nothing was found is cut off, or is saved work that has lost its contents."""
    page = _as_utf8(page)
    is_ours = b"| Orbital Raft</title>" in page or b"</title>" not in page
    return (is_ours and b"</html>" not in page.lower()) or b"saved-work-page" in page


def _as_utf8(page: bytes) -> bytes:
    """Undo what editors on Windows do to a file that is saved again."""
    if page.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        # The page may be cut off. Invalid characters stay invalid.
        return codecs.getincrementaldecoder("utf-16")("surrogatepass").decode(page).encode(errors="surrogatepass")
    return page.removeprefix(codecs.BOM_UTF8)


def author_of(page: bytes) -> str:
    """Return the name that a student has put on their saved work, or an empty string. Raises UnicodeDecodeError."""
    found = AUTHOR.search(_as_utf8(page))
    return unescape(found[1].decode()) if found is not None else ""


def browser_of(page: bytes) -> str:
    """Return the random ID of the browser that has saved a student's work, or an empty string."""
    found = BROWSER.search(_as_utf8(page))
    return found[1].decode() if found is not None else ""


def traces_in(page: bytes) -> Mapping[str, bytes]:
    """Return the page's traces by branch ID, or none if its recording is missing, invalid or too large."""
    try:
        return read_files(page).traces
    except PageTooLargeError:
        return {}


def attempts_in(page: bytes) -> bytes:
    """Return the document with the attempts at problems in saved work, or nothing. Raises PageTooLargeError."""
    return read_files(page).attempts


@lru_cache(maxsize=1)
def read_files(page: bytes) -> PageFiles:
    """Return the files in a page. Raises PageTooLargeError. The cache serves a page's traces one by one."""
    found = RECORDING.search(_as_utf8(page))
    if found is None:
        return PageFiles({})
    try:
        files = list(islice(_files(_unpack(b64decode(found[1]))), MAX_TRACES + 1))
    except PageTooLargeError:
        raise
    except (NotBase64, zlib.error, ValueError, KeyError, TypeError, AttributeError, RecursionError):
        return PageFiles({})
    if len(files) > MAX_TRACES:
        raise PageTooLargeError(Grades.too_many_traces(f"{MAX_TRACES:,}"))
    traces = {branch: text for form, branch, text in files if form == "trace"}
    others = {form: text for form, _, text in reversed(files)}
    return PageFiles(traces, others.get("attempts", b""), others.get("signature", b"").decode())


def _unpack(packed: bytes) -> bytes:
    # gzip ends with the unpacked size, which saves unpacking too much. It may be false, so the limit applies again.
    if not packed.startswith(GZIP_BEGIN) or int.from_bytes(packed[-4:], "little") <= MAX_UNPACKED_BYTES:
        recording = zlib.decompressobj(GZIP).decompress(packed, MAX_UNPACKED_BYTES + 1)
        if len(recording) <= MAX_UNPACKED_BYTES:
            return recording
    raise PageTooLargeError(Grades.page_too_large(MAX_UNPACKED_BYTES // 1024**2))


def _files(recording: bytes) -> Iterator[tuple[str, str, bytes]]:
    for line in SAVED_FILE.finditer(recording):
        if line.start() == 0 or recording[line.start() - 1] == ord("\n"):
            saved = json.loads(line[0])
            if saved["format"] in ("trace", "attempts", "signature"):
                yield saved["format"], str(saved["branch"]), saved["text"].encode()
