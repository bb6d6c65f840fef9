"""The short text that `orbital-raft test` prints in a project: the progress, and one failure."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from pathlib import PureWindowsPath
from typing import Final

from app.checking.own_raft.results import FailedCheck
from app.checking.own_raft.running import StageReport
from app.checking.own_raft.stage import Stage
from app.checking.own_raft.wording import Wording
from raft_core.programs.failures import as_sentence

MAX_LINES: Final = 13
"""With the two lines that `--watch` adds, a run prints at most 15."""
MAX_CODE_LINES: Final = 4
MAX_CODE_LENGTH: Final = 140
_PYTHON_FRAME: Final = re.compile(r'^ *File "(.+)", line (\d+).*\n(?:    (.*)\n)?(?: +[~^]+\n)?', re.MULTILINE)


def format_progress(stages: Sequence[Stage], reports: Sequence[StageReport], earlier: Sequence[str]) -> str:
    """Return a bar of the stages that have passed in this run or `earlier`, with their names."""
    passed = [report.stage.name for report in reports if report.state == "passed"]
    bar = "".join("#" if stage.name in (*passed, *earlier) else "." for stage in stages)
    labels = {name: name for name in passed} | {name: f"{name} (in an earlier run)" for name in earlier}
    names = ", ".join(labels[stage.name] for stage in stages if stage.name in labels)
    return f"[{bar}] {len(labels)} of {len(stages)} stage{'s' * (len(stages) > 1)} passed{names and ': '}{names}"


def format_failure(
    stage: Stage, check: FailedCheck, wording: Wording, code: Sequence[str], ending: Sequence[str]
) -> list[str]:
    """Return the lines that follow the progress: what went wrong, why and where, and then the `ending`."""
    says, frames = _split_traceback(check.says)
    headline, *output = [line.rstrip() for line in says.splitlines() if line.strip()]
    details = list(_explain(check, wording))
    for number, line in enumerate(frames[:MAX_CODE_LINES] or [*code[:1], *code[1:][1 - MAX_CODE_LINES :]]):
        details.append(f"{'' if number else 'Your code:':<10} {line[:MAX_CODE_LENGTH]}")
    room = MAX_LINES - len(details) - len(ending) - 4
    return ["", f"FAILED in {stage.name}: {headline}", *_shorten(output, room), *details, "", *ending]


def format_pass(reports: Sequence[StageReport]) -> list[str]:
    """Return a line for each stage that has neither failed nor passed."""
    labels = {"incomplete": "is incomplete: {}", "not_attempted": "wasn't attempted, because {}."}
    return [f"{each.stage.name} {labels[each.state].format(each.says)}" for each in reports if each.state in labels]


def format_build_error(output: str) -> list[str]:
    """Return a compiler's output from its first error on. Warnings may come before that."""
    lines = [line for line in output.splitlines() if line.strip()]
    first = next((number for number, line in enumerate(lines) if re.search(r"(^|: )(fatal )?error\b", line)), 0)
    return ["FAILED: the program doesn't compile.", *_shorten(lines[first:], MAX_LINES - 1)]


def _explain(check: FailedCheck, wording: Wording) -> Iterator[str]:
    if check.cause is not None:
        yield f"Probable cause: {check.cause.says}"
        if check.step is not None:
            yield f"Its input: {dict(wording.step(check.step))['input']}"
    elif check.waits:
        yield f"Why nothing more happens: {check.waits}"
    elif rule := check.rule or check.figure_2.partition("\n")[0]:
        yield f"The rule: {rule}"


def _split_traceback(says: str) -> tuple[str, list[str]]:
    """Return a failure without its Python traceback, and the student's frames from the innermost one on."""
    frames = list(_PYTHON_FRAME.finditer(says))
    if not frames:
        return says, []
    error, _, occasion = says[frames[-1].end() :].strip().partition("\n")
    places = [(PureWindowsPath(frame[1]).name, frame[2], (frame[3] or "").strip()) for frame in reversed(frames)]
    own = [f"{name}:{number}  {text}" for name, number, text in places if name != "protocol.py" and "play(" not in text]
    return " ".join([as_sentence(error), *occasion.split()]), list(dict.fromkeys(own))


def _shorten(lines: Sequence[str], room: int) -> list[str]:
    if len(lines) > room:
        lines = [*lines[: room - 1], f"... and {len(lines) - room + 1} more lines, which --verbose shows"]
    return [f"  {line}" for line in lines]
