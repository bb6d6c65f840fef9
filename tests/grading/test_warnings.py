"""`orbital-raft grade` says on standard error why its grades may be wrong, whichever format it writes."""

import re

import pytest

from app.cli import main
from app.cli.grade_outputs import FORMATS, PLATFORM_FORMATS
from tests.grading.sessions import KEY, LESSON, changed, session, signed, wrong


@pytest.fixture
def grade(tmp_path, capsys):
    """Return a function that grades a trace in each student's folder, and returns the output and the warnings."""
    (tmp_path / "key").write_bytes(KEY)
    (tmp_path / "roster.csv").write_text("name,id\nAda,S1\nBen,S2\nEve,S3\n")

    def run(traces, form, *options):
        for name, content in traces.items():
            (tmp_path / "in" / name).mkdir(parents=True, exist_ok=True)
            (tmp_path / "in" / name / "run.trace.jsonl").write_bytes(content)
        out = tmp_path / "out"
        more = ["--names", "--lesson", LESSON, "--roster", tmp_path / "roster.csv", "--out", out, *options]
        more += ["--scenarios=an-election", "--problems=0", "--from=folders"]
        more += ["--overwrite"] if form in PLATFORM_FORMATS else []
        assert main(["grade", str(tmp_path / "in"), "--format", form, *map(str, more)]) == 0
        files = sorted(out.iterdir()) if out.is_dir() else [out]
        return "".join(file.read_text(encoding="utf-8") for file in files), capsys.readouterr().err

    return run


@pytest.mark.parametrize("form", FORMATS)
@pytest.mark.slow
def test_unchecked_trace_is_not_called_verified(grade, form):
    output = grade({"Ada": signed(session())}, form, "--unsigned=100")[0]
    visible = re.sub(r"<style.*?</style>|<[^>]*>", "", output, flags=re.DOTALL)
    assert not re.search(r"\bverified\b", visible, re.IGNORECASE)


def test_checked_trace_is_verified_without_a_warning(grade, tmp_path):
    output, warnings = grade({"Ada": signed(session())}, "csv", "--key", tmp_path / "key")
    assert (",verified,valid," in output, warnings) == (True, "")


@pytest.mark.usefixtures("local_key")
def test_this_computers_key_is_used_by_default(grade):
    assert ",verified,valid," in grade({"Ada": signed(session())}, "csv")[0]


@pytest.mark.parametrize(("percent", "points"), [(0, 0), (40, 6), (100, 15)])
def test_without_a_key_nothing_is_written_until_all_work_has_a_percentage(grade, tmp_path, capsys, percent, points):
    assert grade({"Ada": signed(session())}, "totals-csv", f"--unsigned={percent}")[0].endswith(f",{points},15\n")
    assert main(["grade", str(tmp_path / "in")]) == 2
    out, err = capsys.readouterr()
    assert (out, "no file can be verified" in err, "--unsigned PERCENT" in err) == ("", True, True)


def test_edited_trace_is_named_although_the_file_has_no_place_for_it(grade, tmp_path):
    edited = changed(signed(session()).decode(), "header", created=1).encode()
    warnings = grade({"Ada": edited}, "canvas-csv", "--key", tmp_path / "key", "--unsigned=0")[1]
    assert re.search(r"Ada, an-election .*: not verified, the signature does not match", warnings)


@pytest.mark.parametrize("participant", ["", "Ada"])
@pytest.mark.slow
@pytest.mark.usefixtures("local_key")
def test_students_with_the_same_file_are_named(grade, participant):
    copied, own = signed(session(participant=participant)), signed(session(participant="", choose=wrong))
    warnings = grade({"Ada": copied, "Ben": copied.replace(b"\n", b"\r\n"), "Eve": own}, "moodle-csv")[1]
    assert "These students handed in the same file: Ada; Ben\n" in warnings
