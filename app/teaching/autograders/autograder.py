"""The Gradescope autograder that `grade-package` bundles. It runs without any installed packages.

It always writes a results.json, even if the submission is invalid or grading fails.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any, Final

from app.learning.judging.results import Result
from app.learning.practice.exercises import Exercise
from app.teaching.autograders.metadata import Submission, read_submission, write_results
from app.teaching.grading.attempts import judge_file, score_attempts
from app.teaching.grading.formats.document import gradescope_document
from app.teaching.grading.judge import Grader, apply_choice
from app.teaching.grading.sheet import sheet_of
from app.teaching.grading.signature import read_key
from app.teaching.grading.sources import take_inventory
from app.teaching.grading.work import grade_one
from app.teaching.roster_files.people import plain

KEY: Final = "signing.key"
PROBLEMS: Final = "problems.json"
ROSTER: Final = "roster.json"
ANONYMOUS_TRACE_NOTE: Final = "A trace recorded outside a class does not say who made it. It counts as yours."


def main(arguments: Sequence[str]) -> int:
    """Grade a submission and return the exit code. The arguments are the paths SOURCE SUBMISSION METADATA RESULTS."""
    source, submission, metadata, results = map(Path, arguments)
    write_results(results, lambda: grade(source, submission, read_submission(metadata)))
    return 0


def grade(source: Path, submission: Path, about: Submission) -> dict[str, Any]:
    """Grade the `submission` folder against the assignment in `source`."""
    problems = json.loads((source / PROBLEMS).read_text(encoding="utf-8"))
    assignment = replace(about.read_assignment(source), problem_points=problems["points"])
    key = read_key(source / KEY) if (source / KEY).exists() else None
    roster = json.loads((source / ROSTER).read_text(encoding="utf-8")) if (source / ROSTER).exists() else None
    grader = Grader({assignment.lesson: assignment}, key, assignment.lesson, defers_signatures=True)
    inventory = take_inventory([str(submission)])
    found = [apply_choice(grade_one(grader, each), assignment.rubric.unsigned) for each in inventory.traces]
    results = [
        _check_owner(replace(result, created=_submission_time(result, about)), about, roster) for result in found
    ]
    sheet = sheet_of("", assignment, results)
    if assignment.problem_points:
        exercises = {name: Exercise(**each) for name, each in problems["exercises"].items()}
        checked = zip(inventory.traces, found, results, strict=True)
        foreign = {trace.submitted for trace, before, after in checked if before.verified and not after.verified}
        attempts = [judge_file(exercises, key, file) for file in inventory.with_attempts if file not in foreign]
        sheet = replace(sheet, problems=score_attempts(sheet, exercises, attempts, about.created_s))
    document = gradescope_document(sheet)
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
