"""The entry point of the autograder that `grade-package --program` builds.

The grader runs as root, and only root can read its files. The student's program is built and run as unprivileged users
without network access, and with limited memory. See `app.checking.own_raft.sandbox`.
"""

from __future__ import annotations

import json
import os
import shlex
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any, Final

from app.checking.own_raft import isolation
from app.checking.own_raft.process import Timeouts
from app.checking.own_raft.projects import CARGO_METADATA, BuildError, find_cargo_binary
from app.checking.own_raft.report import document
from app.checking.own_raft.results import FailedCheck
from app.checking.own_raft.running import RunPlan, StageRunner
from app.checking.own_raft.sandbox import SandboxedProgram, large_entries, sandboxed
from app.checking.own_raft.stage import STAGES, scenes
from app.checking.own_raft.talk import interview
from app.checking.own_raft.typed_starters import find_project
from app.checking.own_raft.typed_wording import TypedWording
from app.checking.own_raft.wording import Wording
from app.learning.judging.assignment import GradedLesson
from app.teaching.autograders.build_files import adapt_build_files, describe_missing_crates
from app.teaching.autograders.container import worker_count
from app.teaching.autograders.metadata import Submission, read_submission, write_results
from app.teaching.autograders.toolchains import CARGO_BINARY, MEMORY_MIB, find_toolchain
from app.teaching.grading.formats.document import VISIBLE, gradescope_document, gradescope_results
from app.teaching.grading.formats.telling import number
from app.teaching.grading.sheet import Sheet
from app.teaching.grading.stages import grade_report
from app.teaching.grading.work import processors

COURSE: Final = "program.json"
STARTER: Final = "starter"
CHECK_STARTER: Final = "--check-starter"
BUILD_TIMEOUT_S: Final = 900
"""The build timeout, generous enough that only a hung build reaches it."""
BUILD_MEMORY_MIB: Final = 4_096
MAX_BUILD_OUTPUT: Final = 4_000
"""The number of characters shown from the end of a failed build's output."""


@dataclass(slots=True, frozen=True)
class ProjectSetup:
    """The commands that build and run a submission, and the seed and number of fault schedules."""

    build: str
    run: str
    seed: int
    schedules: int
    memory_mib: int = MEMORY_MIB


class UnrunnableError(Exception):
    """A program cannot be built or started. The message has its output."""


def main(arguments: Sequence[str]) -> int:
    """Grade a submission and return the exit code.

    The arguments are four paths: SOURCE, SUBMISSION, METADATA and RESULTS. The set-up passes `--check-starter SOURCE`.
    """
    if arguments[0] == CHECK_STARTER:
        return _report_starter(Path(arguments[1]) / STARTER)
    source, submission, metadata, results = map(Path, arguments)
    write_results(results, lambda: grade(source, submission, read_submission(metadata)))
    return 0


def _report_starter(starter: Path) -> int:
    try:
        check_starter(starter)
    except (UnrunnableError, OSError) as error:
        sys.stderr.write(f"This image cannot grade programs, because the starter project fails in it. {error}\n")
        return 1
    sys.stdout.write(f"The starter project builds and runs. Tell your students the version: {_compiler(starter)}\n")
    return 0


def check_starter(starter: Path) -> None:
    """Build a starter project in the sandbox, and run the first stage's script. Raises UnrunnableError or OSError."""
    toolchain = find_toolchain(_names(starter))
    if toolchain is None:
        raise UnrunnableError(f"{starter} is not a starter project.")
    with (
        built(starter, toolchain.build, toolchain.run) as (folder, run),
        _program(folder, run, MEMORY_MIB).start() as processes,
    ):
        result = interview(processes, STAGES[0], scenes(STAGES[0].name)[0], 1)
    if isinstance(first := result.checks[0], FailedCheck):
        raise UnrunnableError(first.says)


def grade(source: Path, submission: Path, about: Submission) -> dict[str, Any]:
    """Build and test a submission, and return the Gradescope results."""
    assignment = about.read_assignment(source)
    course = ProjectSetup(**json.loads((source / COURSE).read_text(encoding="utf-8")))
    try:
        return grade_program(submission, course, assignment, about.created_s)
    except UnrunnableError as error:
        # Gradescope needs a score, and its students see the error at once.
        return _zero_score(assignment, str(error))


def grade_program(
    submission: Path, course: ProjectSetup, assignment: GradedLesson, created_s: int = 0
) -> dict[str, Any]:
    """Build and test the program in a folder, and return the results in Gradescope's format. Raises UnrunnableError."""
    try:
        with built(submission, course.build, course.run) as (folder, run):
            report = run_stages(_program(folder, run, course.memory_mib), course, assignment)
    except OSError as error:
        raise UnrunnableError(f"The program cannot be started: {error.strerror or error}.") from None
    results = grade_report(assignment, "", json.dumps(report).encode(), created_s)
    graded = gradescope_document(Sheet("", assignment, tuple(results)))
    graded["output"] += f"\nThe tests are those of Orbital Raft {report['tests_version']}."
    if compiler := _compiler(submission_root(submission)):
        graded["output"] += f"\nTested with {compiler}."
    return graded


