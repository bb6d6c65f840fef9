"""The lines of a student's program that make the change by which a server broke a rule.

A real run cannot be repeated, so nothing is traced. The lines are found by the starters' names for the state.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from enum import Enum
from pathlib import Path
from typing import Final

from app.checking.own_raft.typed_starters import find_project
from raft_core.text import printable

MAX_LINES: Final = 3
MAX_LENGTH: Final = 120


class StateChange(Enum):
    """Something that a server does, in words."""

    WINS = "becomes leader"
    VOTES = "votes"
    SAVES = "saves its state"
    EDITS_LOG = "removes entries"
    ACCEPTS = "accepts AppendEntries"
    COMMITS = "commits as leader"
    FOLLOWS_COMMIT = "commits as follower"


_COMMIT: Final = r"self\.commit(_index)? \+?= |set_?commit_?index\("
_PATTERNS: Final = {
    StateChange.WINS: r"""self\.role\b.* = ["']leader|set_?role\(.*leader""",
    StateChange.VOTES: r"self\.vote(d_for)? = (?!none|disk|start|self\.me)"
    r"|set_?voted_?for\((?!.*(none|null|nobody|\bme\b|\.id\b))",
    StateChange.SAVES: r"(self|effects)\.save\(",
    StateChange.EDITS_LOG: r"del self\.log|self\.log(\[.*\])? = self\.log"
    r"|setlog\(|log\w*\(\)\.(trunc|resize|erase|.*clear)",
    StateChange.ACCEPTS: r"success *[=:] *true|(def|fn|func .*|void) (raft::)?on_?append_?entries\(",
    StateChange.COMMITS: _COMMIT,
    StateChange.FOLLOWS_COMMIT: rf"{_COMMIT}|min\(.*leader_?commit|leader_?commit.*min\(",
}
_STARTERS_FILE: Final = re.compile(r"protocol|test|state\.", re.IGNORECASE)
_FROM_LEADER: Final = re.compile(r"leader_?commit", re.IGNORECASE)
_NOT_BY_COUNTING: Final = re.compile(r"leader_?commit|= 0$|\(0\)|snap|included", re.IGNORECASE)


def describe_code(command: Sequence[str], change: StateChange) -> str:
    """Return a sentence that quotes the lines with which a program makes a change, or "" if none is found."""
    found = []
    for name, texts in _read_sources(command):
        for number, text in enumerate(texts, 1):
            if re.search(_PATTERNS[change], text, re.IGNORECASE) and _fits(change, texts[max(0, number - 2) : number]):
                found.append(f"{name}:{number} ({printable(text[:MAX_LENGTH])})")
    return f"Your program {change.value} at {' or '.join(found[:MAX_LINES])}." if found else ""


def _fits(change: StateChange, texts: Sequence[str]) -> bool:
    """Tell a leader's commit from a follower's, by the line and the one before it."""
    if change is StateChange.FOLLOWS_COMMIT:
        return any(map(_FROM_LEADER.search, texts))
    return change is not StateChange.COMMITS or not any(map(_NOT_BY_COUNTING.search, texts))


def _read_sources(command: Sequence[str]) -> Iterator[tuple[str, list[str]]]:
    """Yield the name and the lines of each file that the student has written."""
    paths = [Path(word) for word in command[-1:] if word.endswith(".py")]
    if command and (project := find_project(command)):
        paths = [path for pattern in project.starter.sources for path in sorted(project.folder.glob(pattern))]
        paths = [path for path in paths if not _STARTERS_FILE.search(path.relative_to(project.folder).as_posix())]
    for path in paths:
        with suppress(OSError):
            yield path.name, [line.strip() for line in path.read_text(encoding="utf-8", errors="replace").split("\n")]
