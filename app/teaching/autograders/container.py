"""The CPU and memory limits of the container that an autograder runs in.

`os.cpu_count()` reports the host's processors. Starting that many workers in a small container exhausts its memory, or
slows a correct program until it times out.
"""

from __future__ import annotations

from pathlib import Path
from typing import Final

CGROUP: Final = Path("/sys/fs/cgroup")
WORKER_BYTES: Final = 512 * 1024 * 1024
"""The memory budget for one worker and its cluster of student processes, each of which may be a JVM."""
MAX_WORKERS: Final = 4
"""An upper bound for containers that share the host's processors without a quota."""


def worker_count(processors: int, cgroup: Path = CGROUP) -> int:
    """Return the number of workers that fit the processors and the limits of cgroup v2 or v1."""
    limits = [processors, MAX_WORKERS]
    match _read_limits(cgroup, "cpu.max") or _read_limits(cgroup, "cpu/cpu.cfs_quota_us", "cpu/cpu.cfs_period_us"):
        case [quota, period]:
            limits.append(quota // period)
    match _read_limits(cgroup, "memory.max") or _read_limits(cgroup, "memory/memory.limit_in_bytes"):
        case [memory]:
            limits.append(memory // WORKER_BYTES)
    return max(1, min(limits))


def _read_limits(cgroup: Path, *names: str) -> list[int]:
    """Return the numbers in cgroup files, or an empty list if a file is missing or sets no limit ("max" or -1)."""
    try:
        values = [int(word) for name in names for word in (cgroup / name).read_text(encoding="ascii").split()]
    except (OSError, ValueError):
        return []
    return values if all(value > 0 for value in values) else []
