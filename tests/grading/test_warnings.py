"""`orbital-raft grade` says on standard error why its grades may be wrong, whichever format it writes."""

import re

import pytest

from app.cli import main
from app.cli.grade_outputs import FORMATS, PLATFORM_FORMATS
from tests.grading.sessions import KEY, LESSON, changed, session, signed, wrong


@pytest.fixture
def grade(tmp_path, capsys, monkeypatch):
    """Return a function that grades a trace in each student's folder, and returns the output and the warnings."""
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path))
    monkeypatch.delenv("ORBITAL_DATA_DIR", raising=False)
    (tmp_path / "key").write_bytes(KEY)
    (tmp_path / "roster.csv").write_text("name,id\nAda,S1\nBen,S2\nEve,S3\n")

    def run(traces, form, *options):
        for name, content in traces.items():
            (tmp_path / "in" / name).mkdir(parents=True, exist_ok=True)
            (tmp_path / "in" / name / "run.trace.jsonl").write_bytes(content)
        out = tmp_path / "out"
        more = ["--names", "--lesson", LESSON, "--roster", tmp_path / "roster.csv", "--out", out, *options]
        more += ["--overwrite"] if form in PLATFORM_FORMATS else []
        assert main(["grade", str(tmp_path / "in"), "--format", form, *map(str, more)]) == 0
        files = sorted(out.iterdir()) if out.is_dir() else [out]
        return "".join(file.read_text(encoding="utf-8") for file in files), capsys.readouterr().err

    return run


@pytest.mark.parametrize("form", FORMATS)
@pytest.mark.slow
def test_unchecked_trace_gets_a_warning_and_is_not_called_verified(grade, form):
    output, warnings = grade({"Ada": signed(session())}, form)
    assert "Signatures were not checked" in warnings
    assert "Use --data-dir or --key" in warnings
    visible = re.sub(r"<style.*?</style>|<[^>]*>", "", output, flags=re.DOTALL)
    assert not re.search(r"\bverified\b", visible, re.IGNORECASE)


def test_checked_trace_is_verified_without_a_warning(grade, tmp_path):
    output, warnings = grade({"Ada": signed(session())}, "csv", "--key", tmp_path / "key", "--scenarios=an-election")
    assert (",verified,valid," in output, warnings) == (True, "")


def test_warning_names_the_default_data_folder(grade, tmp_path):
    (tmp_path / "orbital-raft").mkdir()
    (tmp_path / "orbital-raft" / "signing.key").write_bytes(KEY)
    assert f"--data-dir {tmp_path / 'orbital-raft'}" in grade({"Ada": signed(session())}, "moodle-csv")[1]


def test_edited_trace_is_named_although_the_file_has_no_place_for_it(grade, tmp_path):
    edited = changed(signed(session()).decode(), "header", created=1).encode()
    warnings = grade({"Ada": edited}, "canvas-csv", "--key", tmp_path / "key")[1]
    assert re.search(r"Ada, an-election .*: not verified, the signature does not match", warnings)


@pytest.mark.parametrize("participant", ["", "Ada"])
@pytest.mark.slow
def test_students_with_the_same_file_are_named(grade, participant):
    copied, own = signed(session(participant=participant)), signed(session(participant="", choose=wrong))
    warnings = grade({"Ada": copied, "Ben": copied.replace(b"\n", b"\r\n"), "Eve": own}, "moodle-csv")[1]
    assert "These students handed in the same file: Ada; Ben\n" in warnings
