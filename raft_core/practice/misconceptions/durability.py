"""Wrong rules about what must be on disk, and what a restart keeps (Figure 2, State)."""

from typing import Final

from raft_core.practice.misconceptions.declaration import Mistakes, harm_script
from raft_core.practice.recorder import BY_HAND


class DurabilityMistakes(Mistakes):
    """The misconceptions about durability."""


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

ACKNOWLEDGES_BEFORE_FSYNC: Final = DurabilityMistakes.declare(
    "acknowledges-before-fsync",
    key="early_ack",
    title="A follower may reply before the entries are on disk",
    feedback="New entries and a new term must be on disk before the reply is sent. The leader counts the reply as a "
    "copy that survives a crash (Figure 2).",
    scenario="what-the-disk-must-remember",
    variant="ack_before_fsync",
    caption="These servers reply before they write. S2 acknowledges an entry and loses it in a crash. The client was "
    "told OK, but the next leader lacks the entry.",
    script=harm_script(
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

VOTES_BEFORE_FSYNC: Final = DurabilityMistakes.declare(
    "votes-before-fsync",
    key="early_vote",
    title="A vote may be sent before it is on disk",
    feedback="currentTerm and votedFor must be on disk before a vote is sent or counted. Otherwise a crash lets the "
    "server vote again in the same term (Figure 2).",
    scenario="what-the-disk-must-remember",
    variant="votes_before_fsync",
    caption="These servers reply before they write. S3 votes for S1, crashes, and votes for S2. Both lead term 1.",
    script=harm_script(f"{_THREE} variant=votes_before_fsync\ndisk S3 fsync=5s", *_VOTES_AGAIN),
)

FORGETS_VOTE: Final = DurabilityMistakes.declare(
    "forgets-vote",
    key="vote",
    title="A restart clears votedFor",
    feedback="votedFor is persistent. A server that forgot it could vote twice in the same term (Figure 2).",
    scenario="what-the-disk-must-remember",
    variant="forgets_vote",
    caption="These servers forget their vote. S3 votes for S1, restarts, and votes for S2. Both lead term 1.",
    script=harm_script(f"{_THREE} variant=forgets_vote", *_VOTES_AGAIN),
)

FORGETS_TERM: Final = DurabilityMistakes.declare(
    "forgets-term",
    key="term",
    title="A restart clears currentTerm",
    feedback="currentTerm is persistent. A server that forgot it could take part in an old term again (Figure 2).",
    scenario="what-the-disk-must-remember",
    variant="forgets_term",
    caption="These servers forget their term. S3 votes for S1, restarts, and votes for S2. Both lead term 1.",
    script=harm_script(f"{_THREE} variant=forgets_term", *_VOTES_AGAIN),
)

KEEPS_VOLATILE_STATE: Final = DurabilityMistakes.declare(
    "keeps-volatile-state",
    key="volatile",
    title="A restart keeps the role and commitIndex",
    feedback="Only currentTerm, votedFor and the log are persistent. A server restarts as a follower with commitIndex "
    "0, and a leader tells it the rest (Figure 2).",
    scenario="what-the-disk-must-remember",
)
