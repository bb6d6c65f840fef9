"""Detection and reading of a service's log."""

import re
from collections import deque
from collections.abc import Sequence
from heapq import merge
from typing import Final

from raft_core.observe.files import HEADER, FileHeaders
from raft_core.observe.lines import lines_of
from raft_core.observe.observation import MAX_LINES
from raft_core.observe.services.cluster import ServiceLog, split_groups
from raft_core.observe.services.line import LIBRARIES, ServiceLine
from raft_core.observe.services.order import oldest_first

_OF_A_LIBRARY: Final = re.compile(
    r'raft ?\d{4}/|raft(?:\.node)?(?:: |["\t/])|raft_id|\[region |[0-9a-f]{14} |Msg\w*Vote|logterm|Node at |Voter '
    r"|(?:tally|peer|server-id)=|\] +snapshot: |raft[.-](?:net|snapshot)|etcdraft"
)
"""Signs that a generic message comes from a known library. A student's log is better read with a pattern."""
_STUDENTS_WORDS: Final = re.compile(r"\b(?:node|server|peer|replica|raft) \w+ (?:bec|is |rec)", re.IGNORECASE)


def read_services(text: str, files: FileHeaders, members: Sequence[str] = ()) -> tuple[list[ServiceLog], int]:
    """Return the Raft groups in a service's log, or none for another log, and the number of lines over the limit."""
    ranks: list[deque[ServiceLine]] = [deque(), deque(), deque()]
    library, count = "", 0
    for number, raw in lines_of(text, is_verbatim=True):
        if HEADER.fullmatch(raw):
            continue
        line = ServiceLine.parse(number, raw, files.locate(number)[0])
        library = library or _library_of(line, raw)
        is_essential = line.is_fatal or line.is_shutdown or line.kind in ("role", "vote", "alarm")
        ranks[2 if is_essential else int(line.is_notable)].append(line)
        count += 1
        if count > MAX_LINES:
            next(filter(None, ranks)).popleft()
    kept = list(merge(*ranks, key=lambda line: line.number))
    library = library or _library_without_signs(kept)
    if not library:
        return [], 0
    for line in kept:
        line.set_labels()
    logs = []
    for title, lines in split_groups(oldest_first(kept, files), files):
        name = next((line.library for line in lines if line.library), library)
        logs.append(ServiceLog(f"{name}'s log", title, lines, files, members))
    return logs, max(0, count - MAX_LINES)


def _library_of(line: ServiceLine, raw: str) -> str:
    """Return the library that a line shows the log to be from, or ""."""
    if message := line.message:
        # etcd's library prints its member's ID before every generic message.
        has_signs = _OF_A_LIBRARY.search(f"{raw} {line.text}") and (
            line.library != "etcd" or "server" in line.values or message.table != "etcd_raft"
        )
        if has_signs or not (message.is_generic or message.kind == "error"):
            return line.library
    return next((library.name for library in LIBRARIES if library.loggers.search(line.text)), "")


def _library_without_signs(lines: Sequence[ServiceLine]) -> str:
    """Return the library that printed most lines in its exact words, or "". A student's program prints other lines."""
    exact = [
        line.library
        for line in lines
        if line.message
        and (line.kind != "error" or len(lines) == 1)
        and (line.library != "etcd" or line.kind == "error" or "server" in line.values)
        and not _STUDENTS_WORDS.search(line.text)
    ]
    return exact[0] if 2 * len(exact) > len(lines) else ""
