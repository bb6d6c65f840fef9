"""Wrong rules about who gets a vote and who wins an election (5.2, 5.4.1)."""

from typing import Final

from raft_core.phrase import Text, Texts
from raft_core.practice.misconceptions.harm import harm
from raft_core.practice.problem import Misconception
from raft_core.practice.recorder import BY_HAND


class ElectionMistakes(Texts):
    """The titles, corrections and captions of the misconceptions about elections."""

    length_title = Text("The longer log is more up to date")
    length_feedback = Text("You compared the lengths of the logs. Raft compares the last terms first (§5.4.1).")
    length_harm = Text(
        "These servers compare lengths only. S1 wins with its longer, older log, and overwrites a committed entry."
    )
    last_term_title = Text("Only the last term counts")
    last_term_feedback = Text(
        "You compared only the last terms. If they are equal, the longer log is more up to date (§5.4.1)."
    )
    last_term_harm = Text(
        "These servers compare last terms only. S3 wins with a shorter log, and overwrites a committed entry."
    )
    any_log_title = Text("Logs do not matter in an election")
    any_log_feedback = Text(
        "You did not compare the logs. A server refuses a candidate whose log is less up to date than its own (§5.4.1)."
    )
    any_log_harm = Text("These servers vote for any log. S3 wins with an empty log, and overwrites a committed entry.")
    best_title = Text("Only the most up-to-date log can win")
    best_feedback = Text(
        "You chose only the most up-to-date log. A candidate needs a majority of the votes, not all of them (§5.4.1)."
    )
    half_title = Text("Half of the servers are a majority")
    half_feedback = Text("You took half of the servers for a majority. A majority is more than half (§5.2).")
    half_harm = Text(
        "These servers take half for a majority. S1 and S3 each get two votes of four, and both lead term 1."
    )
    twice_title = Text("A server can vote for several candidates in one term")
    twice_feedback = Text("You let a server vote for a second candidate. It has one vote in each term (§5.2).")
    twice_harm = Text("These servers vote more than once. S3 votes for S1 and for S2, and both lead term 1.")
    old_vote_title = Text("A vote of an earlier term still counts")
    old_vote_feedback = Text(
        "You let a vote of an earlier term stand. A server that sees a later term adopts it and clears votedFor (§5.1)."
    )
    old_vote_harm = Text("These servers keep their votes. They voted for S1, which is down, so S2 cannot be elected.")
    repeat_title = Text("A server refuses a repeated request")
    repeat_feedback = Text(
        "You refused a candidate that already has the vote. A repeated request gets the same reply (Figure 2)."
    )
    repeat_harm = Text("S2 votes for S1, but the reply is lost. S2 refuses the repeated request, and S1 does not win.")
    stale_title = Text("The term of a request does not matter")
    stale_feedback = Text("You granted a request of an earlier term. A server refuses every such request (§5.1).")


COMPARES_LENGTHS: Final = Misconception(
    name="compares-lengths",
    title=ElectionMistakes.length_title(),
    feedback=ElectionMistakes.length_feedback(),
    scenario="the-election-restriction",
    variant="compares_log_length_only",
    harm=harm(
        ElectionMistakes.length_harm(),
        f"cluster S1 S2 S3 {BY_HAND} variant=compares_log_length_only\n"
        "server S1 term=2 log=1,1,1\nserver S2 term=2 log=2 commit=1\nserver S3 term=2 log=2",
        "timeout S1",
        "deliver S1>S3",
        "deliver S3>S1; expect violated.leader_completeness",
        "settle; expect S3.log = 1,1,1,3",
    ),
)

COMPARES_LAST_TERMS: Final = Misconception(
    name="compares-last-terms",
    title=ElectionMistakes.last_term_title(),
    feedback=ElectionMistakes.last_term_feedback(),
    scenario="the-election-restriction",
    variant="compares_last_term_only",
    harm=harm(
        ElectionMistakes.last_term_harm(),
        f"cluster S1 S2 S3 {BY_HAND} variant=compares_last_term_only\n"
        "server S1 log=1,1 commit=2\nserver S2 log=1,1 commit=1\nserver S3 log=1 commit=1",
        "timeout S3",
        "deliver S3>S2",
        "deliver S2>S3; expect violated.leader_completeness",
        "settle; expect S2.log = 1,2",
    ),
)

