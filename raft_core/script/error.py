"""Script errors, which give the location, the offending text and what is allowed."""

import re
import unicodedata
from collections.abc import Iterable
from dataclasses import dataclass
from difflib import get_close_matches
from typing import Final

from raft_core.script.texts import Diagnostics, Problems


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
_VALUE_PROBLEMS: Final[dict[str, str]] = {
    str(problem): problem
    for problem in (
        Problems.not_a_duration(),
        Problems.over_a_day(),
        Problems.reversed_range(),
        Problems.not_a_percentage(),
        Problems.over_100_percent(),
        Problems.not_a_variant(),
        Problems.no_time("election_timeout"),
        Problems.no_time("heartbeat"),
    )
}
"""The translatable form of each reason that the value parsers give, by its English."""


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
        found, problem = self.found, self.problem
        trouble = Diagnostics.found_because(found=found, problem=problem) if problem else Diagnostics.found(found)
        text = Diagnostics.question if trouble.endswith("?") else Diagnostics.statement
        return text(trouble=trouble, legal=self.legal)

    @property
    def message(self) -> str:
        """The message with the location. Unlike `str(error)`, it can be translated."""
        return Diagnostics.located(place=str(self.place), message=self.says)

    def __str__(self) -> str:
        return str(self.message)


def unknown_word(place: Place, word: str, legal: Iterable[str], what: str) -> ScriptError:
    """Return the error for an unknown word, suggesting a similar one if possible."""
    words = {each.lower(): each for each in legal}
    similar = get_close_matches(word.lower(), words, 1, 0.75)
    problem = Problems.misspelled(kind=what, word=words[similar[0]]) if similar else Problems.unknown(what)
    names = list(words.values())
    # Joining would turn a single phrase into a plain string, which cannot be translated.
    return ScriptError(place, shown(word), names[0] if len(names) == 1 else ", ".join(names), problem)


def typography(line: str) -> str:
    """Return the first unquoted look-alike of a script's punctuation, or "" if there is none.

    Word processors, web pages and Chinese keyboards produce such characters.
    """
    for column, letter in enumerate(re.sub('"[^"]*"', lambda quoted: " " * len(quoted[0]), line), 1):
        meant = _looks_like(letter)
        if meant:
            return Problems.look_alike(column=column, code=f"{ord(letter):04X}", meant=meant)
    return ""


def _looks_like(letter: str) -> str:
    if letter.isascii():
        return ""
    if "\uff01" <= letter <= "\uff5e":
        return unicodedata.normalize("NFKC", letter)
    kind = unicodedata.category(letter)
    if kind == "Zs":
        return Diagnostics.space()
    return "-" if kind == "Pd" or letter == _MINUS else '"' if letter in _QUOTES else ""


def reason(error: ValueError, found: str) -> str:
    """Extract the reason from a value parser's error, or "" if it only repeats what is allowed."""
    says = str(error).partition(";")[0]
    if not says.startswith(f"{found!r} "):
        return ""
    english = f"it {says.removeprefix(f'{found!r} ')}"
    return _VALUE_PROBLEMS.get(english, english)


def shown(text: str) -> str:
    """Quote and truncate a piece of script for an error message."""
    text = text if len(text) <= 60 else text[:57] + "..."
    return "'" + "".join(letter if letter.isprintable() else f"\\u{ord(letter):04x}" for letter in text) + "'"
