"""Recognizes the downloads of Canvas, Moodle and Gradescope, and reads the students from their names.

A student can call a file anything, including something that looks like a platform's name. So a platform is recognized
by all the entries of a folder or archive together, from the outside in, and the names inside an entry are ignored.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Final

import yaml

from app.teaching.grading.sources import Source, SourceError
from app.teaching.roster_files.people import Person, name_words, plain

CANVAS: Final = re.compile(r"(?P<name>\S+?)(?P<late>_LATE|_late)?_(?P<id>[1-9]\d*)_(?P<file>[1-9]\d*)_.+", re.DOTALL)
CANVAS_ANONYMOUS: Final = re.compile(r"(?P<late>LATE_)?(?P<name>anon_(?P<id>[^_]+))_(?P<file>\d+)_.+", re.DOTALL)
"""File names in Canvas's *Download Submissions* archive, with the numbers of the student and of the file."""
DATE: Final = re.compile(r"20\d\d_\d\d?|\d\d?_\d\d?_20\d\d|20\d\d[01]\d[0-3]\d_\d{4}(\d\d)?")
"""The start of a date or a time that looks like those two numbers."""
MOODLE: Final = re.compile(r"(?P<name>.+?)(_(?P<number>\d+))?_assignsubmission_(file|onlinetext).*", re.DOTALL)
"""Folder or file names in Moodle's *Download all submissions* archive. The default group has no number."""
MAX_EXERCISE_NUMBER: Final = 20
"""A number up to this in a file's name is more likely that of an exercise than a student's ID."""
MAX_METADATA_BYTES: Final = 32 * 1024 * 1024


@dataclass(slots=True, frozen=True)
class PlatformRecord:
    """A platform's record of who handed in a file: each student with a unique key. A group has several.

    `download` is the path of the folder or archive that came from the platform.
    """

    students: tuple[tuple[str, Person], ...]
    download: tuple[str, ...]
    is_late: bool = False


_Entries = Mapping[str, Sequence[Source]]
"""The entries of one folder or archive by name, each with the files in it."""


def find_records(files: Sequence[Source], metadata: Sequence[Source]) -> dict[Source, PlatformRecord]:
    """Return the record of each file that is part of a platform's download."""
    return dict(_search(files, (), {each.place[:-1]: each for each in metadata}, has_siblings=False))


def _search(
    files: Sequence[Source], folder: tuple[str, ...], metadata: Mapping[tuple[str, ...], Source], *, has_siblings: bool
) -> Iterator[tuple[Source, PlatformRecord]]:
    """Yield the records of the files in a folder. One that `has_siblings` may be a student's own."""
    entries: dict[str, list[Source]] = {}
    for file in files:
        if len(file.place) > len(folder):
            entries.setdefault(file.place[len(folder)], []).append(file)
    records = _gradescope(metadata[folder], folder) if folder in metadata else {}
    records = records or _moodle(entries, folder) or _canvas(entries, folder, has_siblings=has_siblings)
    for name, inside in entries.items():
        if name in records:
            yield from ((file, records[name]) for file in inside)
        else:
            yield from _search(inside, (*folder, name), metadata, has_siblings=has_siblings or len(entries) > 1)


def _moodle(entries: _Entries, folder: tuple[str, ...]) -> dict[str, PlatformRecord]:
    records = {}
    for entry in entries:
        if (found := MOODLE.fullmatch(Path(entry).name)) is not None:
            person = Person(found["name"].strip())
            records[entry] = PlatformRecord(((f"{person.name} {found['number'] or ''}".strip(), person),), folder)
    return records


