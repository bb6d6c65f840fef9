"""Finds the rows of a roster that differ from the rest, and so may not be students."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Final

from app.teaching.roster_files.columns import STUDENT_ROLE, Column
from raft_core.phrase import Text, Texts

MAX_COMPARED_COLUMNS: Final = 50
MAX_RARE_ROWS: Final = 3
"""In an ignored column, a value that more rows have is a group of students, such as a section."""


class Differences(Texts):
    """The reasons for marking a row as unusual."""

    lacks = Text("“{column}” is empty, unlike in other rows")
    rare = Text("“{column}” is “{value}”, while most rows have “{usual}”")


def find_unusual_rows(
    titles: Sequence[str], columns: Sequence[Column], rows: Mapping[int, Sequence[str]]
) -> dict[int, str]:
    """Return why rows stand out, by line: they lack an identifier that half of them have, or have a rare value."""
    found: dict[int, str] = {}
    for at, use in sorted(enumerate(columns), key=lambda each: not each[1])[:MAX_COMPARED_COLUMNS]:
        values = {line: cells[at].strip() for line, cells in rows.items()}
        reasons = _unusual_values(titles[at], use, Counter(values.values())) if values else {}
        found = {line: reasons[value] for line, value in values.items() if value in reasons} | found
    return dict(sorted(found.items()))


def _unusual_values(title: str, use: Column, counts: Counter[str]) -> dict[str, str]:
    if use in ("id", "login", "email", "canvas_id"):
        return {"": Differences.lacks(title)} if 2 * counts[""] <= counts.total() else {}
    ((usual, most),) = counts.most_common(1)
    if use in ("role", "status") and 2 * most > counts.total():
        limit = most // 2
    elif not use and 4 * most >= 3 * counts.total() and any(map(str.isalpha, usual)):
        limit = min(MAX_RARE_ROWS, most - 1)
    else:
        return {}
    return {
        value: Differences.rare(column=title, value=value[:60] or "–", usual=usual[:60] or "–")
        for value, count in counts.items()
        if count <= limit and not STUDENT_ROLE.search(value.casefold())
    }
