"""The layouts of an upload: the downloads of Canvas, Moodle and Gradescope, a folder for each student, or loose files.

A student can call a file anything, including something that looks like a platform's name. So only an upload's top
entries suggest its layout. The top is the outermost level with more than one entry.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from itertools import takewhile
from pathlib import Path
from typing import Final

import yaml

from app.teaching.grading.choices import Layout
from app.teaching.grading.sources import Source, SourceError
from app.teaching.roster_files.people import Person, called, plain

CANVAS: Final = re.compile(
    r"(?P<name>\S+?)(?P<late>_LATE|_late)?_(?P<id>[1-9]\d*)_[1-9]\d*_(?P<rest>.+)",
    re.DOTALL,
)
CANVAS_ANONYMOUS: Final = re.compile(r"(?P<late>LATE_)?(?P<name>anon_[^_]+)_\d+_(?P<rest>.+)", re.DOTALL)
"""File names in Canvas's *Download Submissions* archive, with the numbers of the student and of the file."""
MOODLE: Final = re.compile(
    r"(?P<name>.+?)(_(?P<number>\d+))?_assignsubmission_(file|onlinetext)_?(?P<rest>.*)", re.DOTALL
)
"""Folder or file names in Moodle's *Download all submissions* archive. The default group has no number."""
ENDING: Final = re.compile(r"(\.trace)?( ?\(\d\d?\))?(\.trace)?(\.(jsonl?|html?|txt|zip))*$", re.IGNORECASE)
"""The extensions of a name, and the mark that a browser adds to a second download."""
MAX_METADATA_BYTES: Final = 32 * 1024 * 1024

Students = tuple[tuple[str, Person], ...]
"""The students of a submission, each with a key that is the same for all their entries. A group has several."""


@dataclass(slots=True, frozen=True)
class LayoutEntry:
    """A file or folder that a layout assigns to some students. `parent` is the path of the folder that it is in.

    `own_name` is the part of its name that the student chose, if a platform has put something in front of it.
    """

    students: Students
    parent: tuple[str, ...]
    own_name: str = ""
    is_late: bool = False


def bare_name(name: str) -> str:
    """Return the name of a file or folder without its extensions and without a browser's " (2)"."""
    return ENDING.sub("", name, count=1) or name


def suggest_layout(files: Sequence[Source], metadata: Sequence[Source]) -> tuple[Layout, list[Source]]:
    """Return the first layout that all top entries fit. Otherwise return one that some fit, and the other files."""
    top, partial = _top(files), list[tuple[Layout, list[Source]]]()
    layout: Layout
    for layout in ("gradescope", "moodle", "canvas"):
        entries = find_entries(layout, files, metadata)
        others = [file for file in files if file not in entries or len(entries[file].parent) > top]
        if files and not others:
            return layout, []
        if len(others) < len(files):
            partial.append((layout, others))
    if partial:
        return min(partial, key=lambda each: len(each[1]))
    loose = [file for file in files if len(file.place) == top + 1]
    return ("files", []) if len(loose) == len(files) else ("folders", loose)


def find_entries(layout: Layout, files: Sequence[Source], metadata: Sequence[Source]) -> dict[Source, LayoutEntry]:
    """Return the entry of each file that a layout assigns to a student. The other files are loose."""
    match layout:
        case "canvas":
            return _by_name(files, _canvas)
        case "moodle":
            return _by_name(files, _moodle)
        case "gradescope":
            return _gradescope(files, metadata)
        case "folders":
            return _folders(files)
        case "files":
            return {}


def _top(files: Sequence[Source]) -> int:
    """Return the number of folders and archives that all files are in."""
    levels = zip(*(file.place[:-1] for file in files), strict=False)
    return len(list(takewhile(lambda names: len(set(names)) == 1, levels)))


def _by_name(
    files: Sequence[Source], read: Callable[[str, tuple[str, ...]], LayoutEntry | None]
) -> dict[Source, LayoutEntry]:
    """Return the outermost entry with a platform's name, from the top on. Only a single student's is above the top."""

    def search(first: int) -> dict[Source, LayoutEntry]:
        entries = {}
        for file in files:
            place = file.place
            found = (read(Path(place[depth]).name, place[:depth]) for depth in range(first, len(place)))
            if (entry := next(filter(None, found), None)) is not None:
                entries[file] = entry
        return entries

    return search(_top(files)) or search(1)


def _canvas(name: str, parent: tuple[str, ...]) -> LayoutEntry | None:
    if found := CANVAS_ANONYMOUS.fullmatch(name):
        student = found["name"], Person(found["name"])
    elif found := CANVAS.fullmatch(name):
        student = f"{found['name']} {found['id']}", Person(found["name"], canvas_id=found["id"])
    else:
        return None
    return LayoutEntry((student,), parent, found["rest"], found["late"] is not None)


def _moodle(name: str, parent: tuple[str, ...]) -> LayoutEntry | None:
    if (found := MOODLE.fullmatch(name)) is None:
        return None
    person = Person(found["name"].strip())
    return LayoutEntry(((f"{person.name} {found['number'] or ''}".strip(), person),), parent, found["rest"])


def _folders(files: Sequence[Source]) -> dict[Source, LayoutEntry]:
    top = _top(files)
    # Without any subfolder, the folder that the files are in may be the only student's.
    is_one_student = top and len({plain(file.author) for file in files} - {""}) <= 1
    depth = top - 1 if is_one_student and all(len(file.place) == top + 1 for file in files) else top
    entries = {}
    for file in (each for each in files if len(each.place) > depth + 1):
        folder = file.place[depth]
        name = bare_name(folder if depth else Path(folder).resolve().name)
        entries[file] = LayoutEntry(((folder, called(name)),), file.place[:depth])
    return entries


def _gradescope(files: Sequence[Source], metadata: Sequence[Source]) -> dict[Source, LayoutEntry]:
    exports = {each.place[:-1]: _read_submitters(each) for each in metadata}
    entries: dict[Source, LayoutEntry] = {}
    for file in files:
        for depth, name in enumerate(file.place):
            if students := exports.get(file.place[:depth], {}).get(name):
                entries.setdefault(file, LayoutEntry(students, file.place[:depth]))
    return entries


def _read_submitters(metadata: Source) -> dict[str, Students]:
    """Return the students in the metadata of a Gradescope export, by the folder of each submission."""
    try:
        document = yaml.safe_load(metadata.read(MAX_METADATA_BYTES))
    except SourceError, yaml.YAMLError:
        return {}
    found = {}
    for submission, about in document.items() if isinstance(document, dict) else ():
        submitters = about.get(":submitters") if isinstance(about, dict) else None
        people = [
            Person(_text(each, ":name"), _text(each, ":sid"), email=_text(each, ":email"))
            for each in (submitters if isinstance(submitters, list) else ())
            if isinstance(each, dict)
        ]
        found[str(submission)] = tuple((each.email or each.id or f"{each.name} {submission}", each) for each in people)
    return found


def _text(about: Mapping[object, object], key: str) -> str:
    return str(about.get(key) or "").strip()
