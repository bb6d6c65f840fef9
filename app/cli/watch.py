"""`orbital-raft test --watch`: run the tests again whenever a file of the project is saved."""

from __future__ import annotations

import subprocess
import sys
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Final

from app.checking.own_raft.projects import StudentProject
from app.checking.own_raft.system import ProcessGroup
from app.cli.files import is_output_closed
from app.common import shell

POLL_S: Final = 0.15
CLEAR_SCREEN: Final = "\x1b[H\x1b[2J"

Versions = dict[Path, tuple[int, int]]


def watch(project: StudentProject, build: Callable[[], bool], options: Sequence[str]) -> None:
    """Build and test a project after each change, until Ctrl+C or until nobody reads the output.

    The tests run in a process of their own, so that a change can end them at any moment. A build is never ended,
    because that could leave half a file behind.
    """
    command = [sys.executable, "-P", "-m", "app.cli", "test", "--no-build", *options]
    while not is_output_closed():
        versions = _read_settled(project)
        # The older console of Windows prints escape sequences.
        start = CLEAR_SCREEN if sys.stdout.isatty() and not shell.IS_WINDOWS else ""
        print(f"{start}--- Testing at {time.strftime('%H:%M:%S')} ---", flush=True)
        if not build() or _run_until_change(command, project, versions):
            print("Save a file to test again. Ctrl+C quits.", flush=True)
            while _read_versions(project) == versions and not is_output_closed():
                time.sleep(POLL_S)


def _run_until_change(command: Sequence[str], project: StudentProject, versions: Versions) -> bool:
    """Run a command, and return whether it has ended before a file changed."""
    group = ProcessGroup()
    process = group.start(command, subprocess.DEVNULL, sys.stdout.fileno(), None)
    try:
        while process.poll() is None:
            if _read_versions(project) != versions:
                return False
            time.sleep(POLL_S)
        return True
    finally:
        group.end()
        process.wait()


def _read_settled(project: StudentProject) -> Versions:
    """Wait until the files have stopped changing. An editor may save in several steps."""
    earlier = None
    while (versions := _read_versions(project)) != earlier:
        earlier = versions
        time.sleep(POLL_S)
    return versions


def _read_versions(project: StudentProject) -> Versions:
    versions = {}
    for path in project.list_sources():
        # An editor may have just renamed the file.
        with suppress(OSError):
            status = path.stat()
            versions[path] = status.st_mtime_ns, status.st_size
    return versions
