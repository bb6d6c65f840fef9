"""The answer to "How could this happen?": a run, a reason why there is none, or that it is not decided."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Final, Literal, TypeAlias

from raft_core.ids import MAX_SERVERS, ServerId, server_name
from raft_core.phrase import Text, Texts
from raft_core.practice.given_logs.runs import CaptionedRun, run_to_goal
from raft_core.practice.given_logs.search import (
    MAX_SPARE_TERMS,
    MAX_STEPS,
    Refutation,
    UndecidedError,
    WantedState,
    find_plan,
)
from raft_core.practice.impossibilities import entries_of
from raft_core.practice.starting_states import Contradiction, find_contradictions
from raft_core.script.words import MAX_DIRECTIVES
from raft_core.sim.scenario import ServerStart

Verdict: TypeAlias = Literal["possible", "impossible", "undecided"]

MAX_FOLLOW_UP_STEPS: Final = MAX_STEPS // 30
"""The limit for each of the searches about followers and hints."""


class OriginTexts(Texts):
    """The verdicts on given logs, and their assumptions."""

    possible = Text("These logs can arise. The simulator confirmed a run that produces them from empty logs.")
    impossible = Text("No Raft execution ends in this state.")
    undecided = Text(
        "Undecided: the search found neither a run nor a proof within its limits of {steps} steps and {directives} "
        "lines of script."
    )
    refuted = Text(
        "No server could have won term {term} and written entries that result in these logs (§5.3, §5.4.1). An "
        "exhaustive search tried every leader, every majority and every way to copy entries, up to term {last}."
    )
    assumes_size = Text(
        "The cluster has always had {size:server|servers}. Every server follows Raft's rules and keeps its disk."
    )
    assumes_any_logs = Text("Servers that aren't listed may have any log.")
    assumes_terms = Text("No server has gone past the term shown in its row, so the highest term is {term}.")
    assumes_no_noop = Text(
        "A new leader doesn't have to append a no-op. If it does, the no-op counts as an entry from its term."
    )
    assumes_logs_only = Text(
        "The run reproduces the logs and current terms. Its votes, commit indices and stopped servers may differ."
    )
    with_term = Text("These logs can arise if the servers have reached term {term}.")
    with_size = Text("These logs can arise in a cluster of {size} servers.")
    follower_possible = Text("{server}'s log is possible alongside S1's.")
    follower_impossible = Text("{server}'s log is impossible alongside S1's.")
    follower_undecided = Text("The lab couldn't decide whether {server}'s log is possible alongside S1's.")


_FOLLOWER_TEXTS: Final = {
    "possible": OriginTexts.follower_possible,
    "impossible": OriginTexts.follower_impossible,
    "undecided": OriginTexts.follower_undecided,
}


@dataclass(frozen=True)
class Hint:
    """A value of all current terms, or of the cluster's size, with which impossible logs become possible."""

    setting: Literal["term", "cluster_size"]
    value: int
    says: str


@dataclass(frozen=True)
class FollowerVerdict:
    """Whether a server's log can exist together with that of S1, whatever the other servers have."""

    server: ServerId
    verdict: Verdict
    says: str


@dataclass(frozen=True)
class Origin:
    """A verdict. A possible state has a run, and an impossible one has the fields after it."""

    verdict: Verdict
    says: str
    assumptions: tuple[str, ...]
    run: CaptionedRun | None = None
    contradictions: tuple[Contradiction, ...] = ()
    hints: tuple[Hint, ...] = ()
    followers: tuple[FollowerVerdict, ...] = ()


def find_origin(starts: Sequence[ServerStart], size: int, max_steps: int = MAX_STEPS) -> Origin:
    """Decide whether the first servers of a cluster of `size` can reach these states."""
    goal, assumptions = _goal(starts, size), tuple(_assumptions(starts, size))
    contradictions = find_contradictions(starts, size)
    if not contradictions:
        try:
            found = find_plan(goal, max_steps)
            if not isinstance(found, Refutation):
                return Origin("possible", OriginTexts.possible(), assumptions, run_to_goal(goal, found))
        except UndecidedError:
            return Origin("undecided", OriginTexts.undecided(steps=max_steps, directives=MAX_DIRECTIVES), assumptions)
        says = OriginTexts.refuted(term=found.term, last=max(goal.terms))
        contradictions = [Contradiction((says,), frozenset(entries_of(goal.logs, found.term)))]
    return Origin(
        "impossible",
        OriginTexts.impossible(),
        assumptions,
        contradictions=tuple(contradictions),
        hints=tuple(_hints(starts, size)),
        followers=tuple(_judge_followers(starts, size)),
    )


def _goal(starts: Sequence[ServerStart], size: int) -> WantedState:
    terms = [start.term for start in starts]
    # The other servers may be in later terms, but nothing of those terms has reached a given server.
    return WantedState(tuple(start.log for start in starts), (*terms, *[max(terms)] * (size - len(starts))))


def _assumptions(starts: Sequence[ServerStart], size: int) -> Iterator[str]:
    yield OriginTexts.assumes_size(size)
    if size > len(starts):
        yield OriginTexts.assumes_any_logs()
    yield OriginTexts.assumes_terms(max(start.term for start in starts))
    yield OriginTexts.assumes_no_noop()
    if any(start.voted_for or start.commit or not start.up for start in starts):
        yield OriginTexts.assumes_logs_only()


def _judge(starts: Sequence[ServerStart], size: int) -> Verdict:
    if find_contradictions(starts, size):
        return "impossible"
    try:
        found = find_plan(_goal(starts, size), MAX_FOLLOW_UP_STEPS)
    except UndecidedError:
        return "undecided"
    return "impossible" if isinstance(found, Refutation) else "possible"


def _hints(starts: Sequence[ServerStart], size: int) -> Iterator[Hint]:
    """Yield the smallest term and the smallest cluster that make a state possible, because exams often omit both."""
    last = max(max((start.term, *start.log)) for start in starts)
    for term in range(last, last + MAX_SPARE_TERMS):
        if _judge([replace(start, term=term) for start in starts], size) == "possible":
            yield Hint("term", term, OriginTexts.with_term(term))
            break
    for larger in range(size + 1, MAX_SERVERS + 1):
        if _judge(starts, larger) == "possible":
            yield Hint("cluster_size", larger, OriginTexts.with_size(larger))
            break


def _judge_followers(starts: Sequence[ServerStart], size: int) -> Iterator[FollowerVerdict]:
    first = ServerStart(1, starts[0].term, log=starts[0].log)
    if len(starts) < 3 or find_contradictions([first], size):
        return
    for start in starts[1:]:
        verdict = _judge([first, ServerStart(2, start.term, log=start.log)], size)
        yield FollowerVerdict(start.server, verdict, _FOLLOWER_TEXTS[verdict](server_name(start.server)))
