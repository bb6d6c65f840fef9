"""Bands are true of separate runs at random moments, for random scripts, rules and actions."""

import re
from itertools import pairwise
from random import Random

import pytest

from raft_core.analysis.sweep.subjects import list_subjects
from raft_core.analysis.sweep.sweep import Sweep, list_gestures
from raft_core.analysis.work import finish
from tests.analysis.sweep.separate_runs import SeparateRun, random_script
from tests.analysis.why.random_runs import judge
from tools.environment import ROOT

RANDOM_MOMENTS = 3
BLOCKS = 10
DEMONSTRATIONS = [
    path for path in sorted(ROOT.glob("raft_core/explore/demonstrations/*/*.raft")) if "no_" not in path.parent.name
]


def choose_moments(random, row, bands):
    """Return a moment of each of a few bands, and some from the whole range. A sample speaks only for those tried."""
    if row.is_sample:
        return random.sample(sorted(row.outcomes), min(len(row.outcomes), 2 * RANDOM_MOMENTS))
    spans = [(each.start_us, max(each.start_us, each.end_us - 1)) for each in bands]
    whole = [(bands[0].start_us, bands[-1].end_us)] * RANDOM_MOMENTS
    return [random.randint(*span) for span in random.sample(spans, min(len(spans), RANDOM_MOMENTS)) + whole]


@pytest.mark.slow
@pytest.mark.ci_sample("0", "2", "3", "7", "42", "61")
@pytest.mark.parametrize("seed", range(70))
def test_bands_agree_with_separate_runs(seed):
    random, script = Random(seed), random_script(seed)  # noqa: S311
    if seed >= 60:
        script = script.replace("timing=classroom", "timing=classroom load=1")
    run = judge(script)
    gesture = random.choice(list_gestures(run))
    subject = random.choice(finish(list_subjects(run, gesture[-1].position))[:2])
    sweep = Sweep(run, gesture, subject)
    finish(sweep.fill())
    assert [row.is_raft for row in sweep.rows] == [False, True][: 1 + ("variant=none" not in script)]
    for row in sweep.rows:
        bands, text = row.bands, re.sub(r"variant=\w+", "variant=none", script) if row.is_raft else script
        assert bands[0].start_us <= gesture[0].time_us <= bands[-1].end_us
        assert all(one.end_us == other.start_us and one.outcome != other.outcome for one, other in pairwise(bands))
        if "variant=none" in text:
            assert not any(band.outcome.harm for band in bands)
        for time_us in choose_moments(random, row, bands):
            band = next(each for each in reversed(bands) if each.start_us <= time_us)
            separate = SeparateRun(text, run, gesture, time_us, sweep.deadline_us)
            separate.check(subject, band.outcome, bands[0].start_us)


@pytest.mark.slow
@pytest.mark.ci_sample("0")
@pytest.mark.parametrize("block", range(BLOCKS))
def test_the_original_moment_is_harm_if_the_headline_is(block):
    """The demonstrations also have manual networks and timers, starting states and `settle`."""
    checked = 0
    for path in DEMONSTRATIONS[block::BLOCKS]:
        run = judge(path.read_text(encoding="utf-8"))
        harms = run.status.latest.harms
        for gesture in [each for each in list_gestures(run) if harms and each[0].position <= harms[0].position][-1:]:
            sweep = Sweep(run, gesture, finish(list_subjects(run, gesture[-1].position))[0])
            next((None for _ in sweep.fill() if all(row.outcomes for row in sweep.rows)), None)
            assert sweep.rows[0].outcomes[gesture[0].time_us].harm, path.name
            checked += 1
    assert checked
