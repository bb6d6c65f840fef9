"""Decides whether the name that was typed before solving a puzzle is that of the student who handed in the run.

Autograders include this module, so it needs only the standard library.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from difflib import SequenceMatcher
from functools import lru_cache
from itertools import permutations
from typing import Final, Literal

from app.teaching.roster_files.people import Person, identifiers_of, name_words

Whose = Literal["own", "unclear", "other"]
SIMILAR: Final = 0.75
"""The minimum similarity ratio at which two words count as spellings of one name."""
MIN_PREFIX: Final = 3
MAX_WORDS: Final = 4
"""The most words that are joined in every order, as Canvas's file names and Chinese names have no spaces."""


def whose_name(
    typed: str,
    own: Sequence[Person],
    others: Iterable[Person],
    *,
    is_shared: bool = False,
    is_class_unknown: bool = False,
) -> Whose:
    """Return whose name `typed` is. `own` describes the submitter, and `others` the rest of the class.

    `is_shared` says that another student has handed in a run with the same name. With `is_class_unknown`, nothing
    rules out a classmate with a similar one.
    """
    if not own or any(_is_name_of(typed, each) for each in own):
        return "own"
    is_like_own = any(_resembles(typed, each) for each in own)
    classmates = list(others)
    if any(_is_name_of(typed, each) for each in classmates):
        return "unclear" if is_like_own else "other"
    if is_like_own and is_class_unknown:
        # Maria Garcia may be Mario Garcia's classmate, so only whole words count.
        return "own" if any(_shares_full_name(typed, each) for each in own) else "unclear"
    if is_like_own:
        is_contested = is_shared and any(_resembles(typed, each) for each in classmates)
        return "unclear" if is_contested else "own"
    # A folder that is named after an ID says nothing against any name.
    has_name = any(not re.search(r"[\d@]", each.name) for each in own)
    return "unclear" if has_name or is_shared or any(_resembles(typed, each) for each in classmates) else "own"


def _is_name_of(typed: str, person: Person) -> bool:
    """Return whether a text is a person's name or identifier, apart from case, accents, spaces and word order."""
    return not _spellings(Person(typed)).isdisjoint(_spellings(person))


@lru_cache(maxsize=4_096)
def _spellings(person: Person) -> frozenset[str]:
    words = sorted(name_words(person))
    joined = map("".join, permutations(words)) if len(words) <= MAX_WORDS else ["".join(words)]
    identifiers = [*identifiers_of(person).values(), person.email.partition("@")[0]]
    written = (re.sub(r"\W", "", each.casefold()) for each in (person.name, *identifiers))
    return frozenset({*joined, *written, person.name.casefold()} - {""})


def _shares_full_name(typed: str, person: Person) -> bool:
    """Return whether one of two names has several words, and the other has all of them."""
    shorter, longer = sorted((set(_words(typed)), set(_words(person.name))), key=len)
    return len(shorter) > 1 and shorter <= longer


def _resembles(typed: str, person: Person) -> bool:
    """Return whether a name could be a short form or a misspelling of a person's, or their name with an addition."""
    mine, theirs = _words(typed), _words(person.name)
    if not mine or not theirs:
        return False
    shorter, longer = sorted((mine, theirs), key=len)
    is_long_enough = any(len(word) > 1 or not word.isascii() for word in shorter)
    if is_long_enough and all(any(_is_like(word, other) for other in longer) for word in shorter):
        return True
    if any(_spellings(Person(word)) & _spellings(person) for word in mine):
        return True
    # A name without spaces may have parts that the other one lacks.
    return len(shorter) == 1 and sum(word in shorter[0] for word in longer if len(word) > 1) > 1


@lru_cache(maxsize=4_096)
def _words(name: str) -> Sequence[str]:
    return sorted(name_words(Person(name)))


def _is_like(word: str, other: str) -> bool:
    short, long = sorted((word, other), key=len)
    if short == long or any(map(str.isdigit, short + long)):
        return short == long
    if len(short) == 1 or (len(short) >= MIN_PREFIX and long.startswith(short)):
        return long.startswith(short)
    if len(short) >= MIN_PREFIX and long.endswith(short):
        return True
    return short[0] == long[0] and SequenceMatcher(None, short, long).ratio() >= SIMILAR
