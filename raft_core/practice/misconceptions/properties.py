"""Wrong rules about the difference between safety, progress and speed (5.6, Figure 3)."""

from typing import Final

from raft_core.practice import topics
from raft_core.practice.misconceptions.declaration import Mistakes


class PropertyMistakes(Mistakes):
    """The misconceptions about what a change breaks."""


STUCK_IS_UNSAFE: Final = PropertyMistakes.declare(
    "stuck-is-unsafe",
    key="stuck_is_unsafe",
    title="A cluster that is stuck is unsafe",
    feedback="You called a lack of progress unsafe. Safety only means that nothing bad happens, and a cluster that "
    "does nothing keeps that promise (Figure 3).",
    scenario=topics.PROPERTIES,
)

SLOWER_IS_BROKEN: Final = PropertyMistakes.declare(
    "slower-is-broken",
    key="slower_is_broken",
    title="Anything that costs time breaks progress",
    feedback="You mistook a delay for a lack of progress. Progress is broken only if the cluster can stay stuck "
    "forever (§5.6).",
    scenario=topics.PROPERTIES,
)

RARE_IS_HARMLESS: Final = PropertyMistakes.declare(
    "rare-is-harmless",
    key="rare_is_harmless",
    title="A change that usually works breaks nothing",
    feedback="It isn't enough that most runs are fine. Safety must hold in every run, regardless of crashes and "
    "delays (Figure 3).",
    scenario=topics.PROPERTIES,
)
