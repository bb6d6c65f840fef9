"""Tests that invalid submissions get an explanation and do not affect other grades."""

from __future__ import annotations

import base64
import gzip
import io
import zipfile
from pathlib import Path

import pytest

from app.cli import main
from app.teaching.grading import pages, sources
from app.teaching.grading.sources import MAX_BYTES, Source, SourceError, find
from app.teaching.grading.work import grade_all
from raft_core import ENGINE_VERSION
from tests.grading.sessions import KEY, LESSON, changed, graded, grader, session, signed


@pytest.fixture
def key(tmp_path: Path) -> Path:
    path = tmp_path / "signing.key"
    path.write_bytes(KEY)
    return path


def archive(*files: tuple[str, bytes]) -> bytes:
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as made:
        for name, content in files:
            made.writestr(name, content)
    return out.getvalue()


@pytest.mark.parametrize(
    ("content", "says"),
    [
        (b"", "begins with its header"),
        (b"\x89PNG\r\n", "line 1: found the byte 0x89, which is not UTF-8"),
        (b"dear teacher", "not a JSON object"),
        (b"[" * 100_000, "not a JSON object"),
        (b'{"type":"header"}', "no valid 'format'"),
        (signed(session())[:2_000], "line "),
    ],
)
def test_invalid_file_is_unreadable_with_a_reason(content: bytes, says: str) -> None:
    result = graded(content)
    assert (result.status, result.score) == ("unreadable", 0)
    assert says in result.reason


def test_truncated_trace_is_attributed_from_its_header() -> None:
    result = graded(signed(session())[:2_000])
    assert (result.status, result.participant, result.scenario) == ("unreadable", "Ada", "an-election")


def test_unsupported_engine_version_is_rejected_with_both_versions() -> None:
    result = graded(signed(session().replace(f'"engine":"{ENGINE_VERSION}"', '"engine":"7.1.0"')))
    assert result.status == "unreadable"
    assert "7.1.0" in result.reason
    assert ENGINE_VERSION in result.reason


@pytest.mark.parametrize(
    ("name", "says"),
    [
        ("gone/an-election", "there is no lesson 'gone'; the lessons are the-raft-algorithm"),
        (f"{LESSON}/gone", "'gone' isn't a graded scenario; the-raft-algorithm has an-election"),
        ("", "the trace does not belong to a lesson"),
    ],
)
def test_trace_of_an_unknown_lesson_or_scenario_is_not_graded(name: str, says: str) -> None:
    result = graded(signed(changed(session(), "header", lesson=name)))
    assert (result.status, result.score) == ("not_graded", 0)
    assert says in result.reason


def test_trace_with_a_different_cluster_is_not_verified() -> None:
    easier = session().replace("election_timeout=2s..6s", "election_timeout=9s..9s")
    assert easier != session()
    result = graded(signed(easier))
    assert (result.status, result.position) == ("not_verified", 0)
    assert "a different cluster" in result.reason


def test_overlong_trace_is_not_replayed() -> None:
    endless = changed(session(), "end", position=10**12, time_us=10**18)
    result = graded(endless, key=None)
    assert result.status == "not_verified"
    assert "1,000,000,000,000 events" in result.reason


def test_oversized_file_is_rejected(tmp_path: Path) -> None:
    large = tmp_path / "large.trace.jsonl"
    with large.open("wb") as file:
        file.truncate(100 * 1024 * 1024)
    (source,) = find([str(large)])
    with pytest.raises(SourceError, match=f"larger than {MAX_BYTES // 1024**2} MB"):
        source.read()


def test_zip_bomb_is_not_unpacked(tmp_path: Path) -> None:
    bomb = tmp_path / "bomb.zip"
    bomb.write_bytes(archive(("a.jsonl", bytes(MAX_BYTES + 1)), ("good.jsonl", signed(session()))))
    assert bomb.stat().st_size < 200_000
    results = grade_all(grader(), list(find([str(bomb)])), workers=1)
    assert [result.status for result in results] == ["unreadable", "verified"]
    assert "larger than 32 MB" in results[0].reason


