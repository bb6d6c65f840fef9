"""Removal of the prefixes that journals and container tools put before a program's own output."""

import re
from typing import Final

_COLOUR: Final = re.compile(r"\x1b\[[\d;]*m")
_JOURNAL_TIME: Final = r"\w{3} [ \d]\d [\d:.]+|\d{4}-\S+|\w{3} [\d-]{10} [\d:]{8} \S+|\[ *\d+\.\d+\]"
_PREFIXES: Final = (
    re.compile(r"(?P<source>[\w.-]+) +\| "),  # docker compose logs
    re.compile(r"\[pod/(?P<source>[^/\]]+)/[^\]]*\] "),  # kubectl logs --prefix
    re.compile(r"\d{4}-\d\d-\d\dT[\d:]{8}\.\d{9}(?:Z|[+-][\d:]{5}) (?:std(?:out|err) [FP] )?"),  # --timestamps, CRI
    re.compile(rf"(?:{_JOURNAL_TIME}) (?P<source>\S+ [\w.@-]+)\[\d+\]: "),  # journalctl and syslog
    re.compile(r"\w{3} [ \d]\d [\d:.]+ (?P<source>[\w.-]+ [\w.@-]+): "),  # syslog without a process ID
)


def split_prefix(line: str) -> tuple[str, str]:
    """Return the container or host that a line's prefixes name, or "", and the line without prefixes and colours."""
    source, rest = "", without_colours(line)
    for prefix in _PREFIXES:
        if found := prefix.match(rest):
            source, rest = found.groupdict().get("source") or source, rest[found.end() :]
    return source, rest


def without_colours(line: str) -> str:
    """Return a line without a terminal's colour codes."""
    return _COLOUR.sub("", line)


def without_prefix(line: str) -> str:
    """Return a line as its program printed it."""
    return split_prefix(line)[1]
