"""A child process that responds to each input line with exactly one output line."""

from __future__ import annotations

import subprocess
import time
from dataclasses import dataclass
from typing import Final, Protocol

from app.checking.own_raft.system import PipedProcess, ProcessGroup, activity, describe_exit
from raft_core.programs import failures
from raft_core.programs.moment import ProgramError, ProgramOutputError, ProgramTimeoutError

MAX_BYTES: Final = 4 * 1024 * 1024
MAX_STDERR_BYTES: Final = 4_096
"""The number of bytes kept from the end of stderr for each input."""
TICK_S: Final = 0.5
IDLE_S: Final = 0.02
"""A process that uses less CPU time than this per tick counts as idle."""
ASK_FLUSH: Final = "Does it answer every input, and flush stdout afterward?"
ASK_SLEEP: Final = "Does it sleep, or wait for a lock or another process?"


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


class Responder(Protocol):
    """A running program, in a child process or in this one."""

    def ask(self, line: bytes) -> tuple[bytes, str]:
        """Send a line, and return the response and any stderr output. Raises `ProgramError`."""

    def is_quiet(self, for_s: float) -> bool:
        """Return whether the program writes nothing to stdout for `for_s` seconds."""

    def end(self) -> None:
        """Stop the program."""


class Process:
    """A running program. The constructor raises OSError if it cannot be started. `max_bytes` limits an answer."""

    def __init__(
        self, command: tuple[str, ...], group: ProcessGroup, timeouts: Timeouts, max_bytes: int = MAX_BYTES
    ) -> None:
        self._pipes = PipedProcess(command, group)
        self._process = self._pipes.process
        self._timeouts = timeouts
        self._max_bytes = max_bytes
        self._has_answered = False
        self._stderr = b""
        self._unasked = b""

    def ask(self, line: bytes) -> tuple[bytes, str]:
        """Send a line, and return the response and any stderr output.

        Raises `ProgramError` if the program misbehaves.
        """
        pipes, asked_s = self._pipes, time.monotonic()
        try:
            pipes.send(line)
            text = pipes.receive(TICK_S, self._keep_stderr)
            if text[-1:] != b"\n" or pipes.is_sending or self._unasked:
                text = self._receive_rest(text, asked_s)
        except BrokenPipeError:
            raise ProgramError(self._describe_exit()) from None
        if text.count(b"\n") != 1:
            first, second = text.split(b"\n")[:2]
            raise ProgramOutputError(failures.SEVERAL_LINES(first=shown(first), second=shown(second)))
        self._has_answered = True
        remarks, self._stderr = self._stderr, b""
        return text, remarks.decode(errors="replace")

    def is_quiet(self, for_s: float) -> bool:
        """Return whether the process writes nothing to stdout for `for_s` seconds."""
        try:
            self._unasked += self._pipes.receive(for_s, self._keep_stderr)
        except BrokenPipeError:
            return False
        return not self._unasked

    def end(self) -> None:
        """Kill the process and close its pipes."""
        self._process.kill()
        self._process.wait()
        self._pipes.close()

    def _receive_rest(self, start: bytes, asked_s: float) -> bytes:
        """Complete a response that is slow or comes in parts."""
        text, self._unasked = bytearray(self._unasked + start), b""
        watchdog: _Watchdog | None = None
        checked_s = asked_s
        while text[-1:] != b"\n" or self._pipes.is_sending:
            # This goes by the clock, because an endless loop may keep printing.
            if time.monotonic() - checked_s >= TICK_S / 2:
                watchdog = watchdog or _Watchdog(self._pipes, self._timeouts, self._has_answered)
                watchdog.check()
                checked_s = time.monotonic()
            text += self._pipes.receive(TICK_S, self._keep_stderr)
            if len(text) > self._max_bytes:
                says = f"its answer is longer than {self._max_bytes:,} bytes"
                raise ProgramError(f"{says} and begins with {shown(bytes(text))}")
        return bytes(text)

    def _keep_stderr(self, more: bytes) -> None:
        self._stderr = (self._stderr + more)[-MAX_STDERR_BYTES:]

    def _describe_exit(self) -> str:
        """Describe how the process exited after closing stdout, including its last stderr output."""
        try:
            code = self._process.wait(timeout=1)
        except subprocess.TimeoutExpired:
            return "it closed its stdout instead of answering"
        before = None
        while self._stderr != before:
            before = self._stderr
            self._keep_stderr(self._pipes.take_stderr())
        words = self._stderr.decode(errors="replace").strip()
        status = describe_exit(code)
        return failures.EXITED(status=status, output=words) if words else f"it ended with {status} instead of answering"


