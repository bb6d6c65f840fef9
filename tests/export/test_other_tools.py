"""Tests for the ShiViz, Mermaid, Perfetto and SVG exports.

These tools are not among the project's dependencies, so each test parses the output according to the tool's
documentation: ShiViz's log format, Mermaid's `sequenceDiagram.jison` and Chrome's Trace Event Format.
"""

from __future__ import annotations

import json
import re
from collections import Counter
from collections.abc import Iterator
from itertools import pairwise
from pathlib import Path
from typing import Any
from xml.etree import ElementTree as ET

import pytest

from app.cli import main
from app.common.data import data_folder
from raft_core.export.forms import FORMS, converted
from raft_core.export.look import COLOURS, TERMS
from raft_core.export.mermaid import MAX_CHARACTERS
from raft_core.script import parse
from raft_core.script.run import run
from raft_core.trace.read import Trace, read_trace
from raft_core.trace.record import Header, write_trace

SCENARIOS = Path(__file__).parents[1] / "scenarios"
RUNS = ["majority_side_goes_on", "crash_before_the_disk", "slow_and_lossy", "stalled_leader", "figure_7", "figure_13"]


def long_run(writes: int) -> Trace:
    """Return the trace of a run of several minutes that includes a crash."""
    script = "cluster S1 S2 S3 S4 S5 timing=classroom seed=7\nrun 60s\ncrash S1\nrun 60s\nrestart S1\n"
    return trace_of(script + "".join(f"client c1 put x {number}\nrun 20s\n" for number in range(writes)))


Clock = dict[str, int]


def trace_of(script: str, name: str = "a run") -> Trace:
    outcome = run(parse(script, name))
    return read_trace(write_trace(outcome.session, outcome.branch, Header()))


def scenario(name: str) -> Trace:
    return trace_of((SCENARIOS / f"{name}.raft").read_text(encoding="utf-8"), name)


def shiviz(text: str) -> list[tuple[str, Clock, str]]:
    """Parse events as ShiViz does, by repeatedly matching the JavaScript regular expression on the first line."""
    expression, delimiter, log = text.split("\n", 2)
    assert delimiter == ""
    found = re.compile(expression.replace("(?<", "(?P<")).finditer(log)
    events = [(each["host"], json.loads(each["clock"]), each["event"]) for each in found]
    assert 2 * len(events) == len(log.splitlines()), "every line belongs to an event"
    return events


def before(one: Clock, other: Clock) -> bool:
    """Return whether the vector clock `one` happened before `other`."""
    return one != other and all(count <= other.get(host, 0) for host, count in one.items())


@pytest.mark.parametrize("name", RUNS)
def test_shiviz_log_parses_with_its_own_expression(name: str) -> None:
    counts: Counter[str] = Counter()
    events = shiviz(converted(scenario(name), "shiviz"))
    assert events
    for host, clock, event in events:
        counts[host] += 1
        assert clock[host] == counts[host], "each event counts its own server up by one, from one on"
        assert all(counts[other] >= count for other, count in clock.items()), "nobody knows of what is to come"
        assert event


def messages_of(trace: Trace) -> Iterator[tuple[int, str, int, str]]:
    """Yield the position and server of each message's send and delivery, from the JSON Lines export."""
    sent: dict[int, tuple[int, str]] = {}
    for line in converted(trace, "jsonl").splitlines():
        step = json.loads(line)
        for event in step["events"]:
            message = event.get("message")
            if event["kind"] == "MessageSent":
                sent[message["id"]] = step["position"], message["from"]
            elif event["kind"] == "MessageDuplicated":
                sent[event["copy"]] = sent[message["id"]]
            elif event["kind"] == "MessageDelivered":
                yield *sent[message["id"]], step["position"], message["to"]


