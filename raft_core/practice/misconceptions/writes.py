"""Wrong rules about the leader's own disk, and about writes that a crash interrupts (5.3, 5.4; dissertation 10.2.1)."""

from typing import Final

from raft_core.practice.misconceptions.declaration import Mistakes, harm_script
from raft_core.practice.recorder import BY_HAND


class WriteMistakes(Mistakes):
    """The misconceptions about the path of a write."""


_SCENARIO: Final = "the-path-of-one-write"

WAITS_FOR_OWN_DISK: Final = WriteMistakes.declare(
    "waits-for-own-disk",
    key="own_disk",
    title="Raft requires the leader's disk for a commit",
    feedback="You waited for the leader's disk. etcd does that, but this leader commits as early as Raft allows: any "
    "majority of disks is enough (diss. 10.2.1).",
    scenario=_SCENARIO,
)

COUNTS_OWN_MEMORY: Final = WriteMistakes.declare(
    "counts-own-memory",
    key="own_memory",
    title="The leader counts itself before the entry is on disk",
    feedback="You counted the leader from the start. Its copy counts only once it's on disk (diss. 10.2.1).",
    scenario=_SCENARIO,
    variant="counts_itself_before_fsync",
    caption="This leader counts its in-memory copy. The client is told OK. S1 then loses the entry in a crash and "
    "helps elect a leader that lacks it.",
    script=harm_script(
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

CRASH_DISCARDS: Final = WriteMistakes.declare(
    "crash-discards-uncommitted",
    key="discarded",
    title="A crash discards every uncommitted entry",
    feedback="You assumed that an entry past commitIndex is lost. A new leader keeps and replicates its whole log "
    "(§5.3).",
    scenario=_SCENARIO,
)

ONLY_COMMITTED_IS_SAFE: Final = WriteMistakes.declare(
    "only-committed-is-safe",
    key="only_committed",
    title="A write is safe only once the leader knows that it is committed",
    feedback="You waited for the leader's commitIndex. An entry from the latest term is committed as soon as a "
    "majority has stored it, even if no server knows that yet (§5.3).",
    scenario="the-election-restriction",
)

ONE_COPY_IS_SAFE: Final = WriteMistakes.declare(
    "one-copy-is-safe",
    key="one_copy",
    title="One surviving copy makes a write safe",
    feedback="Only a minority has the entry. The other servers can elect a leader that overwrites it (§5.3).",
    scenario=_SCENARIO,
)
