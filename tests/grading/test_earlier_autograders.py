"""An autograder that is older than a student's work gives all the points, or refuses the work."""

import pytest

from raft_core import ENGINE_VERSION
from raft_core.script import format_scenario
from raft_core.trace.read import read_trace
from tests.app.released_program import build_released_autograder
from tests.grading.gradescope import Autograder, is_refused, run_together
from tests.grading.sessions import KEY, changed, current_session, graded, signed

UNKNOWN_REVISION = "0123456789ab"


@pytest.mark.slow
def test_a_released_autograder_gives_all_points_or_refuses(tmp_path):
    (key := tmp_path / "signing.key").write_bytes(KEY)
    package = build_released_autograder(tmp_path / "release", "--key", key)
    today = current_session("Ada")
    other_cluster = format_scenario(read_trace(today).scenario).replace("seed=", "seed=1")
    traces = {
        "today": today,
        "unchanged scenario": changed(today, "header", revision=UNKNOWN_REVISION),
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
