"""The generators that changed after version 2."""

from collections.abc import Callable, Mapping
from functools import partial
from typing import Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.phrase import Text, Texts
from raft_core.practice.changes import CHANGES
from raft_core.practice.fields import as_number
from raft_core.practice.misconceptions.ideas import CHANGE_COUNTS_ONCE_COMMITTED
from raft_core.practice.problem import Problem, ProblemGenerator
from raft_core.practice.problems import (
    after_the_partition,
    choose_timeouts,
    quick_check,
    retries,
    safe_to_apply,
    what_breaks,
)
from raft_core.practice.quick_checks import leaders
from raft_core.practice.quick_checks.check import QuickCheck


class LeaderTexts(Texts):
    """The earlier wording of the quick checks on leaders. The name of the class is part of their stored keys."""

    joint_counts = Text(
        "The paper itself uses joint consensus (§6), which needs a majority of both configurations: {needed} voters. "
        "That answer counts too."
    )
    adds = Text(
        "{leader} appends an entry that adds {server} as a voter. Nobody can reach {server} yet. The Raft paper and "
        "etcd differ in when such a change takes effect."
    )
    removes = Text(
        "{leader} appends an entry that removes the crashed {server}. The Raft paper and etcd differ in when such a "
        "change takes effect."
    )
    paper_needs = Text("By the paper's rule, how many voters must store that entry to commit it?")
    paper_commits = Text("By the paper's rule, can the servers that are reachable now commit it?")
    must_wait = Text("Does {leader} have to commit another entry before it can give out a read index?")


def _etcd(random: SeededRandom) -> QuickCheck:
    """Ask about "the paper's rule". That is joint consensus, so accept its answer too."""
    wording = LeaderTexts.adds, LeaderTexts.removes, LeaderTexts.paper_needs, LeaderTexts.paper_commits
    check = leaders.compare_with_etcd(random, *wording)
    needed = as_number(check.solution["etcd_needs"])
    # One configuration contains the other, so the larger majority decides. Only a removal makes that the old one.
    if needed > as_number(check.solution["paper_needs"]):
        check.also_correct = {**check.solution, "paper_needs": needed, "answer": check.solution["etcd"]}
        check.explanation += (LeaderTexts.joint_counts(needed),)
        check.tolerated = (CHANGE_COUNTS_ONCE_COMMITTED,)
    return check


def _quick_check(random: SeededRandom, number: int) -> Problem:
    read_index: Callable[[SeededRandom], Problem | None] = partial(leaders.read_index, waits=LeaderTexts.must_wait)
    checks = {**quick_check.CHECKS, "etcd": _etcd, "read-index": read_index}
    return quick_check.draw_check(random, checks[random.pick(quick_check.TYPE.levels[number - 1].topics)])


def _retries(random: SeededRandom, number: int) -> Problem | None:
    exposed, logs = retries.draw_logs(random, number, has_sessions=number < 3 or random.happens(25))
    # This version drew every run, even after it had found a good one.
    return retries.choose_log(iter(list(logs)), exposed, number)


GENERATORS: Final[Mapping[str, ProblemGenerator]] = {
    "after-the-partition": partial(after_the_partition.generate, commit_percent=35),
    "choose-timeouts": partial(choose_timeouts.generate, events=choose_timeouts.EVENTS[:6]),
    "quick-check": _quick_check,
    "retries": _retries,
    "safe-to-apply": partial(safe_to_apply.generate, first_overwriting_level=2),
    "what-breaks": partial(what_breaks.generate, changes=CHANGES[:37]),
}
