"""Wrong rules about who gets a vote and who wins an election (5.2, 5.4.1)."""

from typing import Final

from raft_core.phrase import Text, Texts
from raft_core.practice.problem import Demonstration, Misconception
from raft_core.practice.recorder import BY_HAND, PAUSE


class ElectionMistakes(Texts):
    """The titles, corrections and captions of the misconceptions about elections."""

    watch_harm = Text("Watch that rule do harm")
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


def _harm(caption: str, setup: str, *moves: str) -> Demonstration:
    script = "".join(f"{PAUSE}\n{move}\n" for move in moves)
    return Demonstration(ElectionMistakes.watch_harm(), caption, f"{setup}\n{script}")


COMPARES_LENGTHS: Final = Misconception(
    name="compares-lengths",
    title=ElectionMistakes.length_title(),
    feedback=ElectionMistakes.length_feedback(),
    scenario="the-election-restriction",
    variant="compares_log_length_only",
    harm=_harm(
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
    harm=_harm(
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
    harm=_harm(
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
    harm=_harm(
        ElectionMistakes.half_harm(),
        f"cluster S1 S2 S3 S4 {BY_HAND} variant=half_is_enough",
        "partition S1 S2 | S3 S4",
        "timeout S1; timeout S3",
        "deliver S1>S2; deliver S3>S4",
        "deliver S2>S1; deliver S4>S3; expect violated.election_safety",
    ),
)
