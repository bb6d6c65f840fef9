"""Codes to come in by, and what people in a class are called."""

from __future__ import annotations

import secrets
import unicodedata
from collections.abc import Collection
from typing import Final

from app.errors import RequestError
from app.texts import Errors, Legal

LETTERS: Final = "ACDEFGHJKMNPQRTUVWXY23479"
"""Letters and digits that do not look alike."""
CODE_LENGTH: Final = 6
KEY_GROUPS: Final = 5
MAX_NAME_LENGTH: Final = 40
MAX_IDENTITY_LENGTH: Final = 100
"""Of an e-mail address, an ID or a full name."""
MAX_TITLE_LENGTH: Final = 80
JOINERS: Final = dict.fromkeys(map(ord, "\u200c\u200d"))
"""They stand inside names of some scripts, and are not printable by themselves."""


def new_code() -> str:
    """A code that is not to be guessed: one of 244 million."""
    return _letters(CODE_LENGTH)


def read_code(typed: str) -> str:
    """A typed code, without hyphens and in capitals."""
    return "".join(letter for letter in typed.upper() if letter.isalnum())[:20]


def format_code(code: str) -> str:
    """A code as it is shown: K7F-2QX."""
    return f"{code[:3]}-{code[3:]}"


def new_instructor_key() -> str:
    """A key of 92 random bits that can be typed."""
    return "-".join(_letters(4) for _ in range(KEY_GROUPS))


def read_name(typed: str) -> str:
    """A typed name. Raises RequestError if it is empty."""
    return _text(typed, MAX_NAME_LENGTH, "name", Errors.name_needed())


def read_identity(typed: str) -> str:
    """What a student typed to say who they are. Raises RequestError if it is empty."""
    return _text(typed, MAX_IDENTITY_LENGTH, "identity", Errors.identity_needed())


def read_title(typed: str) -> str:
    """The title of a class. Raises RequestError for none."""
    return _text(typed, MAX_TITLE_LENGTH, "title", Errors.title_needed())


def printable(text: str) -> str:
    """Collapse whitespace, and remove invisible characters such as direction marks. Joiners stay."""
    text = " ".join(text.split())
    if text.isprintable():
        return text
    return " ".join("".join(each for each in text if each.isprintable() or ord(each) in JOINERS).split())


def distinct(name: str, taken: Collection[str], longest: int = MAX_NAME_LENGTH) -> str:
    """The name, with a number behind it if it is taken: Ben, Ben (2), Ben (3)."""
    known = {other.casefold() for other in taken}
    number, candidate = 1, name[:longest]
    while candidate.casefold() in known:
        number += 1
        tail = f" ({number})"
        candidate = name[: longest - len(tail)] + tail
    return candidate


def new_pseudonym(taken: Collection[str]) -> str:
    """What a member is called in exports: a number that reveals neither the person nor the order of joining."""
    size = 1_000
    while len(taken) * 2 >= size:
        size *= 10
    while (candidate := f"student-{secrets.randbelow(size):0{len(str(size)) - 1}}") in taken:
        pass
    return candidate


def initials(name: str) -> str:
    """One or two letters for a name."""
    words = [word for word in name.replace("(", " ").split() if word[:1].isalnum()]
    if not words:
        return name[:1].upper()
    letters = words[0][0] + (words[-1][0] if len(words) > 1 else "")
    return letters.upper()


def _letters(count: int) -> str:
    return "".join(secrets.choice(LETTERS) for _ in range(count))


def _text(typed: str, longest: int, where: str, says: str) -> str:
    text = " ".join(unicodedata.normalize("NFC", typed).split())
    if len(text) > longest:
        says = Errors.name_too_long(length=len(text), longest=longest)
        raise RequestError("bad_name", says, where=where, legal=Legal.printable(longest), status=422)
    if not text.translate(JOINERS) or not text.translate(JOINERS).isprintable():
        legal = Legal.printable(longest)
        raise RequestError("bad_name", says, where=where, legal=legal, status=422)
    return text
