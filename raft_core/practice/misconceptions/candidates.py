"""Wrong rules about standing for election and giving up leadership (5.1, 5.2)."""

from typing import Final

from raft_core.phrase import Text, Texts
from raft_core.practice.misconceptions.harm import harm
from raft_core.practice.problem import Misconception
from raft_core.practice.recorder import BY_HAND


class CandidateMistakes(Texts):
    """The titles, corrections and captions of the misconceptions about candidates and leaders."""

    own_vote_title = Text("A candidate need not record its own vote")
    own_vote_feedback = Text(
        "A candidate sets votedFor to itself. Otherwise it could also vote for a rival in the same term (§5.2)."
    )
    own_vote_harm = Text("These candidates leave votedFor empty. S1 wins, and also votes for S2. Both lead term 1.")
    old_votes_title = Text("Votes from older terms count")
    old_votes_feedback = Text(
        "A vote is valid for one term only. In the next term, the voter may elect someone else (§5.1)."
    )
    old_votes_harm = Text(
        "These candidates count old votes. S1 wins term 2 with a vote from term 1, and S2 wins term 2 as well."
    )
    replies_title = Text("A candidate counts replies, not voters")
    replies_feedback = Text("Each voter counts once. The network can deliver the same reply twice (§5.2).")
    replies_harm = Text(
        "These candidates count every reply. S1 and S3 each count one vote twice, and both lead term 1."
    )
    stays_title = Text("A newer term does not change the role")
    stays_feedback = Text(
        "A candidate or leader that sees a newer term in any request or reply becomes a follower (§5.1)."
    )
    stays_harm = Text(
        "These servers keep their role. S1 adopts term 2, which S2 leads, and writes a different entry at the same "
        "index and term."
    )
    clears_title = Text("The vote is free again once there is a leader")
    clears_feedback = Text(
        "votedFor is cleared only when the term changes. A slower candidate of the same term may still ask (§5.2)."
    )
    clears_harm = Text("These servers clear their vote. S2 elects S1, hears from it, and elects S3 in the same term.")
    known_title = Text("A candidate needs only the entries that the voter knows to be committed")
    known_feedback = Text(
        "A voter compares the candidate's log with its whole log. It may hold a committed entry without knowing "
        "that yet (§5.4.1)."
    )
    known_harm = Text(
        "These servers compare with their commitIndex. S2 does not know yet that entry 2 is committed, and elects S3, "
        "which overwrites it."
    )
    term_check_title = Text("The election restriction compares current terms")
    term_check_feedback = Text(
        "That check only refuses requests from earlier terms. The election restriction compares the logs (§5.4.1)."
    )
    one_vote_title = Text("The election restriction is one vote per term")
    one_vote_feedback = Text(
        "That check prevents two leaders in one term. The election restriction compares the logs (§5.4.1)."
    )


_THREE: Final = f"cluster S1 S2 S3 {BY_HAND}"

LEAVES_OWN_VOTE_FREE: Final = Misconception(
    name="leaves-own-vote-free",
    title=CandidateMistakes.own_vote_title(),
    feedback=CandidateMistakes.own_vote_feedback(),
    scenario="an-election",
    variant="leaves_own_vote_free",
    harm=harm(
        CandidateMistakes.own_vote_harm(),
        f"{_THREE} noop=off variant=leaves_own_vote_free",
        "timeout S1; timeout S2",
        "deliver S1>S3",
        "deliver S3>S1",
        "deliver S2>S1",
        "deliver S1>S2 RequestVoteReply; expect violated.election_safety",
    ),
)

COUNTS_OLD_VOTES: Final = Misconception(
    name="counts-old-votes",
    title=CandidateMistakes.old_votes_title(),
    feedback=CandidateMistakes.old_votes_feedback(),
    scenario="split-votes",
    variant="counts_old_votes",
    harm=harm(
        CandidateMistakes.old_votes_harm(),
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

COUNTS_VOTES_TWICE: Final = Misconception(
    name="counts-votes-twice",
    title=CandidateMistakes.replies_title(),
    feedback=CandidateMistakes.replies_feedback(),
    scenario="an-election",
    variant="counts_votes_twice",
    harm=harm(
        CandidateMistakes.replies_harm(),
        f"cluster S1 S2 S3 S4 S5 {BY_HAND} variant=counts_votes_twice",
        "partition S1 S2 | S3 S4 S5",
        "timeout S1; timeout S3",
        "deliver S1>S2; deliver S3>S4",
        "duplicate S2>S1; duplicate S4>S3",
        "deliver S2>S1 all",
        "deliver S4>S3 all; expect violated.election_safety",
    ),
)

NEVER_STEPS_DOWN: Final = Misconception(
    name="never-steps-down",
    title=CandidateMistakes.stays_title(),
    feedback=CandidateMistakes.stays_feedback(),
    scenario="a-leader-that-does-not-know",
    variant="never_steps_down",
    harm=harm(
        CandidateMistakes.stays_harm(),
        f"{_THREE} variant=never_steps_down",
        "timeout S1; settle",
        "timeout S2",
        "deliver S2>S3; deliver S3>S2",
        "deliver S2>S1",
        "client c1 put x 1 to=S1; expect violated.log_matching",
    ),
)

CLEARS_VOTE_UNDER_LEADER: Final = Misconception(
    name="clears-vote-under-leader",
    title=CandidateMistakes.clears_title(),
    feedback=CandidateMistakes.clears_feedback(),
    scenario="an-election",
    variant="clears_vote_under_leader",
    harm=harm(
        CandidateMistakes.clears_harm(),
        f"{_THREE} noop=off variant=clears_vote_under_leader",
        "timeout S1; timeout S3",
        "deliver S1>S2; deliver S2>S1",
        "deliver S1>S2",
        "deliver S3>S2",
        "deliver S2>S3; expect violated.election_safety",
    ),
)

COMPARES_WITH_COMMIT_INDEX: Final = Misconception(
    name="compares-with-commit-index",
    title=CandidateMistakes.known_title(),
    feedback=CandidateMistakes.known_feedback(),
    scenario="the-election-restriction",
    variant="compares_with_commit_index",
    harm=harm(
        CandidateMistakes.known_harm(),
        f"{_THREE} variant=compares_with_commit_index\n"
        "server S1 log=1,1 commit=2\nserver S2 log=1,1 commit=1\nserver S3 log=1 commit=1",
        "timeout S3",
        "deliver S3>S2",
        "deliver S2>S3; expect violated.leader_completeness",
        "settle; expect S2.log = 1,2",
    ),
)

RESTRICTION_IS_TERM_CHECK: Final = Misconception(
    name="restriction-is-term-check",
    title=CandidateMistakes.term_check_title(),
    feedback=CandidateMistakes.term_check_feedback(),
    scenario="the-election-restriction",
)

RESTRICTION_IS_ONE_VOTE: Final = Misconception(
    name="restriction-is-one-vote",
    title=CandidateMistakes.one_vote_title(),
    feedback=CandidateMistakes.one_vote_feedback(),
    scenario="the-election-restriction",
)
