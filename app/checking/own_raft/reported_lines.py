"""The source lines behind a wrong step, for a program that reports them in `locations`, as the typed starters do."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Sequence
from typing import Final, NamedTuple

from app.checking.own_raft.typed_starters import TYPED_STARTERS, Project, find_crate, find_project
from app.checking.own_raft.wrong_step import AFTER_WRONG_MATCH, MAX_LINES, WrongStep, variables_behind
from raft_core.programs.disk_audit import ON_DISK
from raft_core.text import printable

_BECOMES_LEADER: Final = re.compile(r"set_?role\(.*leader", re.IGNORECASE)
_MATCHES_LAST: Final = re.compile(
    r"match\w*((\[\w+\])? *=|\.(insert|put)\(&?\*?\w+,).*(last|\blen\b|\bsize\()", re.IGNORECASE
)
_IS_RIGHT: Final = re.compile(r"\b0\b|\bme\b|\.id\b|^//", re.IGNORECASE)
"""The signs that a line sets the followers' values to 0, sets only the leader's own, or is a comment."""


class SourceLine(NamedTuple):
    """A line of a program. `text` and `function` are empty unless it is in a source file of the program's project."""

    place: str
    text: str = ""
    function: str = ""


def locate_reported(command: Sequence[str], step: WrongStep) -> list[str]:
    """Return the lines that decided the wrong value of a step, or else the handler that had the input.

    A missing change may be the fault of any function that the handler calls, or of an earlier step, so none is blamed.
    """
    project = find_project(command)
    source = _read_source(project or _find_other_crate(command))
    reported = json.loads(step.answer.decode(errors="replace") or "{}").get("locations", {})
    wanted = variables_behind(step.what) | ({"answer.write"} if step.what.endswith(ON_DISK) else set())

    def lines_of(fields: Iterable[str]) -> list[SourceLine]:
        places = (printable(str(place)).replace("\\", "/") for field in fields for place in reported[field])
        return [source.get(place, SourceLine(place)) for place in dict.fromkeys(places)]

    def definitions(functions: Iterable[str]) -> list[str]:
        first = {line.function: line.place for line in reversed(source.values()) if line.function}
        return [f"{first[name]}  {name} handled the input" for name in functions if name in first]

    if step.what in AFTER_WRONG_MATCH and "leader" in step.before and (initial := _find_initial_match(source)):
        return [f"{_format(initial)}  <- every matchIndex has to start at 0"]
    handlers = [project.starter.handler_of(step.inputs[-1])] if project else []
    # The call that saved comes first, so that many changes of a log cannot crowd it out.
    fields = sorted((field for field in reported if f"answer.{field}" in wanted), key=lambda field: field != "write")
    if lines := lines_of(fields)[:MAX_LINES]:
        # The lines may be in a helper, such as `persist`, while the decision was the handler's.
        callers = [name for name in handlers if all(line.function != name for line in lines)]
        return [*map(_format, lines), *definitions(callers)]
    if project and step.what == "currentTerm" and "receive" in json.loads(step.inputs[-1]):
        handlers.insert(0, project.starter.own_name("on_message"))
    # A program may have other names for its handlers.
    return definitions(handlers) or [_format(line) for line in lines_of(reported) if line.function][:MAX_LINES]


def _find_initial_match(source: dict[str, SourceLine]) -> SourceLine | None:
    """Return a line that sets each matchIndex to the end of the log, in the function that makes a server leader."""
    electing = {line.function for line in source.values() if _BECOMES_LEADER.search(line.text)}
    lines = (line for line in source.values() if line.function in electing)
    return next((line for line in lines if _MATCHES_LAST.search(line.text) and not _IS_RIGHT.search(line.text)), None)


def _format(line: SourceLine) -> str:
    return f"{line.place}  in {line.function}: {line.text}" if line.function else line.place


def _find_other_crate(command: Sequence[str]) -> Project | None:
    """Return a crate that is not on the starter, but whose files can be read in the same way."""
    return Project(crate, TYPED_STARTERS["rust"]) if (crate := find_crate(command)) else None


def _read_source(project: Project | None) -> dict[str, SourceLine]:
    """Return a project's lines by `file:number`, without the starter's protocol. No path comes from the program."""
    lines: dict[str, SourceLine] = {}
    if project is None:
        return lines
    paths = (path for pattern in project.starter.sources for path in project.folder.glob(pattern))
    for path in sorted(paths, key=lambda each: (each.stem.lower() != "raft", each)):
        name, function, code = path.relative_to(project.folder).as_posix(), "", ""
        if path.is_file() and "protocol/" not in name:
            for number, text in enumerate(path.read_text(encoding="utf-8", errors="replace").split("\n"), 1):
                function = found[1] if (found := re.match(project.starter.definition, text)) else function
                # Formatters put each call of a long chain on its own line.
                code = (code if text.lstrip().startswith(".") else "") + text.strip()
                lines[f"{name}:{number}"] = SourceLine(f"{name}:{number}", printable(code), function)
    return lines
