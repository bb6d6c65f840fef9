"""A child process that responds to each input line with exactly one output line."""

from __future__ import annotations

import os
import select
import signal
import subprocess
import sys
import time
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from inspect import signature
from pathlib import Path
from typing import Any, Final, Protocol

from raft_core.programs.moment import ProgramError, ProgramOutputError, ProgramTimeoutError

MAX_BYTES: Final = 4 * 1024 * 1024
MAX_STDERR_BYTES: Final = 4_096
"""The number of bytes kept from the end of stderr for each input."""
NEEDS_WSL: Final = "running your own Raft needs Linux or macOS; on Windows, use WSL"
CHUNK: Final = 65_536
TICK_S: Final = 0.5
IDLE_S: Final = 0.02
"""A process that uses less CPU time than this per tick counts as idle."""


@dataclass(slots=True, frozen=True)
class Timeouts:
    """The time limits for a response, in seconds: CPU time, wall-clock time, and time spent blocked.

    A process's first response includes its start-up. Later ones may take only `later_working_s` of CPU time, and may be
    blocked on nothing for longer than `waiting_s`.
    """

    working_s: float = 10.0
    wall_clock_s: float = 60.0
    waiting_s: float = 3.0
    later_working_s: float = 3.0


class ProcessGroup:
    """A process group whose members are killed when this process exits.

    The group leader is a shell that kills the group once its stdin closes, which happens even if this process is
    killed.
    """

    def __init__(self) -> None:
        if sys.platform == "win32":
            raise OSError(NEEDS_WSL)
        self._leader = subprocess.Popen(
            ["/bin/sh", "-c", "read -r _; kill -KILL 0"],
            stdin=subprocess.PIPE,
            **_in_group(0),
        )

    @property
    def id(self) -> int:
        """The process group ID."""
        return self._leader.pid

    def end(self) -> None:
        """Kill all processes in the group."""
        if self._leader.stdin is not None:
            self._leader.stdin.close()
        self._leader.wait()


class Responder(Protocol):
    """A running program, in a child process or in this one."""

    def ask(self, line: bytes) -> tuple[bytes, str]:
        """Send a line, and return the response and any stderr output. Raises `ProgramError`."""

    def is_quiet(self, for_s: float) -> bool:
        """Return whether the program writes nothing to stdout for `for_s` seconds."""

    def end(self) -> None:
        """Stop the program."""


class Process:
    """A running program. The constructor raises OSError if it cannot be started."""

    def __init__(self, command: tuple[str, ...], group: ProcessGroup, timeouts: Timeouts) -> None:
        self._process = subprocess.Popen(
            command,
            bufsize=0,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            **_in_group(group.id),
        )
        self._timeouts = timeouts
        pipes = (self._process.stdin, self._process.stdout, self._process.stderr)
        self._in, self._out, self._err = [pipe.fileno() for pipe in pipes if pipe is not None]
        os.set_blocking(self._in, False)
        self._poll = select.poll()
        self._poll.register(self._out, select.POLLIN)
        self._poll.register(self._err, select.POLLIN)
        self._is_full = False
        self._has_answered = False
        self._stderr = b""

    def ask(self, line: bytes) -> tuple[bytes, str]:
        """Send a line, and return the response and any stderr output.

        Raises `ProgramError` if the program misbehaves.
        """
        self._stderr = b""
        rest = self._write(line)
        text = b""
        watchdog: _Watchdog | None = None
        while text[-1:] != b"\n" or rest:
            ready = self._poll.poll(TICK_S * 1000)
            if not ready:
                watchdog = watchdog or _Watchdog(self._process.pid, self._in, self._timeouts, self._has_answered)
                watchdog.check()
                continue
            for pipe, _ in ready:
                if pipe == self._in:
                    rest = self._write(rest)
                elif pipe == self._err:
                    self._read_stderr()
                else:
                    text += self._read(text)
        if text.count(b"\n") != 1:
            first, second = text.split(b"\n")[:2]
            says = "it printed more than one line for one input"
            raise ProgramOutputError(f"{says}: {shown(first)} and {shown(second)}. Print other output to stderr")
        self._has_answered = True
        return text, self._stderr.decode(errors="replace")

    def is_quiet(self, for_s: float) -> bool:
        """Return whether the process writes nothing to stdout for `for_s` seconds."""
        return not any(pipe == self._out for pipe, _ in self._poll.poll(for_s * 1000))

    def end(self) -> None:
        """Kill the process and close its pipes."""
        self._process.kill()
        self._process.wait()
        for pipe in (self._process.stdin, self._process.stdout, self._process.stderr):
            if pipe is not None:
                pipe.close()

    def _write(self, line: bytes) -> bytes:
        """Write as much as the pipe accepts and return the rest, polling for writability while data remains."""
        try:
            written = os.write(self._in, line)
            if written == len(line) and not self._is_full:
                return b""
            rest = line[written:]
        except BlockingIOError:
            rest = line
        except BrokenPipeError:
            raise ProgramError(self._describe_exit()) from None
        if rest and not self._is_full:
            self._poll.register(self._in, select.POLLOUT)
        elif self._is_full and not rest:
            self._poll.unregister(self._in)
        self._is_full = bool(rest)
        return rest

    def _read(self, before: bytes) -> bytes:
        more = os.read(self._out, CHUNK)
        if not more:
            raise ProgramError(self._describe_exit())
        if len(before) + len(more) > MAX_BYTES:
            raise ProgramError(f"its answer is longer than {MAX_BYTES:,} bytes and begins with {shown(before)}")
        return more

    def _read_stderr(self) -> None:
        """Read from stderr, keeping only the most recent output."""
        more = os.read(self._err, CHUNK)
        if not more:
            self._poll.unregister(self._err)
        self._stderr = (self._stderr + more)[-MAX_STDERR_BYTES:]

    def _describe_exit(self) -> str:
        """Describe how the process exited after closing stdout, including its last stderr output."""
        try:
            code = self._process.wait(timeout=1)
        except subprocess.TimeoutExpired:
            return "it closed its stdout instead of answering"
        while any(pipe == self._err for pipe, _ in self._poll.poll(0)):
            before = self._stderr
            self._read_stderr()
            if self._stderr == before:
                break
        how = f"signal {signal.Signals(-code).name}" if code < 0 else f"exit code {code}"
        words = self._stderr.decode(errors="replace").strip()
        return f"it ended with {how} instead of answering" + (
            f". Its last output on stderr:\n{words}\n" if words else ""
        )


