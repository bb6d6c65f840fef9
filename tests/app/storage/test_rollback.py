"""The newest release opens a course that today's code has used, as it must during a rolling upgrade or a rollback.

The release runs as a program, from the repository's history.
"""

import asyncio
import os
import subprocess
import sys
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path
from types import SimpleNamespace

import pytest

from app.storage import SqliteJournal
from app.storage.lock import FolderLock
from app.teaching.courses.grade_records import GRADE_STREAM
from app.teaching.courses.records import TimeZoneSet
from tests.app.classmates import act
from tests.app.graded import Solver, right, spy_on_keys
from tests.app.homework import enter
from tests.app.released_program import check_out_release
from tests.app.replay_cache import replay_cache  # noqa: F401 - a fixture
from tests.app.waiting import wait_until
from tests.courses.term import Term, in_days, move

pytestmark = [pytest.mark.slow, pytest.mark.one_server(reason="shares a data folder")]


@contextmanager
def serve_release(checkout: Path, data_dir: Path):
    """Run a release's server, and check afterwards that it has logged no exception."""
    command = [
        sys.executable,
        "-m",
        "app.cli",
        "serve",
        "--port=0",
        "--no-open",
        "--no-editor",
        f"--data-dir={data_dir}",
    ]
    # A folder without the lock file would be taken for a backup.
    FolderLock(data_dir).release()
    # The workers reuse the bytecode that the server has written.
    environment = os.environ | {"PYTHONPATH": str(checkout), "PYTHONDONTWRITEBYTECODE": ""}
    with ExitStack() as stack:
        log = stack.enter_context((checkout / "log").open("w", encoding="utf-8"))
        process = stack.enter_context(
            subprocess.Popen(command, cwd=checkout, env=environment, stdout=subprocess.PIPE, stderr=log, text=True)
        )
        stack.callback(process.terminate)
        line = process.stdout.readline()
        assert line, (checkout / "log").read_text(encoding="utf-8")
        url = line.split()[4].rstrip("/")
        yield SimpleNamespace(http=url, port=int(url.rpartition(":")[2]), lines=stack)
    assert "Traceback" not in (checkout / "log").read_text(encoding="utf-8")


def discard_grades(data_dir):
    """Delete the stored grades, so that the next server computes them from the work."""

    async def discard(journal):
        await asyncio.gather(*map(journal.forget, journal.streams(GRADE_STREAM.prefix)))

    with closing(SqliteJournal(data_dir)) as journal:
        asyncio.run(discard(journal))


def points_of(term):
    """Return each student's points in each assignment, once everything is graded."""

    def rows():
        return term.owner.ask("GET", f"{term.path}/gradebook")["students"]

    wait_until(lambda: all(cell["status"] != "grading" for row in rows() for cell in row["cells"]))
    return {row["sis_id"]: [cell["points"] for cell in row["cells"]] for row in rows()}


@pytest.mark.usefixtures("replay_cache")
def test_the_newest_release_and_todays_code_take_turns_with_a_course(serve, tmp_path, monkeypatch):
    release = check_out_release(tmp_path / "release")
    keys, term = spy_on_keys(monkeypatch), Term.create(serve())
    term.served.run(term.course.log.write(TimeZoneSet(time_zone="Asia/Tokyo", by="Dr. Okafor")))
    homework = term.assign("homework", due=in_days(7))
    quiz = {
        "kind": "quiz",
        "title": "Quiz",
        "due": in_days(7),
        "options": {"exercises": [{"type": "who-can-win", "level": 1}]},
    }
    quiz = term.owner.ask("POST", f"{term.path}/assignments", quiz, 201)
    ada, ben = map(term.join, ("Ada Lovelace", "Ben Stone"))
    term.do_homework(ada, homework)
    term.do_homework(ben, homework, hand_in=False)
    Solver(ada, f"{term.mine(quiz)}/problems", keys).finish(right)
    points, (*_, erased) = points_of(term), term.course.students
    assert points == {"S1": [2, 100], "S2": [None, None], "S3": [None, None], "S4": [None, None]}
    term.served.stop()

    discard_grades(tmp_path / "data")
    with serve_release(release, tmp_path / "data") as served:
        term, ada, ben = term.again(served), move(ada, served), move(ben, served)
        assert points_of(term) == points
        assert Solver(ada, f"{term.mine(quiz)}/problems", keys).show("1")["sent"]
        # Ben continues in the room that today's code has stored, and the erasure rewrites the course's stream.
        assert act(enter(ben, {"homework": homework["target"]}), "crash S1")["type"] == "accepted"
        ben.ask("POST", f"/api/homework/{homework['target']}/hand-in", {})
        term.change(homework, weights={"total": 30})
        term.owner.ask("DELETE", f"{term.path}/students/{erased}")
        points = points_of(term)
        assert points == {"S1": [4, 100], "S2": [4, None], "S3": [None, None]}

    discard_grades(tmp_path / "data")
    term = term.again(serve())
    assert (points_of(term), term.course.time_zone) == (points, "Asia/Tokyo")
    assert act(enter(move(ben, term.served), {"homework": homework["target"]}), "restart S1")["type"] == "accepted"
