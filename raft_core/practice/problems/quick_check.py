"""The student applies the idea of one scenario to a new situation. Scenarios use these problems as their challenge."""

from collections.abc import Callable, Mapping
from typing import Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.phrase import Text, Texts
from raft_core.practice import topics
from raft_core.practice.misconceptions.ideas import (
    CHANGE_COUNTS_ONCE_COMMITTED,
    COMMITTED_SURVIVES_ANY_LEADER,
    MAJORITY_OF_THE_RUNNING,
)
from raft_core.practice.problem import Level, Problem, ProblemType
from raft_core.practice.quick_checks import leaders, logs, majorities
from raft_core.practice.series import Series


class QuickCheckTexts(Texts):
    """The texts of `quick-check`."""

    title = Text("Quick check")
    summary = Text("Apply a scenario's main idea to a new situation.")
    level_1 = Text("Majorities: crashes and votes.")
    level_2 = Text("What the log determines: an appointed leader, a lock, and a forced recovery.")
    level_3 = Text("What a leader counts: competing changes, etcd's rule, and a read index.")


CHECKS: Final[Mapping[str, Callable[[SeededRandom], Problem | None]]] = {
    "crashes": majorities.crashes,
    "votes": lambda random: Series([majorities.votes(random), majorities.votes(random)]),
    "appointment": logs.appointment,
    "lock": logs.lock,
    "survivor": logs.survivor,
    "rival-changes": leaders.rival_changes,
    "etcd": leaders.etcd,
    "read-index": leaders.read_index,
}
_LEVELS: Final = (
    Level(QuickCheckTexts.level_1(), (MAJORITY_OF_THE_RUNNING,), needed=6, window=6, topics=("crashes", "votes")),
    Level(
        QuickCheckTexts.level_2(),
        (COMMITTED_SURVIVES_ANY_LEADER,),
        topics=("appointment", "lock", "survivor"),
    ),
    Level(
        QuickCheckTexts.level_3(),
        (CHANGE_COUNTS_ONCE_COMMITTED,),
        topics=(*("rival-changes", "etcd") * 2, "read-index"),
    ),
)


def draw_check(random: SeededRandom, create: Callable[[SeededRandom], Problem | None]) -> Problem:
    """Call `create` until it gives a problem."""
    # Returning None would draw another topic than the one that the key was chosen for.
    while (problem := create(random)) is None:
        pass
    return problem


def _generate(random: SeededRandom, number: int) -> Problem:
    topic = random.pick(_LEVELS[number - 1].topics)
    problem = draw_check(random, CHECKS[topic])
    problem.example_topic = topic
    return problem


TYPE: Final = ProblemType(
    name="quick-check",
    title=QuickCheckTexts.title(),
    summary=QuickCheckTexts.summary(),
    outcomes=(6,),
    scenario=topics.FIRST_CLUSTER,
    order=135,
    levels=_LEVELS,
    generate=_generate,
)
