"""Wrong rules about diagnosing and treating a cluster."""

from typing import Final

from raft_core.phrase import Text, Texts
from raft_core.practice.problem import Misconception


class OperatingMistakes(Texts):
    """The titles and corrections of the misconceptions about operating a cluster."""

    cluster_title = Text("If writes are committed, all servers are healthy")
    cluster_feedback = Text(
        "You judged by the leader and the commits alone. A majority hides a faulty server until another one fails, so "
        "compare the servers with each other."
    )
    timeouts_title = Text("Any trouble with the leader means that the timeouts are too short")
    timeouts_feedback = Text(
        "You blamed the timeouts. They affect all servers alike, so first look for a server that differs from the rest."
    )
    leader_title = Text("The fault is always on the leader")
    leader_feedback = Text(
        "You blamed the leader. It feels the faults of every server, but the cause is where the abnormal values are."
    )
    restart_title = Text("A restart cures everything")
    restart_feedback = Text(
        "You restarted. That clears a server's volatile state, but it changes no disk, link or setting."
    )


READS_ONLY_THE_CLUSTER: Final = Misconception(
    name="reads-only-the-cluster",
    title=OperatingMistakes.cluster_title(),
    feedback=OperatingMistakes.cluster_feedback(),
    scenario="dials-slow-and-stable",
)

BLAMES_THE_TIMEOUTS: Final = Misconception(
    name="blames-the-timeouts",
    title=OperatingMistakes.timeouts_title(),
    feedback=OperatingMistakes.timeouts_feedback(),
    scenario="dials-each-pass",
)

BLAMES_THE_LEADER: Final = Misconception(
    name="blames-the-leader",
    title=OperatingMistakes.leader_title(),
    feedback=OperatingMistakes.leader_feedback(),
    scenario="dials-slow-and-stable",
)

RESTARTS_FIRST: Final = Misconception(
    name="restarts-first",
    title=OperatingMistakes.restart_title(),
    feedback=OperatingMistakes.restart_feedback(),
    scenario="dials-no-rest",
)
