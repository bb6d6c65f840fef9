"""The script tokenizer, which handles quotes, comments and separators, and records each word's location."""

import re
from collections.abc import Iterator
from typing import Final

from raft_core.script.error import Place, ScriptError, shown
from raft_core.script.texts import Diagnostics, Expected, Problems

MAX_DIRECTIVES: Final = 10_000
MAX_BYTES: Final = 1 << 20
END: Final[str] = Diagnostics.end_of_line()

_PLAIN: Final = re.compile(r'[^ \t;#"|=]+(?=[ \t;#]|$)')
"""The common case: a word without quotes, `|` or `=`."""


class Word:
    """A word of a script. `text` is its unquoted value, and `raw` its source text.

    `equals` is the offset of the first = in `text`, or -1 if none precedes the first quote. For the value of key=value,
    `pair` is the whole word.
    """

    __slots__ = ("equals", "pair", "place", "raw", "text")

    def __init__(self, place: Place, text: str, raw: str, equals: int, pair: "Word | None" = None) -> None:
        self.place = place
        self.text = text
        self.raw = raw
        self.equals = equals
        self.pair = pair

    @property
    def key(self) -> str:
        """The key of key=value, or "" if the word has another form."""
        return self.text[: self.equals] if self.equals > 0 else ""

    def value_word(self) -> "Word":
        """Return the value of key=value as a separate word with its own location."""
        place = Place(self.place.file, self.place.line, self.place.column + self.equals + 1)
        return Word(place, self.text[self.equals + 1 :], self.raw[self.equals + 1 :], -1, self)


class Statement:
    """The words of one directive, and its span within the source line."""

    __slots__ = ("end", "line", "start", "words")

    def __init__(self, line: str, words: list[Word], start: int, end: int) -> None:
        self.line = line
        self.words = words
        self.start = start
        self.end = end

    @property
    def text(self) -> str:
        """The directive's source text, without separator or comment."""
        return self.line[self.start : self.end].rstrip()


def statements(text: str, file: str) -> Iterator[Statement]:
    """Yield a script's statements. Raises ScriptError for unclosed quotes or if a limit is exceeded."""
    check_size(len(text.encode("utf-8", "surrogatepass")), file)
    count = 0
    for number, line in enumerate(text.removeprefix("\ufeff").split("\n"), 1):
        for statement in _line(line.removesuffix("\r"), Place(file, number, 1)):
            count += 1
            if count > MAX_DIRECTIVES:
                raise ScriptError(
                    statement.words[0].place,
                    Diagnostics.directive_number(f"{count:,}"),
                    Expected.max_directives(f"{MAX_DIRECTIVES:,}"),
                )
            yield statement


def check_size(size: int, file: str) -> None:
    """Raise ScriptError if a script is too large."""
    if size > MAX_BYTES:
        raise ScriptError(
            Place(file, 1, 1), Diagnostics.too_many_bytes(f"{MAX_BYTES:,}"), Expected.max_bytes(f"{MAX_BYTES:,}")
        )


def _line(line: str, origin: Place) -> Iterator[Statement]:
    _refuse_control_characters(line, origin)
    words: list[Word] = []
    at, end = 0, len(line)
    while at < end:
        letter = line[at]
        if letter == "#":
            break
        if letter == ";":
            if words:
                yield Statement(line, words, words[0].place.column - 1, at)
            words = []
            at += 1
        elif letter in " \t":
            at += 1
        else:
            word, at = _word(line, at, origin)
            words.append(word)
    if words:
        yield Statement(line, words, words[0].place.column - 1, at)


def _word(line: str, start: int, origin: Place) -> tuple[Word, int]:
    """Return the word at an offset, and the offset after it. An unquoted | is a separate word."""
    plain = _PLAIN.match(line, start)
    if plain is not None:
        return Word(Place(origin.file, origin.line, start + 1), plain[0], plain[0], -1), plain.end()
    at, text, equals = start, "", -1
    while at < len(line) and line[at] not in " \t;#":
        letter = line[at]
        if letter == '"':
            part, at = quoted_part(line, at, origin)
            text += part
            continue
        if letter == "|" and at > start:
            break
        if letter == "=" and equals < 0 and at - start == len(text):
            equals = len(text)
        text += letter
        at += 1
        if letter == "|":
            break
    return Word(Place(origin.file, origin.line, start + 1), text, line[start:at], equals), at


def quoted_part(line: str, start: int, origin: Place) -> tuple[str, int]:
    """Return the quoted text that starts at an offset, and the offset after the closing quote."""
    text, at = "", start + 1
    while at < len(line):
        letter = line[at]
        if letter == '"':
            return text, at + 1
        if letter == "\\":
            at += 1
            letter = line[at] if at < len(line) else ""
            if letter not in ('"', "\\"):
                place = Place(origin.file, origin.line, at)
                raise ScriptError(place, shown("\\" + letter), Expected.escape())
        text += letter
        at += 1
    place = Place(origin.file, origin.line, start + 1)
    raise ScriptError(place, shown(line[start:]), Expected.closing_quote(), Problems.open_quote())


def _refuse_control_characters(line: str, origin: Place) -> None:
    if line.isprintable():
        return
    for column, letter in enumerate(line, 1):
        if letter != "\t" and (letter < " " or "\x7f" <= letter < "\xa0" or "\ud800" <= letter <= "\udfff"):
            place = Place(origin.file, origin.line, column)
            raise ScriptError(place, Diagnostics.character(f"{ord(letter):04X}"), Expected.printable())