@pytest.mark.parametrize("name", RUNS)
@pytest.mark.slow
def test_vector_clocks_match_the_causal_order(name: str) -> None:
    trace = scenario(name)
    at: dict[tuple[int, str], Clock] = {}
    for host, clock, event in shiviz(converted(trace, "shiviz")):
        at[int(event.split()[1]), host] = clock
    edges: dict[tuple[int, str], list[tuple[int, str]]] = {place: [] for place in at}
    for sent, source, received, target in messages_of(trace):
        edges[received, target].append((sent, source))
    latest: dict[str, tuple[int, str]] = {}
    past: dict[tuple[int, str], set[tuple[int, str]]] = {}
    for place in sorted(at):
        causes = edges[place] + ([latest[place[1]]] if place[1] in latest else [])
        past[place] = {each for cause in causes for each in {cause, *past[cause]}}
        latest[place[1]] = place
    for place, before_it in past.items():
        for other, clock in at.items():
            assert before(clock, at[place]) == (other in before_it), f"{other} and {place}"


SERVER = r"S[1-9]"
TEXT = r"[^#\n;]+"
MERMAID = re.compile(
    rf"""  participant\ {SERVER}
      |  \ \ Note\ over\ {SERVER}(?:,{SERVER})?:\ {TEXT}
      |  \ \ {SERVER}(?:->>|-->>|-x|--x){SERVER}:\ {TEXT}""".replace("  participant", r"\ \ participant"),
    re.VERBOSE,
)
"""The subset of `sequenceDiagram.jison` in use: participants, notes and signals. # and ; end a label."""


@pytest.mark.parametrize("name", RUNS)
def test_mermaid_output_matches_the_grammar(name: str) -> None:
    first, *lines = converted(scenario(name), "mermaid").splitlines()
    assert first == "sequenceDiagram"
    assert len(lines) > 5
    participants = [line.split()[1] for line in lines if line.startswith("  participant")]
    for line in lines:
        assert MERMAID.fullmatch(line), line
        # Every server that a line refers to must be a declared participant.
        for server in re.findall(rf"\b{SERVER}\b(?=.*:)", line.partition(":")[0]):
            assert server in participants


@pytest.mark.slow
def test_long_mermaid_diagram_is_truncated_with_a_note() -> None:
    text = converted(long_run(64), "mermaid")
    assert len(text) < 50_000
    assert len(text) > MAX_CHARACTERS - 1_000, "it ends for want of room"
    assert re.search(r"Note over S1,S5: events \d+ to \d+ are left out", text)


REQUIRED: dict[str, set[str]] = {
    "M": {"name", "args"},
    "X": {"name", "ts", "dur"},
    "C": {"name", "ts", "args"},
    "s": {"name", "cat", "id", "ts"},
    "f": {"name", "cat", "id", "ts", "bp"},
}
"""The required fields of each Trace Event Format phase, in addition to ph, pid and tid."""


@pytest.mark.parametrize("name", RUNS)
def test_perfetto_events_have_required_fields_and_paired_arrows(name: str) -> None:
    trace = json.loads(converted(scenario(name), "perfetto"))
    assert set(trace) == {"displayTimeUnit", "traceEvents"}
    slices: set[tuple[int, int, int]] = set()
    ends: dict[str, dict[int, Any]] = {"s": {}, "f": {}}
    for event in trace["traceEvents"]:
        phase = event["ph"]
        assert {"pid", "tid"} | REQUIRED[phase] <= set(event)
        assert all(
            isinstance(event[field], int) and event[field] >= 0 for field in ("ts", "dur", "pid") if field in event
        )
        if phase == "X":
            slices.add((event["pid"], event["tid"], event["ts"]))
        elif phase in ends:
            assert event["id"] not in ends[phase]
            ends[phase][event["id"]] = event
    assert ends["s"].keys() == ends["f"].keys()
    assert ends["s"]
    for number, start in ends["s"].items():
        end = ends["f"][number]
        assert (start["name"], start["cat"]) == (end["name"], end["cat"])
        assert start["ts"] <= end["ts"]
        for place in (start, end):
            assert (place["pid"], place["tid"], place["ts"]) in slices, "an arrow ends at a slice"


