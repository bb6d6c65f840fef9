"""Wrong rules about standing for election and giving up leadership (5.1, 5.2)."""

from typing import Final

from raft_core.practice.misconceptions.declaration import Mistakes, harm_script
from raft_core.practice.recorder import BY_HAND


class CandidateMistakes(Mistakes):
    """The misconceptions about candidates and leaders."""


_THREE: Final = f"cluster S1 S2 S3 {BY_HAND}"

LEAVES_OWN_VOTE_FREE: Final = CandidateMistakes.declare(
    "leaves-own-vote-free",
    key="own_vote",
    title="A candidate doesn't need to record its own vote",
    feedback="A candidate sets votedFor to itself. Otherwise it could also vote for a rival in the same term (§5.2).",
    scenario="an-election",
    variant="leaves_own_vote_free",
    caption="These candidates leave votedFor empty. S1 wins, and also votes for S2. Both lead term 1.",
    script=harm_script(
        f"{_THREE} noop=off variant=leaves_own_vote_free",
        "timeout S1; timeout S2",
        "deliver S1>S3",
        "deliver S3>S1",
        "deliver S2>S1",
        "deliver S1>S2 RequestVoteReply; expect violated.election_safety",
    ),
)

COUNTS_OLD_VOTES: Final = CandidateMistakes.declare(
    "counts-old-votes",
    key="old_votes",
    title="Votes from older terms count",
    feedback="A vote is valid for only one term. In the next term, the voter may elect someone else (§5.1).",
    scenario="split-votes",
    variant="counts_old_votes",
    caption="These candidates count old votes. S1 wins term 2 with a vote from term 1, and S2 wins term 2 as well.",
    script=harm_script(
        f"{_THREE} variant=counts_old_votes",
        "timeout S1",
        "deliver S1>S2",
        "timeout S1",
        "deliver S2>S1",
        "timeout S2",
        "deliver S2>S3",
        "deliver S3>S2; expect violated.election_safety",
    ),
)

COUNTS_VOTES_TWICE: Final = CandidateMistakes.declare(
    "counts-votes-twice",
    key="replies",
    title="A candidate counts replies, not voters",
    feedback="Each voter counts once. The network can deliver the same reply twice (§5.2).",
    scenario="an-election",
    variant="counts_votes_twice",
    caption="These candidates count every reply. S1 and S3 each count one vote twice, and both lead term 1.",
    script=harm_script(
        f"cluster S1 S2 S3 S4 S5 {BY_HAND} variant=counts_votes_twice",
        "partition S1 S2 | S3 S4 S5",
        "timeout S1; timeout S3",
        "deliver S1>S2; deliver S3>S4",
        "duplicate S2>S1; duplicate S4>S3",
        "deliver S2>S1 all",
        "deliver S4>S3 all; expect violated.election_safety",
    ),
)

NEVER_STEPS_DOWN: Final = CandidateMistakes.declare(
    "never-steps-down",
    key="stays",
    title="A newer term doesn't change the role",
    feedback="A candidate or leader that sees a newer term in any request or reply becomes a follower (§5.1).",
    scenario="a-leader-that-does-not-know",
    variant="never_steps_down",
    caption="These servers keep their role. S1 adopts term 2, which S2 leads, and writes a different entry at the "
    "same index and term.",
    script=harm_script(
        f"{_THREE} variant=never_steps_down",
        "timeout S1; settle",
        "timeout S2",
        "deliver S2>S3; deliver S3>S2",
        "deliver S2>S1",
        "client c1 put x 1 to=S1; expect violated.log_matching",
    ),
)

CLEARS_VOTE_UNDER_LEADER: Final = CandidateMistakes.declare(
    "clears-vote-under-leader",
    key="clears",
    title="The vote is free again once there is a leader",
    feedback="votedFor is cleared only when the term changes. A slower candidate may still ask for a vote in that "
    "term (§5.2).",
    scenario="an-election",
    variant="clears_vote_under_leader",
    caption="These servers clear their vote. S2 votes for S1, hears from it, and votes for S3 in the same term.",
    script=harm_script(
        f"{_THREE} noop=off variant=clears_vote_under_leader",
        "timeout S1; timeout S3",
        "deliver S1>S2; deliver S2>S1",
        "deliver S1>S2",
        "deliver S3>S2",
        "deliver S2>S3; expect violated.election_safety",
    ),
)

COMPARES_WITH_COMMIT_INDEX: Final = CandidateMistakes.declare(
    "compares-with-commit-index",
    key="known",
    title="A candidate needs only the entries that the voter knows to be committed",
    feedback="A voter compares the candidate's log with its own entire log. It may hold a committed entry without "
    "knowing it yet (§5.4.1).",
    scenario="the-election-restriction",
    variant="compares_with_commit_index",
    caption="These servers compare logs only up to commitIndex. S2 doesn't know yet that entry 2 is committed, so it "
    "helps elect S3, which overwrites that entry.",
    script=harm_script(
        f"{_THREE} variant=compares_with_commit_index\n"
        "server S1 log=1,1 commit=2\nserver S2 log=1,1 commit=1\nserver S3 log=1 commit=1",
        "timeout S3",
        "deliver S3>S2",
        "deliver S2>S3; expect violated.leader_completeness",
        "settle; expect S2.log = 1,2",
    ),
)

RESTRICTION_IS_TERM_CHECK: Final = CandidateMistakes.declare(
    "restriction-is-term-check",
    key="term_check",
    title="The election restriction compares current terms",
    feedback="That check only refuses requests from earlier terms. The election restriction compares the logs "
    "(§5.4.1).",
    scenario="the-election-restriction",
)

RESTRICTION_IS_ONE_VOTE: Final = CandidateMistakes.declare(
    "restriction-is-one-vote",
    key="one_vote",
    title="The election restriction is one vote per term",
    feedback="That check prevents two leaders in one term. The election restriction compares the logs (§5.4.1).",
    scenario="the-election-restriction",
)
