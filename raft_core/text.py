"""Decoding of text files, and escaping of text for terminals."""

import codecs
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


# UTF-32 comes first, because its byte-order mark starts with that of UTF-16.
_MARKS: Final = (
    (codecs.BOM_UTF8, "utf-8"),
    (codecs.BOM_UTF32_LE, "utf-32-le"),
    (codecs.BOM_UTF32_BE, "utf-32-be"),
    (codecs.BOM_UTF16_LE, "utf-16-le"),
    (codecs.BOM_UTF16_BE, "utf-16-be"),
)
_NO_TEXT: Final = (
    (b"PK\x03\x04", Decoding.zip_archive()),
    (b"\xd0\xcf\x11\xe0", Decoding.office_document()),
    (b"\x1f\x8b", Decoding.gzip_archive()),
    (b"%PDF-", Decoding.pdf()),
)
_SAMPLE_BYTES: Final = 1024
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

    Accepts UTF-8 and UTF-16, with or without a mark. Raises TextError for other encodings: they are hard to tell apart,
    and a wrong guess would silently corrupt names.
    """
    for beginning, kind in _NO_TEXT:
        if content.startswith(beginning):
            raise TextError(1, 1, kind, Decoding.save_as_text())
    encoding, start = _encoding(content)
    try:
        text = _plain_lines(content[start:].decode(encoding))
    except UnicodeDecodeError as error:
        at = start + error.start
        before = _plain_lines(content[start:at].decode(encoding))
        name = encoding.removesuffix("-le").removesuffix("-be").upper()
        raise _error_after(
            before, Decoding.invalid_byte(byte=f"{content[at]:02X}", encoding=name), Decoding.save_as_utf8()
        ) from None
    if "\0" in text:
        advice = Decoding.mixed_encodings()
        raise _error_after(text[: text.index("\0")], Decoding.zero_byte(), advice)
    return text


def printable(text: str) -> str:
    """Escape the characters that could move a terminal's cursor or break the line."""
    return _UNSHOWN.sub(lambda found: f"\\u{ord(found[0]):04x}", text)


def _encoding(content: bytes) -> tuple[str, int]:
    """Return the detected encoding and the length of the byte-order mark."""
    for mark, encoding in _MARKS:
        if content.startswith(mark):
            return encoding, len(mark)
    # In UTF-16, each ASCII character has a zero byte beside it, always on the same side.
    first_line = content[:_SAMPLE_BYTES].partition(b"\n")[0]
    sample = content[: len(first_line) + 2]
    first, second = sample[::2].count(0), sample[1::2].count(0)
    if max(first, second) * 20 >= len(sample) and max(first, second) > 4 * min(first, second):
        return ("utf-16-be" if first > second else "utf-16-le"), 0
    return "utf-8", 0


def _plain_lines(text: str) -> str:
    # Concatenated files can have a byte-order mark at the start of a later line.
    return text.replace("\r\n", "\n").replace("\r", "\n").replace("\n\ufeff", "\n")


def _error_after(before: str, found: str, advice: str) -> TextError:
    """Return an error located at the end of `before`."""
    return TextError(before.count("\n") + 1, len(before) - before.rfind("\n"), found, advice)
