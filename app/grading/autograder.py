"""Grading one submission where nothing is installed: what `grade-package` puts into an archive for Gradescope.

Whatever a student hands in, and whatever goes wrong here, a results.json is written that says it.
"""

from __future__ import annotations

import json
import traceback
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from pathlib import Path
from typing import Any, Final

from app.grading.assignment import read_assignment
from app.grading.formats.document import VISIBLE, gradescope_document
from app.grading.judge import Grader
from app.grading.people import plain
from app.grading.results import Result
from app.grading.sheet import sheet_of
from app.grading.signature import read_key
from app.grading.sources import find
from app.grading.work import grade_one

ASSIGNMENT: Final = "assignment.json"
KEY: Final = "signing.key"
ROSTER: Final = "roster.json"
OF_NOBODY: Final = "A trace recorded outside a class does not say who made it. It counts as yours."


@dataclass(slots=True, frozen=True)
class Submission:
    """Who handed in, and when: what Gradescope tells of it. `people` are e-mail addresses and ids, `names` what they
    are called, in lower case."""

    people: frozenset[str] = frozenset()
    created_s: int = 0
    names: frozenset[str] = frozenset()


def main(arguments: Sequence[str]) -> int:
    """Grade: SOURCE SUBMISSION METADATA RESULTS, all paths. Returns the exit code."""
    source, submission, metadata, results = map(Path, arguments)
    write_results(results, lambda: grade(source, submission, read_submission(metadata)))
    return 0


def write_results(results: Path, graded: Callable[[], dict[str, Any]]) -> None:
    """Write what grading comes to, or that it failed."""
    try:
        document = graded()
    except Exception:  # noqa: BLE001 - the last line of defence: a student must get an answer
        traceback.print_exc()
        says = "The autograder failed. This is not the student's fault. Its output has the details."
        document = {"score": 0, "output": says, "visibility": VISIBLE, "tests": []}
    results.parent.mkdir(parents=True, exist_ok=True)
    results.write_text(json.dumps(document, indent=1, ensure_ascii=False) + "\n", encoding="utf-8")


def grade(source: Path, submission: Path, about: Submission) -> dict[str, Any]:
    """Grade what a folder holds by the assignment in another one."""
    assignment = read_assignment(json.loads((source / ASSIGNMENT).read_text(encoding="utf-8")))
    key = read_key(source / KEY) if (source / KEY).exists() else None
    roster = json.loads((source / ROSTER).read_text(encoding="utf-8")) if (source / ROSTER).exists() else None
    grader = Grader({assignment.lesson: assignment}, key, assignment.lesson)
    found = [grade_one(grader, each) for each in find([str(submission)])]
    results = [_of_whom(replace(result, created=_handed_in(result, about)), about, roster) for result in found]
    document = gradescope_document(sheet_of("", assignment, results))
    if not found:
        document["output"] += (
            "\nNo trace was handed in. Traces end in .trace.jsonl, and a zip archive can contain several."
        )
    names = sorted({result.participant for result in results if result.participant})
    if names:
        document["output"] += f"\nRecorded by: {', '.join(names)}."
    if any(result.verified and not result.participant for result in results):
        document["output"] += f"\n{OF_NOBODY}"
    strangers = [name for name in names if roster is not None and name not in roster]
    if strangers:
        document["output"] += f"\nNot in the roster: {', '.join(strangers)}. The points still count."
    return document


def read_submission(path: Path) -> Submission:
    """What Gradescope says about a submission; empty if it says nothing."""
    try:
        document = json.loads(path.read_text(encoding="utf-8"))
        people = {str(user.get(key, "")).casefold() for user in document.get("users", []) for key in ("email", "sid")}
        names = {plain(str(user.get("name", ""))) for user in document.get("users", [])}
        created_s = int(datetime.fromisoformat(document["created_at"]).timestamp())
        return Submission(frozenset(people - {""}), created_s, frozenset(names - {""}))
    except (OSError, ValueError, TypeError, KeyError, AttributeError):
        return Submission()


def _handed_in(result: Result, about: Submission) -> int:
    """The later of the two: a trace may be recorded in time and handed in late, never the other way round."""
    return max(result.created, about.created_s)


def _of_whom(result: Result, about: Submission, roster: Mapping[str, Sequence[str]] | None) -> Result:
    """A trace of another student counts nothing, if the roster knows them both.

    Many traces do not say whose they are, and a roster may have other names and addresses than Gradescope. Then they
    count: a student is not to lose points for that.
    """
    if roster is None or not result.verified or result.participant not in roster or _is_of(about, result, roster):
        return result
    others = (name for name, known in roster.items() if known != roster[result.participant])
    if not any(_is(about, name, roster[name]) for name in others):
        return result
    reason = f"the trace was recorded by {result.participant}, not by the student who handed it in"
    return replace(result, status="not_verified", reason=reason)


def _is_of(about: Submission, result: Result, roster: Mapping[str, Sequence[str]]) -> bool:
    """Whether who recorded a trace is who handed it in, by whatever the roster calls them."""
    known = roster[result.participant]
    return any(_is(about, name, known) for name, others in roster.items() if others == known)


def _is(about: Submission, name: str, known: Sequence[str]) -> bool:
    identifiers = {each.casefold() for each in known if each}
    return bool(identifiers & about.people) or plain(name) in about.names
