"""A key of a released version gives the same problem as in that release, with the corrected marking."""

import json
from pathlib import Path

import pytest

from raft_core.practice import TYPES, ProblemKey, pose, solve
from raft_core.practice.catalogue import EARLIER_VERSIONS, FIRST_VERSION, VERSION
from raft_core.script.parse import parse, parse_for_lesson
from raft_core.sim.scenario import EDITION
from tests.practice.fingerprints import fingerprint

RELEASED = {
    int(path.stem.removeprefix("version-")): json.loads(path.read_text(encoding="utf-8"))
    for path in Path(__file__).with_name("released").iterdir()
}


def previous(name, level, seed):
    return pose(ProblemKey(name, level, seed, FIRST_VERSION))


@pytest.mark.slow
@pytest.mark.parametrize("name", TYPES)
def test_released_keys_give_the_same_problems(name):
    assert set(EARLIER_VERSIONS) <= set(RELEASED)
    for version, expected in RELEASED.items():
        for place in (each for each in expected if each.split()[0] == name):
            key = ProblemKey(name, *map(int, place.split()[1:]), version)
            # A level may have gained misconceptions, which come last.
            assert fingerprint(key).startswith(expected[place]), (
                f"{key} changed; see 'Changing a problem' in docs/contributors/compatibility.md"
            )


@pytest.mark.parametrize("name", ["puzzle", "on-call"])
@pytest.mark.parametrize(("version", "edition"), [(4, 2), (5, 2), (VERSION, EDITION)])
def test_a_problem_is_shown_with_the_rules_of_its_version(name, version, edition):
    [(part, verdict)] = solve(pose(ProblemKey(name, 1, 1, version)))
    assert {parse(each.script).scenario.edition for each in verdict.demonstrations} == {edition}
    if name == "puzzle":
        assert parse_for_lesson(part.picture.script).scenario.edition == edition, "as the browser opens it"


def test_a_stored_key_without_a_version_is_of_version_1():
    assert ProblemKey.from_json({"type": "puzzle", "level": 1, "seed": 7}) == ProblemKey("puzzle", 1, 7, 1)


def test_a_candidate_that_writes_after_it_sends_is_correct():
    parts = previous("find-the-bug", 2, 950010).problems
    [part] = (each for each in parts if "on_election_timeout" in each.picture.code[0])
    assert part.judge({"answer": 0}).correct
    assert part.judge(part.solution).correct


def test_a_question_about_the_papers_rule_accepts_joint_consensus():
    released, current = (pose(ProblemKey("quick-check", 3, 842003, version)) for version in (2, 3))
    joint = released.solution | {"paper_needs": 4, "answer": False}
    assert "The Raft paper" in released.question
    assert released.judge(released.solution).correct
    assert released.judge(joint).correct
    assert not released.judge(joint | {"answer": True}).correct

    assert "single-server change (dissertation §4.1)" in current.question
    assert current.solution == released.solution
    assert not current.judge(joint).correct


def test_the_line_that_sorts_counts_too():
    parts = previous("find-the-bug", 3, 950008).problems
    [(part, number)] = ((p, n) for p in parts for n, text in enumerate(p.picture.code, 1) if "sort()" in text)
    assert part.judge({"answer": number}).correct


@pytest.mark.parametrize(
    ("name", "level", "seed", "changes"),
    [
        ("choose-a-read", 2, 924417, {"early": ["S2", "S3", "S4", "S5"]}),
        ("choose-a-read", 3, 934417, {"ms": 60}),
        ("on-call", 1, 950003, {"treatment": "repair-network"}),
        ("on-call", 2, 960041, {"answer": "frequent-snapshots", "servers": [], "treatment": "fewer-snapshots"}),
    ],
)
def test_sound_answers_to_earlier_problems_are_accepted(name, level, seed, changes):
    problem = previous(name, level, seed)
    assert problem.solution != problem.solution | changes
    assert problem.judge(problem.solution | changes).correct
    assert solve(problem)[0][1].correct
