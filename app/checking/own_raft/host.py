"""Preparation of an ordinary Linux machine for the sandbox of `isolation`.

The sandbox relies on having no world-writable folder, and on a container that is discarded afterwards.
"""

from __future__ import annotations

import ctypes
import os
import signal
import stat
import sys
import tempfile
from contextlib import suppress
from pathlib import Path
from typing import Final

from app.checking.own_raft.isolation import CLONE_NEWNS, MS_PRIVATE

SHARED_FOLDERS: Final = ("/tmp", "/var/tmp", "/dev/shm", "/dev/mqueue", "/run/lock")  # noqa: S108 - only checked
WORK_FOLDER: Final = "/dev/shm"  # noqa: S108 - replaced by a folder that only root can write to
MOUNT_SETATTR: Final = 442
AT_FDCWD, AT_RECURSIVE = -100, 0x8000
MOUNT_ATTR_RDONLY: Final = 1
PR_SET_CHILD_SUBREAPER: Final = 36


class IsolationError(Exception):
    """Programs cannot be isolated on this machine. The message says why."""


def check_root() -> None:
    """Raise IsolationError unless this process can run programs as other users."""
    if sys.platform != "linux" or os.geteuid() != 0:
        raise IsolationError("that needs root on Linux, such as in a virtual machine or WSL 2")


def prepare() -> None:
    """Leave this process's children nowhere to write, and adopt those that outlive their parents.

    Only this process and its children see the change. Files that are open stay writable. Raises IsolationError.
    """
    library = ctypes.CDLL(None, use_errno=True)
    read_only = (ctypes.c_uint64 * 4)(MOUNT_ATTR_RDONLY, 0, MS_PRIVATE, 0)
    if library.unshare(CLONE_NEWNS) or library.syscall(
        MOUNT_SETATTR, AT_FDCWD, b"/", AT_RECURSIVE, read_only, ctypes.c_size_t(ctypes.sizeof(read_only))
    ):
        # A container usually may not mount, but its own folders can be closed.
        if shared := [
            each for each in map(Path, SHARED_FOLDERS) if each.exists() and each.stat().st_mode & stat.S_IWOTH
        ]:
            raise IsolationError(
                "they could talk through shared folders, which cannot be made read-only here. In a container that you "
                f"will discard, first run: chmod go-w {' '.join(map(str, shared))}"
            )
    elif library.mount(b"tmpfs", WORK_FOLDER.encode(), b"tmpfs", ctypes.c_ulong(0), b"mode=755"):
        raise IsolationError(f"no work folder can be mounted: {os.strerror(ctypes.get_errno())}")
    else:
        tempfile.tempdir = os.environ["TMPDIR"] = WORK_FOLDER
    library.prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)


def kill_leftovers() -> None:
    """Kill the adopted children that run as other users, so that one student's processes cannot slow the next."""
    while leftovers := [pid for pid, parent, user in _processes() if parent == os.getpid() and user != 0]:
        for pid in leftovers:
            os.kill(pid, signal.SIGKILL)
        for pid in leftovers:
            os.waitpid(pid, 0)


def _processes() -> list[tuple[int, int, int]]:
    """Return each process with its parent and its user."""
    found = []
    for path in Path("/proc").glob("[0-9]*/status"):
        with suppress(OSError):
            fields = dict(line.split(b":", 1) for line in path.read_bytes().split(b"\n") if b":" in line)
            found.append((int(path.parent.name), int(fields[b"PPid"]), int(fields[b"Uid"].split()[0])))
    return found
