"""The names inside a record's fields are stored too. A server keeps those of later versions, and works without them."""

import asyncio
import json
import sqlite3
from contextlib import closing
from dataclasses import replace

import pytest

from app.common.wire.material import DraftNote
from app.lab.saving.notes import Note, packed, unpacked
from app.storage import MemoryJournal, Record
from app.storage.store import checksum
from app.storage.unknown_names import as_stored, declared_names, keep_unknown, read_known
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.course import Course, Staff
from app.teaching.courses.grades import GradeStore
from app.teaching.courses.record_fields import AssignmentNames, CourseSettings, StaffSettings, read_settings
from app.teaching.homework.inbox import Inbox, SubmittedTrace
from app.teaching.lti.connection import Connection, PlatformLink
from app.teaching.lti.records import ConnectionFields, LinkFields
from tests.app.classmates import person
from tests.app.released_data import FOREVER, RELEASES, check_class_and_homework, unpack
from tests.app.replay_cache import replay_cache  # noqa: F401 - a fixture
from tests.app.storage.test_released_kinds import declared_types, name_of, read_journal
from tests.app.storage.test_released_records import open_course
from tests.courses.term import Term

LATER = "stored_by_a_later_version"
BY_KEY = {"answers", "began_at", "counts", "edited", "entries", "files", "marked", "rules", "verdicts"}
"""The mappings whose keys are data, such as the IDs of questions."""
DOCUMENTS = {"part", "response", "verdict", "replay", "notes"}
"""The values that a record only passes on."""


def add_name(value, name=""):
    """Return a stored value with one more name in each of its mappings."""
    if isinstance(value, list) and name not in DOCUMENTS:
        return [add_name(each) for each in value]
    if isinstance(value, dict) and name not in DOCUMENTS:
        return {key: add_name(each, key) for key, each in value.items()} | ({} if name in BY_KEY else {LATER: 1})
    return value


def rewrite_as_later_version(folder):
    """Add a name to every mapping of every record in a data folder."""
    with closing(sqlite3.connect(folder / "journal.sqlite")) as journal, journal:
        for row, stream, number, kind, data in journal.execute("SELECT id, stream, number, kind, data FROM record"):
            changed = json.dumps(add_name(json.loads(data))).encode()
            values = changed, checksum(stream, number, kind, changed), row
            journal.execute("UPDATE record SET data = ?, sum = ? WHERE id = ?", values)


@pytest.mark.slow
def test_every_released_name_is_declared_and_every_other_is_set_aside(tmp_path):
    """The first assertion fails if a stored name was renamed, and the second if a mapping has no declared names."""
    types = declared_types()
    for release in RELEASES:
        for record in read_journal(release, tmp_path):
            typed = types[name_of(record)].from_data(record.data)
            assert {name: getattr(typed, name) for name in record.data} == record.data
            if release == RELEASES[-1]:
                later = Record(record.stream, record.kind, add_name(record.data))
                assert (read := typed.from_data(later.data)) == typed
                assert read.in_place_of(later).data.items() >= later.data.items()


@pytest.mark.parametrize(
    ("fields", "target"),
    [
        (CourseSettings, Course("1", MemoryJournal(), int)),
        (StaffSettings, Staff),
        (AssignmentNames, Assignment),
        (ConnectionFields, Connection("1", MemoryJournal(), int)),
        (LinkFields, PlatformLink),
    ],
)
def test_the_names_of_a_change_are_attributes(fields, target):
    """The type checker does not see this, because a change is applied with `setattr`."""
    stored = dict.fromkeys(declared_names(fields), True)
    applied = read_settings(stored) if fields is CourseSettings else stored
    assert applied.keys() <= set(dir(target))


@pytest.mark.parametrize(
    ("edited", "colours"),
    [("ab", "12"), ("ba", "21"), ("b", "2"), ("cab", "-12"), ("cb", "12"), ("bc", "21"), ("c", "-")],
)
def test_an_unknown_name_stays_with_its_item_in_an_edited_list(edited, colours):
    original = read_known(list[DraftNote], [{"text": "a", "colour": "1"}, {"text": "b", "colour": "2"}])
    stored = as_stored(keep_unknown([{"text": each} for each in edited], original))
    assert "".join(each.get("colour", "-") for each in stored) == colours


def test_an_option_of_another_kind_and_a_longer_list_of_values_are_unknown_too():
    course, fields = Course("1", MemoryJournal(), int), {"kind": "project", "title": "", "options": {"notes": "Hard"}}
    course.apply("assigned", {"assignment": "a", "fields": fields, "by": ""})
    assert (options := course.assignments["a"].options) == {}
    assert as_stored(options) == {"notes": "Hard"}
    assert read_known(list[tuple[str, int]], [["a", 1, "later"]]) == [["a", 1]]


def test_compacting_grades_and_packing_a_room_keep_the_names_and_kinds_of_a_later_version():
    journal, stream = MemoryJournal(), "course-grades:1:a"
    grade = {"basis": "", "points": 1, "possible": 2, "attempts": [["who-can-win", 1, True, None, 0, LATER]], LATER: 1}
    kept = [Record(stream, "graded", grade | {"student": "ben"}), Record(stream, "praised", {"student": "ben"})]
    asyncio.run(journal.write(*kept, *(replace(each, data=each.data | {"student": "ada"}) for each in kept)))
    store = GradeStore("1", journal)
    store.load("a")
    asyncio.run(store.delete("a", ["ada"]))
    assert journal.read(stream) == kept

    notes = [Note(kind, {LATER: 1}) for kind in ("opened", "did", "whispered")]
    assert list(unpacked(packed("room:1", notes))) == notes


