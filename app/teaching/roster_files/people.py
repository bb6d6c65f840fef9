"""Matches students across rosters, gradebooks and submission archives.

Each system has its own IDs, so only identifiers of the same kind are compared. Names are a fallback, and are used only
if they are unique.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Callable, Iterable, Sequence
from dataclasses import asdict, dataclass, replace
from typing import Final


@dataclass(slots=True, frozen=True)
class Person:
    """A student's name and identifiers. `id` is the school's SIS ID, and `canvas_id` the Canvas user ID."""

    name: str
    id: str = ""
    login: str = ""
    email: str = ""
    canvas_id: str = ""

    @property
    def has_identifier(self) -> bool:
        """Whether a learning platform can find this student without the name."""
        return bool(self.id or self.login or self.email or self.canvas_id)


Identifier = Callable[[Person], str]
Keys = Callable[[Person], Iterable[str]]
IDENTIFIERS: Final[Sequence[Identifier]] = (
    lambda person: person.canvas_id,
    lambda person: person.id,
    lambda person: person.login,
    lambda person: person.email,
)
"""The kinds of identifier, most reliable first."""


def called(name: str) -> Person:
    """Return a Person for a folder or participant name, which could be a name, ID, login or e-mail address."""
    return Person(name, name, name, name)


def match(people: Sequence[Person], known: Sequence[Person]) -> dict[int, int]:
    """Match `people` against `known`, and return a mapping between their indices.

    Each person is matched at most once. Identifiers and names that are not unique within a list are ignored.
    """
    return PersonIndex(known).match(people)


def match_strictly(people: Sequence[Person], known: Sequence[Person]) -> dict[int, int]:
    """Match as `match` does, but leave out pairs that contradict each other.

    `match` itself cannot change, because replaying a journal must find the same entries as before.
    """
    names = {name_words(each) for each in known if has_name(each)}

    def is_another(person: Person, other: Person) -> bool:
        # Names may differ in their script or spelling, but not if the name is that of another known person.
        return has_name(person) and name_words(person) in names and not is_same_name(person, other)

    pairs = ((at, other, people[at], known[other]) for at, other in match(people, known).items())
    return {at: other for at, other, *both in pairs if not contradicts(*both) and not is_another(*both)}


def contradicts(person: Person, other: Person) -> bool:
    """Return whether two people differ in both their name and an identifier, whatever else they share."""
    is_named = has_name(person) and has_name(other)
    return is_named and bool(changed_identifiers(person, other)) and not is_same_name(person, other)


def identifiers_of(person: Person) -> dict[str, str]:
    """Return a person's identifiers by field name, without the empty ones."""
    return {kind: value for kind in ("id", "login", "email", "canvas_id") if (value := getattr(person, kind))}


def changed_identifiers(person: Person, other: Person) -> list[str]:
    """Return the kinds of identifier that both people have, with different values."""
    theirs = identifiers_of(other)
    return [kind for kind, value in identifiers_of(person).items() if plain(theirs.get(kind, value)) != plain(value)]


def has_name(person: Person) -> bool:
    """Return whether a person has a real name. A student who typed only an ID is named after it."""
    return person.name not in identifiers_of(person).values()


def name_words(person: Person) -> frozenset[str]:
    """Return the words of a name, without case and accents."""
    letters = (each for each in unicodedata.normalize("NFKD", person.name) if not unicodedata.combining(each))
    return frozenset(re.findall(r"\w+", "".join(letters).casefold()))


def is_same_name(person: Person, other: Person) -> bool:
    """Return whether two names have the same words in any order, apart from additions such as a middle name."""
    shorter, longer = sorted((name_words(person), name_words(other)), key=len)
    return shorter == longer or (len(shorter) > 1 and shorter < longer)


def merged(old: Person, new: Person) -> Person:
    """Return `new`, with the values of `old` where it has none."""
    return old if old == new else replace(old, **{name: value for name, value in asdict(new).items() if value})


class PersonIndex:
    """People indexed by identifier and name, for repeated calls of `match`."""

    def __init__(self, known: Sequence[Person]) -> None:
        self._known = known
        passes: list[tuple[Keys, Keys]] = [(keys, keys) for keys in map(_identifier, IDENTIFIERS)]
        passes += [(_names, _names), (_one_word, _squeezed)]
        self._passes = [(our_keys, _index(their_keys, known)) for our_keys, their_keys in passes]

    def match(self, people: Sequence[Person]) -> dict[int, int]:
        """Map indices of `people` to indices of the known people."""
        found: dict[int, int] = {}
        taken: set[int] = set()
        for our_keys, theirs in self._passes:
            if not theirs or len(found) == len(people):
                continue
            for key, here in _index(our_keys, people).items():
                there = theirs.get(key, ())
                if len(here) != 1 or len(there) != 1:
                    continue
                (person,), (other,) = here, there
                if person not in found and other not in taken and not _differ(people[person], self._known[other]):
                    found[person] = other
                    taken.add(other)
        return found


def _identifier(of: Identifier) -> Keys:
    return lambda person: [plain(of(person))] if of(person) else []


def _index(keys: Keys, people: Sequence[Person]) -> dict[str, set[int]]:
    index: dict[str, set[int]] = {}
    for at, person in enumerate(people):
        for key in keys(person):
            if key:
                index.setdefault(key, set()).add(at)
    return index


def _differ(person: Person, other: Person) -> bool:
    """Return whether two people have identifiers of the same kind, none of which match."""
    if person == called(person.name):
        return False
    pairs = [(plain(of(person)), plain(of(other))) for of in IDENTIFIERS if of(person) and of(other)]
    both = [mine == theirs for mine, theirs in pairs if mine and theirs]
    return bool(both) and not any(both)


def _names(person: Person) -> list[str]:
    """Return the normalized name and, for the form `Lovelace, Ada`, also `Ada Lovelace`."""
    last, comma, first = person.name.partition(",")
    turned = plain(f"{first} {last}") if comma else ""
    return list(dict.fromkeys((plain(person.name), turned)))


def _one_word(person: Person) -> list[str]:
    """Return the name if it has no spaces, like `lovelaceada` in Canvas file names."""
    return [plain(person.name)] if " " not in plain(person.name) else []


def _squeezed(person: Person) -> list[str]:
    """Return each rotation of the name's words without spaces, since the last name may start at any word."""
    words = re.findall(r"\w+", plain(person.name))
    return ["".join(words[at:] + words[:at]) for at in range(len(words))] if len(words) > 1 else []


def plain(text: str) -> str:
    """Normalize case, character width and whitespace."""
    return " ".join(unicodedata.normalize("NFKC", text).casefold().split())
