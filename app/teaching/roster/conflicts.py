"""Finds the rows of a new roster that could give one student's work to another."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from app.teaching.roster.texts import RosterConflicts
from app.teaching.roster_files.parser import tidy_identifier, tidy_name
from app.teaching.roster_files.pasted_lists import name_from_address
from app.teaching.roster_files.people import (
    Person,
    changed_identifiers,
    contradicts,
    has_name,
    identifiers_of,
    is_same_name,
    name_words,
    plain,
)


@dataclass(slots=True, frozen=True)
class RowConflict:
    """The reason to refuse a row. If it `may_be_same`, staff can confirm that the row is the student it matches."""

    says: str
    may_be_same: bool = False


def find_conflicts(
    people: Sequence[Person], known: Sequence[Person], found: Mapping[int, int]
) -> dict[int, RowConflict]:
    """Return the conflicts by index in `people`. `found` maps those indices to the `known` students they match."""
    owners: dict[tuple[str, str], list[int]] = {}
    for at, student in enumerate(known):
        for kind, value in identifiers_of(student).items():
            owners.setdefault((kind, plain(value)), []).append(at)
    old_names, new_names = Counter(map(name_words, known)), Counter(map(name_words, people))
    conflicts = {}
    for at, person in enumerate(people):
        own = found.get(at)
        held = [(value, owners.get((kind, plain(value)), [])) for kind, value in identifiers_of(person).items()]
        foreign = [(value, known[holders[0]]) for value, holders in held if holders and own not in holders]
        shared = next((value for value, holders in held if holders), "")
        if foreign:
            value, owner = foreign[0]
            text = RosterConflicts.other_person if own is None and contradicts(person, owner) else RosterConflicts.taken
            conflicts[at] = RowConflict(text(value=value, name=owner.name))
        elif own is None:
            continue
        elif contradicts(person, student := known[own]):
            conflicts[at] = RowConflict(RosterConflicts.other_person(value=shared, name=student.name))
        elif "id" in changed_identifiers(person, student):
            conflicts[at] = RowConflict(RosterConflicts.other_id(name=student.name, value=student.id), may_be_same=True)
        elif shared and has_name(student) and not (is_same_name(person, student) or _has_placeholder_name(student)):
            # A student who marries keeps a part of their name, and neither name is that of a classmate.
            old, new = name_words(student), name_words(person)
            if not old & new or old_names[new] or new_names[old]:
                says = RosterConflicts.other_name(value=shared, name=student.name)
                conflicts[at] = RowConflict(says, may_be_same=True)
    return conflicts


def restore_spelling(people: Sequence[Person], known: Sequence[Person]) -> list[Person]:
    """Return the people with names and IDs as known students spell them, such as with their leading zeros.

    A list of addresses keeps the names that are known.
    """
    named = {plain(each.email): each.name for each in known if each.email}
    people = [
        replace(each, name=named.get(plain(each.email), each.name)) if _has_placeholder_name(each) else each
        for each in people
    ]
    ids = {(name_words(each), key): each.id for each in known if (key := tidy_identifier(each.id).lstrip("0"))}
    names = {tidy_name(each.name): each.name for each in known}
    return [
        replace(each, name=names.get(each.name, each.name), id=ids.get((name_words(each), each.id), each.id))
        for each in people
    ]


def _has_placeholder_name(person: Person) -> bool:
    """Return whether a person may have come from a list of addresses, and so has no real name."""
    return identifiers_of(person).keys() == {"email"} and person.name == name_from_address(person.email)