@pytest.mark.parametrize("name", RUNS)
def test_perfetto_role_slices_do_not_overlap(name: str) -> None:
    rows: dict[tuple[int, int], list[tuple[int, int]]] = {}
    for event in json.loads(converted(scenario(name), "perfetto"))["traceEvents"]:
        if event["ph"] == "X" and event["cat"] == "role":
            rows.setdefault((event["pid"], event["tid"]), []).append((event["ts"], event["ts"] + event["dur"]))
    for spans in rows.values():
        assert all(end <= start for (_, end), (start, _) in pairwise(spans))


def svg_of(trace: Trace) -> ET.Element:
    return ET.fromstring(converted(trace, "svg"))  # noqa: S314 - trusted input


@pytest.mark.parametrize("name", RUNS)
def test_svg_is_self_contained(name: str) -> None:
    text = converted(scenario(name), "svg")
    root = ET.fromstring(text)  # noqa: S314 - trusted input
    assert root.tag == "{http://www.w3.org/2000/svg}svg"
    assert root.findtext("{*}title", "").startswith("Space-time diagram of S1 ")
    assert not re.search(r"(?<!xmlns=\")https?://|url\((?!#)|<script|@import|href", text)
    assert "prefers-color-scheme: dark" in text


def test_svg_shows_leaders_lost_messages_and_commits() -> None:
    titles = [title.text or "" for title in svg_of(scenario("majority_side_goes_on")).findall(".//{*}title")]
    assert "S2, leader, term 1" in titles
    assert "S2 to S5, RequestVote, term 1" in titles
    assert any(title.endswith(", lost") for title in titles)
    texts = [text.text for text in svg_of(scenario("majority_side_goes_on")).findall(".//{*}text")]
    assert {"S1", "S2 leads term 1", "index 2 commits"} <= set(texts)


def test_timeless_run_uses_event_numbers_as_the_axis() -> None:
    texts = [text.text for text in svg_of(scenario("figure_7")).findall(".//{*}text")]
    assert {"event 0", "event 20"} <= set(texts)
    assert not any("folded" in str(text) for text in texts)


def test_svg_colours_match_the_lab() -> None:
    tokens = (data_folder("static") / "css" / "tokens.css").read_text(encoding="utf-8")
    lab = dict(re.findall(r"--([\w-]+): light-dark\((#\w+, #\w+)\);", tokens))
    assert {name: ", ".join(both) for name, both in COLOURS.items()} == {name: lab[name] for name in COLOURS}
    for number, term in enumerate(TERMS, 1):
        assert {name: ", ".join(both) for name, both in term.items()} == {
            name: lab[f"t{number}-{name}" if name else f"t{number}"] for name in term
        }


@pytest.mark.slow
def test_exports_of_a_long_run_stay_within_size_limits() -> None:
    trace = long_run(24)
    assert trace.end["position"] > 5_000
    largest = {"mermaid": 50_000, "svg": 2_000_000, "shiviz": 4_000_000, "perfetto": 8_000_000}
    for form, most in largest.items():
        assert 1_000 < len(converted(trace, form)) < most, form
    width = float(svg_of(trace).get("width", "0"))
    assert width < 1_600, "time runs in rows, so that the picture is as wide as a screen"


@pytest.mark.parametrize("form", FORMS)
@pytest.mark.slow
def test_every_format_is_available_on_the_command_line(
    form: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    script = tmp_path / "a.raft"
    script.write_text("cluster S1 S2 S3\ntimeout S1\nrun 200ms\n", encoding="utf-8")
    trace = tmp_path / "a.trace.jsonl"
    assert main(["run", str(script), "--trace", str(trace)]) == 0
    capsys.readouterr()
    assert main(["export", str(trace), "--format", form]) == 0
    assert capsys.readouterr().out == converted(read_trace(trace.read_text(encoding="utf-8")), form)
    trace.write_text(trace.read_text(encoding="utf-8").replace('"digest":"', '"digest":"0'), encoding="utf-8")
    assert main(["export", str(trace), "--format", form]) == 1
    said = capsys.readouterr()
    assert said.out == ""
    assert "differs at position" in said.err