def test_a_hand_in_keeps_the_names_and_kinds_of_a_later_version():
    journal, stream = MemoryJournal(), "handed-in:1:ada"
    trace = SubmittedTrace(name="first", text="", at=1)
    later = [Record(stream, trace.kind, trace.data | {LATER: 1}), Record(stream, "praised")]
    asyncio.run(journal.write(*later))
    asyncio.run(Inbox("1", journal).add("ada", [new := replace(trace, name="second", at=2)]))
    assert journal.read(stream) == [later[0], new.to_record(stream), later[1]]


@pytest.mark.slow
@pytest.mark.one_server(reason="opens a data folder")
@pytest.mark.usefixtures("replay_cache")
def test_a_folder_of_a_later_version_works_and_keeps_its_names(tmp_path, serve):
    expected = unpack(RELEASES[-1], tmp_path)
    rewrite_as_later_version(tmp_path / "data")
    admin = person(serve(**FOREVER))
    admin.ask("POST", "/api/instructor", {"key": expected["instructor_key"]})
    context = admin.served.context
    assert len(context.courses.all) == len(context.journal.streams("course:"))
    check_class_and_homework(expected, admin)
    term = open_course(admin, expected["course"])
    check_edits(term)
    check_merge(term)
    check_move(term, Term.of(admin, f"/api/homework/{expected['homework']['id']}").course)
    check_drafts(Term(admin.served, id_of(expected["material"]), admin, admin), expected["material"]["contents"])

    connection = context.connections.get(id_of(expected["lti"]["canvas"]))
    admin.served.run(connection.update_link("graded", settings={"title": "New", "due": None, "late_per_day": 0}))
    assert has_later_names(latest(term, "linked", f"lti:{connection.id}")["changes"]["settings"])


def id_of(course):
    return course["path"].rpartition("/")[2]


def latest(term, kind, stream=None):
    records = term.served.context.journal.read(stream or f"course:{term.id}")
    return [each.data for each in records if each.kind == kind][-1]


def has_later_names(value):
    return value == add_name(value)


def check_edits(term):
    by_kind = {each.kind: each for each in term.course.assignments.values()}
    for assignment in by_kind.values():
        term.change({"id": assignment.id}, weights={"total": 7})
        assert has_later_names(latest(term, "assignment_changed")["changes"]["weights"])
    term.change({"id": by_kind["practice"].id}, options={"exercises": by_kind["practice"].options["exercises"][1:]})
    assert has_later_names(latest(term, "assignment_changed")["changes"]["options"])
    term.owner.ask("PATCH", f"{term.path}/students/{next(iter(term.course.students))}", {"email": "a@example.edu"})
    assert has_later_names(latest(term, "edited")["fields"])


def check_merge(term):
    """Check a merge, which erases the duplicate from the streams of the course, its lectures and its homework."""
    context, (duplicate, _, kept, *_) = term.served.context, term.course.students
    logs = [term.course.log._stream, *(each.log._stream for each in context.courses.sessions(term.course))]
    before = {stream: {each.kind for each in context.journal.read(stream) if LATER in each.data} for stream in logs}
    term.owner.ask("POST", f"{term.path}/students/{duplicate}/merge", {"into": kept})
    # The random ID stays in one place, so that the student's browser can find the code that it has under that ID.
    assert latest(term, "merged")["former_ids"] == [duplicate]
    assert repr(term.course.log.read()).count(duplicate) == 1
    assert has_later_names(latest(term, "merged")["fields"])
    assert latest(term, "extended").items() >= {"student": kept, LATER: 1}.items()
    for stream, kinds in before.items():
        assert {each.kind for each in context.journal.read(stream) if has_later_names(each.data)} == kinds


def check_move(term, source):
    (assignment,), student = source.assignments.values(), next(iter(source.students.values()))
    later_kind = Record(f"course:{source.id}", "praised", {"assignment": assignment.id, "student": student.id})
    term.served.run(source.log.commit(later_kind))
    term.admin.ask("POST", f"{term.path}/moves", {"kind": "homework", "target": assignment.target}, 201)
    assert has_later_names(latest(term, "assigned"))
    assert term.course.students[latest(term, "praised")["student"]].person.name == student.person.name


def check_drafts(term, contents):
    """Check that drafts can be edited, and copied with their course."""
    for identity, content in contents.items():
        saved = term.owner.ask("GET", path := f"{term.path}/material/{identity}")
        assert saved["content"] == content
        edited = content | {"steps": content["steps"][::-1]} if "steps" in content else content
        term.owner.ask("PUT", path, {"base": saved["version"], "version": "edited", "content": edited})
    copy = term.admin.ask("POST", f"{term.path}/copy", {"title": "Copy", "owner": "N", "ends": term.course.ends}, 201)
    drafts = term.served.context.journal.read_streams(f"material:{copy['id']}:").values()
    assert [has_later_names(each.data) for (each,) in drafts] == [True] * len(contents)
