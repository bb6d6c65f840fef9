"""The student finds a hidden fault on the dashboard, acts as an operator, and watches the charts respond."""

from collections.abc import Sequence
from typing import Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.phrase import Text, Texts
from raft_core.practice.misconceptions.operating import (
    BLAMES_THE_LEADER,
    BLAMES_THE_TIMEOUTS,
    MISTAKES,
    READS_ONLY_THE_CLUSTER,
)
from raft_core.practice.outages.causes import CAUSES
from raft_core.practice.outages.problem import Outage, create_outage
from raft_core.practice.problem import Level, Misconception, ProblemType
from raft_core.sim.scenario import EDITION


class OnCallType(Texts):
    """The texts of `on-call`."""

    title = Text("On call")
    summary = Text("Find a hidden fault from the metrics alone and fix it.")
    level_1 = Text("Three servers: find the metric that is off.")
    level_2 = Text("Five servers, and causes with similar symptoms.")
    level_3 = Text("Five servers, and some harmless anomalies.")


# A challenge finds its key by the topics, so they must be the same in all versions.
_BASIC: Final = (*["slow-disk"] * 2, "hanging-disk", "one-way-link", "short-timeouts", "frequent-snapshots", "nothing")
_ALL: Final = (
    *("slow-disk", "hanging-disk", "flapping-link", "one-way-link", "short-timeouts", "removed-server"),
    *("frequent-snapshots", "cannot-catch-up", "nothing"),
    # These are the hardest to tell apart or the easiest to overlook, so they come twice as often.
    *("flapping-link", "one-way-link", "removed-server", "slow-disk"),
)
_CAUSES_OF: Final = {
    "slow-disk": ("leader-disk", "slow-disk"),
    "short-timeouts": ("short-timeouts", "slow-network"),
}
"""The topics that have several causes."""
_DECOYS: Final = {
    "short-timeouts": ("one-way-link", "nothing"),
    "slow-disk": ("hanging-disk", "short-timeouts", "nothing"),
    "flapping-link": ("one-way-link", "short-timeouts", "frequent-snapshots"),
}
"""For each cause that a scenario sets as its challenge, those that the course has taught by then."""
_ATTEMPTS: Final = 6


def _level(summary: str, topics: Sequence[str], *exposed: Misconception) -> Level:
    occasional = tuple(each for each in MISTAKES if each not in exposed)
    return Level(summary, exposed, topics=tuple(topics), occasional=occasional, decoys=_DECOYS)


def generate(random: SeededRandom, level: int, edition: int = EDITION) -> Outage | None:
    """Generate an outage that runs under an edition of the rules."""
    topic = random.pick(_BASIC if level == 1 else _ALL)
    kind = CAUSES[random.pick(_CAUSES_OF.get(topic, (topic,)))]
    # Retry the same cause, so that those that often show unclearly do not become rare.
    return next(filter(None, (create_outage(random, kind, level, edition) for _ in range(_ATTEMPTS))), None)


TYPE: Final = ProblemType(
    name="on-call",
    title=OnCallType.title(),
    summary=OnCallType.summary(),
    outcomes=(4,),
    scenario="dials-no-rest",
    order=130,
    levels=(
        _level(OnCallType.level_1(), _BASIC, READS_ONLY_THE_CLUSTER, BLAMES_THE_LEADER),
        _level(OnCallType.level_2(), _ALL, BLAMES_THE_TIMEOUTS, BLAMES_THE_LEADER),
        _level(OnCallType.level_3(), _ALL, BLAMES_THE_TIMEOUTS, BLAMES_THE_LEADER),
    ),
    generate=generate,
)
