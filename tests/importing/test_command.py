"""Tests for `orbital-raft import`: its output, the HTML page and the exit codes."""

from pathlib import Path

import pytest

from app.cli import main
from tests.importing.logs import GOOD, read_recording, text_of

BROKEN = (
    *GOOD,
    {"node": "n3", "time": 0.5, "term": 1, "role": "candidate", "vote": "n3"},
    {"node": "n3", "time": 0.6, "role": "leader"},
)


def test_correct_log_exits_with_status_0_in_the_encodings_of_powershell_too(import_log, transcript):
    code, out, _ = import_log(text_of(*GOOD), "--check")
    assert code == 0
    transcript.add(out)
    for encoding in ("utf-16", "utf-8-sig"):
        assert import_log(text_of(*GOOD).replace("\n", "\r\n").encode(encoding))[:2] == (0, out)


def test_findings_use_line_numbers_and_original_node_names(import_log, transcript):
    code, out, _ = import_log(text_of(*BROKEN))
    assert code == 1
    transcript.add(out)


def test_page_is_written_despite_findings(import_log, transcript):
    assert import_log(text_of(*BROKEN), "--out", "page.html")[:2] == (1, "")
    about, *lines = read_recording(Path("page.html").read_text(encoding="utf-8"))
    assert about["imported"]["nodes"] == {"S1": "n1", "S2": "n2", "S3": "n3"}
    assert about["imported"]["findings"] == 1
    steps = [step for line in lines if line["type"] == "steps" for step in line["steps"]]
    assert [step["position"] for step in steps] == list(range(1, 12))
    assert steps[-1]["delta"]["violations"][0]["property"] == "election_safety"
    (reasons,) = [line for line in lines if line["type"] == "reasons"]
    transcript.add(reasons["rows"][11]["text"])


@pytest.mark.parametrize(
    "content",
    ['{"node":"n1"}\n{"node":"n1","term":"three"}\n', b'{"node":"\xff"}', text_of({"node": "a", "te\x1b[31mrm": 1})],
    ids=["value", "byte", "control character"],
)
def test_bad_input_exits_with_status_2(content, import_log, transcript):
    code, _, err = import_log(content)
    assert (code, "\x1b" in err) == (2, False)
    transcript.add(err)


def test_a_missing_file_or_folder_exits_with_status_2(import_log):
    assert main(["import", "none"]) == 2
    assert import_log(text_of(*GOOD), "--out", "no/page.html")[0] == 2


def test_control_characters_in_names_are_escaped(import_log):
    leaders = [{"node": node, "term": 1, "role": "leader"} for node in ("\x1b[31mred\x1b[2J", "b\nfake line")]
    code, out, _ = import_log(text_of(*leaders))
    assert (code, "\x1b" in out) == (1, False)
    assert all(name in out.splitlines()[0] for name in (r"\u001b[31mred\u001b[2J", r"b\u000afake line"))


@pytest.mark.parametrize(("options", "status"), [("", 1), ("--run 1", 0), ("--out page.html", 1), ("--run 3", 2)])
def test_run_option_selects_one_of_several_runs(options, status, import_log, transcript):
    code, out, err = import_log(text_of(*GOOD, *BROKEN), *options.split())
    assert code == status
    transcript.add(out + err)
