"""Attributes traces to students, using the signed participant, learning platform metadata, and file paths."""

from __future__ import annotations

import re
from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Final, Literal

import yaml

from app.learning.judging.results import Result
from app.teaching.grading.naming import PSEUDONYM
from app.teaching.grading.sources import Inventory, Source, SourceError
from app.teaching.grading.texts import Grades
from app.teaching.roster_files.people import IDENTIFIERS, Person, called, match, plain

CANVAS: Final = re.compile(r"(?P<name>.+?)(_LATE)?_(?P<canvas_id>\d+)_\d+_.+", re.DOTALL)
CANVAS_ANONYMOUS: Final = re.compile(r"(LATE_)?(?P<name>anon_[^_]+)_\d+_.+", re.DOTALL)
"""File names in Canvas's *Download Submissions* archive."""
MOODLE: Final = re.compile(r"(?P<name>.+?)_(?P<number>\d+)_assignsubmission_(file|onlinetext).*", re.DOTALL)
"""Folder or file names in Moodle's *Download all submissions* archive."""
GRADESCOPE: Final = re.compile(r"submission_\d+")
PRESENTED: Final = re.compile(r"class-[\w-]+\.trace\.jsonl")
"""The presenter's run in the archive of a lecture; see `app.teaching.lectures.archive`."""
KnownBy = Literal["platform", "participant", "place"]
SOURCES: Final[Sequence[KnownBy]] = ("platform", "participant", "place")
MAX_METADATA_BYTES: Final = 32 * 1024 * 1024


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


@dataclass(slots=True, frozen=True)
class _Submitter:
    """A student as identified by one source. `key` is the same for all of the student's files.

    `known_by` is the source: a learning platform, the trace's participant, or the file path.
    """

    key: str
    person: Person
    known_by: KnownBy

    @property
    def is_certain(self) -> bool:
        """Whether the identity comes from a learning platform."""
        return self.known_by == "platform"


_Student = tuple[str, Person | None]
"""A student's key and details, if known."""


def owners_of(
    inventory: Inventory, results: Sequence[Result], roster: Mapping[str, Person], gradebook: Sequence[Person] = ()
) -> Owned:
    """Determine which student each trace belongs to.

    A student may appear as a lecture participant, in a platform's file names, on the roster and in a gradebook. These
    identities are merged when they share an identifier or a unique name.
    """
    gradescope = _gradescope(inventory.metadata)
    found: list[tuple[_Submitter, _Submitter, Result]] = []
    owned, own_folders = Owned(), _own_folders(inventory.traces)
    for source, result in zip(inventory.traces, results, strict=True):
        if PRESENTED.fullmatch(source.file_name):
            owned.presented.append(result)
            continue
        for submitter in _submitters(source, result, gradescope, own_folders):
            found.append((submitter, _owner(submitter, result, roster), result))
    everybody = [owner for _, owner, _ in found] + [each for each, _, _ in found if each.is_certain]
    students = _students(everybody, roster, gradebook)
    for submitter, owner, result in found:
        key, person = students[owner.key]
        owned.traces.append((key, result))
        if person is not None:
            owned.people[key] = person
        if submitter.is_certain and not _is_own(submitter, students, key, result.participant):
            owned.notes.append((students[submitter.key][0], result.participant))
    owned.same_files = _find_same_files(
        (students[each.key][0] if each.key in students else each.key, result) for each, _, result in found
    )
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


def _is_own(submitter: _Submitter, students: Mapping[str, _Student], owner: str, participant: str) -> bool:
    """Return whether the submitter plausibly recorded the run.

    The check is lenient, because students shorten their names and an unlisted pseudonym proves nothing.
    """
    student, person = students[submitter.key]
    if not participant or (student == owner and PSEUDONYM.fullmatch(participant)):
        return True
    known = person or submitter.person
    names = plain(f"{known.name} {known.login} {known.email} {submitter.person.name}")
    return any(word in names for word in re.findall(r"\w+", plain(participant)))


def _owner(submitter: _Submitter, result: Result, roster: Mapping[str, Person]) -> _Submitter:
    """Return the signed participant if it identifies a student, or else the submitter."""
    participant = result.participant
    if participant in roster:
        return _Submitter(participant, roster[participant], "participant")
    if not participant or submitter.is_certain:
        return submitter
    person = Person(participant) if PSEUDONYM.fullmatch(participant) else called(participant)
    return _Submitter(participant, person, "participant")


# Identifying submitters by file path.


