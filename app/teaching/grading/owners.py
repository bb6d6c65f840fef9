"""Attributes traces to students, by matching their submitters and signed participants with a roster and a gradebook."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Final

from app.learning.judging.results import Result
from app.teaching.grading.naming import PSEUDONYM
from app.teaching.grading.sources import Inventory, Source
from app.teaching.grading.submitters import Ambiguity, KnownBy, Submitter, find_submitters, participant_called
from app.teaching.grading.texts import Grades
from app.teaching.roster_files.people import IDENTIFIERS, Person, called, match, plain

PRESENTED: Final = re.compile(r"class-[\w-]+\.trace\.jsonl")
"""The presenter's run in the archive of a lecture; see `app.teaching.lectures.archive`."""
SOURCES: Final[Sequence[KnownBy]] = ("platform", "participant", "place")
CHINESE_NAME: Final = re.compile(r"([\u3400-\u9fff]+) ([\u3400-\u9fff]+)")


@dataclass(slots=True)
class Owned:
    """Graded traces paired with their students, and the students' details."""

    traces: list[tuple[str, Result]] = field(default_factory=list)
    people: dict[str, Person] = field(default_factory=dict)
    presented: list[Result] = field(default_factory=list)
    notes: list[tuple[str, str]] = field(default_factory=list)
    """(student, participant) pairs for students who submitted a run recorded by another participant."""
    same_files: list[tuple[str, ...]] = field(default_factory=list)
    """Groups of students who each handed in a copy of one file."""
    files: dict[Source, list[str]] = field(default_factory=dict)
    """The students for whom each file counts."""
    late: set[str] = field(default_factory=set)
    """The students who handed in a file that their platform marks as late."""
    ambiguities: list[Ambiguity] = field(default_factory=list)


_Student = tuple[str, Person | None]
"""A student's key and details, if known."""


def owners_of(
    inventory: Inventory,
    results: Sequence[Result],
    roster: Mapping[str, Person],
    gradebook: Sequence[Person] = (),
    joins: Mapping[int, int] | None = None,
) -> Owned:
    """Determine which student each trace belongs to. `find_submitters` describes `joins`.

    A student may appear as a lecture participant, in a platform's file names, on the roster and in a gradebook. These
    identities are merged when they share an identifier or a unique name.
    """
    owned, joins = Owned(), joins or {}
    files: dict[Source, list[Result]] = {}
    for source, result in zip(inventory.traces, results, strict=True):
        if PRESENTED.fullmatch(source.file_name) and result.participant and not source.is_in_page:
            owned.presented.append(result)
        else:
            files.setdefault(source.submitted, []).append(result)
    bundles, owned.ambiguities = find_submitters(files, inventory.metadata, joins)
    bundle_of = {source: bundle for bundle in bundles for source in bundle.sources}
    found = [
        (source, submitter, _owner(submitter, result, roster, is_decided=bundle_of[source].number in joins), result)
        for source, traces in files.items()
        for result in traces
        for submitter in bundle_of[source].submitters
    ]
    everybody = [owner for _, _, owner, _ in found] + [each for _, each, _, _ in found if each.known_by == "platform"]
    students = _students(everybody, roster, gradebook)
    submitted: list[tuple[str, Result]] = []
    for source, submitter, owner, result in found:
        key, person = students[owner.key]
        owned.traces.append((key, result))
        if key not in owned.files.setdefault(source, []):
            owned.files[source].append(key)
        if person is not None:
            owned.people[key] = person
        if bundle_of[source].is_late:
            owned.late.add(key)
        if submitter.known_by == "platform" and not _is_own(submitter, students, key, result.participant):
            owned.notes.append((students[submitter.key][0], result.participant))
        sender = bundle_of[source].name_outside(source) if submitter.known_by == "participant" else submitter.key
        submitted.append((students[sender][0] if sender in students else sender, result))
    owned.same_files = _find_same_files(submitted)
    return owned


def as_uploaded(result: Result, identity: str, at: int) -> Result:
    """Adjust the result of a file that a student uploaded to a homework.

    Lateness depends on the upload time, not on the file's header. A signed file must not name another student.
    """
    result = replace(result, created=at)
    if result.status != "verified" or plain(result.participant) == plain(identity):
        return result
    if result.participant and not PSEUDONYM.fullmatch(result.participant):
        return replace(result, status="not_verified", reason=Grades.recorded_by(result.participant))
    return replace(result, status="not_signed", reason=Grades.anonymous())


