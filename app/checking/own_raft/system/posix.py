"""Child processes on Linux and macOS."""

from __future__ import annotations

import os
import select
import shutil
import signal
import subprocess
from collections.abc import Callable, Sequence
from functools import partial
from inspect import signature
from typing import Any, Final

CHUNK: Final = 65_536


class ProcessGroup:
    """A process group whose members are killed when this process exits, and do not get the terminal's Ctrl+C.

    The group leader is a shell that kills the group once its stdin closes, which happens even if this process is
    killed.
    """

    def __init__(self) -> None:
        self._leader = subprocess.Popen(
            ["/bin/sh", "-c", "read -r _; kill -KILL 0"], stdin=subprocess.PIPE, **_in_group(0)
        )

    def start(self, command: Sequence[str], stdin: int, stdout: int, stderr: int | None) -> subprocess.Popen[bytes]:
        """Start a process in the group. Raises OSError."""
        return subprocess.Popen(command, stdin=stdin, stdout=stdout, stderr=stderr, **_in_group(self._leader.pid))

    def end(self) -> None:
        """Kill all processes in the group."""
        if self._leader.stdin is not None:
            self._leader.stdin.close()
        self._leader.wait()


class PipedProcess:
    """A process whose pipes never block this one. `is_sending` while its stdin has not accepted all input."""

    def __init__(self, command: Sequence[str], group: ProcessGroup) -> None:
        self.process = group.start(command, subprocess.PIPE, subprocess.PIPE, subprocess.PIPE)
        self.is_sending = False
        self._unsent = b""
        self._pipes = [pipe for pipe in (self.process.stdin, self.process.stdout, self.process.stderr) if pipe]
        self._in, self._out, self._err = [pipe.fileno() for pipe in self._pipes]
        os.set_blocking(self._in, False)
        self._poll = select.poll()
        self._poll.register(self._out, select.POLLIN)
        self._poll.register(self._err, select.POLLIN)

    def send(self, data: bytes) -> None:
        """Write as much as stdin accepts, and leave the rest to `receive`. Raises BrokenPipeError."""
        try:
            self._unsent = data[os.write(self._in, data) :]
        except BlockingIOError:
            self._unsent = data
        if self._unsent:
            self._poll.register(self._in, select.POLLOUT)
            self.is_sending = True
        elif self.is_sending:
            self._poll.unregister(self._in)
            self.is_sending = False

    def receive(self, timeout_s: float, on_stderr: Callable[[bytes], None]) -> bytes:
        """Wait until any pipe is ready, and return what stdout has. Raises BrokenPipeError if that or stdin closed."""
        output = b""
        for pipe, _ in self._poll.poll(timeout_s * 1000):
            if pipe == self._out:
                if not (output := os.read(pipe, CHUNK)):
                    raise BrokenPipeError
            elif pipe == self._in:
                self.send(self._unsent)
            else:
                on_stderr(self._read_stderr())
        return output

    def take_stderr(self) -> bytes:
        """Return what stderr has, without waiting."""
        return self._read_stderr() if any(pipe == self._err for pipe, _ in self._poll.poll(0)) else b""

    def has_unread_input(self) -> bool:
        """Return whether input is known to be left in the pipe."""
        # Imported here, because the static site loads this module in a browser.
        import fcntl
        import termios

        return any(fcntl.ioctl(self._in, termios.FIONREAD, bytes(4)))

    def close(self) -> None:
        """Close the pipes."""
        for pipe in self._pipes:
            pipe.close()

    def _read_stderr(self) -> bytes:
        if not (data := os.read(self._err, CHUNK)):
            self._poll.unregister(self._err)
        return data


def find_program(name: str) -> str | None:
    """Return the path of the program that a command's first word starts, if there is one."""
    return shutil.which(name)


def set_paused(process: subprocess.Popen[bytes], is_paused: bool) -> None:
    """Stop a process where it is, or let it continue."""
    process.send_signal(signal.SIGSTOP if is_paused else signal.SIGCONT)


def describe_exit(code: int) -> str:
    """Return the exit code or the signal that a return code stands for."""
    return f"signal {signal.Signals(-code).name}" if code < 0 else f"exit code {code}"


def _in_group(group: int) -> dict[str, Any]:
    """Return the arguments that make `Popen` start a process in a group, or in a new one if `group` is 0."""
    if "process_group" in signature(subprocess.Popen).parameters:
        return {"process_group": group}
    # Autograders run on Python 3.10, which lacks that argument.
    return {"preexec_fn": partial(os.setpgid, 0, group)}
