"""One process of a program: a line goes in, and exactly one line comes out."""

from __future__ import annotations

import os
import select
import signal
import subprocess
import sys
import time
from dataclasses import dataclass
from functools import partial
from inspect import signature
from pathlib import Path
from typing import Any, Final

from raft_core.outside.moment import Silence, Trouble

MOST_BYTES: Final = 4 * 1024 * 1024
MOST_REMARKS: Final = 4_096
"""How much is kept of what a program prints to stderr for one input: the end."""
NEEDS_WSL: Final = "running your own Raft needs Linux or macOS; on Windows, use WSL"
CHUNK: Final = 65_536
TICK_S: Final = 0.5
IDLE_S: Final = 0.02
"""Who uses less processor time than that in a tick does nothing."""


@dataclass(slots=True, frozen=True)
class Patience:
    """How long a program may take to answer: seconds of processor time, of any time, and of waiting for more input."""

    working_s: float = 10.0
    at_all_s: float = 60.0
    waiting_s: float = 3.0


class Ward:
    """The process group of a program's processes. However this process ends, all of them end with it.

    A small shell leads the group and waits for its input to close, which also happens when this process is killed.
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
    def group(self) -> int:
        """The number of the group."""
        return self._leader.pid

    def end(self) -> None:
        """End whatever is left in the group."""
        if self._leader.stdin is not None:
            self._leader.stdin.close()
        self._leader.wait()


class Process:
    """A running program. Raises OSError when it cannot be started."""

    def __init__(self, command: tuple[str, ...], ward: Ward, patience: Patience) -> None:
        self._process = subprocess.Popen(
            command,
            bufsize=0,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            **_in_group(ward.group),
        )
        self._patience = patience
        pipes = (self._process.stdin, self._process.stdout, self._process.stderr)
        self._in, self._out, self._err = [pipe.fileno() for pipe in pipes if pipe is not None]
        os.set_blocking(self._in, False)
        self._poll = select.poll()
        self._poll.register(self._out, select.POLLIN)
        self._poll.register(self._err, select.POLLIN)
        self._is_full = False
        self._remarks = b""

    def ask(self, line: bytes) -> tuple[bytes, str]:
        """Tell it a line; returns its answer, and what it printed to stderr. Raises Trouble."""
        self._remarks = b""
        rest = self._write(line)
        text = b""
        waited: _Wait | None = None
        while text[-1:] != b"\n" or rest:
            ready = self._poll.poll(TICK_S * 1000)
            if not ready:
                waited = waited or _Wait(self._process.pid, self._in, self._patience)
                waited.look()
                continue
            for pipe, _ in ready:
                if pipe == self._in:
                    rest = self._write(rest)
                elif pipe == self._err:
                    self._hear()
                else:
                    text += self._read(text)
        if text.count(b"\n") != 1:
            first, second = text.split(b"\n")[:2]
            says = "it printed more than one line for one input"
            raise Trouble(f"{says}: {shown(first)} and {shown(second)}. Print other output to stderr")
        return text, self._remarks.decode(errors="replace")

    def is_quiet(self, for_s: float) -> bool:
        """Whether it prints nothing for a while, now that nobody asks it."""
        return not any(pipe == self._out for pipe, _ in self._poll.poll(for_s * 1000))

    def end(self) -> None:
        """Stop it."""
        self._process.kill()
        self._process.wait()
        for pipe in (self._process.stdin, self._process.stdout, self._process.stderr):
            if pipe is not None:
                pipe.close()

    def _write(self, line: bytes) -> bytes:
        """Write what fits into the pipe; returns the rest, and sees to it that it is written as soon as it fits."""
        try:
            written = os.write(self._in, line)
            if written == len(line) and not self._is_full:
                return b""
            rest = line[written:]
        except BlockingIOError:
            rest = line
        except BrokenPipeError:
            raise Trouble(self._ending()) from None
        if rest and not self._is_full:
            self._poll.register(self._in, select.POLLOUT)
        elif self._is_full and not rest:
            self._poll.unregister(self._in)
        self._is_full = bool(rest)
        return rest

    def _read(self, before: bytes) -> bytes:
        more = os.read(self._out, CHUNK)
        if not more:
            raise Trouble(self._ending())
        if len(before) + len(more) > MOST_BYTES:
            raise Trouble(f"its answer is longer than {MOST_BYTES:,} bytes and begins with {shown(before)}")
        return more

    def _hear(self) -> None:
        """Keep the end of what it prints to stderr."""
        more = os.read(self._err, CHUNK)
        if not more:
            self._poll.unregister(self._err)
        self._remarks = (self._remarks + more)[-MOST_REMARKS:]

    def _ending(self) -> str:
        """How a process that closed its stdout ended, and its last words."""
        try:
            code = self._process.wait(timeout=1)
        except subprocess.TimeoutExpired:
            return "it closed its stdout instead of answering"
        while any(pipe == self._err for pipe, _ in self._poll.poll(0)):
            before = self._remarks
            self._hear()
            if self._remarks == before:
                break
        how = f"signal {signal.Signals(-code).name}" if code < 0 else f"exit code {code}"
        words = self._remarks.decode(errors="replace").strip()
        return f"it ended with {how} instead of answering" + (
            f". Its last output on stderr:\n{words}\n" if words else ""
        )


class _Wait:
    """A wait for an answer that takes long."""

    def __init__(self, process: int, pipe: int, patience: Patience) -> None:
        self._process = process
        self._pipe = pipe
        self._patience = patience
        self._since_s = time.monotonic()
        self._worked_s = self._last_s = processor_s(process)
        self._idle_since_s = self._since_s

    def look(self) -> None:
        """Has it had enough time? Raises Trouble."""
        now_s, worked_s = time.monotonic(), processor_s(self._process)
        if worked_s - self._last_s > IDLE_S or not self._is_waiting():
            self._idle_since_s = now_s
        self._last_s = worked_s
        if now_s - self._idle_since_s >= self._patience.waiting_s:
            says = "it is waiting for the next line without answering this one"
            raise Silence(f"{says}. Does it answer every input, and flush stdout afterwards?")
        if worked_s - self._worked_s >= self._patience.working_s:
            says = f"it did not answer within {self._patience.working_s:g} s of processor time"
            raise Silence(f"{says}. Is there an endless loop?")
        if now_s - self._since_s >= self._patience.at_all_s:
            says = f"it did not answer within {self._patience.at_all_s:g} s"
            raise Silence(f"{says}. Does it sleep, or wait for a lock or another process?")

    def _is_waiting(self) -> bool:
        """Whether it has read all of the line, and one of its threads reads on."""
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


def _in_group(group: int) -> dict[str, Any]:
    """Return the arguments that make `Popen` start a process in a group, or in a new one if `group` is 0."""
    if "process_group" in signature(subprocess.Popen).parameters:
        return {"process_group": group}
    # Autograders run on Python 3.10, which lacks that argument.
    return {"preexec_fn": partial(os.setpgid, 0, group)}


def processor_s(process: int) -> float:
    """The processor time that a process has used, where the system tells; else 0."""
    try:
        return time.clock_gettime((~process << 3) | 2)
    except OSError:
        return 0.0


def shown(text: bytes, most: int = 200) -> str:
    """Some text of a program, short enough to be read."""
    told = text.decode(errors="replace").strip()
    return told if len(told) <= most else f"{told[: most - 3]}..."
