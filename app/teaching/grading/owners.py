"""Attributes traces to students, by matching their submitters and signed participants with a roster and a gradebook."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import product
from typing import Final

from app.learning.judging.results import Result
from app.teaching.grading.choices import Choices
from app.teaching.grading.layouts import bare_name
from app.teaching.grading.naming import PSEUDONYM
from app.teaching.grading.sources import Inventory, Source
from app.teaching.grading.submitters import KnownBy, Sorting, Submitter, sort_files
from app.teaching.grading.texts import Grades
from app.teaching.roster_files.people import IDENTIFIERS, Person, called, identifiers_of, match, name_words, plain

PRESENTED: Final = re.compile(r"class-[\w-]+\.trace\.jsonl")
"""The presenter's run in the archive of a lecture; see `app.teaching.lectures.archive`."""
SOURCES: Final[Sequence[KnownBy]] = ("platform", "participant", "place")
CHINESE_NAME: Final = re.compile(r"([\u3400-\u9fff]+) ([\u3400-\u9fff]+)")


@dataclass(slots=True)
class Owned:
    """Graded traces paired with their students, and the students' details."""

    sorting: Sorting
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


_Student = tuple[str, Person | None]
"""A student's key and details, if known."""


def owners_of(
    inventory: Inventory,
    results: Sequence[Result],
    roster: Mapping[str, Person],
    gradebook: Sequence[Person] = (),
    choices: Choices | None = None,
    *,
    is_export: bool = False,
) -> Owned:
    """Determine which student each trace belongs to. `sort_files` describes `is_export`.

    A student may appear as a lecture participant, in a platform's file names, on the roster and in a gradebook. These
    identities are merged when they share an identifier or a unique name.
    """
    choices, presented = choices or Choices(), []
    files: dict[Source, list[Result]] = {}
    for source, result in zip(inventory.traces, results, strict=True):
        if PRESENTED.fullmatch(source.file_name) and result.participant and not source.is_in_page:
            presented.append(result)
        else:
            files.setdefault(source.submitted, []).append(result)
    owned = Owned(sort_files(files, inventory.metadata, choices, is_export=is_export), presented=presented)
    bundle_of = {source: bundle for bundle in owned.sorting.bundles for source in bundle.sources}
    found: list[tuple[Source, Submitter, Submitter, Result]] = []
    for source, traces in files.items():
        is_joined = bundle_of[source].number in choices.joins
        for result, submitter in product(traces, bundle_of[source].submitters):
            found.append((source, submitter, submitter if is_joined else _owner(submitter, result, roster), result))
    students = _students([one for _, *both, _ in found for one in both], roster, gradebook)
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
        # A signed trace counts for its participant, but each copy is listed under the place that it's in.
        place = source.folders[-1] if source.folders else bare_name(source.file_name)
        submitted.append((place if submitter.known_by == "participant" else students[submitter.key][0], result))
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


def _owner(submitter: Submitter, result: Result, roster: Mapping[str, Person]) -> Submitter:
    """Return the trace's signed participant if the roster has them, and otherwise its submitter."""
    if result.signature == "valid" and result.participant in roster:
        return Submitter(result.participant, roster[result.participant], "participant")
    return submitter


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
    all_names = set(map(name_words, known)) - {frozenset[str]()}
    entries: dict[int, list[Person]] = {}
    for position, person in zip(first, known, strict=True):
        entries.setdefault(position, []).append(person)
    students: dict[str, _Student] = {}
    # Two folders with the same name are different students, but a folder and a participant may be the same one.
    for source in SOURCES:
        own = list({each.key: each for each in owners if each.known_by == source and each.key not in roster}.values())
        found = match([_as_listed(each.person, listed_names) for each in own], distinct)
        namesakes = Counter(each.person.name for each in own)
        for at, owner in enumerate(own):
            if at in found and _name_agrees(owner, entries[positions[found[at]]], all_names):
                entry = positions[found[at]]
                students[owner.key] = names[entry], known[entry]
            elif at in found and not owner.person.canvas_id:
                # Without the ID, so that an export can't find the listed student by it.
                students.setdefault(owner.key, (owner.key, Person(owner.person.name)))
            else:
                details = _unlisted(owner.person, is_ambiguous=namesakes[owner.person.name] > 1, has_list=bool(known))
                students.setdefault(owner.key, (owner.key, details))
    for owner in owners:
        if owner.key in roster:
            entry = first[keys.index(owner.key)]
            students[owner.key] = names[entry], known[entry]
    return students


def _name_agrees(owner: Submitter, entries: Sequence[Person], all_names: Container[frozenset[str]]) -> bool:
    """Return False if an ID in a file's or folder's name leads to a listed student, and the name beside it doesn't.

    `entries` are that student's rows in the roster and the gradebook.
    """
    names = list(map(name_words, entries))
    if owner.person.canvas_id:
        return any(_is_run_together(owner.person, words) for words in names)
    if plain(owner.person.name) not in {plain(value) for each in entries for value in identifiers_of(each).values()}:
        return True
    if written := name_words(Person(owner.written_name)):
        return any(written <= words or words <= written for words in names)
    file_name = name_words(Person(owner.file_name))
    return file_name in names or file_name not in all_names


def _is_run_together(person: Person, words: frozenset[str]) -> bool:
    """Return whether a name from Canvas consists of at least two words of a name, if that has as many."""
    parts = name_words(person)
    used = [word for word in words if any(word in part for part in parts)]
    return all(re.fullmatch(f"({'|'.join(words)})+", part) for part in parts) and len(used) >= min(2, len(words))


def _unlisted(person: Person, *, is_ambiguous: bool, has_list: bool) -> Person | None:
    """Return the details of a student who isn't listed. Without any, they are shown by their key, which is unique."""
    if person.canvas_id:
        # Nothing confirms that the number is an ID.
        name = f"{person.name} ({person.canvas_id})" if is_ambiguous or has_list else person.name
        return Person(name)
    return None if person == called(person.name) or (is_ambiguous and not person.has_identifier) else person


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
