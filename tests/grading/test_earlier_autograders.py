"""An autograder that is older than a student's work gives all the points, or refuses the work."""

from dataclasses import replace

import pytest

from app.cli.benchmarks.sessions import extras_of
from app.learning.judging.assignment import setup_of
from app.learning.lesson_tools.rehearsal import play_detours
from app.learning.lesson_tools.trial import right, solve
from app.learning.lessons.history import SUFFIX, packaged_files, read_packaged, read_revision
from app.learning.lessons.revision import scenario_fingerprint
from raft_core import ENGINE_VERSION
from raft_core.script import format_scenario
from raft_core.sim.scenario import EDITION, LESSON_EDITION
from raft_core.trace.read import read_trace
from raft_core.trace.record import Header, write_trace
from tests.app.released_program import build_released_autograder, list_released_files
from tests.catalogue import built_in_lessons
from tests.grading.gradescope import Autograder, is_refused, run_together
from tests.grading.sessions import FIRST, KEY, LESSON, changed, current_session, graded, signed, the_scenario

UNKNOWN_REVISION = "0123456789ab"


def trace_with_newest_rules():
    """Return a solution of the first scenario, from a revision that uses the newest edition of the rules."""
    scenario = the_scenario(LESSON, FIRST)
    setup = format_scenario(replace(setup_of(scenario.setup), edition=EDITION), LESSON_EDITION)
    trial = play_detours(solve(replace(scenario, setup=setup), right), right)
    header = Header(f"{LESSON}/{FIRST}", "Ada", revision=UNKNOWN_REVISION)
    return write_trace(trial.session, trial.branch, header, extras_of(trial))


@pytest.mark.slow
def test_a_released_autograder_gives_all_points_or_refuses(tmp_path):
    (key := tmp_path / "signing.key").write_bytes(KEY)
    package = build_released_autograder(tmp_path / "release", "--key", key)
    today = current_session("Ada")
    other_cluster = format_scenario(read_trace(today).scenario).replace("seed=", "seed=1")
    traces = {
        "today": today,
        "unchanged scenario": changed(today, "header", revision=UNKNOWN_REVISION),
        "newest rules": trace_with_newest_rules(),
        "changed scenario": changed(today, "header", revision=UNKNOWN_REVISION, script=other_cluster),
    }
    autograders = {}
    for name, trace in traces.items():
        (tmp_path / name).mkdir()
        autograders[name] = Autograder(tmp_path / name, package)
        (autograders[name].submission / "run.trace.jsonl").write_bytes(signed(trace))
    results = run_together(autograders)
    assert is_refused(results.pop("changed scenario"))
    points = graded(signed(today)).score
    assert points > 0
    for name, result in results.items():
        assert result["score"] == points or is_refused(result), name


def test_no_changed_scenario_starts_with_a_cluster_that_a_released_autograder_would_grade():
    released = {path.rpartition("/")[2] for path in list_released_files("lessons/revisions")}
    assert released
    for lesson in built_in_lessons().working:
        if f"{lesson.id}.{lesson.revision.id}{SUFFIX}" in released:
            continue
        paths = [path for path in packaged_files(lesson.id).values() if path.name in released]
        known = [each for path in paths for each in read_revision(read_packaged(path)).scenarios]
        for scenario in lesson.scenarios:
            setup = setup_of(scenario.setup)
            same = [each for each in known if each.id == scenario.id and setup_of(each.setup) == setup]
            rules = {scenario_fingerprint("", each.steps) for each in same}
            assert not same or scenario_fingerprint("", scenario.steps) in rules, f"change the seed of {scenario.id}"


@pytest.mark.parametrize(
    ("engine", "is_known", "is_graded"),
    [("0.100.0", False, False), ("0.100.0", True, True), (ENGINE_VERSION, False, True), ("0.9.0", False, True)],
)
def test_an_unknown_revision_is_refused_only_if_it_comes_from_a_later_release(engine, is_known, is_graded):
    trace = current_session("Ada")
    revision = {} if is_known else {"revision": UNKNOWN_REVISION}
    result = graded(signed(changed(trace, "header", engine=engine, **revision)))
    if is_graded:
        assert result.score == graded(signed(trace)).score > 0
    else:
        assert (result.status, result.score) == ("not_verified", 0)
        assert "newer lesson from version 0.100.0" in result.reason
