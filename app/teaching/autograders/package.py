"""Self-contained Gradescope autograder archives, for lessons, for puzzles and for students' own programs."""

from __future__ import annotations

import ast
import io
import json
import zipfile
from collections.abc import Iterator, Mapping
from dataclasses import asdict
from pathlib import Path
from typing import Final

from app.common.archives import archive_entry
from app.common.data import data_folder
from app.learning.judging.assignment import GradedLesson, write_assignment
from app.teaching.autograders.autograder import KEY, PROBLEMS, ROSTER
from app.teaching.autograders.metadata import ASSIGNMENT
from app.teaching.autograders.program_autograder import CHECK_STARTER, COURSE, STARTER
from app.teaching.autograders.puzzle_autograder import CLASSMATES, HANDOUT
from app.teaching.autograders.toolchains import LANGUAGES
from app.teaching.grading.attempts import exercises_by_scenario
from app.teaching.grading.naming import Person
from app.teaching.grading.puzzles import PuzzleGrader

ENTRY: Final = "app.teaching.autograders.autograder"
PUZZLE_ENTRY: Final = "app.teaching.autograders.puzzle_autograder"
PROGRAM_ENTRY: Final = "app.teaching.autograders.program_autograder"
SYSTEM: Final = "app.checking.own_raft.system"
"""The package that chooses the module for the system that it runs on."""
WITH_INIT: Final = (SYSTEM, "app.common.texts")
"""The only packages whose `__init__.py` is needed."""
CORE: Final = "raft_core"
NOT_FOR_GRADING: Final = ("export",)
"""Subpackages of the core that grading does not need."""
FOR_PUZZLES: Final = ("export/__init__.py", "export/script.py")
"""The modules in those that reading a puzzle needs."""
TIMESTAMP: Final = (2025, 1, 1, 0, 0, 0)
"""A fixed timestamp for all entries, which makes archives reproducible."""
EXECUTABLE: Final = 0o755
READABLE: Final = 0o644

NO_PROBLEMS: Final = """
It grades no generated problems.
Goals and questions are the same for all students, and the answers of built-in lessons are public.
"""
SETUP: Final = """#!/usr/bin/env bash
# Nothing is installed: the autograder needs a Python of 3.10 or newer and its standard library.
set -euo pipefail
for python in python3 python3.15 python3.14 python3.13 python3.12 python3.11 python3.10; do
  if command -v "$python" > /dev/null && "$python" -c 'import sys; sys.exit(sys.version_info < (3, 10))'; then
    command -v "$python" > /autograder/source/python.txt
    exit 0
  fi
done
echo 'No Python of 3.10 or newer is there. Choose a newer base image: Ubuntu 22.04 has one.' >&2
exit 1
"""
RUN: Final = """#!/usr/bin/env bash
cd /autograder/source
python=$(cat python.txt 2> /dev/null || echo python3)
exec "$python" -I -S -B grade.py \\
  /autograder/source /autograder/submission /autograder/submission_metadata.json /autograder/results/results.json
"""
START: Final = """import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent))

from {entry} import main

if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
"""
PACKAGES: Final = """#!/usr/bin/env bash
# The toolchain of the course, while the image is made: there is no network when programs are graded.
set -euo pipefail
apt-get update
DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends python3 {packages}
if ! python3 -c 'import sys; sys.exit(sys.version_info < (3, 10))'; then
  echo 'No Python of 3.10 or newer is there. Choose a newer base image: Ubuntu 22.04 has one.' >&2
  exit 1
fi
"""
NEWEST: Final = """# The default compiler is often years old, so install the newest one that this distribution has.
package=$(apt-cache search --names-only '^{newest}$' | cut -d ' ' -f 1 | sort -V | tail -n 1)
DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends "${package:?no compiler was found}"
version=$(tr -cd '0-9.' <<< "$package")
for binary in {binaries}; do
  if [ -x "$binary" ]; then ln -sf "$binary" "/usr/local/bin/$(basename "$binary" "-$version")"; fi
done
"""
CHECK: Final = f"""# A toolchain that cannot build the starter would give every student 0, so it stops the set-up.
python3 -I -S -B /autograder/source/grade.py {CHECK_STARTER} /autograder/source
"""
RUN_PROGRAM: Final = """#!/usr/bin/env bash
# Student code runs here. It may neither read the grader nor leave anything where another process finds it.
chmod -R go-rwx /autograder/source
mkdir -p /autograder/results
chmod 700 /autograder/results
for place in /tmp /var/tmp /dev/shm /dev/mqueue /run/lock; do
  if [ -d "$place" ]; then chmod go-w "$place"; fi
done
cd /autograder/source
exec python3 -I -S -B grade.py \\
  /autograder/source /autograder/submission /autograder/submission_metadata.json /autograder/results/results.json
"""


def grade_package(
    assignment: GradedLesson, key: bytes | None = None, roster: Mapping[str, Person] | None = None
) -> bytes:
    """Build the autograder archive for a lesson.

    With the server's key, the autograder verifies signatures. With a roster, it checks who recorded each trace.
    """
    exercises = {name: asdict(each) for name, each in exercises_by_scenario({assignment.lesson: assignment}).items()}
    problems = {"points": assignment.problem_points, "exercises": exercises}
    more = {"README.txt": _describe_points(assignment).encode(), PROBLEMS: json.dumps(problems, indent=1).encode()}
    if key is not None:
        more[KEY] = key
    if roster:
        people = {who: [person.email, person.id, person.login] for who, person in sorted(roster.items())}
        more[ROSTER] = json.dumps(people, ensure_ascii=False).encode()
    return _archive(assignment, SETUP, RUN, ENTRY, more)


