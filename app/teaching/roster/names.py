"""Validation of typed names and titles, and the pseudonyms and initials that replace a name."""

from __future__ import annotations

import secrets
import unicodedata
from collections.abc import Collection
from typing import Final

from app.common.errors import RequestError
from app.common.texts import Errors, Legal
from app.teaching.roster.texts import RosterErrors

MAX_NAME_LENGTH: Final = 40
MAX_IDENTITY_LENGTH: Final = 100
"""The limit for an e-mail address, an ID or a full name."""
MAX_TITLE_LENGTH: Final = 80
JOINERS: Final = dict.fromkeys(map(ord, "\u200c\u200d"))
"""Zero-width joiners. Names in some scripts need them, although they are not printable."""
DIRECTION_MARKS: Final = "\u061c\u200e\u200f\u202a\u202b\u202c\u202d\u202e\u2066\u2067\u2068\u2069"


def read_name(typed: str) -> str:
    """Normalize a display name. Raises RequestError if it is empty, unprintable or too long."""
    return _text(typed, MAX_NAME_LENGTH, "name", Errors.name_needed())


def read_identity(typed: str) -> str:
    """Normalize a typed name, ID or e-mail address. Raises RequestError if it is empty, unprintable or too long."""
    return _text(typed, MAX_IDENTITY_LENGTH, "identity", Errors.identity_needed())


def read_title(typed: str) -> str:
    """Normalize a title. Raises RequestError if it is empty, unprintable or too long."""
    return _text(typed, MAX_TITLE_LENGTH, "title", Errors.title_needed())


def printable(text: str) -> str:
    """Collapse whitespace, and remove invisible characters such as direction marks. Joiners stay."""
    text = " ".join(text.split())
    if text.isprintable():
        return text
    return " ".join("".join(each for each in text if each.isprintable() or ord(each) in JOINERS).split())


def distinct(name: str, taken: Collection[str], longest: int = MAX_NAME_LENGTH) -> str:
    """Return the name, with a number appended if it is taken: Ben, Ben (2), Ben (3)."""
    known = {other.casefold() for other in taken}
    number, candidate = 1, name[:longest]
    while candidate.casefold() in known:
        number += 1
        tail = f" ({number})"
        candidate = name[: longest - len(tail)] + tail
    return candidate


def new_pseudonym(taken: Collection[str]) -> str:
    """Return a name for exports that reveals neither the person nor the order of joining."""
    size = 1_000
    while len(taken) * 2 >= size:
        size *= 10
    while (candidate := f"student-{secrets.randbelow(size):0{len(str(size)) - 1}}") in taken:
        pass
    return candidate


def initials(name: str) -> str:
    """Return the initials of a name's first and last words."""
    words = [word for word in name.replace("(", " ").split() if word[:1].isalnum()]
    if not words:
        return name[:1].upper()
    letters = words[0][0] + (words[-1][0] if len(words) > 1 else "")
    return letters.upper()


def _text(typed: str, longest: int, where: str, says: str) -> str:
    text = " ".join(unicodedata.normalize("NFC", typed).split())
    if len(text) > longest:
        says = Errors.name_too_long(length=len(text), longest=longest)
        raise RequestError("bad_name", says, where=where, legal=Legal.printable(longest), status=422)
    hidden = next((each for each in text.translate(JOINERS) if not each.isprintable()), None)
    if hidden is not None:
        message = RosterErrors.direction_mark if hidden in DIRECTION_MARKS else RosterErrors.control_character
        says = message(f"U+{ord(hidden):04X}")
    if hidden is not None or not text.translate(JOINERS):
        legal = Legal.printable(longest)
        raise RequestError("bad_name", says, where=where, legal=legal, status=422)
    return text
