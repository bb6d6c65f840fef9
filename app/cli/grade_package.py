"""`orbital-raft grade-package`: build a self-contained Gradescope autograder."""

from __future__ import annotations

import argparse
import secrets
from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Final

from app.cli.files import FileError, check_writable, print_error
from app.cli.grade import add_lesson_options, assignments_for
from app.cli.grade_choices import add_choice_options, choices_of
from app.cli.grade_puzzle import add_puzzle_option, puzzle_of
from app.cli.keys import add_key_options, key_of, local_folder
from app.cli.table_files import add_encoding_option, roster_in
from app.common import shell
from app.teaching.autograders.toolchains import LANGUAGES, Toolchain

if TYPE_CHECKING:
    from app.learning.judging.assignment import GradedLesson

BAD_INPUT: Final = 2
SEED_LIMIT: Final = 2**32
NO_KEY: Final = "signatures will not be checked: give --data-dir or --key to put the server's key into the archive"
KEY_INSIDE: Final = "the archive holds the server's key: keep it from students"
NAME_NOTE: Final = "tell students to type their name as Gradescope has it: a run with another name earns nothing"
OWNERSHIP_NOTE: Final = (
    "traces that were recorded outside of a class don't name their owner: they count for the student who hands "
    "them in, and the result says so"
)