def puzzle_package(grader: PuzzleGrader, roster: Mapping[str, Person]) -> bytes:
    """Build the autograder archive for a puzzle. It has neither the author's solution nor a key."""
    classmates = json.dumps([asdict(each) for each in dict.fromkeys(roster.values())], ensure_ascii=False)
    more = {HANDOUT: grader.handout.encode(), CLASSMATES: classmates.encode()}
    return _archive(grader.assignment, SETUP, RUN, PUZZLE_ENTRY, more)


def _describe_points(assignment: GradedLesson) -> str:
    total = assignment.possible_score
    parts = [f"  {part}: {each:.4g} ({each / total:.0%})\n" for part, each in assignment.parts.items() if each]
    warning = "" if assignment.problem_points else NO_PROBLEMS
    return f"{assignment.title}\n\nThis autograder gives up to {total:g} points:\n{''.join(parts)}{warning}"


def program_package(assignment: GradedLesson, course: str, packages: str | None, language: str = "") -> bytes:
    """Build the autograder archive for students' programs.

    `course` is a serialized `program_autograder.ProjectSetup`, and `packages` lists the system packages to install.
    None stands for the newest compiler of `language`, whose starter the set-up tests in either case. The archive
    contains no key, because student code runs in the same container.
    """
    stages = data_folder("own_raft") / "stages"
    more = {
        f"own_raft/stages/{path.relative_to(stages).as_posix()}": path.read_bytes() for path in stages.rglob("*.raft")
    }
    if language:
        starter = data_folder("own_raft") / "starters" / language
        files = [path for path in sorted(starter.rglob("*")) if path.is_file() and path.suffix != ".pyc"]
        more |= {f"{STARTER}/{path.relative_to(starter).as_posix()}": path.read_bytes() for path in files}
    setup = _program_setup(packages, language)
    return _archive(assignment, setup, RUN_PROGRAM, PROGRAM_ENTRY, {COURSE: course.encode(), **more})


def _program_setup(packages: str | None, language: str) -> str:
    if not language:
        return PACKAGES.replace("{packages}", packages or "")
    usual = LANGUAGES[language]
    setup = PACKAGES.replace("{packages}", usual.packages if packages is None else packages)
    if packages is None and usual.newest:
        setup += NEWEST.replace("{newest}", usual.newest).replace("{binaries}", usual.binaries)
    return setup + CHECK


def _archive(assignment: GradedLesson, setup: str, run: str, entry: str, more: Mapping[str, bytes]) -> bytes:
    root = Path(__file__).parents[3]
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as archive:
        _add(archive, "setup.sh", setup.encode(), EXECUTABLE)
        _add(archive, "run_autograder", run.encode(), EXECUTABLE)
        _add(archive, "grade.py", START.format(entry=entry).encode())
        document = json.dumps(write_assignment(assignment), indent=1, ensure_ascii=False, sort_keys=True)
        _add(archive, ASSIGNMENT, document.encode())
        for name, content in [*more.items(), *sorted(_code(root, entry).items())]:
            _add(archive, name, content)
        licence = root / "LICENSE"
        if licence.exists():
            _add(archive, "LICENSE", licence.read_bytes())
    return out.getvalue()


def _add(archive: zipfile.ZipFile, name: str, content: bytes, mode: int = READABLE) -> None:
    archive.writestr(archive_entry(name, TIMESTAMP, mode), content)


def _code(root: Path, entry: str) -> dict[str, bytes]:
    """Collect the source of the core and of the application modules that the entry point imports."""
    code = {
        path.relative_to(root).as_posix(): path.read_bytes()
        for path in (root / CORE).rglob("*.py")
        if path.relative_to(root / CORE).parts[0] not in NOT_FOR_GRADING
        or path.relative_to(root / CORE).as_posix() in FOR_PUZZLES
    }
    for path in _modules(root, entry):
        code[path.relative_to(root).as_posix()] = path.read_bytes()
        for folder in path.relative_to(root).parents:
            # Write empty `__init__.py` files, because the real ones import modules that are not included.
            if folder.parts:
                code.setdefault((folder / "__init__.py").as_posix(), b"")
    return code


def _modules(root: Path, entry: str) -> set[Path]:
    """Find the application modules that the entry point imports, directly or indirectly."""
    found: set[Path] = set()
    waiting = [_file(root, entry)]
    while waiting:
        path = waiting.pop()
        if path is None or path in found:
            continue
        found.add(path)
        waiting += [_file(root, name) for name in _imports(path)]
    return found


def _file(root: Path, module: str) -> Path | None:
    path = root.joinpath(*module.split(".")).with_suffix(".py")
    if module in WITH_INIT:
        path = path.with_suffix("") / "__init__.py"
    return path if module.startswith("app.") and path.is_file() else None


def _imports(path: Path) -> Iterator[str]:
    """Yield a module's top-level imports, ignoring those inside functions."""
    for node in ast.parse(path.read_text(encoding="utf-8")).body:
        if isinstance(node, ast.ImportFrom) and node.module is not None:
            yield node.module
            if node.module == SYSTEM:
                yield f"{SYSTEM}.posix"
            yield from (f"{node.module}.{alias.name}" for alias in node.names)
        elif isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
