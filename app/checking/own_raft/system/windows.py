"""Child processes on Windows, which has jobs instead of process groups, and overlapped I/O instead of `poll`."""

from __future__ import annotations

import sys

assert sys.platform == "win32"  # noqa: S101 - mypy skips the rest on other systems

import _winapi
import ctypes
import errno
import msvcrt
import os
import shutil
import subprocess
from asyncio.windows_utils import pipe
from collections.abc import Callable, Sequence
from contextlib import ExitStack, suppress
from typing import Final

import psutil

KERNEL: Final = ctypes.WinDLL("kernel32", use_last_error=True)
CHUNK: Final = 65_536
CREATE_SUSPENDED: Final = 0x4
EXTENDED_LIMIT_INFORMATION: Final = 9
KILL_ON_JOB_CLOSE: Final = 0x2000
DIE_ON_UNHANDLED_EXCEPTION: Final = 0x400
"""Without this limit, a program that crashes may wait in a dialog."""
CRASHES: Final = {
    0xC0000005: "an access violation",
    0xC0000094: "a division by zero",
    0xC00000FD: "a stack overflow",
    0xC0000135: "a missing DLL",
}


class ProcessGroup:
    """A job whose members are killed when this process exits, and do not get the terminal's Ctrl+C."""

    def __init__(self) -> None:
        self._job = _checked(KERNEL.CreateJobObjectW(None, None))
        # JOBOBJECT_EXTENDED_LIMIT_INFORMATION, whose flags follow two time limits.
        words = 18 if sys.maxsize > 2**32 else 14
        limits = (ctypes.c_uint64 * words)(0, 0, KILL_ON_JOB_CLOSE | DIE_ON_UNHANDLED_EXCEPTION)
        _checked(KERNEL.SetInformationJobObject(self._job, EXTENDED_LIMIT_INFORMATION, limits, ctypes.sizeof(limits)))

    def start(self, command: Sequence[str], stdin: int, stdout: int, stderr: int | None) -> subprocess.Popen[bytes]:
        """Start a process in the job. Raises OSError."""
        if (program := find_program(command[0])) is None:
            code = errno.EACCES if os.path.lexists(command[0]) else errno.ENOENT
            raise OSError(code, os.strerror(code), command[0])
        process = subprocess.Popen(
            [program, *command[1:]],
            stdin=stdin,
            stdout=stdout,
            stderr=stderr,
            env={**os.environ, "PYTHONIOENCODING": "utf-8"},
            # It must not start a child before it is in the job.
            creationflags=subprocess.CREATE_NEW_PROCESS_GROUP | CREATE_SUSPENDED,
        )
        try:
            _checked(KERNEL.AssignProcessToJobObject(self._job, process._handle))  # type: ignore[attr-defined]
            psutil.Process(process.pid).resume()
        except BaseException:
            process.kill()
            raise
        return process

    def end(self) -> None:
        """Kill all processes in the job."""
        _winapi.CloseHandle(self._job)


class PipedProcess:
    """A process whose pipes never block this one."""

    def __init__(self, command: Sequence[str], group: ProcessGroup) -> None:
        stdin, self._in = pipe(duplex=True, overlapped=(False, True), bufsize=CHUNK)
        self._out, stdout = pipe(overlapped=(True, False), bufsize=CHUNK)
        self._err, stderr = pipe(overlapped=(True, False), bufsize=CHUNK)
        self._pending: dict[int, _winapi.Overlapped] = {}
        with ExitStack() as ours, ExitStack() as theirs:
            for handle in (self._in, self._out, self._err):
                ours.callback(_winapi.CloseHandle, handle)
            descriptors = [msvcrt.open_osfhandle(handle, 0) for handle in (stdin, stdout, stderr)]
            for descriptor in descriptors:
                theirs.callback(os.close, descriptor)
            self.process = group.start(command, *descriptors)
            self._handles = ours.pop_all()
        self._start_reading(self._out)
        self._start_reading(self._err)

    @property
    def is_sending(self) -> bool:
        """Whether stdin has not accepted all input."""
        return self._in in self._pending

    def send(self, data: bytes) -> None:
        """Start writing to stdin. Raises BrokenPipeError."""
        operation, status = _winapi.WriteFile(self._in, data, overlapped=True)
        if status == _winapi.ERROR_IO_PENDING:
            self._pending[self._in] = operation

    def receive(self, timeout_s: float, on_stderr: Callable[[bytes], None]) -> bytes:
        """Wait until any pipe is ready, and return what stdout has. Raises BrokenPipeError if that or stdin closed."""
        if self._out not in self._pending:
            raise BrokenPipeError
        # stderr comes first, so that what the program printed there before an answer is not left for the next one.
        ready = self._wait(timeout_s, self._err, self._in, self._out)
        if ready == self._err:
            on_stderr(self._read(self._err))
        elif ready == self._in:
            self._pending.pop(self._in).GetOverlappedResult(True)
        return self._read(self._out) if ready == self._out else b""

    def take_stderr(self) -> bytes:
        """Return what stderr has, without waiting."""
        return self._read(self._err) if self._err in self._pending and self._wait(0, self._err) else b""

    def has_unread_input(self) -> bool:
        """Return whether input is known to be left in the pipe."""
        return self.is_sending

    def close(self) -> None:
        """Close the pipes."""
        while self._pending:
            _, operation = self._pending.popitem()
            with suppress(OSError):
                operation.cancel()
                operation.GetOverlappedResult(True)
        self._handles.close()

    def _wait(self, timeout_s: float, *handles: int) -> int | None:
        """Return the first of some pipes whose operation is complete, or None after the timeout."""
        active = [handle for handle in handles if handle in self._pending]
        events = [self._pending[handle].event for handle in active]
        index = _winapi.WaitForMultipleObjects(events, False, round(timeout_s * 1000))
        return None if index == _winapi.WAIT_TIMEOUT else active[index]

    def _start_reading(self, handle: int) -> None:
        with suppress(BrokenPipeError):
            self._pending[handle], _ = _winapi.ReadFile(handle, CHUNK, overlapped=True)

    def _read(self, handle: int) -> bytes:
        """Return the data of a completed read without carriage returns, and start the next unless the pipe closed."""
        operation = self._pending.pop(handle)
        try:
            operation.GetOverlappedResult(True)
        except BrokenPipeError:
            return b""
        self._start_reading(handle)
        return (operation.getbuffer() or b"").replace(b"\r", b"")


def find_program(name: str) -> str | None:
    """Return the path of the program that a command's first word starts, if there is one."""
    found = shutil.which(f"{name}.exe") or shutil.which(name)
    # The guides say python3, which is often missing, or only a link to the Microsoft Store.
    if name == "python3" and (found is None or "WindowsApps" in found):
        return sys.executable
    return found and os.path.abspath(found)  # noqa: PTH100 - also removes `..`


def set_paused(process: subprocess.Popen[bytes], is_paused: bool) -> None:
    """Suspend or resume a process with its descendants, because an environment's python.exe is only a launcher."""
    with suppress(psutil.NoSuchProcess):
        parent = psutil.Process(process.pid)
        for each in (parent, *parent.children(recursive=True)):
            # Suspensions add up, so undo an earlier one.
            each.resume()
            if is_paused:
                each.suspend()


def describe_exit(code: int) -> str:
    """Return the exit code or the crash that a return code stands for."""
    return CRASHES.get(code) or (f"exit code {code:#x}" if code >= 2**31 else f"exit code {code}")


def _checked(result: int) -> int:
    if not result:
        raise ctypes.WinError(ctypes.get_last_error())
    return result
