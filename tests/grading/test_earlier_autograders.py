"""An autograder that is older than a student's work gives all the points, or refuses the work."""

import pytest

from app.learning.judging.assignment import setup_of
from app.learning.lessons.history import LessonHistory
from raft_core import ENGINE_VERSION
from tests.app.released_program import build_released_autograder
from tests.catalogue import built_in_lessons
from tests.grading.classes import saved_page
from tests.grading.gradescope import Autograder, run_together
from tests.grading.sessions import FIRST, KEY, LESSON, changed, current_session, graded, record_solution, signed

UNKNOWN_REVISION = "0123456789ab"
RELEASED_REVISION = "0ecc6e63bd22"
"""The lesson's revision in 0.10.0 and 0.11.0."""


@pytest.mark.slow
def test_a_released_autograder_refuses_new_work_and_still_grades_stored_homework(tmp_path):
    (key := tmp_path / "signing.key").write_bytes(KEY)
    package = build_released_autograder(tmp_path / "release", "--key", key)
    scenario = LessonHistory(built_in_lessons).find(LESSON, RELEASED_REVISION).scenario(FIRST)
    stored = signed(changed(record_solution(LESSON, scenario), "header", revision=RELEASED_REVISION)).decode()
    new = signed(current_session("Ada", "split-votes")).decode()
    autograders = {}
    for name, traces in {"new": [new], "stored": [stored], "both": [stored, new]}.items():
        (tmp_path / name).mkdir()
        autograders[name] = Autograder(tmp_path / name, package)
        (autograders[name].submission / "Ada.html").write_text(saved_page("Ada", traces, key=KEY), encoding="utf-8")
    results, points = run_together(autograders), graded(signed(current_session("Ada"))).score
    assert points > 0
    assert {name: result["score"] for name, result in results.items()} == {"new": 0, "stored": points, "both": points}
    refused = [name for name, each in results.items() if "recorded with a different revision" in each["output"]]
    assert refused == ["new", "both"]


@pytest.mark.slow
@pytest.mark.parametrize("lesson", built_in_lessons().working, ids=lambda lesson: lesson.id)
def test_no_scenario_starts_with_a_cluster_for_which_an_autograder_up_to_0_11_would_guess_a_revision(lesson):
    revisions = LessonHistory(built_in_lessons).revisions(lesson.id)
    setups = [(each.id, setup_of(each.setup)) for revision in revisions for each in revision.scenarios]
    released = {(name, setup) for name, setup in setups if setup.edition < 3}
    assert released
    assert [each.id for each in lesson.scenarios if (each.id, setup_of(each.setup)) in released] == []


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
