"""Random generation of a schedule's cluster: its size, network, disks and options."""

from dataclasses import replace

from raft_core.explore.seeded_random import SeededRandom
from raft_core.settings import Settings, format_setting
from raft_core.sim.intervention import SetSetting
from raft_core.sim.scenario import ClientStart, Scenario

CLIENTS = ("c1", "c2", "c3")

_TIMES = ("election_timeout", "heartbeat", "latency", "fsync")
_OPTIONS = (
    *_TIMES,
    "loss",
    "duplicate",
    "pre_vote",
    "check_quorum",
    "leader_stickiness",
    "noop",
    "max_append_entries",
    "max_inflight",
    "parallel_disk",
    "snapshot_every",
    "snapshot_trailing",
    "snapshot_chunk",
    "clock_drift_bound",
    "network",
    "timers",
    "variant",
)
"""The settings that are changed in a given cluster."""

# The minimum election timeout, and the ratios of the maximum to it.
_TIMEOUT_US = 100_000
_SPREADS = (2, 2, 3, 4)
# Message and write latencies, in percent of that timeout. High message latency makes elections collide.
_LATENCIES = ((1, 2), (1, 10), (5, 10), (1, 40), (1, 100))
_DISKS = ((0, 0), (1, 2), (1, 20))


def draw_scenario(random: SeededRandom, smallest: int, largest: int, variant: tuple[str, ...]) -> Scenario:
    """Draw a cluster of `smallest` to `largest` servers, with anything from no to heavy loss and duplication.

    Small batches and short windows commit entries that would otherwise commit together with later ones. Without the
    no-op, an entry of an earlier term stays at the end of the log for longer.
    """
    settings = Settings(
        seed=random.below(2**32),
        election_timeout=(_TIMEOUT_US, _TIMEOUT_US * random.pick(_SPREADS)),
        heartbeat=_TIMEOUT_US // random.pick((2, 4)),
        latency=_share(random.pick(_LATENCIES)),
        loss=random.pick((0, 0, 300, 1_500)),
        duplicate=random.pick((0, 500, 3_000)),
        fsync=_share(random.pick(_DISKS)),
        noop=random.happens(50),
        max_append_entries=random.pick((1, 2, 64)),
        max_inflight=random.pick((1, 2, 16)),
        pre_vote=random.happens(30),
        check_quorum=random.happens(30),
        parallel_disk=random.happens(80),
        snapshot_every=random.pick((0, 0, 1, 3, 8)),
        snapshot_trailing=random.pick((0, 0, 2)),
        snapshot_chunk=random.pick((1, 2, 16)),
        timers=random.pick(("auto", "auto", "manual")),
        variant=variant,
    )
    if settings.timers == "auto" and random.happens(30):
        settings = replace(settings, leader_stickiness=True)
    clients = [ClientStart(name, random.happens(50), random.pick((20_000, 100_000, 500_000))) for name in CLIENTS]
    size = random.between(smallest, largest)
    learners = (size + 1,) if random.happens(10) else ()
    return Scenario(tuple(range(1, size + 1)), learners, settings, (), tuple(clients))


def preparations(given: Scenario, drawn: Scenario) -> list[SetSetting]:
    """Return the interventions that apply the drawn options to a given cluster.

    There is one for each option, so that shrinking can remove any. Times are scaled to the given cluster's pace, so
    that users can watch the run.
    """
    before, after = given.settings, _at_the_pace_of(given.settings, drawn.settings)
    pairs = [(key, format_setting(before, key), format_setting(after, key)) for key in reversed(_OPTIONS)]
    return [SetSetting(((key, wanted),)) for key, has, wanted in pairs if has != wanted]


def _at_the_pace_of(given: Settings, drawn: Settings) -> Settings:
    least_us = given.election_timeout[0]

    def stretched(time_us: int) -> int:
        return time_us * least_us // _TIMEOUT_US

    return replace(
        drawn,
        election_timeout=(least_us, stretched(drawn.election_timeout[1])),
        heartbeat=stretched(drawn.heartbeat),
        latency=(stretched(drawn.latency[0]), stretched(drawn.latency[1])),
        fsync=(stretched(drawn.fsync[0]), stretched(drawn.fsync[1])),
    )


def _share(percents: tuple[int, int]) -> tuple[int, int]:
    """Convert percentages of the minimum election timeout to microseconds."""
    return _TIMEOUT_US * percents[0] // 100, _TIMEOUT_US * percents[1] // 100
