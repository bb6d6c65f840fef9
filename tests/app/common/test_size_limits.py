"""A file that is too large is refused with the limit that it exceeds. Pages show only `says`, so that must name it."""

import gzip
import io
import json
import re
from base64 import b64encode
from pathlib import Path
from types import SimpleNamespace

import pytest

from app.cli import main
from app.common.archives import write_archive
from app.common.errors import RequestError
from app.common.http.request_body import MAX_UPLOAD_BYTES
from app.common.wire.material import MAX_ARCHIVE_BYTES
from app.lab.live.opening import MAX_TRACE
from app.lab.offline.log_reading import MAX_LOG_BYTES, read_first
from app.teaching.autograders import hand_ins
from app.teaching.courses import gradescope
from app.teaching.roster import upload as roster_upload
from app.teaching.roster_files import table_files, workbooks
from app.teaching.routes.requests import MAX_TABLE_BYTES
from raft_core import script
from raft_core.observe import observation
from raft_core.trace import read
from tests.courses.term import Term

UNITS = {"KIB": 1024, "MIB": 1024**2, "MB": 1_000_000}
LOG = b'{"node":"n1","role":"leader","term":1}\n'


@pytest.mark.parametrize(
    ("module", "start", "limits"),
    [
        ("input/files.js", "MAX_BYTES", [script.MAX_BYTES, MAX_TRACE, MAX_LOG_BYTES]),
        ("input/files.js", "MAX_COMMAND_BYTES", [read.MAX_TRACE_BYTES, observation.MAX_BYTES]),
        ("api/client.js", "MAX_UPLOAD_BYTES", [MAX_UPLOAD_BYTES]),
        ("teaching/courses/staff/material.js", "MAX_ARCHIVE_BYTES", [MAX_ARCHIVE_BYTES]),
        ("teaching/courses/student/hand_in.js", "MAX_REPORT_BYTES", [MAX_TABLE_BYTES]),
        ("teaching/shared/table_files.js", "MAX_REQUEST_BYTES", [MAX_TABLE_BYTES]),
        ("teaching/shared/table_files.js", "MAX_BYTES", [roster_upload.MAX_MB * UNITS["MB"]]),
    ],
)
def test_the_browser_has_the_limits_of_the_server_and_the_commands(module, start, limits):
    line = re.search(f"const {start} = .*", (Path("static/js") / module).read_text(encoding="utf-8"))[0]
    sizes = re.findall(r"(?:(\d+) \* )?\b(KIB|MIB|MB)\b", line)
    assert [int(count or 1) * UNITS[unit] for count, unit in sizes] == limits


