"""Script errors, which give the location, the offending text and what is allowed."""

import re
import unicodedata
from collections.abc import Iterable
from dataclasses import dataclass
from difflib import get_close_matches
from typing import Final


@dataclass(slots=True, frozen=True)
class Place:
    """A place in a script. Lines and columns count from 1, columns in characters."""

    file: str
    line: int
    column: int

    def __str__(self) -> str:
        return f"{self.file}:{self.line}:{self.column}"


_QUOTES: Final = "\u201c\u201d\u201e\u00ab\u00bb"
_MINUS: Final = "\u2212"


class ScriptError(ValueError):
    """An invalid script. `found` is the offending text, `legal` what is allowed, and `problem` the reason."""

    def __init__(self, place: Place, found: str, legal: str, problem: str = "") -> None:
        super().__init__(place, found, legal, problem)
        self.place = place
        self.found = found
        self.legal = legal
        self.problem = problem

    @property
    def file(self) -> str:
        """The name of the script."""
        return self.place.file

    @property
    def line(self) -> int:
        """The line, from 1."""
        return self.place.line

    @property
    def column(self) -> int:
        """The column, from 1."""
        return self.place.column

    @property
    def says(self) -> str:
        """The message without the location."""
        trouble = f"found {self.found}"
        if self.problem:
            trouble += f": {self.problem}"
        return f"{trouble.removesuffix('?')}{'?' if trouble.endswith('?') else '.'} Legal here: {self.legal}."

    def __str__(self) -> str:
        return f"{self.place}: {self.says}"


def unknown_word(place: Place, word: str, legal: Iterable[str], what: str) -> ScriptError:
    """Return the error for an unknown word, suggesting a similar one if possible."""
    words = {each.lower(): each for each in legal}
    similar = get_close_matches(word.lower(), words, 1, 0.75)
    hint = f"; did you mean {words[similar[0]]}?" if similar else ""
    return ScriptError(place, shown(word), ", ".join(words.values()), f"that is no {what}{hint}")


def typography(line: str) -> str:
    """Return the first unquoted look-alike of a script's punctuation, or "" if there is none.

    Word processors, web pages and Chinese keyboards produce such characters.
    """
    for column, letter in enumerate(re.sub('"[^"]*"', lambda quoted: " " * len(quoted[0]), line), 1):
        meant = _looks_like(letter)
        if meant:
            return f"column {column} has U+{ord(letter):04X}, which only looks like {meant}"
    return ""


def _looks_like(letter: str) -> str:
    if letter.isascii():
        return ""
    if "\uff01" <= letter <= "\uff5e":
        return unicodedata.normalize("NFKC", letter)
    kind = unicodedata.category(letter)
    if kind == "Zs":
        return "a space"
    return "-" if kind == "Pd" or letter == _MINUS else '"' if letter in _QUOTES else ""


def reason(error: ValueError, found: str) -> str:
    """Extract the reason from a value parser's error, or "" if it only repeats what is allowed."""
    says = str(error).partition(";")[0]
    return f"it {says.removeprefix(f'{found!r} ')}" if says.startswith(f"{found!r} ") else ""


def shown(text: str) -> str:
    """Quote and truncate a piece of script for an error message."""
    text = text if len(text) <= 60 else text[:57] + "..."
    return "'" + "".join(letter if letter.isprintable() else f"\\u{ord(letter):04x}" for letter in text) + "'"
