"""Longer time slices for the processes of a parallel test run, on Linux.

Browsers, their drivers and servers wake each other thousands of times a second. By default, each one that wakes up
interrupts another, which then finds the processor's caches cold. Letting them run to the end of a long slice saves a
seventh of the processor time.
"""

import ctypes
import os
import platform
import struct
import sys

SLICE_NS = 20_000_000
"""Linux uses this since 6.12. Earlier versions only stop the interruptions."""
SCHED_SETATTR = {"x86_64": 314, "aarch64": 274}
"""The numbers of the system call, for which Python has no function."""
SCHED_ATTR = struct.Struct("IIQiIQQQ")
"""Size, policy, flags, niceness, priority, slice, deadline and period."""


def lengthen():
    """Give this thread long time slices, which its threads and child processes inherit. A refusal only costs time."""
    if sys.platform == "linux" and (number := SCHED_SETATTR.get(platform.machine())):
        attributes = SCHED_ATTR.pack(SCHED_ATTR.size, os.SCHED_BATCH, 0, os.nice(0), 0, SLICE_NS, 0, 0)
        ctypes.CDLL(None).syscall(number, 0, attributes, 0)