def test_archive_nesting_is_limited_to_two_levels(tmp_path: Path) -> None:
    inner = archive(("a.jsonl", signed(session())))
    path = tmp_path / "deep.zip"
    path.write_bytes(archive(("ben.zip", inner), ("deep.zip", archive(("deeper.zip", inner)))))
    assert [source.name for source in find([str(path)])] == ["deep.zip > ben.zip > a.jsonl"]


@pytest.mark.parametrize(
    "content", [b"PK\x03\x04 nonsense", archive(("a.jsonl", b"x"))[:-30]], ids=["nonsense", "cut off"]
)
def test_corrupt_archive_does_not_affect_other_files(tmp_path: Path, content: bytes) -> None:
    (tmp_path / "ada.jsonl").write_bytes(signed(session()))
    (tmp_path / "broken.zip").write_bytes(content)
    results = grade_all(grader(), list(find([str(tmp_path)])), workers=1)
    assert sorted(result.status for result in results) == ["unreadable", "verified"]


def test_encrypted_archive_is_reported(tmp_path: Path) -> None:
    content = bytearray(archive(("a.jsonl", signed(session()))))
    for mark, offset in ((b"PK\x03\x04", 6), (b"PK\x01\x02", 8)):
        content[content.index(mark) + offset] |= 1
    path = tmp_path / "locked.zip"
    path.write_bytes(content)
    (result,) = grade_all(grader(), list(find([str(path)])), workers=1)
    assert result.status == "unreadable"
    assert "encrypted" in result.reason


def test_source_records_the_students_folder(tmp_path: Path) -> None:
    (tmp_path / "ben").mkdir()
    (tmp_path / "ben" / "x.trace.jsonl").write_bytes(b"{}")
    (source,) = find([str(tmp_path)])
    assert source.label == "ben/x.trace.jsonl"


