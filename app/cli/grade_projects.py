"""`orbital-raft grade-projects`: test the source code that students handed in, and write their scores."""

from __future__ import annotations

import argparse
import os
import secrets
import shutil
import stat
import subprocess
import tempfile
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final, TextIO

from app.cli.files import FileError, check_writable, print_error, read_whole, tell
from app.cli.grade_package import SEED_LIMIT
from app.teaching.autograders.toolchains import MAIN_FILES, MEMORY_MIB, NO_BUILD, find_toolchain
from raft_core.text import printable

if TYPE_CHECKING:
    from app.learning.judging.assignment import GradedLesson
    from app.teaching.autograders.hand_ins import HandIn

INCOMPLETE: Final = 1
BAD_INPUT: Final = 2
MAX_NOTES_LENGTH: Final = 1_500


def register(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    """Register the subcommand and its arguments."""
    parser = commands.add_parser(
        "grade-projects",
        help="test the programs that a course's students handed in",
        description=(
            "Builds and tests each student's source code in the sandbox of the Gradescope autograder, and writes the "
            "file that Import scores reads. It needs root on Linux. The exit code is 1 if a hand-in got no score. "
            "A hand-in that does not start with --build and --run is tried with the commands of its language."
        ),
    )
    parser.add_argument("archive", metavar="HAND-INS", type=Path, help="the ZIP file from the project's Check scores")
    parser.add_argument("--out", metavar="PATH", default="scores.csv", help="where to write the scores (scores.csv)")
    parser.add_argument("--build", metavar="COMMAND", help="builds a hand-in, in its folder (as for its language)")
    parser.add_argument("--run", metavar="COMMAND", help="starts a server, in the same folder (as for its language)")
    parser.add_argument("--seed", type=int, metavar="N", help="the random seed (a new one each time)")
    parser.add_argument("--schedules", type=int, default=200, metavar="N", help="schedules of faults a stage (200)")
    parser.add_argument(
        "--memory", type=int, default=MEMORY_MIB, metavar="MIB", help=f"for each process; 0 is no limit ({MEMORY_MIB})"
    )
    parser.set_defaults(execute=execute)


def execute(args: argparse.Namespace) -> int:
    """Test the hand-ins, and return the exit code."""
    from app.checking.own_raft.host import IsolationError, check_root

    args.seed = args.seed if args.seed is not None else secrets.randbelow(SEED_LIMIT)
    try:
        check_root()
        check_writable(args.out)
        assignment, hand_ins = _read(args.archive)
        with _open_private(args.out, args.archive.stat()) as out:
            _isolate(args.archive.resolve())
            out.truncate(0)
            tested, untested = _grade_all(assignment, hand_ins, args, out)
    except IsolationError as error:
        print_error(f"orbital-raft: no program was run, because programs cannot be isolated here: {error}")
        return BAD_INPUT
    except (FileError, OSError) as error:
        print_error(f"orbital-raft: {error}")
        return BAD_INPUT
    tell(f"{args.out}: {tested} of {tested + untested} hand-ins tested, with --seed {args.seed}")
    return INCOMPLETE if untested else 0


def _read(archive: Path) -> tuple[GradedLesson, list[HandIn]]:
    from app.common.archives import ArchiveTooLargeError
    from app.learning.judging.rubric import Rubric
    from app.teaching.autograders.hand_ins import MAX_ARCHIVE_BYTES, read_hand_ins
    from app.teaching.grading.stages import assignment_of_stages

    try:
        stages, hand_ins = read_hand_ins(read_whole(str(archive), MAX_ARCHIVE_BYTES))
        return assignment_of_stages(Rubric(scenarios=tuple(stages))), hand_ins
    except ArchiveTooLargeError as error:
        raise FileError(f"{archive}: {error}, the limit") from None
    except ValueError:
        raise FileError(f"{archive} is not the ZIP file that this version's Check scores downloads") from None


def _open_private(name: str, like: os.stat_result) -> TextIO:
    """Open a file that programs cannot read. A new one belongs to the archive's owner, who has used sudo."""
    is_new = not Path(name).exists()
    handle = os.open(name, os.O_WRONLY | os.O_CREAT | os.O_APPEND, 0o600)
    if is_new:
        os.fchown(handle, like.st_uid, like.st_gid)
    elif stat.S_ISREG(mode := os.fstat(handle).st_mode):
        os.fchmod(handle, mode & ~stat.S_IRWXO)
    return os.fdopen(handle, "a", encoding="utf-8", newline="")


def _isolate(archive: Path) -> None:
    """Set up and test the sandbox, because a broken one would give every student 0. Raises IsolationError."""
    from app.checking.own_raft.host import IsolationError, prepare
    from app.checking.own_raft.sandbox import sandboxed

    if (mode := archive.stat().st_mode) & stat.S_IROTH:
        archive.chmod(mode & ~stat.S_IRWXO)
        print_error(f"{archive} is no longer readable by everybody, so that no program can run a classmate's code")
    prepare()
    script = 'if test -r "$0"; then echo "they can read $0; move it to a Linux file system" >&2; exit 1; fi'
    with tempfile.TemporaryDirectory() as place:
        command = sandboxed("play", Path(tempfile.mkdtemp(dir=place)), ("sh", "-c", script, str(archive)))
        trial = subprocess.run(command, check=False, capture_output=True, text=True)  # noqa: S603 - our own script
    if trial.returncode:
        raise IsolationError(trial.stderr.strip().rpartition("\n")[2])


def _grade_all(
    assignment: GradedLesson, hand_ins: list[HandIn], args: argparse.Namespace, out: TextIO
) -> tuple[int, int]:
    """Write each score as soon as it is known, and return the numbers of hand-ins with and without one."""
    from app.teaching.autograders.hand_ins import ID_COLUMN, NOTES_COLUMN, STAGES_COLUMN, find_identical
    from app.teaching.autograders.program_autograder import UnrunnableError
    from app.teaching.grading.formats.tables import csv_text

    def write(*cells: object) -> None:
        out.write(csv_text([cells]).removeprefix("\ufeff"))
        out.flush()

    # Excel needs the byte order mark.
    out.write("\ufeff")
    write("Name", "SID", "Email", "Total Score", "Max Points", "Reported Score", ID_COLUMN, STAGES_COLUMN, NOTES_COLUMN)
    possible, stages = assignment.possible_score, " ".join(stage.id for stage in assignment.scenarios)
    tested, untested, best = 0, 0, dict[str, float]()
    for each in hand_ins:
        if each.at_most <= best.get(each.student, -1):
            continue
        person, reported = each.person, round(each.reported * possible, 2)
        try:
            result = _grade(assignment, each, args)
        except UnrunnableError as error:
            untested += 1
            score, notes = "", _shorten(str(error), MAX_NOTES_LENGTH)
            reason = "\n    ".join(map(printable, notes.splitlines()))
            tell(f"{person.name}: not tested, because {reason[:1].lower()}{reason[1:]}")
        else:
            tested += 1
            score, notes = result["score"], _notes(result)
            best[each.student] = max(best.get(each.student, 0), result["score"] / possible * each.kept)
            claim = f"; the report claims {reported:g}" if reported > result["score"] else ""
            tell(f"{person.name}: {score:g} of {possible:g}{claim}")
        write(person.name, person.id, person.email, score, possible, reported, each.id, stages, notes)
    for what, groups in find_identical(hand_ins).items():
        for names in groups:
            tell(f"The same {what}: {'; '.join(names)}")
    return tested, untested


def _grade(assignment: GradedLesson, hand_in: HandIn, args: argparse.Namespace) -> dict[str, Any]:
    """Return the autograder's results for a hand-in. Raises UnrunnableError."""
    from app.checking.own_raft.host import kill_leftovers
    from app.teaching.autograders.program_autograder import ProjectSetup, UnrunnableError, grade_program

    commands, errors = _commands(hand_in, args), []
    with tempfile.TemporaryDirectory() as place:
        for name, content in hand_in.files.items():
            path = Path(place, name)
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(content)
            # An upload does not say which files are scripts.
            path.chmod(0o755)
        for build, run in commands:
            try:
                return grade_program(
                    Path(place), ProjectSetup(build, run, args.seed, args.schedules, args.memory), assignment
                )
            except UnrunnableError as error:
                errors.append(str(error))
            finally:
                kill_leftovers()
    raise UnrunnableError("\n".join(errors))


def _commands(hand_in: HandIn, args: argparse.Namespace) -> list[tuple[str, str]]:
    """Return the build and run commands to try: the given ones, then the language's. Raises UnrunnableError."""
    from app.checking.own_raft.isolation import PATH
    from app.teaching.autograders.program_autograder import UnrunnableError

    if not hand_in.files:
        raise UnrunnableError("It has no source code.")
    usual = find_toolchain(hand_in.files)
    missing = [each for each in usual.programs if shutil.which(each, path=PATH) is None] if usual else []
    if usual is not None and not missing:
        return list(dict.fromkeys([(args.build or usual.build, args.run or usual.run), (usual.build, usual.run)]))
    if args.run:
        return [(args.build or NO_BUILD, args.run)]
    if missing:
        raise UnrunnableError(f"It needs {missing[0]}, which is not installed in {PATH}.")
    raise UnrunnableError(f"It has none of {MAIN_FILES}. Staff can test it with --build and --run.")


def _shorten(text: str, length: int) -> str:
    """Remove the middle of a long message, because a traceback has its error at the end."""
    return text if len(text) <= length else f"{text[: length // 4]} … {text[-(length * 3 // 4) :]}"


def _notes(result: dict[str, Any]) -> str:
    """Return what the student reads beside their score."""
    failed = [test for test in result["tests"] if test["score"] < test["max_score"]]
    if not failed:
        return "All checks passed."
    first = _shorten(failed[0]["output"].partition("\n\nThe schedule")[0].strip(), MAX_NOTES_LENGTH * 2 // 3)
    if any(test["output"].startswith("Passed") for test in failed):
        first += " Some of these passed, and count once the checks that they build on pass."
    return f"Checks without a point: {'; '.join(test['name'] for test in failed)[: MAX_NOTES_LENGTH // 2]}. {first}"
