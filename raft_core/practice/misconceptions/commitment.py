"""Wrong rules about when an entry is committed, and when it can no longer be lost (5.3, 5.4.2, 6)."""

from typing import Final

from raft_core.practice.misconceptions.declaration import Mistakes, harm_script
from raft_core.practice.recorder import BY_HAND


class CommitmentMistakes(Mistakes):
    """The misconceptions about commitment."""


COUNTS_OLD_TERMS: Final = CommitmentMistakes.declare(
    "counts-old-terms",
    key="old_terms",
    title="A leader commits entries from earlier terms by counting copies",
    feedback="You counted the copies of an entry from an earlier term. A leader commits such entries only together "
    "with an entry from its own term (§5.4.2).",
    scenario="only-your-own-term",
    variant="counts_old_terms",
    caption="These leaders count copies of old entries. S1 commits entry 2 that way, and S5 then overwrites it "
    "(Figure 8).",
    script=harm_script(
        f"cluster S1 S2 S3 S4 S5 {BY_HAND} noop=off variant=counts_old_terms\n"
        "server S1 term=3 log=1,2 commit=1\nserver S2 term=3 log=1,2 commit=1\nserver S3 term=3 log=1 commit=1\n"
        "server S4 term=3 log=1 commit=1\nserver S5 term=3 log=1,3 commit=1 down",
        "timeout S1",
        "deliver S1>S2; deliver S1>S3; deliver S1>S4",
        "deliver S2>S1; deliver S3>S1",
        "deliver S1>S2; deliver S1>S3",
        "deliver S2>S1; deliver S3>S1",
        "deliver S1>S3",
        "deliver S3>S1; expect S1.commit = 2",
        "crash S1; drop S1>S4 all; drop S1>S5 all; restart S5",
        "timeout S5; timeout S5",
        "settle; expect violated.leader_completeness and S3.log = 1,3",
    ),
)

MAJORITY_IS_COMMITTED: Final = CommitmentMistakes.declare(
    "majority-is-committed",
    key="majority",
    title="An entry on a majority is committed",
    feedback="You assumed that an entry on a majority is committed. A server whose last entry has a later term can "
    "still be elected and overwrite it (§5.4.2).",
    scenario="only-your-own-term",
    variant="counts_old_terms",
    harm=COUNTS_OLD_TERMS.harm,
)

WAITS_FOR_ALL: Final = CommitmentMistakes.declare(
    "waits-for-all",
    key="all",
    title="Every server must have an entry",
    feedback="You waited for every server. Raft needs only a majority, so a slow server doesn't delay anything (§5.3).",
    scenario="the-path-of-one-write",
)

LEADER_DOES_NOT_COUNT: Final = CommitmentMistakes.declare(
    "leader-does-not-count",
    key="itself",
    title="The leader doesn't count itself",
    feedback="You counted only the followers. The leader's own copy counts toward the majority (§5.3).",
    scenario="the-path-of-one-write",
)

COUNTS_UNACKNOWLEDGED: Final = CommitmentMistakes.declare(
    "counts-unacknowledged",
    key="unacknowledged",
    title="Unacknowledged copies count",
    feedback="You counted the entries in the followers' logs. The leader can't see those logs and counts only what "
    "matchIndex shows (Figure 2).",
    scenario="the-path-of-one-write",
)

COUNTS_LEARNERS: Final = CommitmentMistakes.declare(
    "counts-learners",
    key="learners",
    title="Learners count toward a majority",
    feedback="You counted a learner. It receives the log, but only voters form a majority (diss. 4.2.1).",
    scenario="one-server-at-a-time",
    variant="learners_count",
    caption="These servers count learners. S1 commits an entry with two learners, and the other voters elect a leader "
    "that lacks it.",
    script=harm_script(
        f"cluster S1 S2 S3 learners=S4,S5 {BY_HAND}",
        "timeout S1",
        "settle; set variant=learners_count",
        "partition S1 S4 S5 | S2 S3",
        "client c1 put x 1 to=S1",
        "settle; expect committed.x = 1",
        "set variant=none; timeout S2",
        "settle; expect S2.role = leader and violated.leader_completeness",
    ),
)

ONE_JOINT_MAJORITY: Final = CommitmentMistakes.declare(
    "one-joint-majority",
    key="union",
    title="A joint configuration needs one majority of all its servers",
    feedback="You counted the old and the new voters together. Each group needs its own majority (§6).",
    scenario="from-three-to-five",
    variant="joint_union",
    caption="These servers count both groups together. S1 commits with the new voters alone, and the old voters elect "
    "a leader that lacks the entry.",
    script=harm_script(
        f"cluster S1 S2 S3 learners=S4,S5,S6 {BY_HAND} variant=joint_union",
        "timeout S1",
        "settle",
        "partition S1 S4 S5 S6 | S2 S3",
        "reconfigure S4 S5 S6",
        "settle; expect S1.commit >= 2",
        "timeout S2",
        "settle; expect S2.role = leader and violated.leader_completeness",
    ),
)

ONLY_NEW_VOTERS_COUNT: Final = CommitmentMistakes.declare(
    "only-new-voters-count",
    key="new_only",
    title="In a joint configuration, only the new voters count",
    feedback="You counted only the new voters. A majority of the old voters is needed too (§6).",
    scenario="from-three-to-five",
)

REPLACED_LEADER_STOPS: Final = CommitmentMistakes.declare(
    "replaced-leader-stops",
    key="replaced",
    title="A leader stops committing as soon as another is elected",
    feedback="You assumed that the new election stops the old leader. The old leader keeps following its rules until "
    "it hears about the later term (§5.1).",
    scenario="a-leader-that-does-not-know",
)

TRUSTS_THE_BEST_LOG: Final = CommitmentMistakes.declare(
    "trusts-the-best-log",
    key="best_log",
    title="The most up-to-date log is safe",
    feedback="You trusted the most up-to-date log. Its server may fail, and a majority can elect a leader without "
    "that server (§5.4).",
    scenario="the-election-restriction",
)

ONLY_THE_NEXT_LEADER: Final = CommitmentMistakes.declare(
    "only-the-next-leader",
    key="next_leader",
    title="Only the next leader matters",
    feedback="It isn't enough that every server that can win now has the entry. A leader's repair can make a log less "
    "up to date, and then another server can win (§5.3, §5.4.1).",
    scenario="only-your-own-term",
)
