"""Wrong rules about AppendEntries and its replies (5.3)."""

from typing import Final

from raft_core.practice.misconceptions.declaration import Mistakes, harm_script
from raft_core.practice.recorder import BY_HAND


class ReplicationMistakes(Mistakes):
    """The misconceptions about replication."""


_THREE: Final = f"cluster S1 S2 S3 {BY_HAND}"
_S2_DIVERGES: Final = "server S1 term=2 log=1,2\nserver S2 term=2 log=1,1\nserver S3 term=2 log=1,2"

OBEYS_OLD_LEADERS: Final = ReplicationMistakes.declare(
    "obeys-old-leaders",
    key="old_leader",
    title="A leader from an older term is still obeyed",
    feedback="An AppendEntries from an older term must be refused, even if its entries fit the log. Its sender is no "
    "longer the leader (§5.1).",
    scenario="a-leader-that-does-not-know",
    variant="accepts_old_leaders",
    caption="These servers obey old leaders. A late message from S1 replaces an entry that S3 knows to be committed.",
    script=harm_script(
        f"{_THREE} variant=accepts_old_leaders",
        "timeout S1",
        "deliver S1>S2; drop S1>S3",
        "deliver S2>S1",
        "timeout S2",
        "deliver S2>S3; deliver S3>S2",
        "deliver S2>S3; deliver S3>S2",
        "heartbeat S2; deliver S2>S3; expect S3.commit = 1 and S3.log = 2",
        "deliver S1>S3; expect S3.log = 1 and violations > 0",
    ),
)

SKIPS_CONSISTENCY_CHECK: Final = ReplicationMistakes.declare(
    "skips-consistency-check",
    key="no_check",
    title="Entries are appended without a check",
    feedback="A follower must refuse entries unless it has the preceding entry: one at prevLogIndex with prevLogTerm "
    "(§5.3).",
    scenario="log-repair",
    variant="skips_consistency_check",
    caption="These servers skip the consistency check. S2 misses an entry and stores the next one at the wrong index.",
    script=harm_script(
        f"{_THREE} variant=skips_consistency_check",
        "timeout S1; settle",
        "client c1 put x 1 to=S1",
        "drop S1>S2",
        "client c2 put y 2 to=S1",
        "deliver S1>S2; expect violated.log_matching",
    ),
)

IGNORES_PREV_LOG_TERM: Final = ReplicationMistakes.declare(
    "ignores-prev-log-term",
    key="index_only",
    title="A log that is long enough matches",
    feedback="It isn't enough that the log reaches prevLogIndex. The entry there must also have prevLogTerm (§5.3).",
    scenario="log-repair",
    variant="checks_index_only",
    caption="These servers ignore prevLogTerm. S2 keeps a wrong entry at index 2 and applies it when the leader "
    "commits.",
    script=harm_script(
        f"{_THREE} variant=checks_index_only\n{_S2_DIVERGES}",
        "timeout S1",
        "deliver S1>S2; deliver S1>S3",
        "deliver S2>S1; deliver S3>S1",
        "deliver S1>S2; expect S2.log = 1,1,3",
        "settle; heartbeat S1",
        "settle; expect violated.state_machine_safety",
    ),
)

KEEPS_CONFLICTING_ENTRIES: Final = ReplicationMistakes.declare(
    "keeps-conflicting-entries",
    key="conflicts",
    title="A follower never deletes entries",
    feedback="An entry with the same index as a new one but a different term must be deleted, along with all entries "
    "after it (§5.3).",
    scenario="log-repair",
    variant="keeps_conflicting_entries",
    caption="These servers never delete entries. S2 keeps a wrong entry at index 2 and applies it when the leader "
    "commits.",
    script=harm_script(
        f"{_THREE} variant=keeps_conflicting_entries\n{_S2_DIVERGES}",
        "timeout S1",
        "deliver S1>S2; deliver S1>S3",
        "deliver S2>S1; deliver S3>S1",
        "deliver S1>S2; deliver S2>S1",
        "deliver S1>S2; expect S2.log = 1,1,3",
        "settle; heartbeat S1",
        "settle; expect violated.state_machine_safety",
    ),
)

TRUNCATES_ALWAYS: Final = ReplicationMistakes.declare(
    "truncates-always",
    key="truncates",
    title="Every AppendEntries replaces the rest of the log",
    feedback="A follower deletes entries only if they conflict with new ones. A late message may cover less than the "
    "follower has already acknowledged (§5.3).",
    scenario="log-repair",
    variant="truncates_always",
    caption="These servers always truncate. A late message makes S2 delete a committed entry, and the next leader "
    "lacks it.",
    script=harm_script(
        f"{_THREE} variant=truncates_always",
        "timeout S1; settle; cut S1-S3",
        "heartbeat S1",
        "client c1 put x 1 to=S1",
        "deliver S1>S2 newest",
        "deliver S2>S1; expect c1.last = ok",
        "deliver S1>S2; expect S2.log = 1",
        "crash S1; timeout S2",
        "settle; expect violated.leader_completeness",
    ),
)

TRUSTS_LEADER_COMMIT: Final = ReplicationMistakes.declare(
    "trusts-leader-commit",
    key="trusts",
    title="A follower copies leaderCommit",
    feedback="A follower commits only the entries that this message proves match the leader's: up to prevLogIndex "
    "plus the number of entries (Figure 2).",
    scenario="the-path-of-one-write",
    variant="trusts_leader_commit",
    caption="These servers copy leaderCommit. A heartbeat says that index 3 is committed, and S2 applies its own "
    "entry 2, which differs from the leader's.",
    script=harm_script(
        f"{_THREE} parallel_disk=off variant=trusts_leader_commit\n{_S2_DIVERGES}",
        "cut S1-S2; timeout S1",
        "settle; expect S1.commit = 3",
        # While its disk is busy, a leader sends heartbeats without entries.
        "heal; disk S1 fsync=5s; client c1 put x 1 to=S1; heartbeat S1",
        "deliver S1>S2; expect violated.state_machine_safety",
    ),
)

