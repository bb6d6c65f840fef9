"""The kinds and fields of the journal's records are stored names, so none may be renamed or removed.

`tests/project/test_public_api.py` checks that today's declarations accept what each release's list names. These tests
check that the lists are complete. `test_unknown_names.py` checks the names within a field, and
`test_released_records.py` what the records mean.
"""

import asyncio
import json
import logging
import sqlite3
from collections import defaultdict
from contextlib import closing
from dataclasses import fields
from zipfile import ZipFile

import pytest

from app.lab.saving.notes import unpacked
from app.storage import MemoryJournal, Record
from app.storage.typed_records import StreamType, TypedRecord
from app.teaching.event_log.log import EventLog
from app.teaching.lectures.records import LECTURE_STREAM, VoteCast
from app.teaching.lectures.state import LectureState
from tests.app.released_data import RELEASES
from tools.public_api import find_streams, read_released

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
    "progress copied": "No release has it yet.",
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
    return {f"{name} {kind}": each for name, stream in find_streams().items() for kind, each in stream.types.items()}


@pytest.fixture(scope="module")
def stored(tmp_path_factory):
    folder = tmp_path_factory.mktemp("journals")
    return [record for release in RELEASES for record in read_journal(release, folder)]


def test_every_declared_kind_and_field_is_in_a_list():
    listed = defaultdict(set)
    for api in read_released().values():
        for name, signature in api.items():
            if name.startswith("record "):
                listed[name.removeprefix("record ")] |= {each.removesuffix("=") for each in signature.named}
    declared = {name: {each.name for each in fields(typed)} for name, typed in declared_types().items()}
    assert declared == listed, "add what is new to tests/project/public_api.txt, followed by `  # next`"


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
