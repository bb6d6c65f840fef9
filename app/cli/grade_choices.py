"""The options with which `orbital-raft grade` and `grade-package` choose what counts, and the requests for them."""

from __future__ import annotations

import argparse
from collections.abc import Mapping, Sequence
from itertools import groupby
from typing import TYPE_CHECKING, Final

from app.cli.argument_types import whole_number
from app.cli.files import FileError, print_error

if TYPE_CHECKING:
    from app.learning.judging.assignment import GradedLesson
    from app.teaching.grading.choices import Choices
    from app.teaching.grading.submissions import OpenChoice

LAYOUTS: Final = {
    "canvas": "Canvas's download; the name in front of each file says whose it is",
    "moodle": "Moodle's download; the name of each folder or file says whose it is",
    "gradescope": "Gradescope's export, with its submission_metadata.yml",
    "folders": "each folder or archive is one student's, and the files beside those are loose",
    "files": "loose files, each from a different student, unless they share a name and a run or browser",
}


class ChoiceNeededError(Exception):
    """Grades can't be written yet. The arguments are those of `ask_for`."""


def add_choice_options(parser: argparse.ArgumentParser) -> None:
    """Add the options that `choices_of` reads, other than --from."""
    percent = whole_number(0, 100)
    parser.add_argument(
        "--scenarios",
        metavar="IDS",
        type=lambda text: text.replace(",", " ").split(),
        help="count only these scenarios, separated by commas (all)",
    )
    parser.add_argument(
        "--problems", metavar="PERCENT", type=percent, help="the share of the points for generated problems (80)"
    )
    parser.add_argument(
        "--unsigned", metavar="PERCENT", type=percent, help="what work earns that can't be verified (the rubric's)"
    )


def choices_of(chosen: argparse.Namespace, assignments: Mapping[str, GradedLesson]) -> Choices:
    """Return the choices in the options. Raises FileError for an unknown scenario."""
    from app.learning.judging.rubric import RubricError
    from app.teaching.grading.choices import Choices

    choices = Choices(chosen.scenarios or (), chosen.problems, chosen.unsigned, getattr(chosen, "layout", None))
    try:
        choices.apply(assignments)
    except RubricError as error:
        raise FileError(f"--scenarios: {error}") from None
    return choices


def ask_for(open_choices: Sequence[OpenChoice], handed_in: Sequence[str]) -> None:
    """Print the reasons for some choices, each followed by its option. `handed_in` has LESSON/SCENARIO."""
    ids = ",".join(name.partition("/")[2] for name in handed_in)
    advice = {
        "layout": [
            "Say how the files are arranged:",
            *(f"  --from {name:<12}{says}" for name, says in LAYOUTS.items()),
            "To join or separate particular files, give each of those students a folder, or use the page Grade traces.",
        ],
        "unsigned": [
            "Say what unverified work earns, as a percentage of its points: --unsigned PERCENT, from 0 to 100.",
            "If the students used another server, give its --data-dir or --key.",
        ],
        "scenarios": [f"To count them, add --scenarios all. To count only the others, add: --scenarios {ids}"],
        "problems": ["To count them, add --problems 80. To leave them out, add: --problems 0"],
        "names": ["Say whether each name is the student's own: --accept IDS or --refuse IDS, with commas, or all."],
    }
    for choice, own in groupby(open_choices, lambda each: each.choice):
        reasons = (f"{each.id}  {each.says}" if each.id else each.says for each in own)
        for line in ("", *reasons, *advice[choice]):
            print_error(line)
