"""The metadata that Gradescope gives an autograder, and the results that it takes back."""

from __future__ import annotations

import json
import traceback
from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Any, Final

from app.learning.judging.assignment import GradedLesson, read_assignment
from app.teaching.grading.formats.document import gradescope_results
from app.teaching.roster_files.people import Person, plain

ASSIGNMENT: Final = "assignment.json"


@dataclass(slots=True, frozen=True)
class Submission:
    """Gradescope's submission metadata. `people` has e-mail addresses and IDs; it and `names` are lowercase.

    `due_s` is the latest due date that one of the students has on Gradescope, including any extension.
    """

    people: frozenset[str] = frozenset()
    created_s: int = 0
    names: frozenset[str] = frozenset()
    due_s: int | None = None
    students: tuple[Person, ...] = ()

    def read_assignment(self, source: Path) -> GradedLesson:
        """Read the assignment in an autograder's folder, with the students' own due date if that is later."""
        assignment = read_assignment(json.loads((source / ASSIGNMENT).read_text(encoding="utf-8")))
        return assignment.with_extension(self.due_s)


def read_submission(path: Path) -> Submission:
    """Read Gradescope's metadata file, which is missing only in a trial. Raises an exception if it is invalid."""
    if not path.exists():
        return Submission()
    document = json.loads(path.read_text(encoding="utf-8"))
    users = document.get("users") or []
    people = {str(user.get(key) or "").casefold() for user in users for key in ("email", "sid")}
    names = {plain(str(user.get("name") or "")) for user in users}
    dates = [_time(date) for user in users if (date := (user.get("assignment") or {}).get("due_date"))]
    created_s = _time(document["created_at"])
    students = tuple(
        Person(str(user.get("name") or ""), str(user.get("sid") or ""), email=str(user.get("email") or ""))
        for user in users
    )
    return Submission(frozenset(people - {""}), created_s, frozenset(names - {""}), max(dates, default=None), students)


def write_results(results: Path, graded: Callable[[], dict[str, Any]]) -> None:
    """Call `graded` and write its result, or an error report if it raises."""
    try:
        document = graded()
    except Exception:  # noqa: BLE001 - the student must always get a result
        traceback.print_exc()
        says = "The autograder failed. This is not the student's fault. Its output has the details."
        document = gradescope_results(0, says, [])
    results.parent.mkdir(parents=True, exist_ok=True)
    results.write_text(json.dumps(document, indent=1, ensure_ascii=False) + "\n", encoding="utf-8")


def _time(text: str) -> int:
    return int(datetime.fromisoformat(text.replace("Z", "+00:00")).timestamp())
