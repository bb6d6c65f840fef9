"""Wrong rules about who gets a vote and who wins an election (5.2, 5.4.1)."""

from typing import Final

from raft_core.practice.misconceptions.declaration import Mistakes, harm_script
from raft_core.practice.recorder import BY_HAND


class ElectionMistakes(Mistakes):
    """The misconceptions about elections."""


COMPARES_LENGTHS: Final = ElectionMistakes.declare(
    "compares-lengths",
    key="length",
    title="The longer log is more up to date",
    feedback="You compared the lengths of the logs. Raft compares the last terms first (§5.4.1).",
    scenario="the-election-restriction",
    variant="compares_log_length_only",
    caption="These servers compare lengths only. S1 wins with its longer, older log, and overwrites a committed entry.",
    script=harm_script(
        f"cluster S1 S2 S3 {BY_HAND} variant=compares_log_length_only\n"
        "server S1 term=2 log=1,1,1\nserver S2 term=2 log=2 commit=1\nserver S3 term=2 log=2",
        "timeout S1",
        "deliver S1>S3",
        "deliver S3>S1; expect violated.leader_completeness",
        "settle; expect S3.log = 1,1,1,3",
    ),
)

COMPARES_LAST_TERMS: Final = ElectionMistakes.declare(
    "compares-last-terms",
    key="last_term",
    title="Only the last term counts",
    feedback="You compared only the last terms. If they are equal, the longer log is more up to date (§5.4.1).",
    scenario="the-election-restriction",
    variant="compares_last_term_only",
    caption="These servers compare last terms only. S3 wins with a shorter log and overwrites a committed entry.",
    script=harm_script(
        f"cluster S1 S2 S3 {BY_HAND} variant=compares_last_term_only\n"
        "server S1 log=1,1 commit=2\nserver S2 log=1,1 commit=1\nserver S3 log=1 commit=1",
        "timeout S3",
        "deliver S3>S2",
        "deliver S2>S3; expect violated.leader_completeness",
        "settle; expect S2.log = 1,2",
    ),
)

IGNORES_LOGS: Final = ElectionMistakes.declare(
    "ignores-logs",
    key="any_log",
    title="Logs don't matter in an election",
    feedback="You didn't compare the logs. A server refuses a candidate whose log is less up to date than its own "
    "(§5.4.1).",
    scenario="the-election-restriction",
    variant="votes_for_any_log",
    caption="These servers vote for any log. S3 wins with an empty log and overwrites a committed entry.",
    script=harm_script(
        f"cluster S1 S2 S3 {BY_HAND} variant=votes_for_any_log\n"
        "server S1 log=1 commit=1\nserver S2 log=1\nserver S3 term=1",
        "timeout S3",
        "deliver S3>S2",
        "deliver S2>S3; expect violated.leader_completeness",
        "settle; expect S2.log = 2",
    ),
)

ONLY_THE_BEST_WINS: Final = ElectionMistakes.declare(
    "only-the-best-wins",
    key="best",
    title="Only the most up-to-date log can win",
    feedback="You chose only the most up-to-date log. A candidate needs a majority of the votes, not all of them "
    "(§5.4.1).",
    scenario="the-election-restriction",
)

HALF_IS_A_MAJORITY: Final = ElectionMistakes.declare(
    "half-is-a-majority",
    key="half",
    title="Half of the servers make a majority",
    feedback="You treated half of the servers as a majority. A majority is more than half (§5.2).",
    scenario="what-another-server-buys",
    variant="half_is_enough",
    caption="These servers treat half as a majority. S1 and S3 each get two of four votes, and both lead term 1.",
    script=harm_script(
        f"cluster S1 S2 S3 S4 {BY_HAND} variant=half_is_enough",
        "partition S1 S2 | S3 S4",
        "timeout S1; timeout S3",
        "deliver S1>S2; deliver S3>S4",
        "deliver S2>S1; deliver S4>S3; expect violated.election_safety",
    ),
)

VOTES_TWICE: Final = ElectionMistakes.declare(
    "votes-twice",
    key="twice",
    title="A server can vote for several candidates in one term",
    feedback="You let a server vote for a second candidate. It has only one vote per term (§5.2).",
    scenario="split-votes",
    variant="votes_twice",
    caption="These servers vote more than once. S3 votes for S1 and for S2, and both lead term 1.",
    script=harm_script(
        f"cluster S1 S2 S3 {BY_HAND} variant=votes_twice",
        "timeout S1; timeout S2",
        "deliver S1>S3",
        "deliver S2>S3",
        "deliver S3>S1; deliver S3>S2; expect violated.election_safety",
    ),
)

KEEPS_OLD_VOTE: Final = ElectionMistakes.declare(
    "keeps-old-vote",
    key="old_vote",
    title="A vote from an earlier term still counts",
    feedback="You kept a vote from an earlier term. A server that sees a later term adopts it and clears votedFor "
    "(§5.1).",
    scenario="an-election",
    variant="keeps_vote_in_new_term",
    caption="These servers keep their votes. They voted for S1, which is down, so S2 can't be elected.",
    script=harm_script(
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

REFUSES_REPEATED_REQUEST: Final = ElectionMistakes.declare(
    "refuses-repeated-request",
    key="repeat",
    title="A server refuses a repeated request",
    feedback="You refused a candidate that already has the vote. A repeated request gets the same reply (Figure 2).",
    scenario="an-election",
    variant="refuses_repeated_request",
    caption="S2 votes for S1, but the reply is lost. S2 refuses the repeated request, and S1 doesn't win.",
    script=harm_script(
        f"cluster S1 S2 S3 {BY_HAND} variant=refuses_repeated_request\nserver S3 down",
        "timeout S1; duplicate S1>S2",
        "deliver S1>S2",
        "drop S2>S1",
        "deliver S1>S2",
        "deliver S2>S1; expect S2.voted_for = S1 and S1.role = candidate",
    ),
)

GRANTS_OLD_TERM: Final = ElectionMistakes.declare(
    "grants-old-term",
    key="stale",
    title="A request's term doesn't matter",
    feedback="You granted a request from an earlier term. A server refuses every such request (§5.1).",
    scenario="an-election",
)