def test_internal_error_is_reported_and_other_traces_are_graded(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def read(source: Source, most: int = 0) -> bytes:
        if source.file_name == "b.jsonl":
            raise ZeroDivisionError("by zero")
        return signed(session())

    for name in "ab":
        (tmp_path / f"{name}.jsonl").write_bytes(b"")
    monkeypatch.setattr(Source, "read", read)
    results = grade_all(grader(), list(find([str(tmp_path)])), workers=1)
    assert [result.status for result in results] == ["verified", "not_graded"]
    assert "ZeroDivisionError: by zero" in results[1].reason


@pytest.mark.slow
def test_grade_exits_with_2_when_there_is_nothing_to_grade(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    junk = tmp_path / "junk.jsonl"
    junk.write_bytes(b"junk")
    empty = tmp_path / "empty"
    empty.mkdir()
    for given in (str(junk), str(empty), str(tmp_path / "nothing")):
        assert main(["grade", given]) == 2
    assert "there is no file" in capsys.readouterr().err


def test_invalid_key_exits_with_status_2(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    trace = tmp_path / "a.jsonl"
    trace.write_bytes(signed(session()))
    for key in (trace, tmp_path / "none"):
        assert main(["verify", str(trace), "--key", str(key)]) == 2
        assert main(["grade", str(trace), "--data-dir", str(key)]) == 2
    assert "does not contain a signing key" in capsys.readouterr().err


@pytest.mark.slow
def test_unreadable_file_does_not_trigger_the_unchecked_signature_warning(
    tmp_path: Path, key: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    (tmp_path / "ada.jsonl").write_bytes(signed(session()))
    (tmp_path / "ben.jsonl").write_bytes(b"")
    (tmp_path / "notes.txt").write_bytes(b"dear teacher")
    assert main(["grade", str(tmp_path), "--key", str(key)]) == 2
    said = capsys.readouterr()
    assert "Signatures were not checked" not in said.out
    assert "ben.jsonl cannot be read: line 1: a trace begins with its header line" in said.err
    assert "notes.txt is not a trace, so it is not graded" in said.err
    assert "signing.key is not a trace" in said.err


def test_verify_reports_the_signature_status(tmp_path: Path, key: Path, capsys: pytest.CaptureFixture[str]) -> None:
    good, bad = tmp_path / "good.jsonl", tmp_path / "bad.jsonl"
    good.write_bytes(signed(session()))
    bad.write_bytes(signed(session()).replace(b'"Ada"', b'"Eve"'))
    assert main(["verify", str(good)]) == 0
    assert "signature not checked" in capsys.readouterr().out
    assert main(["verify", str(good), "--key", str(key)]) == 0
    assert "signature valid" in capsys.readouterr().out
    assert main(["verify", str(bad), "--data-dir", str(tmp_path)]) == 1
    assert "identical" in (said := capsys.readouterr().out)
    assert "WRONG" in said


def test_verify_rejects_an_overlong_trace(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    endless = tmp_path / "endless.jsonl"
    endless.write_text(changed(session(), "end", position=10**12, time_us=10**18), encoding="utf-8")
    assert main(["verify", str(endless)]) == 2
    assert "claims 1,000,000,000,000 positions" in capsys.readouterr().err


def test_verify_accepts_folders_and_archives(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    path = tmp_path / "class.zip"
    path.write_bytes(archive(("ada.jsonl", signed(session())), ("names.csv", b"a,b")))
    assert main(["verify", str(path)]) == 0
    assert "class.zip > ada.jsonl: identical" in capsys.readouterr().out
    assert main(["verify", str(tmp_path)]) == 0


def page_with(packed: bytes) -> bytes:
    return b'<!doctype html><script type="text/plain" id="recording">' + base64.b64encode(packed) + b"</script>"


def test_an_archive_with_too_many_files_gets_one_notice(tmp_path, monkeypatch):
    monkeypatch.setattr(sources, "MAX_FILES", 9)
    (path := tmp_path / "all.zip").write_bytes(archive(*((f"{number}.txt", b"x") for number in range(10))))
    inventory = sources.take_inventory([str(path)])
    assert ([each.name for each in inventory.traces], inventory.passed_over) == (["all.zip"], [])


def test_each_file_past_a_limit_is_refused_by_name_and_the_rest_are_graded(tmp_path, monkeypatch):
    monkeypatch.setattr(pages, "MAX_UNPACKED_BYTES", 1024**2)
    monkeypatch.setattr(pages, "MAX_TRACES", 2)
    monkeypatch.setattr(sources, "MAX_FILES", 9)
    bomb = gzip.compress(bytes(1024**2 + 1))
    line = b'{"type":"file","branch":"main","format":"trace","text":""}\n'
    refused = {
        "bomb.html": (page_with(bomb), "unpacks to more than 1 MB"),
        "false-size.html": (page_with(gzip.compress(bytes(2 * 1024**2))[:-4] + bytes(4)), "unpacks to more than 1 MB"),
        "many.html": (page_with(gzip.compress(3 * line)), "more than 2 traces"),
        "large.html": (page_with(b"") + bytes(MAX_BYTES), "larger than 32 MB"),
        "many.zip": (archive(*((f"{number}.jsonl", b"") for number in range(10))), "more than 9 files"),
    }
    path = tmp_path / "all.zip"
    path.write_bytes(archive(*((name, content) for name, (content, _) in refused.items())))
    with zipfile.ZipFile(path, "a") as more:
        for method in (zipfile.ZIP_DEFLATED, zipfile.ZIP_BZIP2, zipfile.ZIP_LZMA):
            more.writestr(f"good-{method}.jsonl", signed(session()), method)
    *results, deflate, bzip2, lzma = grade_all(grader(), list(find([str(path)])), workers=1)
    for result, (name, (_, reason)) in zip(results, refused.items(), strict=True):
        assert (result.file, result.status) == (f"all.zip > {name}", "unreadable")
        assert reason in result.reason
    assert deflate.score == 15
    assert "isn't compressed with Deflate" in bzip2.reason
    assert lzma.reason == bzip2.reason


@pytest.mark.parametrize(
    "page",
    [
        '<!doctype html><meta name="author" content="Zoë">'.encode("cp1252"),
        '<!doctype html><meta name="author" content="Zo\ud800">'.encode("utf-16", "surrogatepass"),
    ],
    ids=["cp1252", "utf-16"],
)
def test_invalid_bytes_in_the_name_on_saved_work_are_not_replaced(tmp_path, page):
    (tmp_path / "work.html").write_bytes(page)
    (source,) = find([str(tmp_path)])
    assert "the name in the file isn't UTF-8" in source.problem
