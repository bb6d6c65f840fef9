"""The classes and homework that a release stored without a course each get one, with the same points."""

import subprocess
import sys
from collections import Counter
from unittest.mock import ANY

import pytest

from app.storage import JournalError, Record, SqliteJournal
from app.teaching.homework.state import HomeworkState
from tests.app.classmates import person, presenter, student
from tests.app.homework import work
from tests.app.released_data import FOREVER, RELEASES, check_unchanged, unpack
from tests.app.replay_cache import replay_cache  # noqa: F401 - a fixture
from tests.courses.term import Term, move
from tests.several_servers.servers import two_servers
from tests.several_servers.test_transfer import copy

pytestmark = [pytest.mark.slow, pytest.mark.one_server(reason="opens data folders, or starts its own two servers")]

MIGRATE_AND_DIE = """
import asyncio, itertools, os, shutil, signal, sys
from app.common.settings import Settings
from app.server.application import build_context
from tests import catalogue, shared_setup

# Each server is a fork, which saves importing the application and loading the lessons again.
shared_setup.install()
catalogue.built_in_lessons()
for number in itertools.count(1):
    folder = shutil.copytree(sys.argv[1], f"{sys.argv[1]}-{number}")
    if not os.fork():
        break
    if (code := os.waitstatus_to_exitcode(os.wait()[1])) != -signal.SIGKILL:
        sys.exit(code)

context, inserted = build_context(Settings(data_dir=folder)), itertools.count(1)
database = context.journal._store._connection
database.create_function("die", 0, lambda: next(inserted) == number and os.kill(os.getpid(), signal.SIGKILL))
database.execute("CREATE TEMP TRIGGER die AFTER INSERT ON record BEGIN SELECT die(); END")

async def migrate():
    for course in context.courses.all:
        await course.log.save()

asyncio.run(migrate())
"""


def sign_in(served, expected):
    admin = person(served)
    admin.ask("POST", "/api/instructor", {"key": expected["instructor_key"]})
    admin.ask("POST", f"/api/classes/{expected['class']['id']}/owner", {})
    return admin


def paths_of(expected):
    homework = [f"/api/homework/{expected['homework']['id']}"] if expected["homework"] else []
    return [f"/api/classes/{expected['class']['id']}", *homework]


def check_gradebooks(served, expected):
    """Check that each gradebook has the points of the earlier route, which `check_unchanged` compares with then."""
    admin = sign_in(served, expected)
    for path in paths_of(expected):
        points = Counter()
        for each in admin.ask("POST", f"{path}/grades", {"form": "totals"})["students"]:
            points[each["student"]] += each["score"]
        term = Term.of(admin, path)
        admin.ask("POST", f"{term.path}/export", {"form": "csv"})
        rows = admin.ask("GET", f"{term.path}/gradebook")["students"]
        assert {row["name"]: row["total"] for row in rows} == points
        assert sum(points.values()) > 0


def course_records(folder):
    journal = SqliteJournal(folder)
    try:
        sessions = journal.read_streams("class:") | journal.read_streams("homework:")
        adopted = {
            name: [each.data["course"] for each in own if each.kind == "adopted"] for name, own in sessions.items()
        }
        return journal.read_streams("course:"), adopted
    finally:
        journal.close()


def migrate(serve, folder):
    served = serve(data_dir=folder, **FOREVER)
    person(served).client.get("/healthz")
    served.run(served.context.courses.save_new())
    served.stop()
    return course_records(folder)


@pytest.mark.usefixtures("replay_cache")
@pytest.mark.parametrize("release", RELEASES)
def test_the_next_start_finds_the_migration_complete(release, tmp_path, serve):
    expected = unpack(release, tmp_path)
    migrate(serve, tmp_path / "data")
    served = serve(**FOREVER)
    assert not any(each.log.staged for each in served.context.courses.all)
    # Later releases have courses. test_released_exports.py checks the gradebooks of all.
    if "course" not in expected:
        check_gradebooks(served, expected)


