"""Models of the grade importers of Canvas and Moodle.

Canvas (gradebook_importer.rb) matches students by ID, SIS User ID, SIS Login ID and name, and treats every unknown
column as an assignment. Moodle (grade/import/csv) assigns a grade without a user to the user in the previous row, and
rejects the whole file if one grade exceeds the maximum.
"""

from __future__ import annotations

import csv
import io
from collections.abc import Mapping, Sequence
from typing import Final

IDENTIFYING: Final = ("Student", "LastName", "FirstName", "ID", "SIS User ID", "SIS Login ID", "Section")
POINTS_POSSIBLE: Final = "Points Possible"
MOODLE_MAX_POINTS: Final = 100


def into_canvas(text: str, exported: str) -> dict[str, dict[str, float]]:
    """Return the grades that Canvas would import, by assignment and Canvas user ID."""
    before = {row["ID"]: row for row in _rows(exported) if row["ID"]}
    rows = [row for row in _rows(text) if POINTS_POSSIBLE not in row["Student"]]
    assert rows, "nothing to import"
    assignments = [column for column in rows[0] if column not in IDENTIFYING]
    grades: dict[str, dict[str, float]] = {assignment: {} for assignment in assignments}
    for row in rows:
        if not row["ID"]:
            continue
        known = before[row["ID"]]
        for column in IDENTIFYING:
            assert row.get(column) == known.get(column), f"{column} of {known['Student']} was changed"
        for assignment in assignments:
            if row[assignment]:
                grades[assignment][row["ID"]] = float(row[assignment])
    return grades


def into_moodle(text: str, mapped: str, users: Mapping[str, Sequence[str]]) -> dict[str, float]:
    """Return the grades that Moodle would import, by user.

    `mapped` is the column that identifies users, and `users` has each user's values for it.
    """
    grades: dict[str, float] = {}
    for row in _rows(text):
        found = [user for user, values in users.items() if row[mapped] in values]
        assert len(found) == 1, f"no single user for {row[mapped]!r}: the import is cancelled"
        (item,) = [column for column in row if column not in KNOWN_TO_MOODLE]
        grade = float(row[item])
        assert 0 <= grade <= MOODLE_MAX_POINTS, f"{grade} is too large: the import is cancelled"
        grades[found[0]] = grade
    return grades


KNOWN_TO_MOODLE: Final = ("Full name", "Username", "ID number", "Email address", "Maximum grade", "Feedback comments")


def _rows(text: str) -> list[dict[str, str]]:
    return list(csv.DictReader(io.StringIO(text.removeprefix("\ufeff"))))
