"""The incidents, as lines of Raft script that `real` can also carry out on etcd."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

CALM_S: Final = 10
"""The time before each incident, which is its baseline."""


@dataclass(slots=True, frozen=True)
class Incident:
    """A fault and its course. In `lines`, S1 is the first leader, and clients write through S2."""

    name: str
    title: str
    lines: tuple[str, ...]
    load: int = 10
    snapshot_every: int = 10_000


INCIDENTS: Final = (
    Incident("follower-disk-slow", "a follower's fsync takes 300 ms", ("disk S3 fsync=300ms", "run 18s")),
    Incident(
        "both-follower-disks-slow",
        "both followers' take 300 ms",
        ("disk S2 fsync=300ms", "disk S3 fsync=300ms", "run 18s"),
    ),
    Incident("leader-disk-slow", "the leader's takes 300 ms", ("disk S1 fsync=300ms", "run 18s")),
    Incident("leader-disk-stalls", "the leader's takes 3 s", ("disk S1 fsync=3s", "run 18s")),
    Incident("leader-paused", "the leader is paused for 8 s", ("pause S1", "run 8s", "resume S1", "run 10s")),
    Incident("leader-crashes", "the leader crashes", ("crash S1", "run 18s")),
    # etcd keeps 5,000 entries behind a snapshot, so the follower must miss more than that to need one.
    Incident(
        "follower-returns",
        "a follower returns after 7,000 writes",
        ("crash S3", "run 70s", "restart S3", "run 15s"),
        load=100,
        snapshot_every=1_000,
    ),
)