class _Watchdog:
    """A watchdog that enforces the timeouts on a slow response."""

    def __init__(self, pipes: PipedProcess, timeouts: Timeouts, has_answered: bool) -> None:
        self._pipes = pipes
        self._process = pipes.process.pid
        self._has_answered = has_answered
        self._working_s = min(timeouts.working_s, timeouts.later_working_s) if has_answered else timeouts.working_s
        self._timeouts = timeouts
        self._since_s = time.monotonic()
        self._worked_s = self._last_s = activity.processor_s(self._process, with_helpers=has_answered)
        self._idle_since_s = self._asleep_since_s = self._since_s

    def check(self) -> None:
        """Raise `ProgramTimeoutError` if a timeout has expired."""
        now_s, worked_s = time.monotonic(), activity.processor_s(self._process, with_helpers=self._has_answered)
        if worked_s - self._worked_s >= self._working_s:
            says = f"it did not answer within {self._working_s:g} s of processor time"
            raise ProgramTimeoutError(f"{says}. Is there an endless loop?")
        if activity.HAS_THREAD_STATES:
            self._check_threads(now_s, worked_s)
        else:
            self._check_progress(now_s)
        if now_s - self._since_s >= self._timeouts.wall_clock_s:
            raise ProgramTimeoutError(f"it did not answer within {self._timeouts.wall_clock_s:g} s. {ASK_SLEEP}")

    def _check_threads(self, now_s: float, worked_s: float) -> None:
        """Raise if the program has been blocked for too long, and say on what."""
        is_busy, self._last_s = worked_s - self._last_s > IDLE_S, worked_s
        if is_busy or self._pipes.has_unread_input() or not activity.is_reading(self._process):
            self._idle_since_s = now_s
        if is_busy or not self._has_answered or not activity.is_asleep(self._process):
            self._asleep_since_s = now_s
        limit_s = self._timeouts.waiting_s
        if now_s - self._idle_since_s >= limit_s:
            raise ProgramTimeoutError(f"it is waiting for the next line without answering this one. {ASK_FLUSH}")
        if now_s - self._asleep_since_s >= limit_s + TICK_S:
            raise ProgramTimeoutError(f"it did nothing for {limit_s:g} s instead of answering. {ASK_SLEEP}")

    def _check_progress(self, now_s: float) -> None:
        """Raise if the program has used almost no CPU time for too long, on a system that does not tell why."""
        worked_s = activity.processor_s(self._process, with_helpers=True)
        # The sum falls when a child exits.
        if abs(worked_s - self._last_s) > IDLE_S:
            self._idle_since_s, self._last_s = now_s, worked_s
        # A virus scanner may hold up the start of a new program.
        limit_s = self._timeouts.waiting_s * (1 if self._has_answered else 2)
        if now_s - self._idle_since_s >= limit_s:
            raise ProgramTimeoutError(f"it did nothing for {limit_s:g} s instead of answering. {ASK_SLEEP} {ASK_FLUSH}")


def shown(text: bytes, most: int = 200) -> str:
    """Decode program output and truncate it for display."""
    told = text.decode(errors="replace").strip()
    return told if len(told) <= most else f"{told[: most - 3]}..."