def _program(folder: Path, run: str, memory_mib: int) -> SandboxedProgram:
    """Return a built program. Raises UnrunnableError if it does not start."""
    program = SandboxedProgram(tuple(shlex.split(run)), Timeouts(), folder, large_entries(folder), memory_mib)
    if says := program.start_error():
        raise UnrunnableError(f"The program does not start with `{run}`: {says}")
    return program


def run_stages(program: SandboxedProgram, course: ProjectSetup, assignment: GradedLesson) -> dict[str, Any]:
    """Run the stages up to the last graded one and return the report."""
    last = max(number for number, stage in enumerate(STAGES, 1) if assignment.scenario(stage.name) is not None)
    workers = worker_count(processors())
    project = find_project(program.command, program.folder)
    wording = TypedWording(project.starter) if project else Wording()
    plan = RunPlan(program, STAGES[:last], course.seed, course.schedules, workers, wording=wording)
    return document((), course.seed, list(StageRunner(plan).stages()))


@contextmanager
def built(submission: Path, build: str, run: str) -> Iterator[tuple[Path, str]]:
    """Build a submission, and yield a read-only folder with the result and the `run` command for it.

    Raises UnrunnableError if the build fails.
    """
    with tempfile.TemporaryDirectory(prefix="raft-", ignore_cleanup_errors=True) as place:
        folder, builder = Path(place) / "program", isolation.FIRST_USER + isolation.USERS + os.getpid() % 5_000
        Path(place).chmod(0o755)
        shutil.copytree(submission_root(submission), folder, symlinks=True)
        compiler, missing = _compiler(folder), describe_missing_crates(folder)
        adapt_build_files(folder, compiler)
        _chown_tree(folder, builder, 0o755)
        try:
            _run(sandboxed("build", folder, ("/bin/sh", "-c", build), builder, BUILD_MEMORY_MIB))
            if CARGO_BINARY in run:
                # Cargo obeys the project's configuration, so it runs in the sandbox too.
                metadata = _run(sandboxed("build", folder, CARGO_METADATA, builder, BUILD_MEMORY_MIB), subprocess.PIPE)
                run = run.replace(CARGO_BINARY, shlex.quote(find_cargo_binary(folder, metadata)))
        except (UnrunnableError, BuildError) as error:
            notes = (str(error), compiler and f"The grader has {compiler}.", missing)
            raise UnrunnableError("\n".join(filter(None, notes))) from None
        finally:
            # Processes that a build left running could keep writing.
            subprocess.run(sandboxed("sweep", folder, (), builder), check=False)  # noqa: S603 - our own script
        _chown_tree(folder, 0, 0o555)
        yield folder, run


def _compiler(folder: Path) -> str:
    """Return the version line of the compiler for a project's language, or "" if there is none."""
    toolchain = find_toolchain(_names(folder))
    if toolchain is None:
        return ""
    # It runs outside the project, whose files could select another compiler.
    command, environment = ["/usr/bin/env", *toolchain.version.split()], {"PATH": isolation.PATH}
    result = subprocess.run(command, cwd="/", env=environment, check=False, capture_output=True, text=True)  # noqa: S603
    return result.stdout.partition("\n")[0]


def _names(folder: Path) -> list[str]:
    return [path.name for path in folder.iterdir()]


def _run(command: tuple[str, ...], stderr: int = subprocess.STDOUT) -> bytes:
    try:
        result = subprocess.run(  # noqa: S603 - locked in, as another user
            command,
            check=False,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=stderr,
            timeout=BUILD_TIMEOUT_S,
        )
    except subprocess.TimeoutExpired:
        raise UnrunnableError(f"The build took more than {BUILD_TIMEOUT_S // 60} minutes.") from None
    if result.returncode:
        words = (result.stderr or result.stdout).decode(errors="replace")[-MAX_BUILD_OUTPUT:].strip()
        raise UnrunnableError(f"The build failed with exit code {result.returncode}:\n{words}")
    return result.stdout


def submission_root(submission: Path) -> Path:
    """Return the submission's root, unwrapping a single top-level folder."""
    found = [path for path in submission.iterdir() if not path.name.startswith((".", "__MACOSX"))]
    return found[0] if len(found) == 1 and found[0].is_dir() and not found[0].is_symlink() else submission


def _chown_tree(folder: Path, owner: int, mode: int) -> None:
    """Change the owner and mode of a folder recursively, keeping executables executable."""
    for path in (folder, *folder.rglob("*")):
        os.lchown(path, owner, owner)
        if not path.is_symlink():
            is_open = path.is_dir() or path.stat().st_mode & 0o111
            path.chmod(mode if is_open else mode & 0o644)


def _zero_score(assignment: GradedLesson, says: str) -> dict[str, Any]:
    worth = number(assignment.possible_score)
    test = {"name": "build", "score": 0, "max_score": worth, "output": says, "visibility": VISIBLE}
    return gradescope_results(0, says, [test])


def course_document(course: ProjectSetup) -> str:
    """Serialize the course settings for the archive."""
    return json.dumps(asdict(course), ensure_ascii=False, indent=1)
