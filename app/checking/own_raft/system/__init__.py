"""The differences between operating systems in running a program.

Read `posix` first: it starts a program and exchanges bytes with it. `windows` has the same names. `activity` finds out
what a program is doing while it does not answer.
"""

import sys

if sys.platform == "win32":
    from app.checking.own_raft.system.windows import PipedProcess, ProcessGroup, describe_exit, find_program, set_paused
else:
    from app.checking.own_raft.system.posix import PipedProcess, ProcessGroup, describe_exit, find_program, set_paused

__all__ = ["PipedProcess", "ProcessGroup", "describe_exit", "find_program", "set_paused"]
