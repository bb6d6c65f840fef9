"""The Gradescope autograder of a puzzle. It gives the goal's points, and shows the notes for manual grading."""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any, Final

from app.learning.judging.results import Result
from app.teaching.autograders.metadata import Submission, read_submission, write_results
from app.teaching.grading.formats.document import gradescope_document
from app.teaching.grading.puzzles import PuzzleGrader
from app.teaching.grading.sheet import sheet_of
from app.teaching.grading.sources import take_inventory
from app.teaching.grading.texts import Grades
from app.teaching.grading.typed_names import whose_name
from app.teaching.grading.work import grade_one
from app.teaching.roster_files.people import Person, match
from raft_core.practice.puzzles.authored import read_puzzle

HANDOUT: Final = "handout.puzzle.raft"
CLASSMATES: Final = "classmates.json"


def main(arguments: Sequence[str]) -> int:
    """Grade a submission and return the exit code. The arguments are the paths SOURCE SUBMISSION METADATA RESULTS."""
    source, submission, metadata, results = map(Path, arguments)
    write_results(results, lambda: grade(source, submission, read_submission(metadata)))
    return 0


def grade(source: Path, submission: Path, about: Submission) -> dict[str, Any]:
    """Grade the `submission` folder against the puzzle in `source`."""
    puzzle = read_puzzle((source / HANDOUT).read_text(encoding="utf-8"))
    grader = PuzzleGrader.of(puzzle, with_explanation=False)
    roster = [Person(**each) for each in json.loads((source / CLASSMATES).read_text(encoding="utf-8"))]
    own = [*about.students, *(roster[at] for at in match(about.students, roster).values())]
    others = [each for each in roster if each not in own]
    found = [grade_one(grader, each) for each in take_inventory([str(submission)]).traces]
    results = [replace(_check_name(grader, each, own, others), created=about.created_s) for each in found]
    document = gradescope_document(sheet_of("", grader.assignment, results))
    if not found:
        document["output"] += "\nNo run was handed in. Press Save my work in the lab, and hand in that file."
    if points := puzzle.terms.explain_points:
        document["output"] += f"\nYour instructor marks the explanation, for up to {points:g} more points."
    return document


def _check_name(grader: PuzzleGrader, result: Result, own: Sequence[Person], others: Sequence[Person]) -> Result:
    """Refuse a run with a name that isn't the submitter's. Nobody can be asked here, so tell the student what to do."""
    typed = result.puzzle.student if result.puzzle is not None else ""
    if not result.verified or (whose := whose_name(typed, own, others, is_class_unknown=not others)) == "own":
        return result
    reason = Grades.other_name() if whose == "other" else Grades.unclear_name()
    advice = f"The name in it is “{typed}”. Solve the puzzle as “{own[0].name}”, or ask your instructor."
    return grader.refuse(result, f"{reason} {advice}")
