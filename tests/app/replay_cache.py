"""A fixture for tests that grade the same traces many times, for example once for each format of an export."""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

import pytest

from app.common.workers import Workers
from app.learning.judging.matching import best_replay
from app.teaching.grading import judge
from app.teaching.homework import gradebook as homework_gradebook
from app.teaching.lectures import gradebook as class_gradebook

MAX_REPLAYS = 300
GRADING_JOBS = (class_gradebook.graded, homework_gradebook.graded)
_replays = {}


@pytest.fixture
def replay_cache(monkeypatch):
    """Replay a trace only once for the same steps. Servers grade in a thread, because a process has no shared cache."""
    submit_to_process = Workers.submit

    def submit(workers, work, *arguments):
        if work in GRADING_JOBS:
            return asyncio.get_running_loop().run_in_executor(thread, work, *arguments)
        return submit_to_process(workers, work, *arguments)

    monkeypatch.setattr(Workers, "submit", submit)
    monkeypatch.setattr(judge, "best_replay", _cached_replay)
    with ThreadPoolExecutor(1) as thread:
        yield


def _cached_replay(trace, versions, detailed):
    # A lecture's traces are dated at each export. Each server has its own copy of a scenario, but shares its steps.
    undated = replace(trace, header=replace(trace.header, created=0))
    key = repr(undated), detailed, *(id(each.steps) for each in versions)
    if key not in _replays:
        if len(_replays) == MAX_REPLAYS:
            del _replays[next(iter(_replays))]
        replay, verification = best_replay(trace, versions, detailed)
        # The entry holds the versions, so that no other steps get their IDs.
        _replays[key] = replay, verification, versions.index(replay.progress.scenario), versions
    replay, verification, index, _ = _replays[key]
    replay.progress.scenario = versions[index]
    return replay, verification
