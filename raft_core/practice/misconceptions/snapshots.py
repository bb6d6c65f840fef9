"""Wrong rules about bringing a follower up to date, with entries or with a snapshot (5.3, 7)."""

from typing import Final

from raft_core.practice import topics
from raft_core.practice.misconceptions.declaration import Mistakes, harm_script
from raft_core.practice.recorder import BY_HAND


class SnapshotMistakes(Mistakes):
    """The misconceptions about catching up."""


MATCHES_THE_PROBE: Final = SnapshotMistakes.declare(
    "matches-the-probe",
    key="matches_the_probe",
    title="A success confirms only prevLogIndex",
    feedback="You stopped at the entry that matched. The request also carried the next entry, so matchIndex is "
    "prevLogIndex plus the number of entries (Figure 2).",
    scenario=topics.LOG_REPAIR,
)

ALWAYS_SENDS_SNAPSHOT: Final = SnapshotMistakes.declare(
    "always-sends-snapshot",
    key="always_sends_snapshot",
    title="A leader with a snapshot sends it to every follower that is behind",
    feedback="A leader sends its snapshot only if it has discarded the entry at nextIndex. It still knows the term "
    "of the snapshot's last entry, so it can use that as prevLogTerm (§7).",
    scenario=topics.SNAPSHOTS,
)

SNAPSHOT_COVERS_THE_LOG: Final = SnapshotMistakes.declare(
    "snapshot-covers-the-log",
    key="snapshot_covers_the_log",
    title="A snapshot brings a follower fully up to date",
    feedback="A snapshot confirms only the entries up to lastIncludedIndex. The leader sends the later ones with "
    "AppendEntries (§7).",
    scenario=topics.SNAPSHOTS,
)

DROPS_MATCHING_SUFFIX: Final = SnapshotMistakes.declare(
    "drops-matching-suffix",
    key="drops_matching_suffix",
    title="A snapshot always replaces the whole log",
    feedback="If the follower has the snapshot's last entry, it keeps the entries after it. It may already have "
    "acknowledged them (Figure 13).",
    scenario=topics.SNAPSHOTS,
    variant="snapshot_drops_suffix",
    caption="These servers discard their whole log. S3 loses an entry that it has acknowledged, and helps elect a "
    "leader that lacks it.",
    script=harm_script(
        f"cluster S1 S2 S3 {BY_HAND} variant=snapshot_drops_suffix\n"
        "server S1 term=3 log=1,1,2,2,3,3,3 commit=2\n"
        "server S2 term=3 log=1,1,2,2,3,3,3 commit=2\n"
        "server S3 term=3 log=1,1 commit=2",
        "timeout S1",
        "deliver S1>S2 RequestVote; deliver S2>S1 RequestVoteReply; drop S1>S3 RequestVote",
        "deliver S1>S3 AppendEntries",
        "client c1 put x 1 to=S1",
        "deliver S3>S1 AppendEntriesReply",
        "deliver S1>S3 AppendEntries",
        "deliver S1>S2 AppendEntries; deliver S2>S1 AppendEntriesReply; drop S1>S2 all",
        "snapshot S1",
        "heartbeat S1; drop S1>S2 all",
        "deliver S1>S3 InstallSnapshot",
        "deliver S3>S1 AppendEntriesReply",
        "timeout S2",
        "deliver S2>S3 RequestVote; deliver S3>S2 RequestVoteReply; expect violated.commit_backing",
        "expect violated.leader_completeness",
    ),
)

KEEPS_CONFLICTING_SUFFIX: Final = SnapshotMistakes.declare(
    "keeps-conflicting-suffix",
    key="keeps_conflicting_suffix",
    title="A snapshot replaces only the entries that it covers",
    feedback="If the follower's entry at lastIncludedIndex has a different term, everything after it is also outdated "
    "and must be discarded (Figure 13).",
    scenario=topics.SNAPSHOTS,
    variant="snapshot_keeps_conflict",
    caption="These servers keep their later entries. S3 ends up with term 2 entries after a term 3 snapshot.",
    script=harm_script(
        f"cluster S1 S2 S3 {BY_HAND} variant=snapshot_keeps_conflict\n"
        "server S1 term=3 snapshot=5@3 log=3 commit=6\n"
        "server S2 term=3 log=1,1,3,3,3,3 commit=6\n"
        "server S3 term=3 log=1,1,2,2,2,2,2 commit=2",
        "timeout S1",
        "deliver S1>S2 RequestVote; deliver S2>S1 RequestVoteReply; drop S1>S3 RequestVote",
        "deliver S1>S3 AppendEntries; deliver S3>S1 AppendEntriesReply",
        'deliver S1>S3 InstallSnapshot; expect S3.snapshot = "5@3"; expect violated.snapshot',
    ),
)

INSTALLS_OLD_SNAPSHOT: Final = SnapshotMistakes.declare(
    "installs-old-snapshot",
    key="installs_old_snapshot",
    title="Every snapshot that arrives is installed",
    feedback="A late or repeated snapshot may cover less than the follower has applied. Installing it would roll back "
    "the state machine, so the follower only acknowledges it (§7).",
    scenario=topics.SNAPSHOTS,
    variant="installs_old_snapshot",
    caption="These servers install every snapshot. A duplicate arrives late, and S3 rolls back what it has committed.",
    script=harm_script(
        f"cluster S1 S2 S3 {BY_HAND} variant=installs_old_snapshot\n"
        "server S1 term=1 snapshot=2@1 log=1 commit=3\n"
        "server S2 term=1 log=1,1,1 commit=3\n"
        "server S3 term=1",
        "timeout S1",
        "deliver S1>S2 RequestVote; deliver S2>S1 RequestVoteReply; drop S1>S3 RequestVote",
        "deliver S1>S3 AppendEntries; deliver S3>S1 AppendEntriesReply",
        "duplicate S1>S3 InstallSnapshot",
        "deliver S1>S3 InstallSnapshot; deliver S3>S1 InstallSnapshotReply",
        "deliver S1>S3 AppendEntries; deliver S3>S1 AppendEntriesReply",
        "deliver S1>S2 AppendEntries; deliver S2>S1 AppendEntriesReply",
        "heartbeat S1",
        "deliver S1>S3 AppendEntries; expect S3.commit = 4",
        "deliver S1>S3 InstallSnapshot; expect violated.monotonic_commit",
    ),
)
