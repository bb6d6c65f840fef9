"""The counters of one interval between two readings."""

from typing import Final

from raft_core.ids import ServerId

ELECTIONS: Final = 0
WINS: Final = 1
SNAPSHOTS: Final = 2
INSTALLS: Final = 3
FSYNCS: Final = 4
FSYNC_US: Final = 5
ARRIVED_IN: Final = 6
DELAY_IN_US: Final = 7
LOST_IN: Final = 8
ARRIVED_OUT: Final = 9
DELAY_OUT_US: Final = 10
LOST_OUT: Final = 11
LEADERS_SEEN: Final = 12
LATE_HEARTBEATS: Final = 13
COMMITTED: Final = 14
COMMITS: Final = 15
COMMIT_US: Final = 16
COUNTERS: Final = 17
"""The number of counters per server."""


class Interval:
    """The activity from `from_us` to `until_us`. It is not modified after that time.

    `counts` has `COUNTERS` counters for each server number. `latencies_us` has the latency of each commit.
    """

    __slots__ = ("counts", "from_us", "latencies_us", "led_us", "until_us")

    def __init__(self, from_us: int, until_us: int, servers: int) -> None:
        self.from_us = from_us
        self.until_us = until_us
        self.led_us = 0
        self.latencies_us: list[int] = []
        self.counts = [0] * (COUNTERS * servers)

    def copy(self) -> "Interval":
        twin = Interval(self.from_us, self.until_us, 0)
        twin.led_us = self.led_us
        twin.latencies_us = self.latencies_us[:]
        twin.counts = self.counts[:]
        return twin

    def add(self, server: ServerId, counter: int, amount: int = 1) -> None:
        self.counts[server * COUNTERS + counter] += amount
