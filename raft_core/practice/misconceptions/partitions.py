"""Wrong rules about what a partitioned cluster commits, and what it keeps afterwards (5.2 to 5.4)."""

from typing import Final

from raft_core.practice.misconceptions.declaration import Mistakes


class PartitionMistakes(Mistakes):
    """The misconceptions about partitions."""


LEADERS_SIDE_COMMITS: Final = PartitionMistakes.declare(
    "leaders-side-commits",
    key="leader",
    title="The leader's side keeps committing",
    feedback="You chose the leader's side. A leader without a majority can append entries, but it can't commit them "
    "(§5.3).",
    scenario="both-sides-of-a-cut",
)

LARGEST_SIDE_COMMITS: Final = PartitionMistakes.declare(
    "largest-side-commits",
    key="largest",
    title="The largest side keeps committing",
    feedback="You chose the largest side. Its running voters must be a majority of the whole cluster (§5.2).",
    scenario="what-another-server-buys",
)

COUNTS_ONLY_RUNNING: Final = PartitionMistakes.declare(
    "counts-only-running",
    key="running",
    title="A crashed server no longer counts",
    feedback="You counted only the running servers. A crashed server is a voter until a membership change removes it "
    "(§6).",
    scenario="what-another-server-buys",
)

MERGES_LOGS: Final = PartitionMistakes.declare(
    "merges-logs",
    key="merged",
    title="The logs are merged after a partition",
    feedback="You kept every entry. Raft never merges logs: a leader overwrites whatever conflicts with its own "
    "(§5.3).",
    scenario="both-sides-of-a-cut",
)

UNCOMMITTED_IS_LOST: Final = PartitionMistakes.declare(
    "uncommitted-is-lost",
    key="uncommitted",
    title="An uncommitted entry is always lost",
    feedback="You discarded every uncommitted entry. A leader keeps its whole log, so it commits the uncommitted "
    "entries that it has (§5.3, §5.4.2).",
    scenario="log-repair",
)
