"""`orbital-raft bench --against REVISION`: a comparison of the current engine with an earlier version.

The versions run the same workloads alternately, and only CPU time counts. Other load can only slow them down, so the
fastest of several turns is used. Each round yields one speed-up ratio.
"""

from __future__ import annotations

import io
import shutil
import subprocess
from collections.abc import Sequence
from contextlib import ExitStack
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from typing import Final
from zipfile import ZipFile

from app.cli.benchmarks.measurer import HERE, CannotRunError, Measurer
from app.cli.benchmarks.workloads import WORKLOADS

TURNS: Final = 8
"""The number of times that each version runs each workload per round."""
WORKLOADS_FILE: Final = Path("app/cli/benchmarks/workloads.py")


class NoRevisionError(Exception):
    """The revision cannot be checked out."""


def main(revision: str, rounds: int, workloads: Sequence[str] = tuple(WORKLOADS)) -> int:
    """Print the comparison and return the exit code. Raise NoRevisionError if the checkout fails."""
    with TemporaryDirectory() as folder:
        commit = check_out(revision, Path(folder))
        print(f"Now, and {commit}: CPU seconds, median of {rounds} rounds.\n")
        print(f"{'':<24}{commit:>12}{'now':>9}{'times as fast':>16}  lowest to highest")
        measured: dict[str, list[tuple[float, float]]] = {name: [] for name in workloads}
        failed: dict[str, str] = {}
        for _ in range(rounds):
            # Use new processes for each round, because memory layout changes timings by a few percent.
            with ExitStack() as stack:
                then, now = (
                    stack.enter_context(Measurer("app.cli.benchmarks.workloads", path)) for path in (Path(folder), HERE)
                )
                for name in workloads:
                    try:
                        measured[name].append(_quickest(then, now, name))
                    except CannotRunError as error:
                        failed[name] = str(error)
        for name, seconds in measured.items():
            print(f"{name:<24}cannot be compared: {failed[name]}" if name in failed else _row(name, seconds))
    return 0


def check_out(revision: str, folder: Path) -> str:
    """Extract a revision into a folder, add the current workloads, and return the short commit ID.

    Raise NoRevisionError if the revision doesn't exist, or has no benchmarks at today's path.
    """
    commit = _git("rev-parse", "--short", "--verify", "--quiet", "--end-of-options", f"{revision}^{{commit}}")
    name = commit.decode().strip()
    with ZipFile(io.BytesIO(_git("archive", "--format=zip", "-0", name))) as archive:
        archive.extractall(folder)
    if not (folder / WORKLOADS_FILE).exists():
        raise NoRevisionError(f"it is too old to have {WORKLOADS_FILE.as_posix()}")
    shutil.copy(HERE / WORKLOADS_FILE, folder / WORKLOADS_FILE)
    return name


def _git(*arguments: str) -> bytes:
    try:
        done = subprocess.run(["git", *arguments], cwd=HERE, capture_output=True, check=True)  # noqa: S603, S607
    except FileNotFoundError:
        raise NoRevisionError("git is not installed") from None
    except subprocess.CalledProcessError as error:
        reason = error.stderr.decode(errors="replace").strip() or "there is no such revision"
        raise NoRevisionError(reason) from None
    return done.stdout


def _quickest(then: Measurer, now: Measurer, workload: str) -> tuple[float, float]:
    turns = [(then.measure(workload), now.measure(workload)) for _ in range(TURNS)]
    return min(seconds for seconds, _ in turns), min(seconds for _, seconds in turns)


def _row(name: str, seconds: list[tuple[float, float]]) -> str:
    ratios = [then / now for then, now in seconds]
    then, now = (median(each) for each in zip(*seconds, strict=True))
    spread = f"{min(ratios):.2f} to {max(ratios):.2f}"
    return f"{name:<24}{then:>12.3f}{now:>9.3f}{median(ratios):>16.2f}  {spread}"
