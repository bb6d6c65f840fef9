"""Wrong rules about when an entry is committed, and when it can no longer be lost (5.3, 5.4.2, 6)."""

from typing import Final

from raft_core.phrase import Text, Texts
from raft_core.practice.misconceptions.harm import harm
from raft_core.practice.problem import Misconception
from raft_core.practice.recorder import BY_HAND


class CommitmentMistakes(Texts):
    """The titles, corrections and captions of the misconceptions about commitment."""

    majority_title = Text("An entry on a majority is committed")
    majority_feedback = Text(
        "You took an entry on a majority for committed. "
        "A server whose last entry has a later term can still be elected and overwrite it (§5.4.2)."
    )
    old_terms_title = Text("A leader commits entries of earlier terms by counting")
    old_terms_feedback = Text(
        "You counted the copies of an entry of an earlier term. "
        "A leader commits such entries only together with an entry of its own term (§5.4.2)."
    )
    old_terms_harm = Text(
        "These leaders count copies of old entries. S1 commits entry 2 that way, and S5 then overwrites it (Figure 8)."
    )
    all_title = Text("Every server must have an entry")
    all_feedback = Text(
        "You waited for every server. Raft needs only a majority, so a slow server delays nothing (§5.3)."
    )
    itself_title = Text("The leader does not count itself")
    itself_feedback = Text("You counted only the followers. The leader's own copy counts towards the majority (§5.3).")
    unacknowledged_title = Text("Unacknowledged copies count")
    unacknowledged_feedback = Text(
        "You counted the entries in the followers' logs. "
        "The leader cannot see those logs, and counts only what matchIndex confirms (Figure 2)."
    )
    learners_title = Text("Learners count towards a majority")
    learners_feedback = Text(
        "You counted a learner. It receives the log, but only voters form a majority (diss. 4.2.1)."
    )
    learners_harm = Text(
        "These servers count learners. S1 commits an entry with two learners, and the other voters elect a leader "
        "that lacks it."
    )
    union_title = Text("A joint configuration needs one majority of all its servers")
    union_feedback = Text(
        "You counted the old and the new voters together. Each of the two groups must have its own majority (§6)."
    )
    union_harm = Text(
        "These servers count both groups together. S1 commits with the new voters alone, and the old voters elect a "
        "leader that lacks the entry."
    )
    new_only_title = Text("In a joint configuration, only the new voters count")
    new_only_feedback = Text("You counted only the new voters. A majority of the old voters is needed too (§6).")
    replaced_title = Text("A leader stops committing as soon as another is elected")
    replaced_feedback = Text(
        "You let the new election stop the old leader. It follows its rules until it hears of the later term (§5.1)."
    )
    best_log_title = Text("The most up-to-date log is safe")
    best_log_feedback = Text(
        "You trusted the most up-to-date log. Its server may fail, and a majority can elect a leader without it (§5.4)."
    )
    next_leader_title = Text("Only the next leader matters")
    next_leader_feedback = Text(
        "It is not enough that every server that can win now has the entry. "
        "A leader's repair can make a log less up to date, and then another server can win (§5.3, §5.4.1)."
    )


_FIGURE_8: Final = harm(
    CommitmentMistakes.old_terms_harm(),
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
)

MAJORITY_IS_COMMITTED: Final = Misconception(
    name="majority-is-committed",
    title=CommitmentMistakes.majority_title(),
    feedback=CommitmentMistakes.majority_feedback(),
    scenario="only-your-own-term",
    variant="counts_old_terms",
    harm=_FIGURE_8,
)

COUNTS_OLD_TERMS: Final = Misconception(
    name="counts-old-terms",
    title=CommitmentMistakes.old_terms_title(),
    feedback=CommitmentMistakes.old_terms_feedback(),
    scenario="only-your-own-term",
    variant="counts_old_terms",
    harm=_FIGURE_8,
)

WAITS_FOR_ALL: Final = Misconception(
    name="waits-for-all",
    title=CommitmentMistakes.all_title(),
    feedback=CommitmentMistakes.all_feedback(),
    scenario="the-path-of-one-write",
)

LEADER_DOES_NOT_COUNT: Final = Misconception(
    name="leader-does-not-count",
    title=CommitmentMistakes.itself_title(),
    feedback=CommitmentMistakes.itself_feedback(),
    scenario="the-path-of-one-write",
)

COUNTS_UNACKNOWLEDGED: Final = Misconception(
    name="counts-unacknowledged",
    title=CommitmentMistakes.unacknowledged_title(),
    feedback=CommitmentMistakes.unacknowledged_feedback(),
    scenario="the-path-of-one-write",
)

COUNTS_LEARNERS: Final = Misconception(
    name="counts-learners",
    title=CommitmentMistakes.learners_title(),
    feedback=CommitmentMistakes.learners_feedback(),
    scenario="one-server-at-a-time",
    variant="learners_count",
    harm=harm(
        CommitmentMistakes.learners_harm(),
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

ONE_JOINT_MAJORITY: Final = Misconception(
    name="one-joint-majority",
    title=CommitmentMistakes.union_title(),
    feedback=CommitmentMistakes.union_feedback(),
    scenario="from-three-to-five",
    variant="joint_union",
    harm=harm(
        CommitmentMistakes.union_harm(),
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

ONLY_NEW_VOTERS_COUNT: Final = Misconception(
    name="only-new-voters-count",
    title=CommitmentMistakes.new_only_title(),
    feedback=CommitmentMistakes.new_only_feedback(),
    scenario="from-three-to-five",
)

REPLACED_LEADER_STOPS: Final = Misconception(
    name="replaced-leader-stops",
    title=CommitmentMistakes.replaced_title(),
    feedback=CommitmentMistakes.replaced_feedback(),
    scenario="a-leader-that-does-not-know",
)

TRUSTS_THE_BEST_LOG: Final = Misconception(
    name="trusts-the-best-log",
    title=CommitmentMistakes.best_log_title(),
    feedback=CommitmentMistakes.best_log_feedback(),
    scenario="the-election-restriction",
)

ONLY_THE_NEXT_LEADER: Final = Misconception(
    name="only-the-next-leader",
    title=CommitmentMistakes.next_leader_title(),
    feedback=CommitmentMistakes.next_leader_feedback(),
    scenario="only-your-own-term",
)
