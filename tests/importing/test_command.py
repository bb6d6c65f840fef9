"""Tests for `orbital-raft import`: its output, the HTML page and the exit codes."""

from __future__ import annotations

import gzip
import json
import re
from base64 import b64decode
from pathlib import Path

import pytest

from app.cli import main
from tests.importing.logs import GOOD, Line, text_of

BROKEN: tuple[Line, ...] = (
    *GOOD,
    {"node": "n3", "time": 0.5, "term": 1, "role": "candidate", "vote": "n3"},
    {"node": "n3", "time": 0.6, "role": "leader"},
)


def written(folder: Path, *lines: Line) -> str:
    path = folder / "raft.jsonl"
    path.write_text(text_of(*lines), encoding="utf-8")
    return str(path)


def test_correct_log_exits_with_status_0(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["import", written(tmp_path, *GOOD), "--check"]) == 0
    assert capsys.readouterr().out == "JSON lines, 9 lines of n1, n2, n3: 12 properties hold\n"


def test_findings_use_line_numbers_and_original_node_names(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["import", written(tmp_path, *BROKEN)]) == 1
    assert capsys.readouterr().out.splitlines() == [
        "line 12: election_safety: n1 and n3 both lead term 1.",
        "JSON lines, 11 lines of n1, n2, n3: 1 broken of 12 properties",
    ]


def test_page_is_written_despite_findings(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    out = tmp_path / "page.html"
    assert main(["import", written(tmp_path, *BROKEN), "--out", str(out)]) == 1
    assert capsys.readouterr().out == ""
    found = re.search(r'id="recording">([^<]+)<', out.read_text(encoding="utf-8"))
    assert found is not None
    lines = [json.loads(line) for line in gzip.decompress(b64decode(found[1])).splitlines()]
    about = lines[0]
    assert about["imported"]["nodes"] == {"S1": "n1", "S2": "n2", "S3": "n3"}
    assert about["imported"]["findings"] == 1
    steps = [step for line in lines if line["type"] == "steps" for step in line["steps"]]
    assert [step["position"] for step in steps] == list(range(1, 12))
    assert steps[-1]["delta"]["violations"][0]["property"] == "election_safety"
    (reasons,) = [line for line in lines if line["type"] == "reasons"]
    assert reasons["rows"][11]["text"].startswith('Line 12 of the log: {"node": "n3"')


def test_bad_input_exits_with_status_2(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    bad = tmp_path / "bad.jsonl"
    bad.write_text('{"node":"n1"}\n{"node":"n1","term":"three"}\n', encoding="utf-8")
    assert main(["import", str(bad)]) == 2
    assert capsys.readouterr().err == f"{bad}: line 2: 'term' is \"three\"; legal is a whole number from 0 on\n"
    bad.write_bytes(b'{"node":"\xff"}')
    assert main(["import", str(bad)]) == 2
    assert "line 1: found the byte 0xFF, which is not UTF-8" in capsys.readouterr().err
    assert main(["import", str(tmp_path / "none")]) == 2
    assert main(["import", written(tmp_path, *GOOD), "--out", str(tmp_path / "no" / "page.html")]) == 2


def test_control_characters_in_names_are_escaped(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    red, split = "\x1b[31mred\x1b[2J", "b\nfake line"
    log = written(tmp_path, {"node": red, "term": 1, "role": "leader"}, {"node": split, "term": 1, "role": "leader"})
    assert main(["import", log]) == 1
    out = capsys.readouterr().out
    assert "\x1b" not in out
    assert r"\u001b[31mred\u001b[2J and b\u000afake line both lead term 1." in out
    assert main(["import", written(tmp_path, {"node": "a", "te\x1b[31mrm": 1})]) == 2
    assert r"line 1: 'te\u001b[31mrm' is no field" in capsys.readouterr().err


def test_run_option_selects_one_of_several_runs(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    log, out = written(tmp_path, *GOOD, *BROKEN), tmp_path / "page.html"
    assert main(["import", log]) == 1
    assert [line for line in capsys.readouterr().out.splitlines() if line.startswith("run")] == [
        "run 1 of 2: lines 2 to 10",
        "run 2 of 2: lines 12 to 22",
    ]
    assert main(["import", log, "--run", "1"]) == 0
    assert main(["import", log, "--out", str(out)]) == 1
    assert f"{out} shows run 2 of 2; --run NUMBER shows another one" in capsys.readouterr().err
    assert main(["import", log, "--run", "3"]) == 2
    assert "there is no run 3; the log has 2 runs" in capsys.readouterr().err


def test_powershell_encodings_are_accepted(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    log = tmp_path / "raft.jsonl"
    for encoding in ("utf-16", "utf-8-sig"):
        log.write_bytes(text_of(*GOOD).replace("\n", "\r\n").encode(encoding))
        assert main(["import", str(log)]) == 0
        assert capsys.readouterr().out == "JSON lines, 9 lines of n1, n2, n3: 12 properties hold\n"
