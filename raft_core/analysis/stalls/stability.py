"""Whether a cluster's settings let it elect a leader that lasts (5.6), judged before it runs."""

from dataclasses import dataclass
from typing import Final, Literal, TypeAlias

from raft_core.analysis.facts.durations import format_time, timing_of
from raft_core.phrase import Phrase, Text, Texts
from raft_core.sim.world import World

STEADY_RATIO: Final = 10
FAIR_RATIO: Final = 2
MAX_SILENCE_CHANCE: Final = 0.01
"""The chance of losing all heartbeats of one timeout above which elections are frequent."""

Verdict: TypeAlias = Literal["steady", "fair", "unstable", "manual"]


class Stabilities(Texts):
    """The verdicts on a cluster's settings."""

    alone = Text("Steady: a single server elects itself and stays the leader.")
    manual = Text("The timers or the network are manual, so your actions decide who leads.")
    deaf = Text("Leaders don't last: heartbeats arrive too late to reset the timers.")
    slow = Text("Unstable: timers expire before votes can arrive. §5.6 recommends a factor of ten.")
    equal = Text("Endless split votes: all servers have the same fixed timeout, so they always time out together.")
    close = Text("Votes will often split: the timeouts are too similar to give any candidate a head start.")
    lossy = Text("Leaders don't last: too many heartbeats are lost.")
    fixed = Text("Leaders are stable. The timeouts are fixed, so the same server always times out first.")
    fair = Text("Fair: leaders are stable, but votes sometimes split. §5.6 recommends a factor of ten.")
    steady = Text("Steady: leaders are stable, and votes rarely split.")
    ratio = Text("A round of messages takes about {duration}; the shortest timeout is {ratio} times that.")


@dataclass(slots=True, frozen=True)
class Stability:
    """A verdict with its sentence, and the `reason` in numbers if they matter."""

    verdict: Verdict
    says: Phrase
    reason: Phrase | None = None


def judge_stability(world: World) -> Stability:
    """Estimate from a starting world whether leaders will be elected and last."""
    settings, servers, timing = world.settings, world.members(), timing_of(world)
    if "manual" in (settings.timers, settings.network):
        return Stability("manual", Stabilities.manual())
    if len(servers) == 1:
        return Stability("steady", Stabilities.alone())
    low, high = timing.shortest_timeout_us, timing.longest_timeout_us
    # One round trip and one disk write, each at its mean.
    broadcast_us = sum(settings.latency) + sum(settings.fsync) // 2
    ratio = low / max(broadcast_us, 1)
    reason = Stabilities.ratio(duration=format_time(broadcast_us), ratio=f"{round(ratio, 1):g}")
    shown = reason if broadcast_us >= 1_000 else None
    if timing.heartbeat_us + timing.latency_us >= low:
        return Stability("unstable", Stabilities.deaf(), shown)
    # With PreVote, the random delays of its round trip separate the candidates a little.
    if low == high and broadcast_us and not (settings.pre_vote and settings.latency[0] < settings.latency[1]):
        return Stability("unstable", Stabilities.equal())
    if ratio < FAIR_RATIO:
        return Stability("unstable", Stabilities.slow(), shown)
    if high - low < broadcast_us // 2:
        return Stability("unstable", Stabilities.close(), shown)
    if (settings.loss / 10_000) ** ((low + high) // 2 // timing.heartbeat_us) > MAX_SILENCE_CHANCE:
        return Stability("unstable", Stabilities.lossy())
    ranges = sorted(server.election_timeout or settings.election_timeout for server in servers)
    if all(first == last for first, last in ranges) and ranges[0] != ranges[1]:
        return Stability("steady", Stabilities.fixed(), shown)
    if ratio < STEADY_RATIO:
        return Stability("fair", Stabilities.fair(), shown)
    return Stability("steady", Stabilities.steady(), shown)
