"""Wrong rules about what a partitioned cluster commits, and what it keeps afterwards (5.2 to 5.4)."""

from typing import Final

from raft_core.phrase import Text, Texts
from raft_core.practice.problem import Misconception


class PartitionMistakes(Texts):
    """The titles and corrections of the misconceptions about partitions."""

    leader_title = Text("The leader's side keeps committing")
    leader_feedback = Text(
        "You chose the leader's side. A leader without a majority can append entries, but it cannot commit them (§5.3)."
    )
    largest_title = Text("The largest side keeps committing")
    largest_feedback = Text(
        "You chose the largest side. It needs running voters that are a majority of the whole cluster (§5.2)."
    )
    running_title = Text("A crashed server no longer counts")
    running_feedback = Text(
        "You counted only the running servers. A crashed server is a voter until a membership change removes it (§6)."
    )
    merged_title = Text("The logs are merged after a partition")
    merged_feedback = Text(
        "You kept every entry. Raft never merges logs: a leader overwrites whatever conflicts with its own (§5.3)."
    )
    uncommitted_title = Text("An uncommitted entry is always lost")
    uncommitted_feedback = Text(
        "You gave up every uncommitted entry. A leader keeps its whole log, so it commits such an entry if it has it "
        "(§5.3, §5.4.2)."
    )


LEADERS_SIDE_COMMITS: Final = Misconception(
    name="leaders-side-commits",
    title=PartitionMistakes.leader_title(),
    feedback=PartitionMistakes.leader_feedback(),
    scenario="both-sides-of-a-cut",
)

LARGEST_SIDE_COMMITS: Final = Misconception(
    name="largest-side-commits",
    title=PartitionMistakes.largest_title(),
    feedback=PartitionMistakes.largest_feedback(),
    scenario="what-another-server-buys",
)

COUNTS_ONLY_RUNNING: Final = Misconception(
    name="counts-only-running",
    title=PartitionMistakes.running_title(),
    feedback=PartitionMistakes.running_feedback(),
    scenario="what-another-server-buys",
)

MERGES_LOGS: Final = Misconception(
    name="merges-logs",
    title=PartitionMistakes.merged_title(),
    feedback=PartitionMistakes.merged_feedback(),
    scenario="both-sides-of-a-cut",
)

UNCOMMITTED_IS_LOST: Final = Misconception(
    name="uncommitted-is-lost",
    title=PartitionMistakes.uncommitted_title(),
    feedback=PartitionMistakes.uncommitted_feedback(),
    scenario="log-repair",
)
