"""Graded work outlives the term, its deletion date is true, and opening a backup changes nothing in it."""

from __future__ import annotations

import sqlite3
import time
from contextlib import closing
from pathlib import Path

import pytest

from app.cli import main
from app.common.settings import DAY_S, read_settings
from app.lab.live.store import room_store
from app.storage import SqliteJournal
from app.storage.copy import BACKUP_NOTE, WORKING_COPY
from tests.app.classmates import LESSON, SCENARIO, instructor, person
from tests.app.homework import begin, enter, hand_in, scores, set_homework, work
from tests.courses.term import Term

SHIPPED = Path(__file__).parents[3] / "docs" / "operators" / "examples" / "orbital-raft.toml"


def tidy_at(served, monkeypatch, now):
    """Run everything that deletes old work, as the server would at another time."""
    monkeypatch.setattr(room_store, "time", lambda: now)
    for server in served.servers:
        context = server.context
        for owner in (context.lectures, context.homework, *context.homework.all):
            monkeypatch.setattr(owner, "_clock", lambda: now)
        monkeypatch.setattr(context.courses, "clock", lambda: now)
        for run_scheduled_work in (
            context.rooms.delete_expired,
            context.lectures.run_scheduled_work,
            context.homework.run_scheduled_work,
            context.courses.tick,
        ):
            server.run(run_scheduled_work())


def has_room(served, room):
    return any(context.rooms.has(room) for context in served.contexts)


def open_class(teacher):
    wish = {"title": "Tuesday", "name": "Dr. Okafor", "lesson": LESSON, "scenario": SCENARIO}
    return teacher.ask("POST", "/api/classes", wish, 201)["class"]


def contents(folder):
    return {file.name: file.read_bytes() for file in folder.iterdir() if file.is_file()}


def test_graded_work_is_kept_for_a_year_unless_a_setting_was_changed(tmp_path):
    old = tmp_path / "old.toml"
    old.write_text("keep_days = 60\nclass_days = 60\n")
    assert [read_settings({}, config=file).grade_retention_days for file in (None, SHIPPED, old)] == [366] * 3
    assert read_settings({}, class_days=30).grade_retention_days == 30
    assert read_settings({}, class_days=30, grade_days=700).grade_retention_days == 700


@pytest.mark.slow
def test_graded_work_is_deleted_on_the_date_shown_and_not_before(serve, monkeypatch):
    served = serve(keep_days=60, grade_days=366)
    teacher = instructor(served)
    sandbox, identity = served.open_room()["room"], open_class(teacher)
    homework = set_homework(teacher)
    ada = begin(served, homework, "Ada")
    token = ada.ask("GET", f"/api/homework/{homework['homework']}/link")["token"]
    work(enter(ada, homework))
    (listed_class,), (listed_homework,) = teacher.ask("GET", "/api/classes"), teacher.ask("GET", "/api/homework")
    class_ends, homework_ends = listed_class["expires_at"], listed_homework["expires_at"]
    assert class_ends > time.time() + 365 * DAY_S
    assert homework_ends == homework["expires_at"] == homework["due"] + 366 * DAY_S
    assert teacher.ask("GET", f"/api/classes/{identity}/retention") == {"expires_at": class_ends, "time_zone": ""}
    assert teacher.ask("POST", f"/api/classes/{identity}/grades", {"form": "totals"})["expires_at"] == class_ends
    (session,) = [each for context in served.contexts for each in context.lectures.sessions]
    (assigned,) = [each for context in served.contexts for each in context.homework.all]

    tidy_at(served, monkeypatch, class_ends - 1)
    assert not has_room(served, sandbox)
    assert has_room(served, session.state.round.room)
    # An old class does not count towards the limit of open classes.
    assert session.state.ended
    tidy_at(served, monkeypatch, class_ends)
    assert not any(context.lectures.sessions for context in served.contexts)

    tidy_at(served, monkeypatch, homework_ends - 1)
    assert person(served).ask("POST", f"/api/homework/{homework['homework']}/back", {"token": token})["you"] == "Ada"
    teacher.ask("POST", "/api/instructor", {"key": served.context.lectures.instructor.fresh})
    assert scores(teacher, homework) == {"Ada": 2}
    assert all(has_room(served, room) for room in assigned.state.room_names)
    tidy_at(served, monkeypatch, homework_ends)
    for context in served.contexts:
        assert context.journal.streams("") == context.journal.streams("lesson:"), "only lessons are left"