IGNORES_LOGS: Final = Misconception(
    name="ignores-logs",
    title=ElectionMistakes.any_log_title(),
    feedback=ElectionMistakes.any_log_feedback(),
    scenario="the-election-restriction",
    variant="votes_for_any_log",
    harm=harm(
        ElectionMistakes.any_log_harm(),
        f"cluster S1 S2 S3 {BY_HAND} variant=votes_for_any_log\n"
        "server S1 log=1 commit=1\nserver S2 log=1\nserver S3 term=1",
        "timeout S3",
        "deliver S3>S2",
        "deliver S2>S3; expect violated.leader_completeness",
        "settle; expect S2.log = 2",
    ),
)

ONLY_THE_BEST_WINS: Final = Misconception(
    name="only-the-best-wins",
    title=ElectionMistakes.best_title(),
    feedback=ElectionMistakes.best_feedback(),
    scenario="the-election-restriction",
)

HALF_IS_A_MAJORITY: Final = Misconception(
    name="half-is-a-majority",
    title=ElectionMistakes.half_title(),
    feedback=ElectionMistakes.half_feedback(),
    scenario="what-another-server-buys",
    variant="half_is_enough",
    harm=harm(
        ElectionMistakes.half_harm(),
        f"cluster S1 S2 S3 S4 {BY_HAND} variant=half_is_enough",
        "partition S1 S2 | S3 S4",
        "timeout S1; timeout S3",
        "deliver S1>S2; deliver S3>S4",
        "deliver S2>S1; deliver S4>S3; expect violated.election_safety",
    ),
)

VOTES_TWICE: Final = Misconception(
    name="votes-twice",
    title=ElectionMistakes.twice_title(),
    feedback=ElectionMistakes.twice_feedback(),
    scenario="split-votes",
    variant="votes_twice",
    harm=harm(
        ElectionMistakes.twice_harm(),
        f"cluster S1 S2 S3 {BY_HAND} variant=votes_twice",
        "timeout S1; timeout S2",
        "deliver S1>S3",
        "deliver S2>S3",
        "deliver S3>S1; deliver S3>S2; expect violated.election_safety",
    ),
)

KEEPS_OLD_VOTE: Final = Misconception(
    name="keeps-old-vote",
    title=ElectionMistakes.old_vote_title(),
    feedback=ElectionMistakes.old_vote_feedback(),
    scenario="an-election",
    variant="keeps_vote_in_new_term",
    harm=harm(
        ElectionMistakes.old_vote_harm(),
        f"cluster S1 S2 S3 {BY_HAND} variant=keeps_vote_in_new_term\n"
        "server S1 term=1 voted_for=S1 down\nserver S2 term=1 voted_for=S1\nserver S3 term=1 voted_for=S1",
        "timeout S2",
        "deliver S2>S3",
        "deliver S3>S2",
        "timeout S2",
        "deliver S2>S3",
        "deliver S3>S2; expect leader = none and S3.term = 3 and S3.voted_for = S1",
    ),
)

REFUSES_REPEATED_REQUEST: Final = Misconception(
    name="refuses-repeated-request",
    title=ElectionMistakes.repeat_title(),
    feedback=ElectionMistakes.repeat_feedback(),
    scenario="an-election",
    variant="refuses_repeated_request",
    harm=harm(
        ElectionMistakes.repeat_harm(),
        f"cluster S1 S2 S3 {BY_HAND} variant=refuses_repeated_request\nserver S3 down",
        "timeout S1; duplicate S1>S2",
        "deliver S1>S2",
        "drop S2>S1",
        "deliver S1>S2",
        "deliver S2>S1; expect S2.voted_for = S1 and S1.role = candidate",
    ),
)

GRANTS_OLD_TERM: Final = Misconception(
    name="grants-old-term",
    title=ElectionMistakes.stale_title(),
    feedback=ElectionMistakes.stale_feedback(),
    scenario="an-election",
)
