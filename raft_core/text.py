"""Decoding of text files, and escaping of text for terminals."""

import json
import re
from typing import Final

from raft_core.phrase import Text, Texts


class Decoding(Texts):
    """Reasons why a file is not text, and how to fix it."""

    found = Text("found {found}; {advice}")
    located = Text("line {line}: {reason}")
    zip_archive = Text("a zip archive or an Office document")
    office_document = Text("an Office document")
    gzip_archive = Text("a gzip archive")
    damaged_gzip = Text("a damaged gzip archive")
    pdf = Text("a PDF")
    invalid_byte = Text("the byte 0x{byte}, which is not {encoding}")
    zero_byte = Text("a zero byte")
    save_as_text = Text("save it as plain text (a table as CSV)")
    copy_again = Text("it may be truncated, so copy or compress it again")
    save_as_utf8 = Text("save the file as UTF-8")
    mixed_encodings = Text("part of the file may be UTF-16, as PowerShell appends it; save the file as UTF-8")


_NO_TEXT: Final = (
    (b"PK\x03\x04", Decoding.zip_archive()),
    (b"\xd0\xcf\x11\xe0", Decoding.office_document()),
    (b"\x1f\x8b", Decoding.gzip_archive()),
    (b"%PDF-", Decoding.pdf()),
)
_UNSHOWN: Final = re.compile(r"[\x00-\x1f\x7f-\x9f\u2028\u2029\u202a-\u202e\u2066-\u2069\ud800-\udfff\ufeff]")
"""Control characters, line breaks, bidirectional marks and lone surrogates."""


class TextError(ValueError):
    """A decoding error with its location, the offending content, and advice."""

    def __init__(self, line: int, column: int, found: str, advice: str) -> None:
        super().__init__(line, column, found, advice)
        self.line = line
        self.column = column
        self.found = found
        self.advice = advice

    @property
    def says(self) -> str:
        """The message without the location."""
        return Decoding.found(found=self.found, advice=self.advice)

    @property
    def message(self) -> str:
        """The message with the line number. Unlike `str(error)`, it can be translated."""
        return Decoding.located(line=self.line, reason=self.says)

    def __str__(self) -> str:
        return str(self.message)


def text_of(content: bytes) -> str:
    """Decode a file, remove its byte-order mark, and normalize line endings.

    Accepts UTF-8, UTF-16 and UTF-32, as `json.loads` does. Raises TextError for other encodings: they are hard to tell
    apart, and a wrong guess would silently corrupt names.
    """
    for beginning, kind in _NO_TEXT:
        if content.startswith(beginning):
            raise TextError(1, 1, kind, Decoding.save_as_text())
    encoding = json.detect_encoding(content)
    try:
        text = _plain_lines(content.decode(encoding))
    except UnicodeDecodeError as error:
        before = _plain_lines(error.object[: error.start].decode(encoding))
        name = error.encoding.removesuffix("-le").removesuffix("-be").upper()
        found = Decoding.invalid_byte(byte=f"{error.object[error.start]:02X}", encoding=name)
        raise _error_after(before, found, Decoding.save_as_utf8()) from None
    if "\0" in text:
        advice = Decoding.mixed_encodings()
        raise _error_after(text[: text.index("\0")], Decoding.zero_byte(), advice)
    return text


def printable(text: str) -> str:
    """Escape the characters that could move a terminal's cursor or break the line."""
    return _UNSHOWN.sub(lambda found: f"\\u{ord(found[0]):04x}", text)


def _plain_lines(text: str) -> str:
    # Concatenated files can have a byte-order mark at the start of a later line.
    return text.replace("\r\n", "\n").replace("\r", "\n").replace("\n\ufeff", "\n")


def _error_after(before: str, found: str, advice: str) -> TextError:
    """Return an error located at the end of `before`."""
    return TextError(before.count("\n") + 1, len(before) - before.rfind("\n"), found, advice)