def _canvas(entries: _Entries, folder: tuple[str, ...], *, has_siblings: bool) -> dict[str, PlatformRecord]:
    names = {entry: Path(entry).name for entry in entries}
    matches = {
        entry: found
        for entry, name in names.items()
        if (found := CANVAS_ANONYMOUS.fullmatch(name) or CANVAS.fullmatch(name)) is not None
    }
    plausible = _plausible(list(matches.values()))
    if not plausible or 2 * len(plausible) < len(entries):
        return {}
    files = [file for entry in matches for file in entries[entry]]
    prefixes, typed = {each["name"] for each in plausible}, {plain(file.author) for file in files} - {""}
    if has_siblings and (len(prefixes) == 1 or len(typed) == 1):
        return {}
    if len(prefixes) == 1 and not _is_one_name(prefixes.pop(), typed):
        return {}
    if _are_numbered_exercises(plausible, entries):
        return {}
    # A single folder, or a single archive that was passed in, holds the whole class.
    if len(entries) == 1 and not all(file.is_file_at(len(folder)) for file in files):
        return {}
    return {entry: _canvas_record(found, folder) for entry, found in matches.items()}


def _plausible(matches: Sequence[re.Match[str]]) -> list[re.Match[str]]:
    """Return the names whose numbers are no date, and identify one student and one of their files."""
    students = Counter(number for number, _ in {each.group("id", "name") for each in matches})
    files = Counter(each.group("id", "file") for each in matches)
    return [
        each for each in matches if students[each["id"]] == files[each.group("id", "file")] == 1 and not _is_date(each)
    ]


def _is_date(found: re.Match[str]) -> bool:
    date = DATE.match(found.string, found.start("id"))
    return date is not None and not found.string[date.end() :][:1].isdigit()


def _is_one_name(prefix: str, typed: set[str]) -> bool:
    """Return whether a prefix that all files share can be a student's name, and is not a word such as `homework`."""
    return len(typed) <= 1 or all(_has_name(prefix, name) for name in typed)


def _are_numbered_exercises(matches: Sequence[re.Match[str]], entries: _Entries) -> bool:
    """Return whether the numbers in names like `lab_3_12_work` are exercise numbers rather than Canvas IDs.

    They are if every supposed ID is small, and no file's prefix matches the name that its student typed.
    """
    if not all(each.re is CANVAS and int(each["id"]) <= MAX_EXERCISE_NUMBER for each in matches):
        return False
    files = {Path(entry).name: inside for entry, inside in entries.items()}
    typed = [(each["name"], file.author) for each in matches for file in files[each.string] if file.author]
    return bool(typed) and not any(_has_name(prefix, name) for prefix, name in typed)


def _has_name(prefix: str, name: str) -> bool:
    """Return whether a file's prefix contains a word of a name, regardless of case and accents."""
    letters = "".join(sorted(name_words(Person(prefix))))
    return any(word in letters for word in name_words(Person(name)))


def _canvas_record(found: re.Match[str], folder: tuple[str, ...]) -> PlatformRecord:
    name, is_late = found["name"], found["late"] is not None
    if found.re is CANVAS_ANONYMOUS:
        return PlatformRecord(((name, Person(name)),), folder, is_late)
    return PlatformRecord(((f"{name} {found['id']}", Person(name, canvas_id=found["id"])),), folder, is_late)


def _gradescope(metadata: Source, folder: tuple[str, ...]) -> dict[str, PlatformRecord]:
    """Return the records in the metadata of a Gradescope export, by the folder of each submission."""
    try:
        document = yaml.safe_load(metadata.read(MAX_METADATA_BYTES))
    except (SourceError, yaml.YAMLError):
        return {}
    records = {}
    for submission, about in document.items() if isinstance(document, dict) else ():
        submitters = about.get(":submitters") if isinstance(about, dict) else None
        people = [
            Person(_text(each, ":name"), _text(each, ":sid"), email=_text(each, ":email"))
            for each in (submitters if isinstance(submitters, list) else ())
            if isinstance(each, dict)
        ]
        if people:
            students = tuple((each.email or each.id or f"{each.name} {submission}", each) for each in people)
            records[str(submission)] = PlatformRecord(students, folder)
    return records


def _text(about: Mapping[object, object], key: str) -> str:
    return str(about.get(key) or "").strip()
