"""Wrong rules about diagnosing and treating a cluster."""

from typing import Final

from raft_core.practice.misconceptions.declaration import Mistakes


class OperatingMistakes(Mistakes):
    """The misconceptions about operating a cluster."""


READS_ONLY_THE_CLUSTER: Final = OperatingMistakes.declare(
    "reads-only-the-cluster",
    key="cluster",
    title="If writes are committed, all servers are healthy",
    feedback="You judged only by the leader and the commits. A majority hides a faulty server until a second server "
    "fails, so compare the servers with each other.",
    scenario="dials-slow-and-stable",
)

BLAMES_THE_TIMEOUTS: Final = OperatingMistakes.declare(
    "blames-the-timeouts",
    key="timeouts",
    title="Any trouble with the leader means that the timeouts are too short",
    feedback="You blamed the timeouts. They affect all servers alike, so first look for a server that differs from the "
    "rest.",
    scenario="dials-each-pass",
)

BLAMES_THE_LEADER: Final = OperatingMistakes.declare(
    "blames-the-leader",
    key="leader",
    title="The fault is always on the leader",
    feedback="You blamed the leader. Any fault can affect it, so look for the server with abnormal values.",
    scenario="dials-slow-and-stable",
)

RESTARTS_FIRST: Final = OperatingMistakes.declare(
    "restarts-first",
    key="restart",
    title="A restart fixes everything",
    feedback="You restarted. That clears a server's volatile state, but it doesn't change any disk, link or setting.",
    scenario="dials-no-rest",
)

MISTAKES: Final = (READS_ONLY_THE_CLUSTER, BLAMES_THE_TIMEOUTS, BLAMES_THE_LEADER, RESTARTS_FIRST)
