"""The data folders of the releases have every kind of journal record, and today's code reads each of them.

A state ignores a record without a handler. So renaming a kind in both its writer and its handler would lose data, and
no other test would have to notice. `test_released_records.py` checks what the records mean.
"""

import json
import sqlite3
from contextlib import closing
from zipfile import ZipFile

import pytest

from app.lab.saving import notes
from app.teaching.classroom.state import ClassState
from app.teaching.courses.course import Course
from app.teaching.homework.state import HomeworkState
from app.teaching.lti.connection import Connection
from app.teaching.roster.event_sourced import EventSourced
from app.teaching.roster.state import RosterState
from tests.app.released_data import RELEASES

pytestmark = pytest.mark.slow

STATES = {"class": ClassState, "homework": HomeworkState, "course": Course, "lti": Connection}
WITHOUT_HANDLERS = {
    "attempts": ("attempt",),
    "course-grades": ("graded",),
    "course-project": ("submitted", "checked", "untestable"),
    "course-reasons": ("reasons",),
    "course-source": ("source",),
    "deleted-link": ("deleted",),
    "handed-in": ("recording",),
    "lesson": ("revision",),
    "material": ("saved",),
    "outcomes": ("began", "outcome"),
    # This record only flushes the earlier ones before a stream is rewritten.
    **dict.fromkeys(("class", "homework", "lti"), ("tidied",)),
}
"""The kinds that no `_on_` method reads, by the prefix of their streams."""

IN_MEMORY = "An erasure rewrites the stream, and applies this record only in memory."
REPLACED = "Only releases before 0.5.0 wrote it, and later ones replace it with `list_removed` when they start."
BEFORE_COURSES = "Only `736d5e8` wrote it, for homework on a platform. tests/lti/test_upgrade.py has such records."
IN_NO_FOLDER = {
    "class forgotten": IN_MEMORY,
    "homework forgotten": IN_MEMORY,
    "lti forgotten": IN_MEMORY,
    "course erased": IN_MEMORY,
    "course login_erased": IN_MEMORY,
    "class listed": REPLACED,
    "homework listed": REPLACED,
    "homework serviced": BEFORE_COURSES,
    "homework scored": BEFORE_COURSES,
    "homework told": BEFORE_COURSES,
    "room reopened": "It is new in 0.9.0. tests/app/lab/lessons/test_shared_runs.py restores a room that has one.",
}
"""The reason for each kind that no folder has. List a new kind here until the folder of its first release has it."""


@pytest.fixture(scope="module")
def stored(tmp_path_factory):
    """Return the kinds in all folders, each after the prefix of its stream."""
    found, folder = set(), tmp_path_factory.mktemp("journals")
    for release in RELEASES:
        with ZipFile(f"tests/golden/data-{release}.zip") as archive:
            path = archive.extract("data/journal.sqlite", folder / release)
        with closing(sqlite3.connect(path)) as journal:
            for stream, kind, data in journal.execute("SELECT stream, kind, data FROM record"):
                inside = [each for each, _ in json.loads(data)["notes"]] if kind == notes.PACKED else []
                found |= {f"{stream.partition(':')[0]} {each}" for each in (kind, *inside)}
    return found


def readable_kinds():
    kinds = {f"{prefix} {kind}" for prefix, own in WITHOUT_HANDLERS.items() for kind in own}
    for prefix, state in STATES.items():
        kinds |= {f"{prefix} {name.removeprefix('_on_')}" for name in dir(state) if name.startswith("_on_")}
    constants = [value for name, value in vars(notes).items() if name.isupper() and name != "PREFIX"]
    return kinds | {f"room {value}" for value in constants if isinstance(value, str)}


def test_every_state_is_covered():
    states = {*EventSourced.__subclasses__(), *RosterState.__subclasses__()} - {RosterState}
    assert {each for each in states if each.__module__.startswith("app.")} == set(STATES.values())


def test_every_kind_is_in_a_released_folder_or_has_a_reason(stored):
    assert readable_kinds() - stored == IN_NO_FOLDER.keys()


def test_every_stored_kind_is_still_read(stored):
    assert stored - readable_kinds() == set()
