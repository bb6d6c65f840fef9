"""The search for small changes after which a write commits."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import reduce
from itertools import combinations, islice
from math import ceil
from typing import Final

from raft_core.diagnosis.reach import leaders_of
from raft_core.diagnosis.texts import Cures
from raft_core.diagnosis.trial import AUTOMATIC, Commit, Trials, format_time, longest_timeout_us
from raft_core.ids import server_name
from raft_core.phrase import Phrase
from raft_core.sim.intervention import (
    ChangeClock,
    ChangeDisk,
    Crash,
    ExpireElectionTimer,
    ExpireHeartbeatTimer,
    ForceNewCluster,
    HealLink,
    Intervention,
    Restart,
    Resume,
    SetSetting,
)
from raft_core.sim.world import World
from raft_core.units import format_range

MAX_CURES: Final = 3
ROUND_TIMEOUT_US: Final = 50_000
MAX_SMALL_PLANS: Final = 100
"""The number of single repairs, and of pairs, that are tried in place of a longer list."""
SHORT_WAIT_TIMEOUTS: Final = 3
"""The number of election timeouts that an ordinary election may take, with a split vote."""


@dataclass(slots=True, frozen=True)
class Cure:
    """Advice that worked on a copy of the cluster. `script` carries it out, and is empty if waiting is enough."""

    says: Phrase
    script: str


class _Change:
    """One sentence of advice, with its interventions."""

    def __init__(self, says: Phrase, *actions: Intervention) -> None:
        self.says = says
        self.actions = actions


def find_cures(trials: Trials, by_waiting: Commit | None) -> list[Cure]:
    """Return alternative cures. `by_waiting` is the commit that comes without one, if there is any."""
    plans: list[list[_Change]] = []
    if by_waiting is None or by_waiting.after_us > SHORT_WAIT_TIMEOUTS * longest_timeout_us(trials.world):
        plans += islice(_working_plans(trials, by_waiting), MAX_CURES)
    if by_waiting is not None:
        plans.append([])
    return [cure for plan in plans if (cure := _complete(trials, plan))]


def _working_plans(trials: Trials, by_waiting: Commit | None) -> Iterator[list[_Change]]:
    """Yield a minimal set of repairs, then each setting that helps by itself, or else a more drastic plan."""
    world = trials.world
    other_seed = SetSetting((("seed", str(world.settings.seed ^ 1)),))

    def helps(plan: Sequence[_Change]) -> bool:
        actions = [*_actions(plan), AUTOMATIC]
        commit = trials.attempt(actions)
        if commit is None or (by_waiting is not None and commit.after_us >= by_waiting.after_us):
            return False
        # Any change shifts the random draws, so one success may be luck.
        return trials.attempt([other_seed, *actions]) is not None

    def minimize(plan: list[_Change]) -> list[_Change]:
        for change in plan[::-1]:
            if (rest := [other for other in plan if other is not change]) and helps(rest):
                plan = rest
        return plan

    repairs, settings = list(_repairs(world)), list(_settings(world))
    is_repairable = bool(repairs) and helps(repairs)
    if is_repairable:
        small = (list(plan) for size in (1, 2) for plan in islice(combinations(repairs, size), MAX_SMALL_PLANS))
        minimal = minimize(repairs)
        yield next((plan for plan in small if len(plan) < len(minimal) and helps(plan)), minimal)
    helpful = [[setting] for setting in settings if helps([setting])]
    yield from helpful
    if not is_repairable and not helpful and by_waiting is None:
        plans = [repairs + settings, *([*repairs, *settings, last] for last in _last_resorts(world))]
        yield from map(minimize, islice(filter(helps, plans), 1))


def _complete(trials: Trials, plan: list[_Change]) -> Cure | None:
    """Add what a manual network or manual timers need, and try exactly the advice that is given."""
    world = trials.world
    if world.settings.network == "manual":
        plan = [*plan, _set(Cures.network(), "network", "auto")]
    plans = [plan]
    if world.settings.timers == "manual":
        timers = [*_timers(trials.copy_after(_actions(plan))), _set(Cures.timers(), "timers", "auto")]
        plans += [[*plan, timer] for timer in timers]
    for changes in plans:
        if commit := trials.run(_actions(changes)):
            sentences = [change.says for change in changes] or [Cures.wait()]
            advice = reduce(lambda first, second: Cures.both(first=first, second=second), sentences)
            says = Cures.works(actions=advice, server=server_name(commit.leader), time=format_time(commit.after_us))
            return Cure(says, "; ".join(action.directive for action in _actions(changes)))
    return None


def _repairs(world: World) -> Iterator[_Change]:
    """Yield the repair of every fault."""
    settings = world.settings
    for server in world.members():
        name = server.node.name
        if not server.up:
            yield _Change(Cures.restart(name), Restart(server.id))
        if server.paused:
            yield _Change(Cures.resume(name), Resume(server.id))
        if server.disk or (server.fsync is not None and server.fsync[1] > settings.fsync[1]):
            yield _Change(Cures.disk(name), ChangeDisk(server.id, settings.fsync))
        if server.clock_percent != 100:
            yield _Change(Cures.clock(name), ChangeClock(server.id, 100))
    for one, other in sorted({(min(link), max(link)) for link in world.network.changed}):
        yield _Change(Cures.heal(one=server_name(one), other=server_name(other)), HealLink(one, other))
    if settings.loss:
        yield _set(Cures.loss(), "loss", "0%")


def _settings(world: World) -> Iterator[_Change]:
    """Yield the changes of settings that could matter."""
    settings = world.settings
    if settings.variant:
        yield _set(Cures.variant(), "variant", "none")
    if not settings.check_quorum and leaders_of(world):
        yield _set(Cures.check_quorum(), "check_quorum", "on")
    low, high = settings.election_timeout
    one_way = settings.latency[1] + settings.fsync[1]
    needed = max(3 * one_way, 2 * settings.heartbeat)
    if low < needed or high - low < 2 * one_way:
        shortest = max(low, ceil(needed / ROUND_TIMEOUT_US) * ROUND_TIMEOUT_US)
        timeouts = format_range((shortest, 2 * shortest))
        yield _set(Cures.timeouts(old=format_range((low, high)), new=timeouts), "election_timeout", timeouts)
    elif not settings.pre_vote:
        yield _set(Cures.pre_vote(), "pre_vote", "on")


def _last_resorts(world: World) -> Iterator[_Change]:
    """Yield what is left when servers have lost their disks, or a leader's record of them is wrong."""
    for leader in leaders_of(world):
        yield _Change(Cures.reboot(leader.node.name), Crash(leader.id), Restart(leader.id))
    newest = max(world.members(), key=lambda server: (server.node.log.last_term, server.node.log.last_index))
    yield _Change(Cures.force(newest.node.name), ForceNewCluster(newest.id))


def _timers(world: World) -> Iterator[_Change]:
    """Yield the timers that can be fired by hand, heartbeats first."""
    for text, expire in ((Cures.heartbeat, ExpireHeartbeatTimer), (Cures.timeout, ExpireElectionTimer)):
        for server in world.members():
            if expire(server.id).refusal(world) is None:
                yield _Change(text(server.node.name), expire(server.id))


def _set(says: Phrase, key: str, value: str) -> _Change:
    return _Change(says, SetSetting(((key, value),)))


def _actions(plan: Sequence[_Change]) -> list[Intervention]:
    return [action for change in plan for action in change.actions]
