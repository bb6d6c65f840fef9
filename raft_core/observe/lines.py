"""Extraction of log lines from a file, grouped by the test that printed them.

Test runners such as `go test` mix their own output with the log. Lines that are not part of the log are skipped.
"""

import json
import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from typing import Any, Final, TypeAlias

from raft_core.observe.files import HEADER
from raft_core.observe.observation import MAX_LINES, LogError
from raft_core.observe.prefixes import without_prefix

Fields: TypeAlias = dict[str, Any]
RawLine: TypeAlias = tuple[int, str, Fields]
"""A line's number, text and parsed fields."""
ReadLine: TypeAlias = Callable[[str], Fields | None]
"""A parser that returns a line's fields, or None for an unrelated line. It raises ValueError for a corrupt one."""

_TESTS: Final = (
    re.compile(r"(Test(?: \(\w+\))?: .*?)\s*\.\.\.$"),  # the labs of MIT 6.5840
    re.compile(r"=== RUN\s+([^\s/]+)$"),  # go test -v; subtests share their parent's cluster
    re.compile(r"---- (\S+) stdout ----$"),  # cargo test
    re.compile(r"_{3,} (\S.*?) _{3,}$"),  # pytest
)
_END: Final = re.compile(r"\.\.\. Passed\b|--- (?:PASS|FAIL|SKIP): ")
_OF_A_STATE: Final = frozenset({"vote", "log", "commit", "applied", "snapshot", "send", "receive"})


@dataclass(slots=True)
class TestLines:
    """The log lines of one test. `title` is the name that the test runner printed."""

    title: str = ""
    lines: list[RawLine] = field(default_factory=list)
    is_over: bool = False

    @property
    def nodes(self) -> set[str]:
        """The nodes that have printed a line."""
        return {str(fields.get("node")) for _, _, fields in self.lines if "cluster" not in fields}

    @property
    def has_begun(self) -> bool:
        """Whether anything has happened beyond server startup. The MIT labs print a test's title after startup."""
        return any(not _is_fresh(fields) for _, _, fields in self.lines)


def parts_of(text: str, read: ReadLine) -> tuple[list[TestLines], int, list[int]]:
    """Return a log's tests, the number of skipped lines, and the broken last lines. Raises LogError."""
    parts = [TestLines()]
    count = passed_over = 0
    damaged: LogError | None = None
    cut_off: list[int] = []
    for number, line in lines_of(text):
        if HEADER.fullmatch(line):
            damaged = None
            continue
        if damaged is not None:
            raise damaged
        try:
            fields = read(line)
        except ValueError as error:
            # This is tolerated on a file's last line, which a killed process may cut off.
            damaged = LogError(number, str(error))
            cut_off.append(number)
            continue
        if fields is None:
            passed_over += 1
            _mark(parts, without_prefix(line).strip())
            continue
        count += 1
        if count > MAX_LINES:
            raise LogError(number, f"the log has more than {MAX_LINES:,} lines; run one test at a time, or cut it")
        last = parts[-1]
        if ("cluster" in fields and "group" not in fields and last.has_begun) or (
            last.is_over and last.lines and _is_fresh(fields)
        ):
            last = TestLines()
            parts.append(last)
        last.lines.append((number, line, fields))
    if damaged is not None and not count:
        raise damaged
    parts = [part for part in parts if part.nodes]
    return _joined(parts), passed_over, cut_off


def _joined(parts: list[TestLines]) -> list[TestLines]:
    """Merge consecutive parts that are concatenated per-node log files of the same cluster."""
    joined: list[TestLines] = []
    for part in parts:
        if joined and _is_more_of(joined[-1], part):
            joined[-1].lines += part.lines
        else:
            joined.append(part)
    return joined


def _is_more_of(one: TestLines, other: TestLines) -> bool:
    """Return whether two parts describe different nodes of the same cluster."""
    clusters = [part.lines[0][2].get("cluster") for part in (one, other) if not part.title]
    return len(clusters) == 2 and clusters[0] == clusters[1] is not None and one.nodes.isdisjoint(other.nodes)


def lines_of(text: str, *, is_verbatim: bool = False) -> Iterator[tuple[int, str]]:
    """Yield each line with its number, skipping blank lines.

    `is_verbatim` keeps # comments, and the JSON object around a line if it may say where the line comes from.
    """
    for number, line in enumerate(text.split("\n"), 1):
        stripped = _printed(line, is_verbatim=is_verbatim).strip()
        if stripped and (is_verbatim or not stripped.startswith("#")):
            yield number, stripped


def _printed(line: str, *, is_verbatim: bool) -> str:
    """Unwrap the output from a line of `go test -json` or of Docker's log file. Return other lines unchanged."""
    name = "Output" if '"Action":"' in line else "log" if line.startswith(('{"log":"', '{"log": "')) else ""
    if not name:
        return line
    try:
        fields = json.loads(line)
        has_labels = name == "log" and not ("stream" in fields and fields.keys() <= {"log", "stream", "time"})
        return line if is_verbatim and has_labels else str(fields.get(name, ""))
    except (ValueError, AttributeError, RecursionError):
        return line


def _mark(parts: list[TestLines], line: str) -> None:
    """Start or end a part if `line` is a test runner's marker."""
    if _END.match(line):
        parts[-1].is_over = True
    title = next((found[1] for found in (test.match(line) for test in _TESTS) if found), None)
    if title is None:
        return
    if parts[-1].has_begun:
        parts.append(TestLines(title))
    else:
        parts[-1].title, parts[-1].is_over = title, False


def _is_fresh(fields: Fields) -> bool:
    """Return whether a line only declares the cluster or reports a server's initial state."""
    if "node" not in fields:
        return "cluster" in fields
    is_idle = fields.get("role") in (None, "follower") and not fields.get("vote")
    return is_idle and not fields.get("term") and _OF_A_STATE.isdisjoint(key for key, value in fields.items() if value)


def json_object(line: str) -> Fields | None:
    """Return the JSON object at the end of a line, or None. Raises ValueError if the line starts with a broken one."""
    at = line.find('{"')
    if at < 0:
        return None
    try:
        found = json.loads(line[at:])
    except (ValueError, RecursionError):
        if at > 0:
            return None
        shown = line if len(line) <= 60 else f"{line[:57]}..."
        advice = "print each line in one call, while you hold a lock"
        raise ValueError(f"{shown!r} is not JSON, though it begins like it; {advice}") from None
    return found if isinstance(found, dict) else None
