"""Starts an untrusted program as another user, without a network or files that it can write.

It runs as a script and imports nothing of the project: `python isolation.py MODE USER FOLDER COMMAND..`. `play` is for
the servers of a test, each a user of its own; `build` may write into its folder; `sweep` ends what is left of
a user. A command that cannot be locked in is not started.
"""

import ctypes
import os
import platform
import signal
import sys

FIRST_USER = 20_000
USERS = 40_000
PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

NO_NEW_PRIVILEGES = 38
SECCOMP = 22
FILTER = 2
ALLOWED = 0x7FFF0000
REFUSED = 0x00050000 | 13
KILLED = 0x80000000
LOAD, EQUAL, AT_LEAST, RETURN = 0x20, 0x15, 0x35, 0x06
FOREIGN = 0x40000000
"""Where the numbers of a second way into an x86-64 kernel begin."""

# What two processes could talk with: sockets, shared memory, queues, semaphores, keys, and each other's memory.
# socket, shmget, msgget, semget, mq_open, add_key, request_key, keyctl, ptrace, process_vm_readv and -writev, io_uring.
CALLS = {
    "x86_64": (0xC000003E, (41, 29, 68, 64, 240, 248, 249, 250, 101, 310, 311, 425)),
    "aarch64": (0xC00000B7, (198, 194, 186, 190, 180, 217, 218, 219, 117, 270, 271, 425)),
}


class Instruction(ctypes.Structure):
    """One instruction of a filter, as the kernel has it."""

    _fields_ = (
        ("code", ctypes.c_ushort),
        ("then", ctypes.c_ubyte),
        ("otherwise", ctypes.c_ubyte),
        ("value", ctypes.c_uint32),
    )


class Program(ctypes.Structure):
    """A filter, as the kernel takes it."""

    _fields_ = (("length", ctypes.c_ushort), ("instructions", ctypes.POINTER(Instruction)))


def shut_off() -> None:
    """Refuse what processes could talk with, from now on and for all children. Raises OSError."""
    known = CALLS.get(platform.machine())
    if known is None:
        raise OSError(f"the network cannot be turned off on {platform.machine()}")
    machine, calls = known
    refuse = len(calls) + 1
    code = [
        (LOAD, 0, 0, 4),
        (EQUAL, 1, 0, machine),
        (RETURN, 0, 0, KILLED),
        (LOAD, 0, 0, 0),
        (AT_LEAST, refuse, 0, FOREIGN),
        *[(EQUAL, refuse - place, 0, call) for place, call in enumerate(calls, 1)],
        (RETURN, 0, 0, ALLOWED),
        (RETURN, 0, 0, REFUSED),
    ]
    instructions = (Instruction * len(code))(*[Instruction(*each) for each in code])
    library = ctypes.CDLL(None, use_errno=True)
    program = Program(len(code), instructions)
    if library.prctl(NO_NEW_PRIVILEGES, 1, 0, 0, 0) or library.prctl(SECCOMP, FILTER, ctypes.byref(program), 0, 0):
        raise OSError(ctypes.get_errno(), "the network cannot be turned off here")


def become(user: int) -> None:
    """Be another user from now on, in no group but its own. Raises OSError."""
    os.setgroups([])
    os.setresgid(user, user, user)
    os.setresuid(user, user, user)


def main(arguments: list[str]) -> None:
    """Become the program."""
    # Imported here, because `grade-package` loads this module on Windows too.
    import resource

    mode, user, folder, *command = arguments
    os.chdir(folder)
    os.umask(0o022)
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    if mode == "play":
        resource.setrlimit(resource.RLIMIT_FSIZE, (0, 0))
        become(FIRST_USER + os.getpid() % USERS)
    else:
        become(int(user))
    if mode == "sweep":
        os.kill(-1, signal.SIGKILL)
        return
    shut_off()
    # From here on Python's own modules may be out of reach, so somebody else looks for the command.
    os.execve("/usr/bin/env", ["env", *command], {"PATH": PATH, "HOME": folder, "LANG": "C.UTF-8"})  # noqa: S606


if __name__ == "__main__":
    main(sys.argv[1:])
