"""The order of the lines in a service's log."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from heapq import merge
from itertools import groupby, pairwise
from typing import Final

from raft_core.observe.files import FileHeaders
from raft_core.observe.services.line import ServiceLine
from raft_core.observe.values import time_of

_MONTHS: Final = ("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec")


def oldest_first(lines: Sequence[ServiceLine], files: FileHeaders) -> list[ServiceLine]:
    """Reverse each file that begins with its newest line, and set the lines' `seconds`."""
    has_years = any(line.time[:4].isdigit() for line in lines)
    has_january = any(line.time.startswith("Jan") for line in lines)
    for line in lines:
        with suppress(ValueError, OverflowError):
            if line.time[:3] in _MONTHS and not has_years:
                # The journal prints no year. 2000 has a 29 February.
                month, day, clock = line.time.split()
                year = 1999 if month == "Dec" and has_january else 2000
                line.seconds = time_of(f"{year}-{_MONTHS.index(month) + 1:02}-{int(day):02} {clock}")
            elif line.time[:4].isdigit() == has_years:
                line.seconds = time_of(line.time)
    ordered = []
    for _, of_file in groupby(lines, key=lambda line: files.locate(line.number)[0]):
        part = list(of_file)
        if (sum(_time_steps(part)) or sum(_term_steps(part))) < 0:
            part.reverse()
        for before, line in pairwise(part):
            # Some loggers of a program print whole seconds, and others fractions.
            if not line.seconds or line.seconds == before.seconds // 1:
                line.seconds = before.seconds
        ordered += part
    return ordered


def _time_steps(lines: Sequence[ServiceLine]) -> Iterator[int]:
    """Yield 1 for each line that is later than the one before it from its source, and -1 for an earlier one."""
    last: dict[str, float] = {}
    for line in lines:
        if line.seconds:
            before, last[line.source] = last.get(line.source, line.seconds), line.seconds
            yield (line.seconds > before) - (line.seconds < before)


def _term_steps(lines: Sequence[ServiceLine]) -> Iterator[int]:
    """Yield the same for terms, and for the order of candidate and leader within a term."""
    last: dict[tuple[str | None, str], tuple[int, bool]] = {}
    for line in lines:
        # A server whose data was replaced returns to the first terms.
        if (line.kind == "role" or line.claims_to_lead) and (term := int(line.values.get("term", 0))) > 1:
            key, now = (line.values.get("server"), line.group), (term, line.claims_to_lead)
            before, last[key] = last.get(key, now), now
            if term != before[0] or line.values.get("role") != "follower":
                yield (now > before) - (now < before)


def in_order(lines: Sequence[ServiceLine], files: FileHeaders) -> list[ServiceLine]:
    """Sort lines that are oldest first by their times."""
    if any(line.time[:4].isdigit() or line.time[:3] in _MONTHS for line in lines):
        return sorted(lines, key=lambda line: line.seconds)
    # A time without a date starts over at midnight, so each server keeps its order.
    streams: dict[tuple[str, str], list[tuple[float, int, ServiceLine]]] = {}
    for place, line in enumerate(lines):
        streams.setdefault((files.locate(line.number)[0], line.server), []).append((line.seconds, place, line))
    return [line for _, _, line in merge(*streams.values())]
