"""The search for small changes after which the cluster makes progress, and loses nothing if that is possible."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from functools import reduce
from itertools import combinations, islice
from typing import Final, TypeAlias

from raft_core.analysis.facts.durations import format_time, timing_of
from raft_core.analysis.stalls import changes
from raft_core.analysis.stalls.case import DiagnosedWorld, TrialEnd
from raft_core.analysis.stalls.changes import SuggestedChange, change_setting
from raft_core.analysis.stalls.texts import Cures
from raft_core.analysis.stalls.trial import AUTOMATIC
from raft_core.analysis.work import Work
from raft_core.ids import ServerId, server_name, server_names
from raft_core.phrase import Phrase
from raft_core.sim.intervention import Intervention, Restart

Plan: TypeAlias = tuple[SuggestedChange, ...]
PlanTest: TypeAlias = Callable[[Plan], Work[bool]]

MAX_CURES: Final = 3
MAX_SMALL_PLANS: Final = 200
"""The number of single changes, and of pairs, that are tried in place of a longer list."""
MAX_SEARCH_STEPS: Final = 160_000
CURE_TIMEOUTS: Final = 10
"""The number of election timeouts within which a change must lead to a commit."""
SHORT_WAIT_TIMEOUTS: Final = 3
"""The number of election timeouts that an ordinary election may take, with a split vote."""


@dataclass(slots=True, frozen=True)
class Cure:
    """Advice that worked on a copy of the cluster. `script` carries it out, and is empty if waiting is enough.

    If it loses a write or breaks a property, `harm` is the warning with which `says` ends.
    """

    says: Phrase
    script: str
    harm: Phrase | None = None
    changes_timeouts: bool = False


def find_cures(case: DiagnosedWorld, waiting: TrialEnd) -> Work[list[Cure]]:
    """Return alternative cures: only safe ones, if there are any. `waiting` is the outcome without a change."""
    search = _Search(case, waiting)
    is_short = waiting.waited_us <= SHORT_WAIT_TIMEOUTS * timing_of(case.world).longest_timeout_us
    plans = [] if search.may_wait and is_short else (yield from search.list_plans(search.is_safe))[:MAX_CURES]
    cures = yield from search.describe([*plans, *([()] if waiting.is_cured else [])])
    if not cures:
        plans = (yield from search.list_plans(search.helps))[:1]
        cures = yield from search.describe(plans or (yield from _Search(case, waiting).list_last_resorts()))
    return [cure for cure in cures if cure.harm is None] or cures


class _Search:
    """Trials of plans, within `MAX_SEARCH_STEPS` in total."""

    def __init__(self, case: DiagnosedWorld, waiting: TrialEnd) -> None:
        self._case, self._waiting = case, waiting
        self.may_wait = waiting.is_cured and waiting.harm is None
        self._steps_left = MAX_SEARCH_STEPS
        self._outcomes: dict[Plan, TrialEnd] = {(): waiting}
        self._repairs = tuple(changes.list_repairs(case.world))
        self._shutdowns = tuple(changes.list_shutdowns(case.world))
        self._timeouts = tuple(changes.list_timeouts(case.world))
        self._settings = tuple(changes.list_settings(case))
        # Servers that come back can need longer timeouts than those that work now.
        self._all_settings = (*changes.list_timeouts(case.world_after(_actions(self._repairs))), *self._settings)

    def helps(self, plan: Plan) -> Work[bool]:
        """Return whether a plan restores lasting progress, and does so sooner than waiting would."""
        if plan not in self._outcomes:
            yield
            actions = [*_actions(plan), AUTOMATIC]
            if self._steps_left <= 0 or not self._case.is_promising(actions):
                return False
            self._outcomes[plan] = yield from self._case.try_draws(actions, CURE_TIMEOUTS)
            self._steps_left -= self._outcomes[plan].steps
        outcome = self._outcomes[plan]
        # Longer timeouts are slower than a lucky election, but they last.
        is_sooner = outcome.waited_us < self._waiting.waited_us or plan == self._timeouts
        return outcome.is_cured and (is_sooner or not self.may_wait)

    def is_safe(self, plan: Plan) -> Work[bool]:
        """Return whether a plan restores progress, and does no harm."""
        return (yield from self.helps(plan)) and self._outcomes[plan].harm is None

    def describe(self, plans: Sequence[Plan]) -> Work[list[Cure]]:
        """Return the advice for some plans. It needs no further trial if the run is as automatic as the trials were."""
        settings, cures = self._case.world.settings, list[Cure | None]()
        for plan in plans:
            if plan in self._outcomes and "manual" not in (settings.timers, settings.network):
                cures.append(_describe(self._case, plan, self._outcomes[plan]))
            else:
                cures.append((yield from _complete(self._case, plan)))
        return [cure for cure in cures if cure]

    def list_plans(self, accepts: PlanTest) -> Work[list[Plan]]:
        """List the fewest repairs, then the settings that help without any, or else the fewest changes of any kind."""
        case, repairs = self._case, (*self._shutdowns, *self._repairs)
        settings = yield from _select(((setting,) for setting in (*self._timeouts, *self._settings)), accepts)
        if not settings and not self.may_wait:
            settings = yield from _shrink((), [self._settings], accepts)
        of_members = _without_restarts(repairs, changes.list_outsiders(case.world))
        wholes = yield from _select((of_members, self._repairs), self.helps)
        repaired = (yield from _shrink(repairs, wholes, accepts)) if wholes else []
        if repaired or settings or self.may_wait:
            return repaired + settings
        reboots, stops = tuple(changes.list_reboots(case.world)), tuple(changes.list_stops(case))
        everything = (*self._repairs, *self._all_settings)
        for_members = (*of_members, *self._all_settings)
        without_wiped = (*_without_restarts(for_members, case.wiped), *stops)
        wholes = [plan + extra for plan in (for_members, everything, without_wiped) for extra in ((), reboots)]
        return (yield from _shrink((*repairs, *stops, *reboots, *self._timeouts, *self._settings), wholes, accepts))

    def list_last_resorts(self) -> Work[list[Plan]]:
        """List the fewest changes that let a forced new cluster commit."""
        plans: list[Plan] = []
        for last in changes.list_last_resorts(self._case):
            plans += yield from _shrink((), [(*self._repairs, *self._all_settings, last)], self.helps)
        return plans


def _without_restarts(plan: Plan, servers: Sequence[ServerId]) -> Plan:
    restarts = [(Restart(server),) for server in servers]
    return tuple(change for change in plan if change.actions not in restarts)


def _select(plans: Iterable[Plan], accepts: PlanTest, limit: int | None = None) -> Work[list[Plan]]:
    """Return the first plans that are accepted, and not empty."""
    accepted: list[Plan] = []
    for plan in filter(None, plans):
        if (yield from accepts(plan)):
            accepted.append(plan)
        if len(accepted) == limit:
            break
    return accepted


def _shrink(parts: Plan, wholes: Sequence[Plan], accepts: PlanTest) -> Work[list[Plan]]:
    """List one small plan, if there is any: the needed part of a long one, or else one or two of `parts`.

    More changes are not always better. Restarting every server may lose a write that restarting one would keep.
    """
    best = yield from _drop_needless(next(iter((yield from _select(wholes, accepts, 1))), ()), accepts)
    plainer = changes.merge_heals(best)
    # Two named links are still better than all links.
    sizes = [size for size in (1, 2) if not best or size < len(best)]
    if plainer != best and (yield from accepts(plainer)):
        best = yield from _drop_needless(plainer, accepts)
    small = (plan for size in sizes for plan in islice(combinations(parts, size), MAX_SMALL_PLANS))
    return (yield from _select(small, accepts, 1)) or ([best] if best else [])


def _drop_needless(plan: Plan, accepts: PlanTest) -> Work[Plan]:
    for change in plan[::-1]:
        if (rest := tuple(other for other in plan if other is not change)) and (yield from accepts(rest)):
            plan = rest
    return plan


def _complete(case: DiagnosedWorld, plan: Plan) -> Work[Cure | None]:
    """Add what a manual network or manual timers need, and try exactly the advice that is given."""
    settings = case.world.settings
    if settings.network == "manual":
        plan = (*plan, change_setting(Cures.network(), "network", "auto"))
    plans = [plan]
    if settings.timers == "manual":
        timers = changes.list_timers(case.world_after(_actions(plan)))
        plans += [(*plan, timer) for timer in (*timers, change_setting(Cures.timers(), "timers", "auto"))]
    harmful = None
    for each in plans:
        if (cure := _describe(case, each, (yield from case.try_draws(_actions(each))))) and cure.harm is None:
            return cure
        harmful = harmful or cure
    return harmful


def _describe(case: DiagnosedWorld, plan: Plan, outcome: TrialEnd) -> Cure | None:
    if outcome.commit is None or not outcome.is_cured:
        return None
    time, leader = format_time(outcome.waited_us), server_name(outcome.commit.leader)
    result = Cures.commits(server=leader, time=time)
    if case.followers:
        result = Cures.catches_up(servers=server_names([*case.followers]), time=time)
    sentences = [*([change.says for change in plan] or [Cures.wait()]), result, *filter(None, [outcome.harm])]
    says = reduce(lambda first, second: Cures.both(first=first, second=second), sentences)
    changes_timeouts = any(change.says.key in (Cures.timeouts.key, Cures.all_timeouts.key) for change in plan)
    return Cure(says, "; ".join(action.directive for action in _actions(plan)), outcome.harm, changes_timeouts)


def _actions(plan: Plan) -> list[Intervention]:
    return [action for change in plan for action in change.actions]
