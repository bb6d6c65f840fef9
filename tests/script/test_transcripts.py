"""Each scenario's transcript matches the `.expected` file beside it.

To add one, create an empty `.expected` file and run `make test ARGS=--rerecord` (see tests/transcripts.py).
"""

from __future__ import annotations

from pathlib import Path

import pytest

from raft_core.script import format_script, parse, run
from raft_core.script.run import run_silently

TESTS = Path(__file__).parents[1]
EXPECTED = sorted([*(TESTS / "scenarios").rglob("*.expected"), *(TESTS / "script" / "transcripts").glob("*.expected")])
SCENARIOS = sorted((TESTS / "scenarios").glob("*.raft"))


@pytest.mark.parametrize("expected", EXPECTED, ids=lambda path: path.stem)
def test_a_scenario_matches_its_transcript(expected, transcript):
    script, transcript.file = expected.with_suffix(".raft"), expected
    transcript.add(*run(parse(script.read_text(encoding="utf-8"), script.name)).transcript)


@pytest.mark.slow
@pytest.mark.parametrize("path", SCENARIOS, ids=lambda path: path.stem)
def test_a_scenario_passes_and_round_trips(path: Path) -> None:
    script = parse(path.read_text(encoding="utf-8"), path.name)
    again = parse(format_script(script), path.name)
    assert again == script
    assert run_silently(again).passed


def test_a_scenario_starts_with_a_comment() -> None:
    silent = [path.name for path in SCENARIOS if not path.read_text(encoding="utf-8").startswith("# ")]
    assert not silent


def test_a_server_that_gets_several_messages_is_named_once() -> None:
    script = "cluster S1 S2 max_append_entries=1 timers=manual\nserver S1 term=1 log=1,1,1\ntimeout S1\nstep 40"
    said = "\n".join(run(parse(script)).transcript)
    assert "S1 sends AppendEntries to S2." in said
    assert "S2 and S2" not in said


SLOW_LEADER = """cluster S1 S2 S3 timers=manual noop=off {setting}
client c1 retry=off
timeout S1; settle
disk S1 fsync=200ms
client c1 put x 1 to=S1
{end}
expect S2.last_index = 0"""


@pytest.mark.parametrize(
    ("setting", "end", "notes"),
    [
        ("", "run 50ms; crash S1; restart S1", ["does not have index 1 yet", "had already sent index 1"]),
        ("", "crash S1; run 50ms", ["had already sent index 1"]),
        ("", "crash S3; run 50ms", ["has sent index 1, which is not on its disk yet"]),
        ("parallel_disk=off", "run 50ms; crash S1", ["Index 1 was never sent: with parallel_disk=off"]),
        ("", "crash S3; run 300ms; crash S1", []),
    ],
)
def test_parallel_disk_is_named_where_it_decided_the_outcome(setting, end, notes):
    outcome = run(parse(SLOW_LEADER.format(setting=setting, end=end)))
    named = [line for line in outcome.transcript if "parallel_disk" in line]
    assert all(note in line for note, line in zip(notes, named, strict=True))
    assert outcome.passed == (setting != "")


def test_an_ignored_snapshot_is_reported():
    script = """cluster S1 S2 S3 network=manual timers=manual fsync=0us
    server S1 term=1 snapshot=3@1 commit=3
    server S2 term=1 snapshot=3@1 commit=3
    timeout S1; deliver S1>S2; deliver S2>S1
    deliver S1>S2 all; deliver S2>S1 all; deliver S1>S3 all; deliver S3>S1 all
    duplicate S1>S3 InstallSnapshot
    deliver S1>S3 InstallSnapshot; deliver S3>S1 all; deliver S1>S3 AppendEntries all
    deliver S1>S3 InstallSnapshot"""
    transcript = run(parse(script)).transcript
    assert [line for line in transcript if "ignores" in line] == [transcript[-2]]
    assert "S3 ignores the snapshot: it ends at 3 and commitIndex is 4" in transcript[-2]
