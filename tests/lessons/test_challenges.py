"""Tests for the challenge of a scenario and the recap of a lesson."""

import json
import re

import pytest

from app.learning.lesson_tools.check import check_scenario, unknown_challenge
from app.learning.lessons import load
from app.learning.lessons.model import ProblemSpec
from app.learning.lessons.words import explained
from app.learning.practice.documents import part_document
from app.teaching.grading.exercises import exercises_for
from raft_core.practice import TYPES, ProblemKey, pose, solve, with_topic
from tests.catalogue import built_in_lessons
from tests.lessons.samples import LESSON, SCENARIO, only_lesson, replaced, scenario_of, write_lesson


def with_challenge(value):
    return replaced(SCENARIO, "minutes: 3\n", f"minutes: 3\nchallenge: {value}\n")


def test_a_challenge_is_optional_and_its_level_is_1_by_default(tmp_path):
    assert scenario_of(tmp_path / "without").challenge is None
    assert scenario_of(tmp_path / "with", with_challenge("{type: who-votes}")).challenge == ProblemSpec("who-votes", 1)


@pytest.mark.parametrize("value", ["puzzle", "{level: 1}", "{type: puzzle, level: one}", "{type: puzzle, seed: 1}"])
def test_a_malformed_challenge_breaks_the_lesson(tmp_path, value):
    (broken,) = load(write_lesson(tmp_path, scenario=with_challenge(value))).broken
    assert "challenge" in broken.reasons[0]


@pytest.mark.parametrize(
    ("value", "problem"),
    [
        ("{type: riddle}", "there is no problem type 'riddle'"),
        ("{type: puzzle, level: 4}", "there is no level 4"),
        ("{type: puzzle, topic: stall}", "level 1 of puzzle has no topic 'stall'"),
    ],
)
@pytest.mark.slow
def test_the_check_reports_a_challenge_that_does_not_exist(tmp_path, value, problem):
    lesson = only_lesson(load(write_lesson(tmp_path, scenario=with_challenge(value))))
    assert f"challenge: {problem}" in "\n".join(check_scenario(lesson.scenarios[0], lesson).problems)


def test_a_challenge_and_a_recap_keep_the_revision(tmp_path):
    plain = only_lesson(load(write_lesson(tmp_path / "plain")))
    recap = f"{LESSON}\n::: recap\nOne **vote**.\n:::\n"
    ended = only_lesson(load(write_lesson(tmp_path / "ended", recap, with_challenge("{type: who-votes}"))))
    assert (ended.recap, ended.notes) == ("<p>One <strong>vote</strong>.</p>", plain.notes)
    assert ended.revision.id == plain.revision.id


def test_every_built_in_lesson_has_a_recap():
    assert [lesson.id for lesson in built_in_lessons().working if not lesson.recap] == []


def with_challenges():
    """Return the built-in scenarios, except the rounds of Invent Raft, which are challenges themselves."""
    return [each for lesson in built_in_lessons().working for each in lesson.scenarios if not each.is_round]


def test_every_built_in_scenario_has_a_challenge_that_exists():
    scenarios = with_challenges()
    assert [each.id for each in scenarios if each.challenge is None or list(unknown_challenge(each))] == []
    # These are the puzzles in which a learner cuts a link, drops a message and changes the membership.
    assert {"two-leaders", "drop-a-write", "shrink"} <= {each.challenge.topic for each in scenarios}


def test_every_round_has_an_exercise_that_only_homework_poses():
    rounds = built_in_lessons().lesson("invent-raft").scenarios
    assert [each.id for each in rounds if each.challenge or list(unknown_challenge(each))] == []
    assert [each.scenario for each in exercises_for(rounds, built_in_lessons())] == [each.id for each in rounds]


def terms_in(text):
    """Return the definition of each glossary term in a text, and the paper's identifiers."""
    (marked,) = explained([text])
    return {*re.findall(r'data-says="([^"]+)"', marked), *re.findall(r"\w*[a-z][A-Z]\w+", text)}


@pytest.mark.slow
def test_the_exercise_of_a_round_uses_only_terms_that_the_learner_has_met():
    met = set()
    for scenario in (
        *built_in_lessons().lesson("first-steps").scenarios,
        *built_in_lessons().lesson("invent-raft").scenarios,
    ):
        met |= terms_in(" ".join(f"{step.text} {step.reveal}" for step in scenario.steps))
        for seed in range(3) if (exercise := scenario.exercise) else ():
            key = ProblemKey(exercise.type, exercise.level, seed)
            for part, _ in solve(pose(with_topic(key, exercise.topic) if exercise.topic else key)):
                labels = re.findall(r'"(?:label|says)": "([^"]+)"', json.dumps(part_document(part)))
                assert terms_in(" ".join([str(part.question), *labels])) <= met, scenario.id


def test_a_quick_check_follows_the_scenario_whose_idea_it_applies():
    for scenario in with_challenges():
        if (challenge := scenario.challenge).type == "quick-check":
            key = with_topic(ProblemKey(challenge.type, challenge.level, 1), challenge.topic)
            assert {verdict.topic for _, verdict in solve(pose(key))} == {scenario.id}


def test_a_challenge_names_its_topic_where_the_level_mixes_several():
    for scenario in with_challenges():
        challenge = scenario.challenge
        assert challenge.topic or not TYPES[challenge.type].levels[challenge.level - 1].topics, scenario.id
