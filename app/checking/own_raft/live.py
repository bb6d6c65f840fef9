"""Support for `serve --program` and `test --lab`, which run a student's program as the lab's Raft servers."""

from __future__ import annotations

from dataclasses import dataclass, field
from pathlib import Path
from typing import Final

from app.checking.own_raft.process import Timeouts
from app.checking.own_raft.processes import ProgramProcesses

LOOPBACK: Final = ("127.0.0.1", "localhost")
"""The only hosts that the server may bind to, or be addressed as, while it runs a local program."""
LIVE: Final = Timeouts(2.0, 5.0, 1.0)
"""Short timeouts, because waiting for the program blocks the whole server."""


@dataclass(slots=True, frozen=True)
class FailedRun:
    """The script and report of a check that failed at the position `end`.

    `position` is that of its `cause`, and `code` has the lines behind that, or else behind the failure.
    """

    script: str
    title: str
    says: str
    end: int | None = None
    cause: str = ""
    code: tuple[str, ...] = ()
    position: int | None = None


@dataclass(slots=True, frozen=True)
class GuestProgram:
    """The program that runs the servers of new sandboxes. It can be set only on the command line.

    With a `failure`, each sandbox begins as that run.
    """

    command: tuple[str, ...]
    failure: FailedRun | None = field(default=None, kw_only=True)

    @property
    def name(self) -> str:
        """The program's display name: its last argument if that is a file, or else the executable."""
        files = [word for word in self.command if not word.startswith("-")]
        return Path(files[-1]).name if len(files) > 1 and Path(files[-1]).is_file() else Path(self.command[0]).name

    def processes(self) -> ProgramProcesses:
        """Start the processes for one room. Raises OSError if the program cannot be started."""
        return ProgramProcesses(self.command, LIVE, renews=True)
