"""Puzzles in which the student proves that a change of `what-breaks` is unsafe, by building a run that fails.

The verdict has just described one such run, so most puzzles start from another situation.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from functools import cache
from typing import Final

from raft_core.check import Finding
from raft_core.phrase import Text, Texts
from raft_core.practice.changes import ChangeTexts
from raft_core.practice.fields import Response
from raft_core.practice.problem import Demonstration, Hints, Misconception, Verdict
from raft_core.practice.puzzles.judging import PuzzleProblem
from raft_core.practice.puzzles.puzzle import Puzzle, set_up
from raft_core.practice.recorder import PAUSE


class ProveItTexts(Texts):
    """The goal of each proof, and the idea behind its solution."""

    question = Text("{goal} Raft has this change: {change}")
    two_leaders = Text("Elect two leaders in the same term.")
    lost_entry = Text("Elect a leader that lacks a committed entry.")
    different_entries = Text("Make two servers apply different entries at the same index.")
    look_leaders = Text(
        "Look at each server's term and vote. Who can still be a candidate in that term, and whose votes does it need?"
    )
    look_lost = Text(
        "Look at the logs. Which entry is committed or could be? Which server lacks it, and whose votes does that "
        "server need?"
    )
    look_different = Text(
        "Look for an index where the logs differ. A server applies its entry once it learns about the commit."
    )
    watch_unchanged = Text("Watch unchanged Raft")
    unchanged = Text("These servers follow Raft's own rules. The solution's moves do no harm.")

    votes_twice = Text("Any two majorities share a server. Let a term 1 candidate reach a server that voted for S1.")
    own_vote = Text("A server's votedFor stays empty after it votes for itself and wins, so it can vote for a rival.")
    clears = Text("A server can vote again in the same term, but only after it has heard from the winner.")
    lost_vote = Text("A server that has voted for S1 can vote again in term 1, once it has forgotten that vote.")
    replies = Text("Two servers aren't a majority of five, unless a vote arrives twice.")
    half = Text("Two pairs of servers don't have to overlap. Each candidate must be the first to reach one voter.")
    late_votes = Text("A vote from term 1 is on its way to S1. Let it arrive in term 2, when S2 votes for S3.")
    ignores_logs = Text(
        "Every majority includes a server with the committed entry, but that server now grants its vote."
    )
    last_terms = Text(
        "A log can end in the latest term and still be too short. Only one of the two stragglers has a log like that."
    )
    lengths = Text(
        "S1 has the longest log, but its last entries are old. It must start an election in a term where nobody has "
        "voted."
    )
    known_commits = Text(
        "One server has the committed entry but hasn't learned that it's committed, so it doesn't protect the entry."
    )
    old_terms = Text(
        "Let S1 commit entry 2 by copying it to a majority. S5's last entry has a later term, so S5 can still win a "
        "term where nobody has voted (Figure 8)."
    )
    truncates = Text(
        "Let the write overtake the older heartbeat. S2 acknowledges the entry, and then deletes it when the heartbeat "
        "arrives, so only S1 has it."
    )
    index_only = Text(
        "S3's log is long enough to pass the check, so its wrong entry stays. A heartbeat then says that this index "
        "is committed."
    )
    lost_tail = Text("Exactly three servers have the committed entry. If one of them loses it, a majority lacks it.")


@dataclass(frozen=True)
class PropertyToBreak:
    """A property to violate, in words, and the hint on where to look."""

    property: str
    says: str
    look: str

    def is_reached(self, finding: Finding) -> bool:
        """Return whether a finding shows the goal."""
        # Election Safety is also reported for one leader that lacks its votes, which is not yet a second leader.
        return finding.property == self.property and (self.property != "election_safety" or len(finding.servers) > 1)


@dataclass(frozen=True)
class NecessityProof:
    """A change with its variant, a situation, and the shortest known solution.

    `situation` and `solution` are scripts whose lines are separated by "; ". The situation must violate nothing yet,
    because the lab opens a run at its first violation.
    """

    change: str
    variant: str
    goal: PropertyToBreak
    situation: str
    solution: str
    idea: str
    verbs: tuple[str, ...] = ("timeout", "heartbeat", "cut", "heal", "crash", "restart")

    def setup(self, variant: str) -> str:
        """Return the script that leads to the situation under a variant."""
        cluster, *lines = self.situation.split("; ")
        return "".join(f"{line}\n" for line in (f"{cluster} {_SETTINGS} variant={variant}", *lines))


_T: Final = ProveItTexts
_C: Final = ChangeTexts
_SETTINGS: Final = "timing=classroom timers=manual fsync=0us latency=400ms"
_TWO_LEADERS: Final = PropertyToBreak("election_safety", _T.two_leaders(), _T.look_leaders())
_LOST_ENTRY: Final = PropertyToBreak("leader_completeness", _T.lost_entry(), _T.look_lost())
_DIFFERENT_ENTRIES: Final = PropertyToBreak("state_machine_safety", _T.different_entries(), _T.look_different())

_THREE: Final = "cluster S1 S2 S3"
_FIVE: Final = "cluster S1 S2 S3 S4 S5"
_SPLIT: Final = "partition S1 S2 S3 | S4 S5"
_WRITE: Final = "client c1 put x 1 to=S1"
# A no-op would make the logs differ, and the voters would refuse a second candidate for that reason.
_UNLED: Final = f"{_FIVE} noop=off; {_SPLIT}"
_ELECTED: Final = f"{_UNLED}; timeout S1; settle"
"""S1 leads term 1. S4 and S5 are cut off, and still in term 0."""
_COMMITTED: Final = f"{_FIVE}; timeout S1; settle; {_SPLIT}; {_WRITE}; settle"
"""S1 has committed a write that S4 and S5 lack."""
_STAND: Final = "heal S3-S4; timeout S4"
_RESTART_AND_STAND: Final = f"crash S3; restart S3; {_STAND}"

PROOFS: Final = (
    NecessityProof(_C.votes_twice(), "votes_twice", _TWO_LEADERS, _ELECTED, _STAND, _T.votes_twice()),
    NecessityProof(
        _C.own_vote(),
        "leaves_own_vote_free",
        _TWO_LEADERS,
        _UNLED,
        "timeout S1; settle; heal S1-S4; timeout S4",
        _T.own_vote(),
    ),
    NecessityProof(
        _C.clears(), "clears_vote_under_leader", _TWO_LEADERS, _UNLED, f"timeout S1; settle; {_STAND}", _T.clears()
    ),
    NecessityProof(_C.lost_vote(), "forgets_vote", _TWO_LEADERS, _ELECTED, _RESTART_AND_STAND, _T.lost_vote()),
    NecessityProof(_C.lost_term(), "forgets_term", _TWO_LEADERS, _ELECTED, _RESTART_AND_STAND, _T.lost_vote()),
    NecessityProof(
        _C.replies(),
        "counts_votes_twice",
        _TWO_LEADERS,
        _ELECTED,
        "timeout S4; duplicate S4>S5 RequestVote",
        _T.replies(),
        ("timeout", "cut", "heal", "duplicate"),
    ),
    NecessityProof(
        _C.half(), "half_is_enough", _TWO_LEADERS, "cluster S1 S2 S3 S4", "cut S1-S4; timeout S1; timeout S3", _T.half()
    ),
    NecessityProof(
        _C.late_votes(),
        "counts_old_votes",
        _TWO_LEADERS,
        f"{_THREE}; cut S1-S3; timeout S1; timeout S3; drop S3>S2; run until S2.voted_for = S1; run 100ms",
        "timeout S3; timeout S1",
        _T.late_votes(),
    ),
    NecessityProof(_C.ignores_logs(), "votes_for_any_log", _LOST_ENTRY, _COMMITTED, _STAND, _T.ignores_logs()),
    NecessityProof(
        _C.last_terms(),
        "compares_last_term_only",
        _LOST_ENTRY,
        f"{_FIVE}; isolate S4; timeout S1; settle; {_SPLIT}; {_WRITE}; settle",
        "heal S3-S5; timeout S5",
        _T.last_terms(),
    ),
    NecessityProof(
        _C.known_commits(),
        "compares_with_commit_index",
        _LOST_ENTRY,
        f"{_COMMITTED}; cut S1-S2; heartbeat S1; settle",
        "heal S2-S4; timeout S4",
        _T.known_commits(),
    ),
    NecessityProof(
        _C.lengths(),
        "compares_log_length_only",
        _LOST_ENTRY,
        f"{_THREE}; timeout S1; settle; isolate S1; {_WRITE}; client c2 put y 2 to=S1; settle; "
        "crash S1; heal; timeout S2; settle",
        "restart S1; timeout S1; timeout S1",
        _T.lengths(),
    ),
    NecessityProof(
        _C.old_terms(),
        "counts_old_terms",
        _LOST_ENTRY,
        f"{_FIVE} noop=off; server S1 term=3 log=1,2 commit=1; server S2 term=3 log=1,2 commit=1; "
        "server S3 term=3 log=1 commit=1; server S4 term=3 log=1 commit=1; server S5 term=3 log=1,3 commit=1 down; "
        "timeout S1; run until leader = S1; drop S1>S3 all; drop S1>S4 all; settle",
        "heartbeat S1; settle; restart S5; timeout S5; timeout S5",
        _T.old_terms(),
    ),
    NecessityProof(
        _C.truncates(),
        "truncates_always",
        _LOST_ENTRY,
        f"{_THREE}; timeout S1; settle; cut S1-S3; heartbeat S1; run 150ms; {_WRITE}; run 100ms",
        "deliver S1>S2 AppendEntries newest; settle; timeout S3",
        _T.truncates(),
        ("timeout", "heartbeat", "cut", "heal", "deliver"),
    ),
    NecessityProof(
        _C.index_only(),
        "checks_index_only",
        _DIFFERENT_ENTRIES,
        f"{_THREE}; server S1 term=2 log=1,2; server S2 term=2 log=1,2; server S3 term=2 log=1,1 down",
        "restart S3; timeout S1; settle; heartbeat S1",
        _T.index_only(),
    ),
    NecessityProof(_C.lost_tail(), "loses_log_tail", _LOST_ENTRY, _COMMITTED, _RESTART_AND_STAND, _T.lost_tail()),
)


class ProofProblem(PuzzleProblem):
    """A proof as a puzzle. Any run within the limit in which the checkers find the violation is correct."""

    def __init__(self, proof: NecessityProof) -> None:
        goal = proof.goal
        puzzle = Puzzle(
            setup=proof.setup(proof.variant),
            goal=_T.question(change=proof.change, goal=goal.says),
            verbs=proof.verbs,
            is_solved=lambda world: False,
            claim=f"violated.{goal.property}",
            idea=proof.idea,
            is_proved=goal.is_reached,
        )
        super().__init__(puzzle, set_up(puzzle.script)[0], [*proof.solution.split("; "), "settle", PAUSE])
        self._proof = proof

    def hints(self) -> Hints:
        return replace(super().hints(), where_to_look=self._proof.goal.look)

    def diagnose(self, response: Response, misconceptions: Iterable[Misconception]) -> None:
        return None

    def judge(self, response: Response) -> Verdict:
        verdict, violation = super().judge(response), self._finish(self._puzzle, response).violation
        setup = self._proof.setup("none")
        script = setup + "".join(f"{line}\n" for line in (*self._solution, "expect violations = 0"))
        unchanged = Demonstration(_T.watch_unchanged(), _T.unchanged(), script, set_up(setup)[0].position)
        found = (violation.says,) if violation and verdict.correct else ()
        return replace(
            verdict, explanation=(*found, *verdict.explanation), demonstrations=(*verdict.demonstrations, unchanged)
        )


@cache
def proof_of(change: str) -> ProofProblem | None:
    """Return the puzzle that proves a change unsafe, if it has one."""
    return next((ProofProblem(each) for each in PROOFS if each.change == change), None)


def all_proofs() -> Iterator[ProofProblem]:
    """Yield the puzzle of every change that has one."""
    return filter(None, (proof_of(each.change) for each in PROOFS))