@pytest.mark.slow
def test_each_route_that_takes_a_file_names_its_limit(serve):
    term = Term.create(serve(max_steps=100))
    who, project = term.join("Ada Lovelace"), term.assign("project")
    room = term.served.open_room(script="cluster S1 S2 S3\nstep 90")
    trace = who.client.get(f"/api/rooms/{room['room']}/trace", params={"key": room["control"]}).text
    cases = [
        ("/api/rooms", {"script": "#" * (script.MAX_BYTES + 1)}, "1,048,576 characters"),
        ("/api/rooms", {"script": "#" + "é" * (script.MAX_BYTES // 2)}, "1,048,576 bytes"),
        ("/api/rooms", {"trace": "x" * (MAX_TRACE + 1)}, "3,145,728 characters"),
        ("/api/rooms", {"trace": trace.replace('"position":90', '"position":101')}, "at most 100."),
        ("/api/rooms", [0] * 50_001, "50,000 JSON values"),
        ("/api/tables", {"content": "A" * MAX_TABLE_BYTES}, "3 MB"),
        ("/api/tables/preview", {"text": "x" * 3_000_001}, "3 MB"),
        (f"{term.path}/material", {"archive": b64encode(bytes(MAX_ARCHIVE_BYTES + 1)).decode()}, "512 KiB"),
        (f"{term.path}/material", {"archive": "A" * 3 * MAX_ARCHIVE_BYTES}, "512 KiB"),
        (f"{term.mine(project)}/submission", {"text": "x" * MAX_TABLE_BYTES}, "4,194,304 bytes"),
    ]
    for path, body, limit in cases:
        client = who.client if "/me/" in path else term.owner.client
        assert limit in client.post(path, json=body).json()["says"], (path, limit)
    log = who.client.post(
        "/api/imports", content=bytes(MAX_LOG_BYTES + 1), headers={"content-type": "application/x-ndjson"}
    )
    assert "8,388,608 bytes" in log.json()["says"]


def test_an_uploaded_gzip_file_may_have_several_members_but_no_more_content():
    assert len(read_first(gzip.compress(LOG) * 2).verdicts) == 1
    assert "truncated" in read_first((gzip.compress(LOG) * 2)[:-3]).says
    says = read_first(gzip.compress(bytes(MAX_LOG_BYTES // 2 + 1), 1) * 2).says
    assert says == "it unpacks to more than 8,388,608 bytes; orbital-raft import takes more, up to 67,108,864"


@pytest.mark.parametrize(
    ("module", "name", "read_table", "text", "says"),
    [
        (roster_upload, "MAX_ENTRIES", roster_upload.parse_upload, "Name\nA B\nC D\nE F\n", "at most 2 students"),
        (roster_upload, "MAX_ROWS", roster_upload.parse_upload, "Name,ID\n" + "A B,1\n" * 9, "at most 2 rows"),
        (gradescope, "MAX_ROWS", gradescope.read_scores, "Name,ID\n" + "A B,1\n" * 9, "at most 2 rows"),
        (gradescope, "MAX_CHECKS", gradescope.read_checks, "Name,ID\n" + "A B,1\n" * 9, "at most 2 rows"),
    ],
)
def test_a_long_table_is_refused_with_its_number_of_students_or_rows(module, name, read_table, text, says, monkeypatch):
    monkeypatch.setattr(module, name, 2)
    with pytest.raises(RequestError, match=says):
        read_table(text)


@pytest.mark.parametrize(("name", "says"), [("MAX_CELLS", "2 cells"), ("MAX_TEXT_LENGTH", "2 characters")])
def test_a_large_table_in_a_page_is_refused_with_the_limit_that_it_exceeds(name, says, monkeypatch):
    monkeypatch.setattr(workbooks, name, 2)
    with pytest.raises(table_files.TableFileError, match=f"too large: it has more than {says};"):
        table_files.read_table_file(b"<table>" + b"<tr><td>Ada Lovelace" * 3)


@pytest.mark.parametrize(
    ("files", "says"),
    [
        ({"a": bytes(2**24 + 1)}, "unpacks to more than 16,777,216 bytes"),
        (dict.fromkeys(map(str, range(1_001)), b""), "1,000 files"),
    ],
    ids=["bytes", "files"],
)
def test_a_large_workbook_is_refused_with_the_limit_that_it_exceeds(files, says):
    with pytest.raises(table_files.TableFileError, match=says):
        table_files.read_table_file(write_archive(files))


def test_import_tells_a_large_gzip_file_from_one_that_is_cut_off(tmp_path, monkeypatch, capsys):
    monkeypatch.setattr(observation, "MAX_BYTES", 1_000)
    member, path = gzip.compress(LOG), tmp_path / "log.gz"
    # The last file is larger than the limit, and its content is not.
    for content, says in (
        (member[:-3], "truncated"),
        (gzip.compress(LOG * 99), "1,000 bytes"),
        (member * 20, "1,000 bytes"),
    ):
        path.write_bytes(content)
        assert main(["import", str(path)]) == 2
        assert says in capsys.readouterr().err


def test_verify_names_its_limit_for_stdin(monkeypatch, capsys):
    monkeypatch.setattr(read, "MAX_TRACE_BYTES", 1_000)
    monkeypatch.setattr(
        "sys.stdin", SimpleNamespace(buffer=io.BytesIO(json.dumps("é" * 999, ensure_ascii=False).encode()))
    )
    assert main(["verify", "-"]) == 2
    assert "at most 1,000 bytes" in capsys.readouterr().err


@pytest.mark.parametrize(
    ("content", "says"),
    [
        (bytes(1_001), "has more than 1,000 bytes"),
        (write_archive({"a": bytes(1_001)}), "unpacks to more than 1,000 bytes"),
    ],
    ids=["file", "content"],
)
def test_grade_projects_names_the_limit_of_its_archive(content, says, tmp_path, monkeypatch, capsys):
    monkeypatch.setattr("app.checking.own_raft.host.check_root", lambda: None)
    monkeypatch.setattr(hand_ins, "MAX_ARCHIVE_BYTES", 1_000)
    (tmp_path / "hand-ins.zip").write_bytes(content)
    assert main(["grade-projects", str(tmp_path / "hand-ins.zip"), "--out", str(tmp_path / "scores.csv")]) == 2
    assert says in capsys.readouterr().err
