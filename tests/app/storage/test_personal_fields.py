"""The marks of personal data on the records' fields are complete.

`tests/courses/test_erasure.py` erases each person of the same data folders, and checks that no marked value is left.
"""

import json
import re
from functools import cache
from typing import Annotated, get_origin, get_type_hints

import pytest

from app.storage.typed_records import Privacy
from app.teaching.courses.storage import STUDENT_LISTS
from tests.app.released_data import RELEASES
from tests.app.storage.test_released_kinds import declared_types, name_of, read_journal

SUBJECTS = {"class": "member", "homework": "member", "lti": "member", "course": "student", "course-grades": "student"}
"""The field by which erasure finds a person's records, in the streams that several students share."""
OF_ONE_STUDENT = (
    "handed-in",
    "course-project",
    "course-source",
    "course-puzzle",
    "course-traces",
    "course-reasons",
    "attempts",
    "outcomes",
)
"""The streams that are deleted as a whole with their student."""


@cache
def marks_of(typed):
    hints = get_type_hints(typed, include_extras=True)
    return {name: hint.__metadata__[0] for name, hint in hints.items() if get_origin(hint) is Annotated}


def marked(typed, *marks):
    return {name for name, mark in marks_of(typed).items() if mark in marks}


def text_of(value):
    return json.dumps(value, ensure_ascii=False)


def filled_personal_fields(journal):
    """Return each kind of record and marked field that has a student's value somewhere in a journal."""
    types = declared_types()
    prefixes = {each.split()[0] for each in types} - {"room"}
    streams = [stream for name in prefixes for stream in journal.streams(f"{name}:")]
    records = [record for stream in streams for record in journal.read(stream)]
    # The presenter who created a class is a member of it, and not a student.
    return {
        (name_of(record), field)
        for record in records
        if record.data.get("role") != "owner"
        for field in marked(types[name_of(record)], Privacy.PERSONAL, Privacy.PER_STUDENT)
        if record.data.get(field)
    }


def test_a_personal_field_is_where_erasure_looks():
    for name, typed in declared_types().items():
        stream = name.split()[0]
        if stream in OF_ONE_STUDENT:
            continue
        subjects = marked(typed, Privacy.SUBJECT)
        assert subjects == get_type_hints(typed).keys() & {SUBJECTS.get(stream)}, name
        assert subjects or not marked(typed, Privacy.PERSONAL), name
        # The rosters that earlier releases stored in a class or homework are replaced as a whole.
        if not name.endswith((" list_removed", "class listed", "homework listed")):
            assert marked(typed, Privacy.PER_STUDENT) <= (STUDENT_LISTS if stream == "course" else set()), name


@pytest.mark.slow
@pytest.mark.parametrize("release", RELEASES)
def test_a_field_with_a_students_name_or_address_is_marked(release, tmp_path):
    records, types = read_journal(release, tmp_path), declared_types()
    names = {each.data["name"] for each in records if name_of(each) == "class joined" and each.data["role"] != "owner"}
    names |= {each.data["identity"] for each in records if name_of(each) == "homework came"}
    personal = re.compile("|".join([*(rf"\b{re.escape(each)}\b" for each in names), r"@example\."]))
    found = {
        (name_of(record), field)
        for record in records
        for field, value in record.data.items()
        if personal.search(text_of(value))
    }
    assert found >= {("class joined", "name")}
    assert {(name, field) for name, field in found if field not in marks_of(types[name])} == set()