@pytest.mark.slow
@pytest.mark.one_server(reason="reads the server's courses")
@pytest.mark.parametrize("last_step", ["export", "allow-deletion"])
def test_an_expired_course_waits_until_an_owner_has_exported_its_grades_or_agreed(
    serve, monkeypatch, caplog, last_step
):
    served = serve()
    term, courses = Term.create(served), served.context.courses
    first, second = term.assign("project", "First"), term.assign("project", "Second")
    ada, assistant = term.join("Ada Lovelace"), term.invite()
    now = time.time()

    def export(who, **wanted):
        who.ask("POST", f"{term.path}/export", {"form": "csv", **wanted})

    def waits():
        return term.owner.ask("GET", term.path)["waits_for_owner"]

    term.upload(ada, first, "talk")
    term.settle()
    assert waits()
    export(term.owner)
    assert not waits()
    monkeypatch.setattr(courses, "clock", lambda: now + DAY_S)
    term.upload(ada, second, "talk")
    term.settle()
    assert waits(), "the export lacks later work"
    export(term.owner)
    term.owner.ask("PUT", f"{term.grade_path(first, ada)}/correction", {"points": 1})
    assert waits(), "the export lacks a later correction"

    later = term.owner.ask("GET", term.path)["expires_at"] + 900 * DAY_S
    tidy_at(served, monkeypatch, later)
    assert "an expired course is kept" in caplog.text
    export(assistant)
    export(term.owner, assignments=[first["id"]])
    export(term.owner, is_preview=True)
    export(term.owner, form="canvas-csv", gradebook="Student,ID,First (1)\nPoints Possible,,10\nAda Lovelace,1,9\n")
    assert waits()
    term.owner.ask("POST", f"{term.path}/{last_step}", {"form": "csv"} if last_step == "export" else {})
    expires_at = term.owner.ask("GET", term.path)["expires_at"]
    assert expires_at == later + 7 * DAY_S
    tidy_at(served, monkeypatch, expires_at - 1)
    assert courses.get(term.id) is not None
    tidy_at(served, monkeypatch, expires_at)
    assert served.context.journal.streams("course") == []


@pytest.mark.one_server(reason="reads the server's courses")
def test_expired_homework_outside_a_course_waits_too(serve, monkeypatch):
    served = serve()
    homework = set_homework(instructor(served))
    begin(served, homework, "Ada")
    tidy_at(served, monkeypatch, homework["expires_at"] + 900 * DAY_S)
    assert len(served.context.homework.all) == 1


@pytest.mark.one_server(reason="subscribes to the class directly")
def test_expired_class_is_deleted_once_it_has_no_connections(serve, monkeypatch):
    served = serve(class_days=2)
    context = served.context
    session = context.lectures.find(open_class(instructor(served)))
    expires_at, room = context.lectures.expires_at(session), session.state.round.room

    async def call(function, argument):
        return function(argument)

    watcher = served.run(call(session.subscribers.enter, session.state.presenter))
    for now in (expires_at - 1, expires_at):
        tidy_at(served, monkeypatch, now)
    assert context.lectures.sessions == [session]
    served.run(call(session.subscribers.leave, watcher))
    tidy_at(served, monkeypatch, expires_at)
    assert context.lectures.sessions == context.journal.streams("class:") == context.journal.streams("course") == []
    assert not context.rooms.has(room)
    assert context.rooms._owners == {}