def _own_folders(sources: Sequence[Source]) -> set[str]:
    """Return the folders that each belong to one student, as far as the names on their files tell."""
    authors: dict[str, set[str]] = {}
    for source in sources:
        authors.setdefault(source.folder, set()).add(plain(source.author))
    # The only folder may as well be that of the class.
    return {folder for folder, names in authors.items() if folder and len(authors) > 1 and len(names - {""}) <= 1}


def _submitters(
    source: Source, result: Result, gradescope: Mapping[tuple[str, str], Sequence[Person]], own_folders: Container[str]
) -> list[_Submitter]:
    """Return the students who submitted a file. A group submission has several."""
    name, folders = source.file_name, source.folders
    submission = next((folder for folder in folders if GRADESCOPE.fullmatch(folder)), None)
    if submission is not None:
        group = gradescope.get((source.given, submission), ())
        people = [_Submitter(person.email or person.id or person.name, person, "platform") for person in group]
        return people or [_Submitter(submission, Person(submission), "platform")]
    for place in (name, *folders):
        if (moodle := MOODLE.fullmatch(place)) is not None:
            person = Person(moodle["name"].strip())
            return [_Submitter(f"{person.name} {moodle['number']}", person, "platform")]
    if (canvas := CANVAS.fullmatch(name)) is not None:
        person = Person(canvas["name"], canvas_id=canvas["canvas_id"])
        return [_Submitter(f"{person.name} {person.canvas_id}", person, "platform")]
    if (canvas := CANVAS_ANONYMOUS.fullmatch(name)) is not None:
        return [_Submitter(canvas["name"], Person(canvas["name"]), "platform")]
    author = source.author if source.folder not in own_folders else ""
    called_so = author or source.folder or _name_in(source, result.scenario)
    return [_Submitter(called_so, called(called_so), "place")]


def _name_in(source: Source, scenario: str) -> str:
    """Extract the student's name from a file name, such as `Ada` from `Ada.an-election`.

    If the file is named after its scenario only, use the name of the folder or archive that was passed in.
    """
    if not scenario or scenario not in source.stem:
        return source.stem
    rest = re.sub(r"(trace)?[\W_]*\d*$", "", source.stem.replace(scenario, ""))
    return rest.strip(" ._-") or Path(source.given).stem or source.stem


def _gradescope(metadata: Sequence[Source]) -> dict[tuple[str, str], list[Person]]:
    """Return the submitters of each Gradescope submission, keyed by input path and submission folder."""
    found: dict[tuple[str, str], list[Person]] = {}
    for source in metadata:
        try:
            document = yaml.safe_load(source.read(MAX_METADATA_BYTES))
        except (SourceError, yaml.YAMLError):
            continue
        for submission, about in document.items() if isinstance(document, dict) else ():
            submitters = about.get(":submitters") if isinstance(about, dict) else None
            found[source.given, str(submission)] = [
                Person(_text(each, ":name"), _text(each, ":sid"), email=_text(each, ":email"))
                for each in (submitters if isinstance(submitters, list) else ())
                if isinstance(each, dict)
            ]
    return found


def _text(about: Mapping[object, object], key: str) -> str:
    return str(about.get(key) or "").strip()


# Merging identities.


def _students(
    owners: Sequence[_Submitter], roster: Mapping[str, Person], gradebook: Sequence[Person]
) -> dict[str, _Student]:
    """Map each owner's key to the merged student."""
    keys, listed = list(roster), _with_canvas_ids(list(roster.values()), gradebook)
    known = [*listed, *gradebook]
    names = [*keys, *(f"{person.name} {person.canvas_id or person.id}" for person in gradebook)]
    # The first roster entry takes precedence over later entries and gradebook rows for the same person.
    first = _first_entries(known)
    positions = sorted(set(first))
    distinct = [known[at] for at in positions]
    students: dict[str, _Student] = {}
    # Two folders with the same name are different students, but a folder and a participant may be the same one.
    for source in SOURCES:
        people = {each.key: each.person for each in owners if each.known_by == source and each.key not in roster}
        found = match(list(people.values()), distinct)
        for at, (key, person) in enumerate(people.items()):
            if at in found:
                entry = positions[found[at]]
                students[key] = names[entry], known[entry]
            else:
                students.setdefault(key, (key, person if person != called(person.name) else None))
    for owner in owners:
        if owner.key in roster:
            entry = first[keys.index(owner.key)]
            students[owner.key] = names[entry], known[entry]
    return students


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
