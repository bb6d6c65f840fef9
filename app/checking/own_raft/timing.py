"""The first stage's measurement of what scripts require of a program's timing.

Raft is correct at any speed, so a program that misses a requirement does not fail. But scripts may not reach their
situations with it, and the report then names the requirement.
"""

from __future__ import annotations

from typing import Final

from raft_core.programs.program_cluster import ProgramCluster
from raft_core.script import parse, run, with_seed

_TIMEOUTS: Final = """
cluster S1 S2 S3 network=manual fsync=0us
run 100ms
expect max_term = 0
run 300ms
expect not quiet
"""
_PACE: Final = """
cluster S1 S2 S3 timers=manual latency=1ms fsync=0us
run 400ms; timeout S1; run 20ms
expect S1.role = leader
client c1 put x 1 to=S1; run 5ms
heartbeat S1; run 20ms; heartbeat S1; run 20ms; heartbeat S1; run 20ms
expect committed.x = 1
"""
_SNAPSHOT: Final = f"""{_PACE.replace("run 400ms", "isolate S3; run 400ms")}
snapshot S1; run 20ms; heal
heartbeat S1; run 20ms; heartbeat S1; run 20ms; heartbeat S1; run 20ms; heartbeat S1; run 20ms
expect S3.snapshot != none
"""


def find_missed_requirements(players: ProgramCluster, *, commits: bool, takes_snapshots: bool) -> frozenset[str]:
    """Return the names of the requirements that a program misses, given that it can elect a leader.

    Commands and snapshots are tried only if the program `commits` any.
    """
    scripts = {"timeouts": _TIMEOUTS, "pace": _PACE if commits else _PACE.partition("client")[0]}
    missed = {name for name, text in scripts.items() if not _passes(players, text)}
    if commits and not missed and takes_snapshots and not _passes(players, _SNAPSHOT):
        missed.add("sends snapshots")
    return frozenset(missed)


def _passes(players: ProgramCluster, text: str) -> bool:
    """Return whether a script passes with any of three seeds. One can be unlucky for a program that polls."""
    script = parse(text, "timing")
    return any(run(with_seed(script, seed), players=players, describes_steps=False).passed for seed in (1, 2, 3))