def register(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    """Register the subcommand and its arguments."""
    parser = commands.add_parser(
        "grade-package",
        help="write an autograder for Gradescope",
        description=(
            "Writes a zip archive that Gradescope takes as the autograder of a lesson. It has no dependencies. If it "
            "contains a key, it checks signatures, and only instructors may have it. With --puzzle it gives the points "
            "for a puzzle's goal, and shows the explanation for manual grading. With "
            "--program the archive grades a Raft that students wrote: it builds their code and runs all stages."
        ),
    )
    parser.add_argument("lesson", metavar="LESSON", nargs="?", help="id of the lesson")
    parser.add_argument("--out", metavar="PATH", help="where to (LESSON-autograder.zip)")
    add_puzzle_option(parser)
    add_choice_options(parser)
    add_lesson_options(parser)
    parser.add_argument(
        "--roster", metavar="FILE", type=Path, help="CSV: participant,name,email; students must submit their own traces"
    )
    add_encoding_option(parser)
    add_key_options(parser)
    group = parser.add_argument_group("grading students' own Raft")
    group.add_argument("--program", action="store_true", help="grade programs, not traces of a lesson")
    group.add_argument("--language", choices=LANGUAGES, help="how the projects of `orbital-raft new` are built and run")
    group.add_argument("--build", metavar="COMMAND", help="builds what was handed in, in its folder")
    group.add_argument("--run", metavar="COMMAND", help="starts a server, in the same folder")
    group.add_argument("--packages", metavar="NAMES", help="Debian packages with the toolchain (its newest compiler)")
    group.add_argument("--seed", type=int, metavar="N", help="the random seed (a new one for each archive)")
    group.add_argument("--schedules", type=int, default=200, metavar="N", help="schedules of faults a stage (200)")
    parser.set_defaults(execute=execute)


def execute(args: argparse.Namespace) -> int:
    """Write the archive and return the exit code."""
    if args.lesson is None and not args.program and args.puzzle is None:
        print_error("orbital-raft: name a lesson or a --puzzle, or say --program to grade what students wrote")
        return BAD_INPUT
    from app.learning.judging.rubric import RubricError
    from app.teaching.grading.formats.telling import number
    from app.teaching.grading.naming import RosterError

    name = args.puzzle.name.partition(".")[0] if args.puzzle else "own-raft" if args.program else args.lesson
    out = args.out or f"{name}-autograder.zip"
    build = _of_puzzle if args.puzzle else _of_programs if args.program else _of_lesson
    try:
        check_writable(out)
        assignment, content, notes = build(args)
        Path(out).write_bytes(content)
    except (FileError, RosterError) as error:
        print_error(f"orbital-raft: {error}")
        return BAD_INPUT
    except RubricError as error:
        print_error(f"orbital-raft: {args.rubric or 'the rubric of the lesson'}: {error}")
        return BAD_INPUT
    except OSError as error:
        print_error(f"orbital-raft: cannot write {out}: {error.strerror or error}")
        return BAD_INPUT
    print(f"{out}: {assignment.title}, {number(assignment.possible_score)} points, {len(content) // 1024:,} KB")
    for note in notes:
        print_error(note)
    return 0


def _of_lesson(args: argparse.Namespace) -> tuple[GradedLesson, bytes, Sequence[str]]:
    """Build an autograder for a lesson's traces. Return the assignment, the archive and notes for the instructor."""
    from app.teaching.autograders.package import grade_package

    assignments, key = assignments_for(args), key_of(args)
    assignment = choices_of(args, assignments).apply(assignments)[args.lesson]
    _check_unsigned(assignment.rubric.unsigned, key)
    content = grade_package(assignment, key, roster_in(args.roster, args.encoding))
    return assignment, content, (NO_KEY if key is None else KEY_INSIDE, OWNERSHIP_NOTE)


def _of_puzzle(args: argparse.Namespace) -> tuple[GradedLesson, bytes, Sequence[str]]:
    """Build an autograder for a puzzle. Return the same triple as `_of_lesson`."""
    from app.teaching.autograders.package import puzzle_package
    from app.teaching.grading.puzzles import PuzzleGrader

    puzzle = puzzle_of(args).puzzle
    grader, notes = PuzzleGrader.of(puzzle, with_explanation=False), [NAME_NOTE]
    if points := puzzle.terms.explain_points:
        notes.append(f"for the explanation, enable manual grading in Gradescope, with {points:g} points")
    return grader.assignment, puzzle_package(grader, roster_in(args.roster, args.encoding)), notes


def _check_unsigned(percent: float | None, key: bytes | None) -> None:
    """Raise FileError unless it is clear what unverified work earns, because an autograder can't ask later.

    This computer's key goes into an archive only on request, since whoever has the archive can sign anything.
    """
    folder = local_folder()
    key_option = f"--data-dir {shell.quote(str(folder))}" if folder is not None else "--data-dir or --key"
    key_advice = f"To verify work, put the key of your students' server into the archive with {key_option}."
    if percent is None:
        says = "say what work earns that can't be verified: --unsigned PERCENT, from 0 to 100."
        raise FileError(says if key is not None else f"{says} Without a key, that is all work. {key_advice}")
    if key is None and (percent == 0 or (percent < 100 and folder is not None)):
        raise FileError(f"without a key, all work would earn {percent:g}% of its points. {key_advice}")


def _of_programs(args: argparse.Namespace) -> tuple[GradedLesson, bytes, Sequence[str]]:
    """Build an autograder for students' programs. Return the same triple as `_of_lesson`."""
    from app.learning.judging.compile import rubric_in
    from app.teaching.autograders.package import program_package
    from app.teaching.autograders.program_autograder import ProjectSetup, course_document
    from app.teaching.grading.stages import assignment_of_stages

    known = LANGUAGES[args.language] if args.language else Toolchain("true", "", "")
    build = args.build if args.build is not None else known.build
    run = args.run if args.run is not None else known.run
    if args.lesson is not None or args.key is not None or args.data_dir is not None or args.roster:
        raise FileError("--program takes no lesson, roster or key: student code runs beside what is in the archive")
    if args.scenarios or args.problems is not None or args.unsigned is not None:
        raise FileError("--program takes no --scenarios, --problems or --unsigned; choose its stages in a rubric")
    if not run:
        raise FileError("--program: use --language or --run to say how to start a server")
    assignment = assignment_of_stages(rubric_in(args.rubric) if args.rubric is not None else None)
    seed = args.seed if args.seed is not None else secrets.randbelow(SEED_LIMIT)
    course = course_document(ProjectSetup(build, run, seed, args.schedules))
    return assignment, program_package(assignment, course, args.packages, args.language or ""), ()
