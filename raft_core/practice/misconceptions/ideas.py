"""The wrong rules behind the quick checks, in words that need only the scenario that each check follows."""

from typing import Final

from raft_core.practice.misconceptions.declaration import Mistakes


class IdeaMistakes(Mistakes):
    """The misconceptions that the quick checks expose."""


MAJORITY_OF_THE_RUNNING: Final = IdeaMistakes.declare(
    "majority-of-the-running",
    key="running",
    title="A majority of the running servers is enough",
    feedback="You counted only the running servers. A majority is more than half of all servers, crashed or not.",
    scenario="your-first-cluster",
)

COMMITTED_SURVIVES_ANY_LEADER: Final = IdeaMistakes.declare(
    "committed-survives-any-leader",
    key="appointed",
    title="An acknowledged write survives no matter who leads",
    feedback="You expected no loss. Only an election protects an acknowledged write. A leader that wasn't elected "
    "keeps only what's in its own log.",
    scenario="the-runbook",
)

CHANGE_COUNTS_ONCE_COMMITTED: Final = IdeaMistakes.declare(
    "change-counts-once-committed",
    key="change",
    title="A membership change counts once it is committed",
    feedback="You counted the old voters. A server uses the latest configuration in its log, committed or not (§6).",
    scenario="one-server-at-a-time",
)
