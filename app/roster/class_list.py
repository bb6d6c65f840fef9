"""The list of a course's students, and which of those who came is which of them."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Final

from app.errors import RequestError
from app.grading.formats.tables import csv_text
from app.grading.people import Person, match, plain
from app.grading.roster import RosterError, read_roster
from app.texts import Errors, Legal

MAX_ENTRIES: Final = 5_000
NUMBERED: Final = re.compile(r" \(\d+\)$")
"""A name that was taken gets a number."""


def read_class_list(text: str) -> list[Person]:
    """Read a class list: a CSV file, or what was copied from a spreadsheet. Raises RequestError."""
    try:
        people = list(read_roster(text).values()) if text.strip() else []
    except RosterError as error:
        legal = Legal.class_list()
        raise RequestError(
            "bad_list", Errors.not_a_class_list(error.args[0]), where="text", legal=legal, status=422
        ) from None
    if len(people) > MAX_ENTRIES:
        legal = Legal.most_students(f"{MAX_ENTRIES:,}")
        raise RequestError("bad_list", Errors.list_too_long(), where="text", legal=legal, status=422)
    return people


@dataclass(slots=True, frozen=True)
class RosterMember:
    """A student by the name they gave. `key` is what traces call them; `entry` is who the instructor says they are."""

    id: str
    key: str
    person: Person
    entry: str | None = None


def who_is_who(students: Sequence[RosterMember], class_list: Sequence[Person]) -> dict[str, Person]:
    """Who the students are, by their keys: as the class list has them, or as they call themselves.

    The instructor may have said who a student is. Two members can be one student who came back without the cookie.
    """
    listed = {entry_of(person): person for person in class_list}
    others = [student for student in students if student.entry not in listed]
    found = match([student.person for student in others], class_list)
    people = {student.key: listed[student.entry] for student in students if student.entry in listed}
    for at, student in enumerate(others):
        people[student.key] = class_list[found[at]] if at in found else student.person
    return {student.key: people[student.key] for student in students}


def first_of_each(people: Mapping[str, Person], class_list: Sequence[Person]) -> dict[str, str]:
    """For each key the first one of the same student on the class list."""
    first = dict[str, str]()
    listed = {entry_of(person) for person in class_list}
    return {
        key: first.setdefault(entry_of(person), key) if entry_of(person) in listed else key
        for key, person in people.items()
    }


def known_people(students: Sequence[RosterMember], class_list: Sequence[Person]) -> Sequence[Person]:
    """The class list. Without one, the students by the names they gave: one of them may have joined twice."""
    return class_list or [student.person for student in students]


def list_document(students: Sequence[RosterMember], class_list: Sequence[Person]) -> dict[str, Any]:
    """The class list, and the students of whom the instructor has said, or may want to say, who they are.

    These are the ones who are not on the list. Without a list, they are those whose name somebody else had already.
    """
    known = known_people(students, class_list)
    found = who_is_who(students, class_list)
    unknown = {student.id for student in students if class_list and found[student.key] not in class_list}
    return {
        "students": len(class_list),
        "unknown": [student.person.name for student in students if student.id in unknown],
        "entries": [{"entry": entry_of(person), "name": person.name} for person in known],
        "members": [
            {"member": student.id, "name": student.person.name, "entry": student.entry}
            for student in students
            if student.entry is not None
            or student.id in unknown
            or (not class_list and NUMBERED.search(student.person.name))
        ],
    }


def by_shown_names(class_list: Sequence[Person]) -> dict[str, Person]:
    """The list by the names from which students pick theirs; where two have one name, it comes with an identifier."""
    names = Counter(plain(person.name) for person in class_list)
    return {
        person.name if names[plain(person.name)] == 1 else f"{person.name} ({entry_of(person)})": person
        for person in class_list
    }


def free_names(students: Sequence[RosterMember], class_list: Sequence[Person]) -> list[str]:
    """The names of the class list that none of the students has."""
    here = set(who_is_who(students, class_list).values())
    return [name for name, person in by_shown_names(class_list).items() if person not in here]


def as_table(class_list: Sequence[Person]) -> str:
    """The list as it can be pasted again."""
    rows = [(person.name, person.id, person.login, person.email, person.canvas_id) for person in class_list]
    return csv_text([("name", "id", "login", "email", "canvas id"), *rows]) if rows else ""


def entry_of(person: Person) -> str:
    """What identifies a person on the class list."""
    return person.id or person.login or person.email or person.canvas_id or person.name


def without(people: Sequence[Person], name: str) -> list[Person]:
    """A class list without everyone of a name, because one of them asked to be deleted."""
    gone = match([Person(name)], people).values()
    return [person for at, person in enumerate(people) if at not in gone and plain(person.name) != plain(name)]
