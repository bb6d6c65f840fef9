"""Wrong rules about timeouts, and about what they guarantee (5.2, 5.6)."""

from typing import Final

from raft_core.practice import topics
from raft_core.practice.misconceptions.declaration import Mistakes


class TimingMistakes(Mistakes):
    """The misconceptions about timing."""


IGNORES_JITTER: Final = TimingMistakes.declare(
    "ignores-jitter",
    key="ignores_jitter",
    title="Heartbeats arrive as regularly as they are sent",
    feedback="You allowed only for the intervals between heartbeats. A slow heartbeat can follow a fast one, which "
    "widens the gap by the difference in their delays (§5.6).",
    scenario=topics.TIMING,
)

IGNORES_LOST_HEARTBEATS: Final = TimingMistakes.declare(
    "ignores-lost-heartbeats",
    key="ignores_lost_heartbeats",
    title="A timeout only has to outlast one heartbeat interval",
    feedback="You allowed for one interval. Each lost heartbeat adds another interval to the silence (§5.6).",
    scenario=topics.TIMING,
)

IGNORES_ELECTION_TIME: Final = TimingMistakes.declare(
    "ignores-election-time",
    key="ignores_election_time",
    title="Only followers have to wait",
    feedback="You allowed only for the heartbeats. A candidate's timer runs too and must outlast a round trip with "
    "its disk writes (§5.6).",
    scenario=topics.TIMING,
)

EXPECTS_A_DEADLINE: Final = TimingMistakes.declare(
    "expects-a-deadline",
    key="expects_a_deadline",
    title="Good timeouts guarantee a leader in time",
    feedback="Random timeouts don't guarantee a leader by a deadline, because they may keep tying. With equal "
    "timeouts, unbounded delays (FLP) or no running majority, there may never be a leader.",
    scenario=topics.TIMING,
)

TIMING_AFFECTS_SAFETY: Final = TimingMistakes.declare(
    "timing-affects-safety",
    key="timing_affects_safety",
    title="Bad timing makes Raft unsafe",
    feedback="Raft's safety depends on terms, votes and logs, not on clocks. Bad timing or too many crashes only stop "
    "its progress (§5.6).",
    scenario=topics.TIMING,
)
