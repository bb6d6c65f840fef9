"""Wrong rules about reads and leases (section 8, dissertation 6.4)."""

from typing import Final

from raft_core.practice.misconceptions.declaration import Mistakes


class ReadMistakes(Mistakes):
    """The misconceptions about reads."""


_READS, _CLOCKS = "reading-without-the-log", "whose-clock"

TRUSTS_OWN_STATE: Final = ReadMistakes.declare(
    "trusts-own-state",
    key="local",
    title="A server's own state is up to date",
    feedback="A server can't tell from its own state that it has been cut off. Even a leader may have been replaced "
    "without knowing it (§8).",
    scenario=_READS,
)

READS_NEED_THE_LOG: Final = ReadMistakes.declare(
    "reads-need-the-log",
    key="log",
    title="Only a read through the log is safe",
    feedback="A read through the log is always safe, but it waits for a majority and its disks. A read changes "
    "nothing, so it usually needs no entry (dissertation §6.4).",
    scenario=_READS,
)

MOST_CLOCKS_SUFFICE: Final = ReadMistakes.declare(
    "most-clocks-suffice",
    key="most",
    title="A lease is safe while most clocks are good",
    feedback="One fast clock is enough. The lease may depend on a bare majority that includes this follower, while "
    "the other followers are already free to vote (dissertation §6.4.1).",
    scenario=_CLOCKS,
)

FEARS_ANY_DRIFT: Final = ReadMistakes.declare(
    "fears-any-drift",
    key="drift",
    title="Any fast clock breaks a lease",
    feedback="The lease is shorter than the followers' promises, to allow for some drift. A fast clock only matters "
    "if that follower's promise ends before the lease does (dissertation §6.4.1).",
    scenario=_CLOCKS,
)

IGNORES_LEADER_CLOCK: Final = ReadMistakes.declare(
    "ignores-leader-clock",
    key="leader",
    title="Only the followers' clocks matter",
    feedback="The leader measures the lease with its own clock. If that clock is slow or stopped, the lease lasts "
    "longer in real time. If it's fast, the lease is shorter.",
    scenario=_CLOCKS,
)

FEARS_ANY_PAUSE: Final = ReadMistakes.declare(
    "fears-any-pause",
    key="pause",
    title="Any pause breaks a lease",
    feedback="This pause doesn't stop the clock. When the leader resumes, it sees that its lease has expired.",
    scenario=_CLOCKS,
)

READ_WAITS_FOR_ALL: Final = ReadMistakes.declare(
    "read-waits-for-all",
    key="all",
    title="The leader waits for every follower",
    feedback="The leader needs replies only from a majority, and it counts itself.",
    scenario=_READS,
)

READS_BEFORE_OWN_COMMIT: Final = ReadMistakes.declare(
    "reads-before-own-commit",
    key="new",
    title="A new leader knows what is committed",
    feedback="A new leader has all committed entries, but doesn't know which ones are committed. Read-index and "
    "leases wait until it has committed an entry from its own term (§8).",
    scenario="before-it-answers",
)
