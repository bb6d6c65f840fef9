"""The owner of a server can always get in, and nobody else can."""

import json
import logging
import os
import sys
from contextlib import ExitStack, contextmanager
from itertools import takewhile
from pathlib import Path
from queue import SimpleQueue

import httpx
import pytest

from app.cli import main
from app.common.monitoring.logging_json import TerminalFormatter
from app.server import opening
from app.storage.lock import FolderLock
from app.teaching.auth import instructor_key
from app.teaching.auth.instructor_key import TOKEN_S, Instructor
from tests import commands
from tests.app.classmates import instructor, person
from tests.app.line import NO_CERTIFICATES
from tests.app.waiting import wait_until

on_posix = pytest.mark.skipif(sys.platform == "win32", reason="needs a Unix terminal or Unix file modes")


def is_signed_in(who):
    return who.ask("GET", "/api/instructor")["known"]


def new_key(capsys, *options):
    capsys.readouterr()
    assert main(["new-key", *map(str, options)]) == 0
    return capsys.readouterr().out.split()[4]


@pytest.mark.one_server(reason="only a single server opens a browser")
def test_a_token_signs_one_browser_in_and_loopback_alone_does_not(serve, caplog):
    served = serve()
    owner, other = person(served), person(served)
    assert other.refused("GET", "/sign-in") == (403, "bad_ticket")
    token = served.context.lectures.instructor.issue_token()
    for guess in ("", token[:-1], "é", served.context.lectures.instructor.fresh):
        assert other.refused("GET", f"/sign-in?token={guess}") == (403, "bad_ticket")
    assert other.refused("POST", "/api/instructor", {"key": token}) == (403, "bad_instructor_key")

    with caplog.at_level(logging.DEBUG, logger="orbital"):
        # The second request is that of the Back button.
        for _ in range(2):
            response = owner.client.get(f"/sign-in?token={token}")
            assert (response.status_code, response.headers["location"]) == (303, "/")
        assert other.refused("GET", f"/sign-in?token={token}") == (403, "bad_ticket")
    assert (response.headers["referrer-policy"], response.headers["cache-control"]) == ("no-referrer", "no-store")
    assert (is_signed_in(owner), is_signed_in(other)) == (True, False)
    logged = [str(vars(each)) for each in caplog.records if each.name.startswith("orbital")]
    assert any("/sign-in" in each for each in logged)
    assert not any(token in each for each in logged)


def test_a_token_ends_with_its_time_its_process_and_its_key(tmp_path, monkeypatch):
    holder = Instructor(tmp_path)
    assert not Instructor(tmp_path).redeem_token(holder.issue_token())
    for seconds, is_valid in ((TOKEN_S - 1, True), (TOKEN_S, False)):
        monkeypatch.setattr(instructor_key, "time", iter((0, seconds)).__next__)
        assert holder.redeem_token(holder.issue_token()) == is_valid
    monkeypatch.undo()
    token = holder.issue_token()
    (tmp_path / "instructor.key").write_bytes(instructor_key.generate_key()[1])
    assert not holder.redeem_token(token)


@on_posix
@pytest.mark.parametrize("has_snaps", [False, True])
def test_the_browsers_command_line_names_a_private_file_that_is_deleted(has_snaps, tmp_path, monkeypatch):
    opened, url = SimpleQueue(), "http://127.0.0.1:1/sign-in?token=secret"
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setattr(sys, "platform", "linux")
    monkeypatch.setattr(opening, "SNAPS", tmp_path if has_snaps else tmp_path / "none")
    monkeypatch.setattr(opening.webbrowser, "open", opened.put)
    with opening.open_secret_page(url, "home", 3_600):
        path = Path(opened.get().removeprefix("file://"))
        assert url in path.read_text(encoding="utf-8")
        assert (path.stat().st_mode & 0o077, path.parent == tmp_path) == (0, has_snaps)
    assert not path.exists()
    with opening.open_secret_page(url, "home", 0):
        path = Path(opened.get().removeprefix("file://"))
        wait_until(lambda: not path.exists())

    monkeypatch.setattr(opening, "SNAPS", tmp_path)
    monkeypatch.setenv("HOME", str(tmp_path / "missing"))
    with opening.open_secret_page(url, "home", 0):
        assert opened.get() == "home"