@pytest.fixture
def old_backup(serve, tmp_path):
    """Return a backup with a long-expired room and homework, along with the homework, room ID and instructor key."""
    served = serve()
    for context in served.contexts:
        context.homework._clock = lambda: time.time() - 900 * DAY_S
        context.courses.expires_at = lambda _: 2**40
    room = served.open_room()["room"]
    homework = set_homework(instructor(served), due=None)
    ada = begin(served, homework, "Ada")
    work(enter(ada, homework))
    hand_in(ada, homework)
    backup = tmp_path / "backup"
    assert main(["backup", str(backup), "--data-dir", str(served.data_folder())]) == 0
    served.stop()
    with closing(sqlite3.connect(backup / "journal.sqlite")) as journal, journal:
        journal.execute("UPDATE record SET written = written - ?", (900 * DAY_S,))
    return backup, homework, room, served.context.lectures.instructor.fresh


@pytest.mark.slow
@pytest.mark.parametrize("command", ["restore", "serve", "serve an earlier version's backup"])
def test_a_backup_opens_with_its_old_work_and_stays_unchanged(serve, old_backup, tmp_path, monkeypatch, command):
    backup, homework, room, key = old_backup
    if "earlier" in command:
        (backup / BACKUP_NOTE).unlink()
    before = contents(backup)
    if command == "restore":
        assert main(["restore", str(backup), str(tmp_path / "appeal")]) == 0
        served = serve(data_dir=tmp_path / "appeal")
    else:
        started = []
        monkeypatch.setattr("app.server.serving.serve", lambda settings, *_, **__: started.append(settings) or 0)
        assert main(["serve", "--data-dir", str(backup)]) == 0
        assert started[0].data_dir == backup / WORKING_COPY
        served = serve(data_dir=started[0].data_dir)
    teacher = person(served)
    assert teacher.client.get("/healthz").status_code == 200
    for server in served.servers:
        # Several servers load a room only for a request, even for one with a wrong key.
        teacher.client.get(f"{server.http}/api/rooms/{room}?key=")
    tidy_at(served, monkeypatch, time.time() + 30 * DAY_S)
    teacher.ask("POST", "/api/instructor", {"key": key})
    assert scores(teacher, homework) == {"Ada": 2}
    assert has_room(served, room)
    teacher.ask("DELETE", f"/api/homework/{homework['homework']}")
    served.stop()
    assert contents(backup) == before


@pytest.mark.one_server(reason="only a SQLite journal is repaired")
def test_a_damaged_backup_is_repaired_only_in_the_copy(serve, tmp_path):
    backup = tmp_path / "backup"
    backup.mkdir()
    (backup / "journal.sqlite").write_bytes(b"not a database" * 100)
    before = contents(backup)
    assert main(["restore", str(backup), str(tmp_path / "copy")]) == 0
    assert serve(data_dir=tmp_path / "copy").context.journal.repair is not None
    assert contents(backup) == before


def test_restore_fills_an_empty_folder_in_place(tmp_path):
    """The folder may be a mount point, which cannot be replaced."""
    backup, target = tmp_path / "backup", tmp_path / "volume"
    SqliteJournal(backup).close()
    target.mkdir()
    before = target.stat().st_ino
    assert main(["restore", str(backup), str(target)]) == 0
    assert target.stat().st_ino == before
    assert sorted(file.name for file in target.iterdir()) == ["journal.sqlite", "restored-at"]


@pytest.mark.parametrize("has_working_copy", [False, True])
def test_a_restored_folder_is_served_itself_unless_an_earlier_version_worked_on_a_copy(
    tmp_path, monkeypatch, has_working_copy
):
    backup, restored, started = tmp_path / "backup", tmp_path / "restored", []
    SqliteJournal(backup).close()
    assert main(["restore", str(backup), str(restored)]) == 0
    if has_working_copy:
        assert main(["restore", str(restored), str(restored / WORKING_COPY)]) == 0
    monkeypatch.setattr("app.server.serving.serve", lambda settings, *_, **__: started.append(settings) or 0)
    assert main(["serve", "--data-dir", str(restored)]) == 0
    assert started[0].data_dir == (restored / WORKING_COPY if has_working_copy else restored)


def test_restore_overwrites_nothing(tmp_path, capsys):
    assert main(["restore", str(tmp_path), str(tmp_path / "copy")]) == 2
    assert "holds no journal" in capsys.readouterr().err
    (tmp_path / "journal.sqlite").touch()
    assert main(["restore", str(tmp_path), str(tmp_path)]) == 2
    assert "already exists" in capsys.readouterr().err
