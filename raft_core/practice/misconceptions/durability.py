"""Wrong rules about what must be on disk, and what a restart keeps (Figure 2, State)."""

from typing import Final

from raft_core.phrase import Text, Texts
from raft_core.practice.misconceptions.harm import harm
from raft_core.practice.problem import Misconception
from raft_core.practice.recorder import BY_HAND


class DurabilityMistakes(Texts):
    """The titles, corrections and captions of the misconceptions about durability."""

    early_ack_title = Text("A follower may reply before its disk has the entries")
    early_ack_feedback = Text(
        "New entries and a new term must be on disk before the reply is sent. "
        "The leader counts the reply as a copy that survives a crash (Figure 2)."
    )
    early_ack_harm = Text(
        "These servers reply before they write. S2 acknowledges an entry and loses it in a crash. "
        "The client was told OK, but the next leader lacks the entry."
    )
    early_vote_title = Text("A vote may be sent before it is on disk")
    early_vote_feedback = Text(
        "currentTerm and votedFor must be on disk before a vote is sent or counted. "
        "Otherwise a crash lets the server vote again in the same term (Figure 2)."
    )
    early_vote_harm = Text(
        "These servers reply before they write. S3 votes for S1, crashes, and votes for S2. Both lead term 1."
    )
    vote_title = Text("A restart clears votedFor")
    vote_feedback = Text(
        "votedFor is persistent. A server that forgot it could vote twice in the same term (Figure 2)."
    )
    vote_harm = Text("These servers forget their vote. S3 votes for S1, restarts, and votes for S2. Both lead term 1.")
    term_title = Text("A restart clears currentTerm")
    term_feedback = Text(
        "currentTerm is persistent. A server that forgot it could take part in an old term again (Figure 2)."
    )
    term_harm = Text("These servers forget their term. S3 votes for S1, restarts, and votes for S2. Both lead term 1.")
    volatile_title = Text("A restart keeps the role and commitIndex")
    volatile_feedback = Text(
        "Only currentTerm, votedFor and the log are persistent. "
        "A server restarts as a follower with commitIndex 0, and a leader tells it the rest (Figure 2)."
    )


_THREE: Final = f"cluster S1 S2 S3 {BY_HAND} noop=off"
_VOTES_AGAIN: Final = (
    "timeout S1; timeout S2",
    "deliver S1>S3",
    "deliver S3>S1",
    "crash S3",
    "restart S3",
    "deliver S2>S3",
    "deliver S3>S2; expect violated.election_safety",
)

ACKNOWLEDGES_BEFORE_FSYNC: Final = Misconception(
    name="acknowledges-before-fsync",
    title=DurabilityMistakes.early_ack_title(),
    feedback=DurabilityMistakes.early_ack_feedback(),
    scenario="what-the-disk-must-remember",
    variant="ack_before_fsync",
    harm=harm(
        DurabilityMistakes.early_ack_harm(),
        f"{_THREE} variant=ack_before_fsync",
        "timeout S1; settle; cut S1-S3",
        "disk S2 fsync=5s; client c1 put x 1 to=S1",
        "deliver S1>S2",
        "deliver S2>S1; expect c1.last = ok",
        "crash S1; crash S2",
        "disk S2 fsync=0us; restart S2",
        "timeout S3",
        "settle; expect violated.leader_completeness",
    ),
)

VOTES_BEFORE_FSYNC: Final = Misconception(
    name="votes-before-fsync",
    title=DurabilityMistakes.early_vote_title(),
    feedback=DurabilityMistakes.early_vote_feedback(),
    scenario="what-the-disk-must-remember",
    variant="votes_before_fsync",
    harm=harm(
        DurabilityMistakes.early_vote_harm(), f"{_THREE} variant=votes_before_fsync\ndisk S3 fsync=5s", *_VOTES_AGAIN
    ),
)

FORGETS_VOTE: Final = Misconception(
    name="forgets-vote",
    title=DurabilityMistakes.vote_title(),
    feedback=DurabilityMistakes.vote_feedback(),
    scenario="what-the-disk-must-remember",
    variant="forgets_vote",
    harm=harm(DurabilityMistakes.vote_harm(), f"{_THREE} variant=forgets_vote", *_VOTES_AGAIN),
)

FORGETS_TERM: Final = Misconception(
    name="forgets-term",
    title=DurabilityMistakes.term_title(),
    feedback=DurabilityMistakes.term_feedback(),
    scenario="what-the-disk-must-remember",
    variant="forgets_term",
    harm=harm(DurabilityMistakes.term_harm(), f"{_THREE} variant=forgets_term", *_VOTES_AGAIN),
)

KEEPS_VOLATILE_STATE: Final = Misconception(
    name="keeps-volatile-state",
    title=DurabilityMistakes.volatile_title(),
    feedback=DurabilityMistakes.volatile_feedback(),
    scenario="what-the-disk-must-remember",
)
