"""The Gradescope autograder that `grade-package` bundles. It runs without any installed packages.

It always writes a results.json, even if the submission is invalid or grading fails.
"""

from __future__ import annotations

import json
import traceback
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from pathlib import Path
from typing import Any, Final

from app.learning.judging.assignment import read_assignment
from app.learning.judging.results import Result
from app.teaching.grading.formats.document import gradescope_document, gradescope_results
from app.teaching.grading.judge import Grader
from app.teaching.grading.sheet import sheet_of
from app.teaching.grading.signature import read_key
from app.teaching.grading.sources import find
from app.teaching.grading.work import grade_one
from app.teaching.roster_files.people import plain

ASSIGNMENT: Final = "assignment.json"
KEY: Final = "signing.key"
ROSTER: Final = "roster.json"
ANONYMOUS_TRACE_NOTE: Final = "A trace recorded outside a class does not say who made it. It counts as yours."


@dataclass(slots=True, frozen=True)
class Submission:
    """Gradescope's submission metadata. `people` has e-mail addresses and IDs; it and `names` are lowercase."""

    people: frozenset[str] = frozenset()
    created_s: int = 0
    names: frozenset[str] = frozenset()


def main(arguments: Sequence[str]) -> int:
    """Grade a submission and return the exit code. The arguments are the paths SOURCE SUBMISSION METADATA RESULTS."""
    source, submission, metadata, results = map(Path, arguments)
    write_results(results, lambda: grade(source, submission, read_submission(metadata)))
    return 0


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


def grade(source: Path, submission: Path, about: Submission) -> dict[str, Any]:
    """Grade the `submission` folder against the assignment in `source`."""
    assignment = read_assignment(json.loads((source / ASSIGNMENT).read_text(encoding="utf-8")))
    key = read_key(source / KEY) if (source / KEY).exists() else None
    roster = json.loads((source / ROSTER).read_text(encoding="utf-8")) if (source / ROSTER).exists() else None
    grader = Grader({assignment.lesson: assignment}, key, assignment.lesson)
    found = [grade_one(grader, each) for each in find([str(submission)])]
    results = [
        _check_owner(replace(result, created=_submission_time(result, about)), about, roster) for result in found
    ]
    document = gradescope_document(sheet_of("", assignment, results))
    if not found:
        document["output"] += (
            "\nNo trace was handed in. Traces end in .trace.jsonl, and a zip archive can contain several."
        )
    names = sorted({result.participant for result in results if result.participant})
    if names:
        document["output"] += f"\nRecorded by: {', '.join(names)}."
    if any(result.verified and not result.participant for result in results):
        document["output"] += f"\n{ANONYMOUS_TRACE_NOTE}"
    strangers = [name for name in names if roster is not None and name not in roster]
    if strangers:
        document["output"] += f"\nNot in the roster: {', '.join(strangers)}. The points still count."
    return document


def read_submission(path: Path) -> Submission:
    """Read Gradescope's metadata file. Return an empty Submission if it is missing or invalid."""
    try:
        document = json.loads(path.read_text(encoding="utf-8"))
        people = {str(user.get(key, "")).casefold() for user in document.get("users", []) for key in ("email", "sid")}
        names = {plain(str(user.get("name", ""))) for user in document.get("users", [])}
        created_s = int(datetime.fromisoformat(document["created_at"]).timestamp())
        return Submission(frozenset(people - {""}), created_s, frozenset(names - {""}))
    except (OSError, ValueError, TypeError, KeyError, AttributeError):
        return Submission()


def _submission_time(result: Result, about: Submission) -> int:
    """Return the later of the recording and submission times, since a timely trace can be submitted late."""
    return max(result.created, about.created_s)


def _check_owner(result: Result, about: Submission, roster: Mapping[str, Sequence[str]] | None) -> Result:
    """Reject a trace recorded by another student, if both students are on the roster.

    Many traces have no participant, and the roster may use different names and addresses than Gradescope. Those traces
    are accepted, so that students do not lose points for a mismatch.
    """
    if (
        roster is None
        or not result.verified
        or result.participant not in roster
        or _recorded_by_submitter(about, result, roster)
    ):
        return result
    others = (name for name, known in roster.items() if known != roster[result.participant])
    if not any(_matches_submitter(about, name, roster[name]) for name in others):
        return result
    reason = f"the trace was recorded by {result.participant}, not by the student who handed it in"
    return replace(result, status="not_verified", reason=reason)


def _recorded_by_submitter(about: Submission, result: Result, roster: Mapping[str, Sequence[str]]) -> bool:
    """Return whether the submitter recorded the trace, under any of their names on the roster."""
    known = roster[result.participant]
    return any(_matches_submitter(about, name, known) for name, others in roster.items() if others == known)


def _matches_submitter(about: Submission, name: str, known: Sequence[str]) -> bool:
    identifiers = {each.casefold() for each in known if each}
    return bool(identifiers & about.people) or plain(name) in about.names