@pytest.mark.one_server(reason="test_leases.py replaces the key in a database")
def test_a_new_key_replaces_the_old_one_while_the_server_runs(serve, tmp_path, capsys):
    served, folder = serve(), tmp_path / "data"
    FolderLock(folder).release()
    old, teacher = served.context.lectures.instructor.fresh, instructor(served)
    lecture = teacher.ask("POST", "/api/classes", {"title": "Mine", "name": "Ada"}, 201)
    (tmp_path / "settings.toml").write_text('data_dir = "data"', encoding="utf-8")
    key = new_key(capsys, "--config", tmp_path / "settings.toml")
    assert not is_signed_in(teacher)
    assert teacher.refused("POST", "/api/instructor", {"key": old}) == (403, "bad_instructor_key")
    teacher.ask("POST", "/api/instructor", {"key": key})
    assert [each["class"] for each in teacher.ask("GET", "/api/classes")] == [lecture["class"]]
    assert "orbital-raft new-key" in teacher.client.get("/classroom").text

    (folder / "instructor.key").write_text("damaged", encoding="utf-8")
    assert is_signed_in(teacher)
    assert not served.context.lectures.instructor.holds("damaged")
    if sys.platform != "win32" and os.geteuid() == 0:
        os.chown(folder / "instructor.key", 10_001, -1)
    owner = (folder / "instructor.key").stat().st_uid
    key = new_key(capsys, "--data-dir", folder)
    assert (Instructor(folder).holds(key), (folder / "instructor.key").stat().st_uid) == (True, owner)


def test_no_key_is_issued_for_a_folder_that_no_server_uses(tmp_path, capsys):
    assert main(["new-key", "--data-dir", str(tmp_path)]) == 2
    printed = capsys.readouterr()
    assert (printed.out, list(tmp_path.iterdir())) == ("", [])
    assert "--data-dir, --config or --database" in printed.err


@contextmanager
def serving(output, *options):
    """Run the command with both of its streams on a terminal or a pipe. Yield its address and its lines."""
    reading, writing = output()
    with ExitStack() as stack:
        lines = stack.enter_context(os.fdopen(reading, encoding="utf-8"))
        with os.fdopen(writing, "wb") as file:
            process = commands.start(["serve", "--port=0", "--no-open", *options], file, file)
        stack.callback(process.wait, None)
        stack.callback(process.terminate)
        yield next(lines).split()[4], lines


def request_and_cause_a_warning(url):
    with httpx.Client(verify=NO_CERTIFICATES, timeout=None, trust_env=False) as client:  # noqa: S113
        client.get(f"{url}healthz").raise_for_status()
        client.get(f"{url}healthz", headers={"Connection": "upgrade", "Upgrade": "unknown"})


@on_posix
@pytest.mark.slow
def test_a_terminal_shows_the_key_and_problems_and_other_logs_stay_json(tmp_path):
    folder = f"--data-dir={tmp_path}"
    with serving(os.openpty, folder) as (url, lines):
        request_and_cause_a_warning(url)
        assert next(lines).startswith("The instructor key is ")
        assert next(lines).startswith("orbital-raft: warning: ")
    for output, options in ((os.pipe, ()), (os.openpty, ("--log-level=info",))):
        with serving(output, folder, *options) as (url, lines):
            request_and_cause_a_warning(url)
            if output is os.openpty:
                assert next(lines).endswith(f"orbital-raft new-key --data-dir {tmp_path}\n")
            logged = takewhile(lambda each: each["level"] == "info", map(json.loads, lines))
            assert "/healthz" in [each.get("path") for each in logged]


def test_a_problem_in_a_terminal_has_its_fields_and_traceback_but_no_control_characters():
    try:
        raise ZeroDivisionError("by zero")
    except ZeroDivisionError:
        record = logging.LogRecord("orbital", logging.ERROR, __file__, 1, "%s failed", ("\x1b[2J",), sys.exc_info())
    record.room = "r1"
    first, *_, last = TerminalFormatter().format(record).splitlines()
    assert (first, last) == (r"orbital-raft: error: \x1b[2J failed (room: r1)", "ZeroDivisionError: by zero")