def test_a_server_that_is_killed_at_any_record_finishes_at_the_next_start(tmp_path, serve):
    unpack("736d5e8", tmp_path)
    undisturbed = courses, adopted = migrate(serve, tmp_path / "data")
    assert sorted(f"course:{course}" for (course,) in adopted.values()) == sorted(courses)
    unpack("736d5e8", tmp_path / "killed")
    subprocess.run([sys.executable, "-c", MIGRATE_AND_DIE, tmp_path / "killed/data"], check=True)
    folders = list(tmp_path.glob("killed/data-*"))
    assert len(folders) - 1 == sum(map(len, courses.values())) + len(adopted)
    for folder in folders:
        assert migrate(serve, folder) == undisturbed


def test_grades_can_be_read_while_the_courses_cannot_be_stored(tmp_path, serve, monkeypatch):
    async def refuse(*_):
        raise JournalError("The disk is full.")

    expected = unpack("736d5e8", tmp_path)
    with monkeypatch.context() as patch:
        patch.setattr(SqliteJournal, "write", refuse)
        served = serve(**FOREVER)
        totals = sign_in(served, expected).ask("POST", f"{paths_of(expected)[1]}/grades", {"form": "totals"})
        assert {each["student"] for each in totals["students"]} == expected["homework"]["scores"].keys()
        assert served.context.journal.streams("course:") == []
    served.run(served.context.courses.tick())
    assert len(served.context.journal.streams("course:")) == 2


@pytest.mark.usefixtures("replay_cache")
def test_two_servers_that_start_together_create_each_course_once(tmp_path, serve, database, make_settings, monkeypatch):
    monkeypatch.setattr("app.server.several_servers.member.ADOPT_S", 0.1)
    # Both servers try to take every class and homework.
    monkeypatch.setattr("app.server.several_servers.member._assign", lambda *_: ANY)
    expected = unpack("736d5e8", tmp_path)
    assert copy("import", tmp_path / "data", database) == 0
    with two_servers(make_settings(database=database, **FOREVER)) as served:
        check_unchanged(expected, served)
        check_gradebooks(served, expected)
    assert copy("export", tmp_path / "back", database) == 0
    assert course_records(tmp_path / "back") == migrate(serve, tmp_path / "data")


def append(folder, stream, *records):
    journal = SqliteJournal(folder)
    journal.write_soon(*(Record(stream, kind, {"at": 1, **data}) for kind, data in records))
    journal.close()


def test_roster_links_requests_and_notes_are_taken_over(tmp_path, serve):
    expected = unpack("736d5e8", tmp_path)
    identity = expected["homework"]["id"]
    append(
        tmp_path / "data",
        f"homework:{identity}",
        ("listed", {"people": [{"name": "Wei Wang", "id": each} for each in ("S1", "S2", "S3")]}),
        ("attempt_deleted", {"fingerprints": [HomeworkState(identity)._hash("entry s2")]}),
        ("came", {"member": "picked", "identity": "Wei Wang (S2)", "picked": "s2"}),
        ("came", {"member": "typed", "identity": "WW", "picked": None}),
        ("identified", {"member": "typed", "entry": "S3"}),
        ("deletion_requested", {"member": "typed"}),
    )
    migrate(serve, tmp_path / "data")
    results = sign_in(serve(**FOREVER), expected).ask("GET", f"/api/homework/{identity}/results")
    rows = {row["id"]: (row["name"], row["deleted"], row["asks_deletion"]) for row in results["students"]}
    assert (rows["picked"], rows["typed"]) == (("Wei Wang (S2)", 1, False), ("Wei Wang (S3)", 0, True))
    assert results["missing"] == ["Wei Wang (S1)"]


def test_each_lesson_of_a_stored_class_keeps_its_own_total(tmp_path, serve):
    served = serve()
    owner = presenter(served)
    ada = student(owner, "Ada")
    work(ada.enter(ada.ask("POST", f"{ada.path}/explore", {}, 201)["seat"]))
    owner.ask("POST", f"{owner.path}/room", {"lesson": "capstone"})
    journal, stream = served.context.journal, f"class:{owner.course['class']}"
    served.run(journal.replace(*journal.streams("course:")))
    served.run(journal.replace(stream, *(each for each in journal.read(stream) if each.kind != "adopted")))
    served.stop()
    append(tmp_path / "data", stream, ("switched", {"weights": {"total": 30}}))
    owner = move(owner, serve())
    row = Term.of(owner, owner.path).rows()["Ada"]
    assert (row["total"], row["possible"]) == (4, 60)
