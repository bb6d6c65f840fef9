"""Tests that the examples of logs and patterns in the docs work as written."""

from __future__ import annotations

import re
import subprocess
import sys
from pathlib import Path

from raft_core.observe.json_lines import FIELDS, MESSAGE_FIELDS, TYPES
from raft_core.observe.observed import JUDGED, Observed
from raft_core.observe.pattern import FIELDS as PATTERN_FIELDS
from raft_core.observe.pattern import pattern_from
from raft_core.observe.read import read_log, read_runs
from raft_core.observe.verdict import judged

DOCS = Path(__file__).parents[2] / "docs"
MANUAL = "".join(
    (DOCS / page).read_text(encoding="utf-8") for page in ("students/importing.md", "reference/log-formats.md")
)


def examples(language: str) -> list[str]:
    return re.findall(rf"```{language}[^\n]*\n(.*?)```", MANUAL, re.DOTALL)


def test_python_example_prints_a_correct_log(tmp_path: Path) -> None:
    (code,) = examples("python")
    program = tmp_path / "example.py"
    program.write_text(code, encoding="utf-8")
    done = subprocess.run([sys.executable, program], capture_output=True, text=True, check=True)
    run = Observed(read_log(done.stdout))
    seen = list(run.play())
    assert run.findings == []
    assert seen[-1].world.server(1).node.machine.values == {"x": "1"}
    assert not seen[-1].world.flights()


def test_json_example_has_a_second_vote() -> None:
    run = judged(read_log(examples("json")[0]))
    assert [finding.property for finding in run.findings] == ["one_vote_per_term"]


def test_example_patterns_read_their_logs() -> None:
    (log,), (pattern, mapping) = examples("text"), examples("pattern")
    run = judged(read_runs(log, pattern_from(pattern)).runs[0])
    assert (len(run.lines), run.findings) == (3, [])
    leaders = [line.node for line in run.lines if line.role == "leader"]
    assert leaders == ["1"]
    line = '{"me":1,"state":{"currentTerm":3,"role":2}}'
    (seen,) = read_runs(line, pattern_from(mapping)).runs[0].lines
    assert (seen.node, seen.term, seen.role) == ("1", 3, "leader")


def test_every_pattern_group_is_documented() -> None:
    for word in PATTERN_FIELDS:
        assert f"`{word}`" in MANUAL, word


def test_every_field_message_type_and_property_is_documented() -> None:
    for word in (*FIELDS, *MESSAGE_FIELDS, *TYPES, *JUDGED):
        assert f"`{word}`" in MANUAL, word


def test_go_example_uses_only_known_fields() -> None:
    (code,) = examples("go")
    tags = set(re.findall(r'"(\w+)":', code))
    assert {"node"} < tags <= {*FIELDS, *MESSAGE_FIELDS, "command"}
