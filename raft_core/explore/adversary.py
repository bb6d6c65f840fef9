"""An adversary that applies fault strategies with random probabilities."""

from typing import Final

from raft_core.event import (
    BecameLeader,
    CommitAdvanced,
    ConfigurationAppended,
    ElectionStarted,
    EntriesAppended,
    MessageSent,
    SnapshotStarted,
    TransferStarted,
    VoteGranted,
)
from raft_core.explore.scene import Scene
from raft_core.explore.seeded_random import SeededRandom
from raft_core.explore.strategies import PRACTICE, REFLEXES, WHIMS, Reflex, Whim, ask, expire_timer
from raft_core.sim.intervention import Intervention
from raft_core.sim.step import Step
from raft_core.sim.world import World

_OF: Final = 1_000
"""The denominator of a strategy's probability."""

_READINESS: Final[dict[type, tuple[int, ...]]] = {
    MessageSent: (0, 0, 5, 20, 50),
    VoteGranted: (0, 0, 50, 200),
    EntriesAppended: (0, 0, 20, 100),
    BecameLeader: (0, 0, 50, 200),
    CommitAdvanced: (0, 0, 20, 100),
    ElectionStarted: (0, 0, 50, 200),
    ConfigurationAppended: (0, 50, 300),
    TransferStarted: (0, 100, 400),
    SnapshotStarted: (0, 100, 400),
}
"""The probabilities to draw from, by triggering event: low for frequent messages, high for rare elections."""


class Adversary:
    """An adversary with a random subset of the strategies (swarm testing), since one strategy can mask another's
    bug.
    """

    __slots__ = ("_reflexes", "_scene", "_whims", "_whims_total")
    is_busy = False

    def __init__(self, world: World, random: SeededRandom) -> None:
        self._scene = Scene(world, random)
        self._reflexes: dict[type, list[tuple[Reflex, int]]] = {}
        for kind, reflexes in REFLEXES.items():
            ready = [(reflex, random.pick(_READINESS[kind])) for reflex in reflexes]
            if any(readiness for _, readiness in ready):
                self._reflexes[kind] = [(reflex, readiness) for reflex, readiness in ready if readiness]
        by_hand = world.settings.timers == "manual"
        self._whims: list[tuple[Whim, int]] = []
        total = 0
        # Rarely applicable strategies are enabled in only some schedules, but used often in those.
        asked = random.pick(((), (), *[(whim,) for whim in PRACTICE], PRACTICE))
        for whim in asked:
            total += random.pick((5, 20, 40))
            self._whims.append((whim, total))
        for whim in WHIMS:
            readiness = random.pick((0, 0, 3, 10))
            if whim is ask:
                readiness = random.pick((50, 100, 200))
            elif whim is expire_timer:
                # With manual timers, only this strategy makes progress.
                readiness = random.pick((20, 50)) if by_hand else random.pick((0, 0, 10, 30))
            total += readiness
            self._whims.append((whim, total))
        self._whims_total = total

    def next(self, step: Step | None) -> Intervention | None:
        """Return the intervention to apply after a step, or None.

        `step` is None if the cluster is idle; planned interventions are then applied early.
        """
        scene = self._scene
        due = scene.due(at_once=step is None)
        if due is not None:
            return due
        random = scene.random
        if step is not None and self._reflexes:
            for event in step.events:
                reflexes = self._reflexes.get(type(event))
                if reflexes is not None:
                    for reflex, readiness in reflexes:
                        if random.below(_OF) < readiness and (act := reflex(scene, event)) is not None:
                            return act
        roll = random.below(_OF)
        if roll < self._whims_total:
            for whim, until in self._whims:
                if roll < until:
                    return whim(scene)
        return None