LOWERS_COMMIT_INDEX: Final = ReplicationMistakes.declare(
    "lowers-commit-index",
    key="commit_back",
    title="commitIndex can decrease",
    feedback="commitIndex never decreases while a server is running. A late message or a new leader may know less "
    "(Figure 2).",
    scenario="the-path-of-one-write",
    variant="commit_goes_back",
    caption="These servers let commitIndex decrease. The new leader knows less than S1, so S1 uncommits an entry.",
    script=harm_script(
        f"{_THREE} noop=off variant=commit_goes_back\n"
        "server S1 log=1,1 commit=2\nserver S2 log=1,1 commit=1\nserver S3 log=1,1 commit=1",
        "timeout S2",
        "deliver S2>S1; deliver S1>S2",
        "deliver S2>S1; expect violated.monotonic_commit",
    ),
)

ACKNOWLEDGES_WHOLE_LOG: Final = ReplicationMistakes.declare(
    "acknowledges-whole-log",
    key="whole_log",
    title="A follower acknowledges its whole log",
    feedback="A successful AppendEntries proves a match only up to its last entry. The follower's later entries may "
    "come from another leader (§5.3).",
    scenario="log-repair",
    variant="acks_whole_log",
    caption="These servers acknowledge their whole log. S1 counts one of S2's old entries as a copy of its own, and "
    "commits a write that no follower has.",
    script=harm_script(
        f"{_THREE} noop=off variant=acks_whole_log\nserver S1 log=1\nserver S2 log=1,1\nserver S3 log=1",
        "timeout S1; drop S1>S2",
        "deliver S1>S3; deliver S3>S1",
        "deliver S1>S2",
        "client c1 put x 1 to=S1",
        "deliver S2>S1; expect c1.last = ok and violated.commit_backing",
    ),
)

COUNTS_REFUSALS: Final = ReplicationMistakes.declare(
    "counts-refusals",
    key="refusal",
    title="A refusal raises matchIndex",
    feedback="Only a successful reply raises matchIndex. A refusal proves that an entry is missing (§5.3).",
    scenario="log-repair",
    variant="match_from_refusal",
    caption="These leaders count refusals. S1 commits a write that no follower has.",
    script=harm_script(
        f"{_THREE} variant=match_from_refusal",
        "timeout S1; settle; cut S1-S3",
        "client c1 put x 1 to=S1",
        "drop S1>S2",
        "heartbeat S1",
        "deliver S1>S2",
        "deliver S2>S1; expect c1.last = ok and violated.commit_backing",
    ),
)

LOWERS_MATCH_INDEX: Final = ReplicationMistakes.declare(
    "lowers-match-index",
    key="match_back",
    title="The latest reply sets matchIndex",
    feedback="matchIndex never decreases within a term. Replies can arrive out of order, so the last one to arrive "
    "may be the oldest (Figure 2).",
    scenario="the-path-of-one-write",
    variant="match_index_goes_back",
    caption="These leaders trust the last reply to arrive. A late one makes S1 forget that S2 has entry 2.",
    script=harm_script(
        f"{_THREE} noop=off variant=match_index_goes_back",
        "timeout S1; settle",
        "client c1 put x 1 to=S1; client c2 put y 2 to=S1",
        "deliver S1>S2 all",
        "deliver S2>S1 newest; expect S1.match.S2 = 2",
        "deliver S2>S1; expect violated.monotonic_match",
    ),
)

COUNTS_OLD_ACKNOWLEDGEMENTS: Final = ReplicationMistakes.declare(
    "counts-old-acknowledgements",
    key="old_acks",
    title="Acknowledgments from older terms count",
    feedback="A leader ignores replies from older terms. They describe entries that may have been replaced since "
    "(§5.1).",
    scenario="a-leader-that-does-not-know",
    variant="believes_old_acks",
    caption="These leaders count old replies. S2 acknowledges an entry from term 1. When the reply arrives in term 3, "
    "S1 commits a different entry, which only two of five servers have.",
    script=harm_script(
        f"cluster S1 S2 S3 S4 S5 {BY_HAND} noop=off variant=believes_old_acks",
        "timeout S1; settle; partition S1 S2 | S3 S4 S5",
        "client c1 put x 1 to=S1; client c2 put x 2 to=S1; deliver S1>S2 all",
        "heal; drop S2>S1; timeout S3; drop S3>S2",
        "deliver S3>S4; deliver S3>S5; deliver S4>S3; deliver S5>S3",
        "client c3 put y 1 to=S3; heartbeat S3",
        "deliver S3>S1 all; expect S1.log = 2",
        "crash S3; timeout S1; drop S1>S2",
        "deliver S1>S4 RequestVote; deliver S1>S5 RequestVote; deliver S4>S1 all; deliver S5>S1 all",
        "client c4 put z 1 to=S1; deliver S1>S4 all; deliver S4>S1 all",
        "deliver S1>S4 all; deliver S4>S1 all; expect S1.match.S4 = 2 and S1.commit = 0",
        "deliver S2>S1; expect violated.commit_backing",
    ),
)
