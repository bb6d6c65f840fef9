"""Commands read files saved by Windows, editors and PowerShell alike, and escape what they print."""

from __future__ import annotations

import io
import os
from collections.abc import Callable
from pathlib import Path

import pytest

from app.checking.histories.json_lines import EXAMPLES
from app.cli import main
from app.common.security import Signer

SCRIPT = (
    "cluster S1 S2 S3 seed=7\nrun until leader != none\nclient c1 put name Zoë\nrun 1s\nexpect committed.name = Zoë\n"
)
SAVED: dict[str, Callable[[str], bytes]] = {
    "with a byte-order mark": lambda text: text.encode("utf-8-sig"),
    "with the line ends of Windows": lambda text: text.replace("\n", "\r\n").encode(),
    "by PowerShell": lambda text: text.replace("\n", "\r\n").encode("utf-16"),
    "in UTF-16 without a mark": lambda text: text.encode("utf-16-le"),
}
as_saved = pytest.mark.parametrize("save", SAVED.values(), ids=SAVED)


@pytest.fixture(scope="module")
def trace(tmp_path_factory: pytest.TempPathFactory) -> str:
    """Return the trace of a run of the script."""
    folder = tmp_path_factory.mktemp("run")
    (folder / "a.raft").write_text(SCRIPT, encoding="utf-8")
    assert main(["run", str(folder / "a.raft"), "--trace", str(folder / "a.trace.jsonl")]) == 0
    return (folder / "a.trace.jsonl").read_text(encoding="utf-8")


@as_saved
def test_script_is_read_in_every_saved_form(
    save: Callable[[str], bytes], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    script = tmp_path / "a.raft"
    script.write_bytes(save(SCRIPT))
    assert main(["run", str(script)]) == 0
    monkeypatch.setattr("sys.stdin", io.TextIOWrapper(io.BytesIO(save(SCRIPT))))
    assert main(["run", "-"]) == 0


@pytest.mark.slow
@as_saved
def test_trace_is_read_in_every_saved_form(
    save: Callable[[str], bytes], trace: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    file = tmp_path / "a.trace.jsonl"
    file.write_bytes(save(trace))
    assert main(["verify", str(file)]) == 0
    assert ": identical, " in capsys.readouterr().out
    assert main(["export", str(file), "--format", "script"]) == 0
    assert "client c1 put name Zoë\n" in capsys.readouterr().out


@as_saved
def test_history_is_read_in_every_saved_form(
    save: Callable[[str], bytes], tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    file = tmp_path / "history.jsonl"
    file.write_bytes(save("\n".join(EXAMPLES.values())))
    assert main(["check-history", str(file)]) == 0
    assert capsys.readouterr().out == "linearizable: 5 operations\n"


@as_saved
def test_signature_survives_saving_again(
    save: Callable[[str], bytes], trace: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    signature = Signer(tmp_path).sign(trace.encode())
    file = tmp_path / "a.trace.jsonl"
    file.write_bytes(save(f'{trace}{{"type":"signature","value":"{signature}"}}\n'))
    assert main(["verify", str(file), "--data-dir", str(tmp_path)]) == 0
    assert "signature valid" in capsys.readouterr().out


def test_a_file_in_another_encoding_is_refused_with_line_and_cause(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    for name, command in (
        ("a.raft", ["run"]),
        ("a.jsonl", ["verify"]),
        ("a.jsonl", ["export", "--format", "script"]),
    ):
        (tmp_path / name).write_bytes(SCRIPT.encode("cp1252"))
        assert main([command[0], str(tmp_path / name), *command[1:]]) == 2
        told = capsys.readouterr().err
        assert "3" in told.partition("found")[0]
        assert "found the byte 0xEB, which is not UTF-8" in told
        assert "save the file as UTF-8" in told


@pytest.mark.skipif(os.name == "nt", reason="Windows has no such file names")
def test_control_characters_in_file_names_are_escaped(
    trace: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    name = "a\x1b[2J\nb.trace.jsonl"
    (tmp_path / name).write_text(trace, encoding="utf-8")
    assert main(["verify", str(tmp_path / name)]) == 0
    assert "a\\u001b[2J\\u000ab.trace.jsonl: identical" in capsys.readouterr().out
    assert main(["export", str(tmp_path / f"x{name}"), "--format", "script"]) == 2
    assert "xa\\u001b[2J\\u000ab.trace.jsonl: No such file" in capsys.readouterr().err
