"""The entry points for reading a log: format detection, parsing and splitting into runs."""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from typing import Final, TypeAlias

from raft_core.observe.etcd import is_etcd, read_etcd
from raft_core.observe.files import HEADER, FileHeaders
from raft_core.observe.json_lines import FIELDS, is_json_line, nodes_of, read_by_pattern, read_json_lines
from raft_core.observe.lines import Fields, RawLine, TestLines, json_object, lines_of, parts_of
from raft_core.observe.observation import MAX_BYTES, ROLES, LogError, ObservedLog
from raft_core.observe.order import in_order
from raft_core.observe.panics import add_panics, find_panics
from raft_core.observe.pattern import Pattern
from raft_core.observe.run_boundaries import runs_in
from raft_core.observe.services.cluster import ServiceLog
from raft_core.observe.services.read import read_services
from raft_core.observe.suggest import first_matching_line, shortened, suggested

EXAMPLE: Final = '{"node":"n1","term":1,"role":"candidate"}'
ADVICE: Final = (
    "Print JSON lines, or use a pattern to say where the server's name is in a line. "
    "If the lines do not name the server that prints them, add its name first: sed 's/^/S1 /'"
)
_GROUP_ID: Final = re.compile(r"\b(?:region_id|group_id|raft_group|gid|channel)[=:] ?(\w+)")
Reader: TypeAlias = Callable[[list[RawLine]], ObservedLog]


@dataclass(slots=True, frozen=True)
class LogFile:
    """A parsed log file: at least one run, and the number of lines that were skipped.

    `cut_off` has the numbers of broken last lines, which were not read either.
    """

    runs: Sequence[ObservedLog | ServiceLog]
    passed_over: int = 0
    cut_off: tuple[int, ...] = ()


def read_log(text: str, *, is_one_run: bool = False) -> ObservedLog:
    """Parse a log and return its first run, for replay. Raises LogError."""
    log = read_runs(text, is_one_run=is_one_run).runs[0]
    if isinstance(log, ServiceLog):
        raise LogError(1, f"this is {log.form}, which cannot be replayed; read it with orbital-raft import")
    return log


def read_runs(
    text: str, pattern: Pattern | None = None, *, is_one_run: bool = False, members: Sequence[str] = ()
) -> LogFile:
    """Parse a log from another implementation into runs. Raises LogError.

    `pattern` extracts the fields if the lines have no known format. `is_one_run` disables the inference of run
    boundaries, but explicit markers still split the log. `members` are the voters, for a log that does not list them.
    """
    if len(text) > MAX_BYTES:
        raise LogError(1, f"the log has more than {MAX_BYTES:,} bytes")
    files, forms = FileHeaders.from_text(text), _Forms()

    def of_service() -> LogFile | None:
        logs, omitted = read_services(text, files, members) if pattern is None and not forms.is_known else ([], 0)
        return LogFile(logs, omitted) if logs else None

    try:
        parts, passed_over, cut_off = parts_of(text, forms.read if pattern is None else pattern.read)
        read = forms.reader if pattern is None else read_by_pattern
        runs = [run for part in parts for group in _groups(part) for run in _runs(group, read, is_one_run=is_one_run)]
        if not runs:
            raise _nothing_in(text, files, pattern, passed_over)
        for run in runs:
            run.files = files
            if members and not run.voters:
                run.voters = tuple(members)
                run.nodes = nodes_of(run.lines, run.voters)
    except LogError as error:
        if file := of_service():
            return file
        raise in_its_file(error, files) from None
    return of_service() or LogFile(runs, max(0, passed_over - add_panics(runs, text, files)), tuple(cut_off))


def in_its_file(error: LogError, files: FileHeaders) -> LogError:
    """Return an error with the name of its file, and the line's number in that file."""
    name, line = files.locate(error.line)
    located = LogError(line, error.says, error.pattern, wants_pattern=error.wants_pattern)
    located.file = name
    return located


def _groups(part: TestLines) -> list[TestLines]:
    """Split a test's lines by Raft group: the field `group`, or else a usual ID that all lines have."""
    names = [fields.get("group") for _, _, fields in part.lines]
    if all(name is None for name in names):
        names = [found[1] if (found := _GROUP_ID.search(line)) else None for _, line, _ in part.lines]
        if None in names:
            return [part]
    groups: dict[str, TestLines] = {}
    for name, line in zip(names, part.lines, strict=True):
        title = ", ".join(filter(None, [part.title, "" if name is None else f"group {name}"]))
        groups.setdefault(title, TestLines(title)).lines.append(line)
    return [group for group in groups.values() if group.nodes]


def _nothing_in(text: str, files: FileHeaders, pattern: Pattern | None, passed_over: int) -> LogError:
    """Build the error for a log that has no readable line."""
    number, line = next((each for each in lines_of(text) if not HEADER.fullmatch(each[1])), (1, ""))
    if not passed_over:
        return LogError(1, f"the log is empty; legal is one JSON object a line, such as {EXAMPLE}")
    panics = "".join([f". See {says.removesuffix('.')}" for _, says in find_panics(text, files)[:1]])
    if pattern is None:
        lines = suggested(text)
        number, line = first_matching_line(text, lines)
        says = f"no line of this log has a form that is known; this one says {shortened(line)!r}"
        return LogError(number, (says if lines else f"{says}. {ADVICE}") + panics, lines, wants_pattern=True)
    return LogError(number, f"the pattern finds no server in any line; this one says {shortened(line)!r}{panics}")


class _Forms:
    """Detects a log's format from the first line that matches a known one."""

    def __init__(self) -> None:
        self._fits: Callable[[Fields], bool] | None = None
        self.is_known = False
        """Whether a line had one of the formats. A field such as `term` or `node` may also come from a service."""

    @property
    def reader(self) -> Reader:
        """The reader function for the detected format."""
        return read_etcd if self._fits is is_etcd else read_json_lines

    def read(self, line: str) -> Fields | None:
        """Return a line's fields, or None if it is not in the log's format."""
        fields = json_object(line)
        if fields is None:
            return None
        if self._fits is None:
            self._fits = next((fits for fits in (is_etcd, is_json_line) if fits(fields)), None)
        if self._fits is None or not self._fits(fields):
            return None
        self.is_known |= self._fits is is_etcd or _reports_state(fields)
        return fields


def _reports_state(fields: Fields) -> bool:
    """Return whether an object reports a node's state, and isn't just a service's message with the node's name."""
    has_text_as_log = isinstance(fields.get("log"), str)
    has_only_state = fields.keys() <= set(FIELDS) and not fields.keys() <= {"node", "group", "time"}
    return "node" in fields and not has_text_as_log and (has_only_state or fields.get("role") in list(ROLES))


def _runs(part: TestLines, read: Reader, *, is_one_run: bool) -> list[ObservedLog]:
    """Parse the lines of one test, splitting them into several runs if the cluster starts over."""
    log = read(part.lines)
    log.title, log.lines = part.title, in_order(log.lines)
    several = [log.lines] if is_one_run or read is read_etcd else runs_in(log.lines)
    if len(several) == 1:
        return [log]
    return [
        replace(log, nodes=nodes_of(lines, log.voters), lines=lines, is_guessed=place > 0)
        for place, lines in enumerate(several)
    ]