class _Watchdog:
    """A watchdog that enforces the timeouts on a slow response."""

    def __init__(self, process: int, pipe: int, timeouts: Timeouts, has_answered: bool) -> None:
        self._process = process
        self._has_answered = has_answered
        self._working_s = min(timeouts.working_s, timeouts.later_working_s) if has_answered else timeouts.working_s
        self._pipe = pipe
        self._timeouts = timeouts
        self._since_s = time.monotonic()
        self._worked_s = self._last_s = processor_s(process)
        self._idle_since_s = self._asleep_since_s = self._since_s

    def check(self) -> None:
        """Raise `ProgramTimeoutError` if a timeout has expired."""
        now_s, worked_s = time.monotonic(), processor_s(self._process)
        if worked_s - self._last_s > IDLE_S or not self._is_waiting():
            self._idle_since_s = now_s
        if worked_s - self._last_s > IDLE_S or not self._has_answered or not _is_asleep(self._process):
            self._asleep_since_s = now_s
        self._last_s = worked_s
        if now_s - self._idle_since_s >= self._timeouts.waiting_s:
            says = "it is waiting for the next line without answering this one"
            raise ProgramTimeoutError(f"{says}. Does it answer every input, and flush stdout afterwards?")
        if worked_s - self._worked_s >= self._working_s:
            says = f"it did not answer within {self._working_s:g} s of processor time"
            raise ProgramTimeoutError(f"{says}. Is there an endless loop?")
        if now_s - self._asleep_since_s >= self._timeouts.waiting_s + TICK_S:
            says = f"it did nothing for {self._timeouts.waiting_s:g} s instead of answering"
            raise ProgramTimeoutError(f"{says}. Does it sleep, or wait for a lock or another process?")
        if now_s - self._since_s >= self._timeouts.wall_clock_s:
            says = f"it did not answer within {self._timeouts.wall_clock_s:g} s"
            raise ProgramTimeoutError(f"{says}. Does it sleep, or wait for a lock or another process?")

    def _is_waiting(self) -> bool:
        """Return whether the process has consumed its input and is blocked reading more."""
        # Imported here, because the server loads this module on Windows too.
        import fcntl
        import termios

        unread = int.from_bytes(fcntl.ioctl(self._pipe, termios.FIONREAD, b"\0\0\0\0"), "little")
        if unread:
            return False
        try:
            threads = [path.read_text() for path in Path(f"/proc/{self._process}/task").glob("*/wchan")]
        except OSError:
            return False
        return any("pipe_read" in where for where in threads)


def _is_asleep(process: int) -> bool:
    """Return whether all threads of a process and of its descendants sleep. Return False where that is unknown.

    A thread that only waits for a processor does not sleep, so a busy machine causes no timeout.
    """
    try:
        threads = list(Path(f"/proc/{process}/task").iterdir())
        for thread in threads:
            if (thread / "stat").read_text().rpartition(")")[2].split()[0] not in ("S", "Z"):
                return False
        return all(_is_asleep(child) for child in _children(process))
    except OSError:
        return False


def _children(process: int) -> list[int]:
    """Return the IDs of a process's children. Not every kernel lists them, so look at each process's parent."""
    children = []
    for stat in Path("/proc").glob("[0-9]*/stat"):
        with suppress(OSError):
            if int(stat.read_text().rpartition(")")[2].split()[1]) == process:
                children.append(int(stat.parent.name))
    return children


def _in_group(group: int) -> dict[str, Any]:
    """Return the arguments that make `Popen` start a process in a group, or in a new one if `group` is 0."""
    if "process_group" in signature(subprocess.Popen).parameters:
        return {"process_group": group}
    # Autograders run on Python 3.10, which lacks that argument.
    return {"preexec_fn": partial(os.setpgid, 0, group)}


def processor_s(process: int) -> float:
    """Return the CPU time that a process has used, or 0 if it is unavailable."""
    try:
        return time.clock_gettime((~process << 3) | 2)
    except OSError:
        return 0.0


def shown(text: bytes, most: int = 200) -> str:
    """Decode program output and truncate it for display."""
    told = text.decode(errors="replace").strip()
    return told if len(told) <= most else f"{told[: most - 3]}..."
