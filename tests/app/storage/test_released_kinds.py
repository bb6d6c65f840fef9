"""The kinds and fields of the journal's records are stored names, so none may be renamed or removed.

`record_kinds.txt` has a line for every form that a kind has had: its stream, its name and its fields. An optional field
ends with `=`. `test_unknown_names.py` checks the names within a field, and `test_released_records.py` what the records
mean.
"""

import asyncio
import inspect
import json
import logging
import re
import sqlite3
import sys
from collections import defaultdict
from contextlib import closing
from dataclasses import fields
from importlib import import_module
from pathlib import Path
from zipfile import ZipFile

import pytest

from app.lab.saving.notes import unpacked
from app.storage import MemoryJournal, Record
from app.storage.typed_records import StreamType, TypedRecord
from app.teaching.event_log.log import EventLog
from app.teaching.lectures.records import LECTURE_STREAM, VoteCast
from app.teaching.lectures.state import LectureState
from tests.app.released_data import RELEASES

KINDS = Path(__file__).with_name("record_kinds.txt")
IN_MEMORY = "An erasure rewrites the stream, and applies this record only in memory."
REPLACED = "Only releases before 0.5.0 wrote it, and later ones replace it with `list_removed` when they start."
BEFORE_COURSES = "Only `736d5e8` wrote it, for homework on a platform. tests/lti/test_upgrade.py has such records."
IN_NO_FOLDER = {
    "class forgotten": IN_MEMORY,
    "homework forgotten": IN_MEMORY,
    "lti forgotten": IN_MEMORY,
    "course erased": IN_MEMORY,
    "course login_erased": IN_MEMORY,
    "course deletion_allowed": "No release has it yet.",
    "course-puzzle begun": "No release has it yet.",
    "course-puzzle worked_on": "No release has it yet.",
    "course-puzzle handed_in": "No release has it yet.",
    "course-puzzle unchanged": "No release has it yet.",
    "course-puzzle marked": "No release has it yet.",
    "course-traces trace": "No release has it yet.",
    "embed allowed": "No release has it yet.",
    "class presented": "No release has it yet.",
    "progress copied": "No release has it yet.",
    "room annotated": "No release has it yet.",
    "room unnoted": "No release has it yet.",
    "class listed": REPLACED,
    "homework listed": REPLACED,
    "homework serviced": BEFORE_COURSES,
    "homework scored": BEFORE_COURSES,
    "homework told": BEFORE_COURSES,
    "homework graded": "It was a cache, and is not read.",
}
"""The reason for each kind that no folder has. List a new kind here until the folder of its first release has it."""


def read_journal(release, folder):
    """Return the records in a release's data folder. Those that a room has packed follow it."""
    with ZipFile(f"tests/golden/data-{release}.zip") as archive:
        path = archive.extract("data/journal.sqlite", folder / release)
    with closing(sqlite3.connect(path)) as journal:
        rows = journal.execute("SELECT stream, kind, data FROM record").fetchall()
    records = [Record(stream, kind, json.loads(data)) for stream, kind, data in rows]
    return records + [
        Record(each.stream, *note) for each in records if each.kind == "packed" for note in unpacked([each])
    ]


def name_of(record):
    return f"{record.stream.partition(':')[0]} {record.kind}"


def declared_types():
    import_module("app.server.application")
    modules = [module for name, module in sys.modules.items() if name.startswith("app.")]
    streams = [each for module in modules for each in vars(module).values() if isinstance(each, StreamType)]
    return {
        f"{stream.prefix.removesuffix(':')} {kind}": each for stream in streams for kind, each in stream.types.items()
    }


def listed_forms():
    lines = KINDS.read_text(encoding="utf-8").splitlines()
    return [(name, re.findall(r"\w+=?", rest)) for name, _, rest in (line.partition("(") for line in lines)]


@pytest.fixture(scope="module")
def stored(tmp_path_factory):
    folder = tmp_path_factory.mktemp("journals")
    return [record for release in RELEASES for record in read_journal(release, folder)]


def test_every_declared_kind_and_field_is_listed():
    listed = defaultdict(set)
    for name, form in listed_forms():
        listed[name] |= {each.removesuffix("=") for each in form}
    declared = {name: {each.name for each in fields(typed)} for name, typed in declared_types().items()}
    assert declared == listed, f"add a line to {KINDS.name} for each new kind or field, and keep the other lines"


def test_a_field_is_required_only_if_every_listed_form_requires_it():
    types = declared_types()
    for name, form in listed_forms():
        parameters = inspect.signature(types[name]).parameters.values()
        required = {each.name for each in parameters if each.default is each.empty}
        assert required <= set(form), f"{name} needs a default for what earlier records lack"


def test_every_kind_belongs_to_a_stream():
    def subclasses(base):
        return {each for child in base.__subclasses__() for each in (child, *subclasses(child))}

    in_streams = set(declared_types().values())
    assert {each for each in subclasses(TypedRecord) if each.kind} == in_streams


@pytest.mark.slow
def test_every_kind_is_in_a_released_folder_or_has_a_reason(stored):
    assert declared_types().keys() - set(map(name_of, stored)) == IN_NO_FOLDER.keys()


@pytest.mark.slow
def test_every_stored_record_is_read_with_all_its_fields(stored):
    types = declared_types()
    for record in stored:
        typed = types[name_of(record)](**record.data)
        assert {name: getattr(typed, name) for name in record.data} == record.data


def test_an_unknown_kind_is_logged_once(caplog):
    stream, records = StreamType("class:", VoteCast), [Record("class:1", "whispered", {"at": 1})] * 2
    with caplog.at_level(logging.WARNING, "orbital.journal"):
        assert stream.read_all(records) == []
    assert [each.kind for each in caplog.records] == ["whispered"]


def test_erasure_keeps_the_kinds_and_fields_of_a_later_version_unless_they_are_the_members():
    journal, state = MemoryJournal(), LectureState("1")
    joined = {"at": 1, "name": "Ben", "pseudonym": "b", "role": "learner", "member": "ben", "mood": "curious"}
    kept = [Record("class:1", "joined", joined), Record("class:1", "whispered", {"member": "ben"})]
    asyncio.run(journal.write(*kept, Record("class:1", "whispered", {"member": "ada"})))
    log = EventLog(state, journal, int, LECTURE_STREAM)
    log.replay()
    asyncio.run(log.forget_member("ada"))
    assert list(state.members) == ["ben"]
    assert [each for each in journal.read("class:1") if each.kind != "tidied"] == kept