def _find_same_files(submitted: Iterable[tuple[str, Result]]) -> list[tuple[str, ...]]:
    """Return the groups of students who submitted identical files. A group's single submission is no copy."""
    files: dict[str, dict[str, int]] = {}
    for student, result in submitted:
        if result.file_digest:
            files.setdefault(result.file_digest, {}).setdefault(student, id(result))
    return sorted({tuple(sorted(copies)) for copies in files.values() if len(set(copies.values())) > 1})


def _is_own(submitter: Submitter, students: Mapping[str, _Student], owner: str, participant: str) -> bool:
    """Return whether the submitter plausibly recorded the run.

    The check is lenient, because students shorten their names and an unlisted pseudonym proves nothing.
    """
    student, person = students[submitter.key]
    if not participant or (student == owner and PSEUDONYM.fullmatch(participant)):
        return True
    known = person or submitter.person
    names = plain(f"{known.name} {known.login} {known.email} {submitter.person.name}")
    return any(word in names for word in re.findall(r"\w+", plain(participant)))


def _owner(submitter: Submitter, result: Result, roster: Mapping[str, Person], *, is_decided: bool) -> Submitter:
    """Return the signed participant if it identifies a student, unless the instructor has decided on the submitter."""
    participant = result.participant
    if participant in roster and not is_decided:
        return Submitter(participant, roster[participant], "participant")
    if not participant or is_decided or submitter.known_by == "platform":
        return submitter
    return participant_called(participant)


def _students(
    owners: Sequence[Submitter], roster: Mapping[str, Person], gradebook: Sequence[Person]
) -> dict[str, _Student]:
    """Map each owner's key to the merged student."""
    keys, listed = list(roster), _with_canvas_ids(list(roster.values()), gradebook)
    known = [*listed, *gradebook]
    names = [*keys, *(f"{person.name} {person.canvas_id or person.id}" for person in gradebook)]
    # The first roster entry takes precedence over later entries and gradebook rows for the same person.
    first = _first_entries(known)
    positions = sorted(set(first))
    distinct = [known[at] for at in positions]
    listed_names = {person.name for person in distinct}
    students: dict[str, _Student] = {}
    # Two folders with the same name are different students, but a folder and a participant may be the same one.
    for source in SOURCES:
        people = {each.key: each.person for each in owners if each.known_by == source and each.key not in roster}
        found = match([_as_listed(person, listed_names) for person in people.values()], distinct)
        equal = Counter(people.values())
        for at, (key, person) in enumerate(people.items()):
            if at in found:
                entry = positions[found[at]]
                students[key] = names[entry], known[entry]
            else:
                # Without details, a student is shown by their key, which tells namesakes apart.
                has_details = person != called(person.name) and equal[person] == 1
                students.setdefault(key, (key, person if has_details else None))
    for owner in owners:
        if owner.key in roster:
            entry = first[keys.index(owner.key)]
            students[owner.key] = names[entry], known[entry]
    return students


def _as_listed(person: Person, listed_names: set[str]) -> Person:
    """Return a Chinese name as the roster writes it. Moodle puts the given name first, and adds a space."""
    parts = CHINESE_NAME.fullmatch(person.name)
    if parts is None or person.name in listed_names or parts[2] + parts[1] not in listed_names:
        return person
    return Person(parts[2] + parts[1])


def _with_canvas_ids(people: Sequence[Person], gradebook: Sequence[Person]) -> list[Person]:
    """Return the roster entries with their Canvas IDs filled in from the gradebook."""
    found = match(people, gradebook)
    return [
        replace(person, canvas_id=person.canvas_id or gradebook[found[at]].canvas_id) if at in found else person
        for at, person in enumerate(people)
    ]


def _first_entries(known: Sequence[Person]) -> list[int]:
    """Return, for each entry, the index of the first entry that shares an identifier with it."""
    seen: dict[tuple[int, str], int] = {}
    first = []
    for at, person in enumerate(known):
        keys = [(kind, plain(of(person))) for kind, of in enumerate(IDENTIFIERS) if of(person)]
        entry = min((seen[key] for key in keys if key in seen), default=at)
        for key in keys:
            seen.setdefault(key, entry)
        first.append(entry)
    return first
