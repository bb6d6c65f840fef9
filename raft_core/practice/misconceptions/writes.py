"""Wrong rules about the leader's own disk, and about writes that a crash interrupts (5.3, 5.4; dissertation 10.2.1)."""

from typing import Final

from raft_core.phrase import Text, Texts
from raft_core.practice.misconceptions.harm import harm
from raft_core.practice.problem import Misconception
from raft_core.practice.recorder import BY_HAND


class WriteMistakes(Texts):
    """The titles, corrections and captions of the misconceptions about the path of a write."""

    own_disk_title = Text("A commit needs the leader's disk")
    own_disk_feedback = Text(
        "You waited for the leader's disk. Any majority of disks is enough, even without the leader's (diss. 10.2.1)."
    )
    own_memory_title = Text("The leader counts itself before its disk has the entry")
    own_memory_feedback = Text(
        "You counted the leader from the start. It counts only once its own disk has the entry (diss. 10.2.1)."
    )
    own_memory_harm = Text(
        "This leader counts the entry in its memory. The client is told OK, S1 loses the entry in a crash, "
        "and helps to elect a leader that lacks it."
    )
    discarded_title = Text("A crash discards every uncommitted entry")
    discarded_feedback = Text(
        "You took an uncommitted entry for lost. A new leader keeps its whole log, and commits it later (§5.4.2)."
    )
    only_committed_title = Text("A write is safe only once the leader has committed it")
    only_committed_feedback = Text(
        "You waited for the commit. An entry of the latest term is safe as soon as a majority has stored it, "
        "even if no server knows that yet (§5.4.1)."
    )
    one_copy_title = Text("One surviving copy makes a write safe")
    one_copy_feedback = Text(
        "You relied on a minority. The other servers can elect a leader that overwrites the entry (§5.3)."
    )


_SCENARIO: Final = "the-path-of-one-write"

WAITS_FOR_OWN_DISK: Final = Misconception(
    name="waits-for-own-disk",
    title=WriteMistakes.own_disk_title(),
    feedback=WriteMistakes.own_disk_feedback(),
    scenario=_SCENARIO,
)

COUNTS_OWN_MEMORY: Final = Misconception(
    name="counts-own-memory",
    title=WriteMistakes.own_memory_title(),
    feedback=WriteMistakes.own_memory_feedback(),
    scenario=_SCENARIO,
    variant="counts_itself_before_fsync",
    harm=harm(
        WriteMistakes.own_memory_harm(),
        f"cluster S1 S2 S3 {BY_HAND} noop=off variant=counts_itself_before_fsync",
        "timeout S1; settle",
        "disk S1 fsync=5s; client c1 put x 1 to=S1",
        "deliver S1>S2; drop S1>S3",
        "deliver S2>S1; expect c1.last = ok",
        "crash S1",
        "disk S1 fsync=0us; restart S1",
        "timeout S3",
        "settle; expect violated.leader_completeness",
    ),
)

CRASH_DISCARDS: Final = Misconception(
    name="crash-discards-uncommitted",
    title=WriteMistakes.discarded_title(),
    feedback=WriteMistakes.discarded_feedback(),
    scenario=_SCENARIO,
)

ONLY_COMMITTED_IS_SAFE: Final = Misconception(
    name="only-committed-is-safe",
    title=WriteMistakes.only_committed_title(),
    feedback=WriteMistakes.only_committed_feedback(),
    scenario="the-election-restriction",
)

ONE_COPY_IS_SAFE: Final = Misconception(
    name="one-copy-is-safe",
    title=WriteMistakes.one_copy_title(),
    feedback=WriteMistakes.one_copy_feedback(),
    scenario=_SCENARIO,
)
