"""Finds the lesson revision that a trace was recorded with.

Traces from early versions do not name a revision. They are replayed under each revision with the same initial cluster,
and assigned to the one that confirms their goals and answers.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import Final

from app.learning.judging.assignment import setup_of
from app.learning.judging.lesson_replay import LessonReplay, TooLongError
from app.learning.judging.verdicts import claims_of
from app.learning.lessons.model import Scenario
from raft_core.settings import DEFAULTS
from raft_core.sim.scenario import Scenario as Setup
from raft_core.trace.read import Trace
from raft_core.trace.verify import Verification, verify

ADDED_SETTINGS: Final = {"snapshot_chunk": 20, "max_inflight": 20}
"""Each built-in scenario has one of these only so that autograders up to 0.11.0 don't recognize its cluster."""


def possible_versions(trace: Trace, versions: Iterable[Scenario]) -> list[Scenario]:
    """Return the versions of a scenario that begin with the trace's cluster, in order and without duplicates.

    If there are none, `ADDED_SETTINGS` are ignored, so that homework takes files from before and after an upgrade.
    """
    setups = [(version, setup_of(version.setup)) for version in versions]
    found = [version for version, setup in setups if setup == trace.scenario] or [
        version for version, setup in setups if _without_added(setup) == _without_added(trace.scenario)
    ]
    distinct: dict[str, Scenario] = {}
    for version in found:
        distinct.setdefault(version.fingerprint, version)
    return list(distinct.values())


def _without_added(setup: Setup) -> Setup:
    """Return a setup with the default for each of `ADDED_SETTINGS` that it has."""
    added = [key for key, value in ADDED_SETTINGS.items() if getattr(setup.settings, key) == value]
    return replace(setup, settings=replace(setup.settings, **{key: getattr(DEFAULTS, key) for key in added}))


def best_replay(
    trace: Trace, versions: Sequence[Scenario], detailed: bool = False
) -> tuple[LessonReplay, Verification]:
    """Replay a trace under the best-fitting version of its scenario. The first version wins ties.

    Raises TooLongError.
    """
    tried: list[tuple[int, LessonReplay, Verification]] = []
    for version in versions:
        replay = LessonReplay(version, trace, detailed)
        verification = verify(trace, replay, replay.refuse, with_metrics=replay.needs_metrics)
        mismatches = _mismatches(trace, replay) if len(versions) > 1 else 0
        tried.append((mismatches, replay, verification))
        if not mismatches:
            break
    _, replay, verification = min(tried, key=lambda each: each[0])
    return replay, verification


def best_version(trace: Trace, versions: Sequence[Scenario]) -> int:
    """Return the index of the version of its scenario that fits a trace best."""
    if len(versions) == 1:
        return 0
    try:
        return versions.index(best_replay(trace, versions)[0].progress.scenario)
    except TooLongError:
        return 0


def _mismatches(trace: Trace, replay: LessonReplay) -> int:
    """Count the claims that a replay does not confirm, and the goals that it meets at another position."""
    progress = replay.progress
    claimed: dict[str, int] = trace.end["goals"]
    goals = [goal.id for goal in progress.scenario.goals if goal.id in claimed]
    moved = sum(progress.mark(goal).met_at != claimed[goal] for goal in goals)
    return moved + len(claims_of(progress.scenario, trace, replay))
