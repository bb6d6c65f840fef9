"""A written assignment has everything that decides points, also one that 0.7.0 wrote without its detours."""

import json
from dataclasses import replace

import pytest

from app.learning.judging.assignment import GradedLesson, read_assignment, setup_of, write_assignment
from app.learning.judging.compile import assignments_of
from app.learning.lessons.load import with_answers
from app.learning.lessons.revision import scenario_fingerprint
from app.teaching.grading.judge import Grader
from raft_core.script import format_scenario
from raft_core.sim.scenario import DEFAULT_LESSON_EDITION
from tests.app.released_data import RELEASES, unpack
from tests.catalogue import built_in_lessons
from tests.grading.archives import grade
from tests.grading.sessions import the_scenario

pytestmark = pytest.mark.slow


def check_fingerprints(assignment):
    for scenario in (scenario for revision in assignment.revisions for scenario in revision.scenarios):
        setup = format_scenario(setup_of(scenario.setup), DEFAULT_LESSON_EDITION)
        assert scenario_fingerprint(setup, scenario.steps) == scenario.fingerprint


def test_every_assignment_round_trips_through_json_and_its_revisions_keep_their_fingerprints():
    for found in assignments_of(built_in_lessons()).values():
        written = write_assignment(found)
        again = read_assignment(json.loads(json.dumps(written)))
        check_fingerprints(again)
        assert write_assignment(again) == written
        for scenario, other in zip(found.scenarios, again.scenarios, strict=True):
            assert (scenario.goals, scenario.questions, scenario.setup) == (other.goals, other.questions, other.setup)


@pytest.mark.parametrize("detours", [(), (3,), (0, 2, 5)])
def test_the_detours_of_an_instructors_own_lesson_are_recovered(detours):
    model = the_scenario("why-consensus-is-hard", "you-are-the-network")
    steps = tuple(replace(model.steps[0], id=f"step-{at}", is_detour=at in detours) for at in range(8))
    own = with_answers(replace(model, id="own", steps=steps), is_fixed=False)
    document = json.loads(json.dumps(write_assignment(GradedLesson("own", "Own", (own,)))))
    for step in document["scenarios"][0]["steps"]:
        del step["is_detour"]
    [read] = read_assignment(document).scenarios
    assert tuple(at for at, step in enumerate(read.steps) if step.is_detour) == detours


@pytest.mark.parametrize("release", RELEASES[8:])
def test_released_archives_get_the_points_of_their_server(release, tmp_path, capsys):
    for lesson, archives in unpack(release, tmp_path)["archives"].items():
        for name, scores in archives.items():
            path = tmp_path / "archives" / lesson / f"{name}.zip"
            points = grade(path, capsys, tmp_path / "data")
            totals = {who: sum(each.values()) for who, each in points.items()}
            assert totals == {who: score for who, (score, _) in scores.items()}


@pytest.mark.parametrize("release", RELEASES[8:])
def test_the_assignments_of_released_autograders_give_the_points_of_the_lab(release, tmp_path):
    expected = unpack(release, tmp_path)
    for lesson in expected["archives"]:
        assignment = read_assignment(json.loads((tmp_path / "archives" / lesson / "assignment.json").read_bytes()))
        check_fingerprints(assignment)
        for scenario in assignment.scenarios:
            trace = tmp_path / "traces" / "finished" / f"{scenario.id}.trace.jsonl"
            result = Grader({lesson: assignment}).grade(trace.name, trace.read_bytes())
            assert (result.score, result.claims) == (expected["rooms"][scenario.id]["points"][0], ())
