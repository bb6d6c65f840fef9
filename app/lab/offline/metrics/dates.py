"""Parsing of the lines that `date` prints between scrapes."""

from __future__ import annotations

import re
from dataclasses import dataclass
from datetime import datetime
from typing import Final

_FORMS: Final = ("%a %b %d %Y", "%a %d %b %Y", "%Y-%m-%d", "%Y/%m/%d")
"""The day, as `date` prints it in English locales, with -R and with -Iseconds."""
_CLOCK: Final = re.compile(
    r"[ T](?P<clock>\d\d?:\d\d:\d\d)(?P<fraction>[.,]\d+)?(?: (?P<half>[AP]M))?"
    r" ?(?:(?P<offset>[+-]\d\d(?::?\d\d)?)|(?P<zone>[A-Z]{1,5}))?"
)


@dataclass(slots=True, frozen=True)
class Date:
    """A Unix time. If the line has no offset from UTC, its time counts as UTC, and `is_local` is true."""

    time_s: float
    is_local: bool = False


def parse_date(line: str) -> Date | None:
    """Return the time in a line that has nothing else but decoration, such as "# " or "===", or else None."""
    line = line.strip("#=- \t")
    if re.fullmatch(r"\d{10}(\.\d+)?|\d{13}", line):
        return Date(float(line) if len(line.partition(".")[0]) == 10 else int(line) / 1_000)
    found = _CLOCK.search(line)
    if found is None:
        return None
    day = f"{line[: found.start()]} {line[found.end() :]}".replace(",", " ").strip()
    offset = (found["offset"] or "+00").replace(":", "").ljust(5, "0")
    clock = "%I:%M:%S%p" if found["half"] else "%H:%M:%S"
    for form in _FORMS:
        try:
            time = datetime.strptime(f"{day} {found['clock']}{found['half'] or ''} {offset}", f"{form} {clock} %z")
        except ValueError:
            continue
        fraction = float((found["fraction"] or "0").replace(",", "."))
        return Date(time.timestamp() + fraction, not found["offset"] and found["zone"] not in ("UTC", "GMT", "Z"))
    return None
