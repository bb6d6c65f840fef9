"""The judge of `change-members` accepts exactly the plans that work, and names the first step that fails."""

from itertools import product

import pytest

from raft_core.configuration import ADD_LEARNER, ADD_VOTER, PROMOTE, RECONFIGURE, REMOVE, Change
from raft_core.explore.seeded_random import SeededRandom
from raft_core.practice import MalformedResponseError, ProblemKey, pose, submit
from raft_core.practice.membership.form import TRANSFER, plan_to_json
from raft_core.practice.membership.planning import Task
from raft_core.practice.problems.change_members import ChangeMembers
from tests.practice.oracles.change_members import works

VERBS = (ADD_LEARNER, PROMOTE, ADD_VOTER, REMOVE, TRANSFER, RECONFIGURE)


def plan(text):
    return [Change(verb, tuple(map(int, servers))) for verb, servers in map(str.split, text.split(","))]


@pytest.fixture(scope="module")
def problem():
    """S1 leads, S3 is down, and S4 replaces S2."""
    return ChangeMembers(Task((1, 2, 3), 1, (3,), (1, 3, 4)), VERBS, plan("learn 4, promote 4, remove 2"), limit=4)


@pytest.mark.slow
def test_judge_agrees_with_counting_on_every_plan_of_three_steps(problem):
    steps = [Change(verb, (server,)) for verb in VERBS[:-1] for server in (1, 2, 3, 4)]
    steps += plan("reconfigure 134, reconfigure 14, reconfigure 124")
    accepted = 0
    for each in map(plan_to_json, product(steps, repeat=3)):
        accepted += (correct := problem.is_correct({"answer": each}))
        assert correct == works(problem.picture, each), each
    assert accepted > 5


@pytest.mark.parametrize(
    ("text", "says", "mistake"),
    [
        ("add 4, remove 2", "Step 1 changes the voters to S1, S2, S3 and S4", "relies-on-empty-voter"),
        ("learn 4, remove 2, promote 4", "Step 2 changes the voters to S1 and S3", "changes-in-any-order"),
        ("learn 4, promote 4, remove 1", "Step 3 removes the leader", "removes-the-leader"),
        ("reconfigure 134", "Step 1 starts joint consensus", "relies-on-empty-voter"),
        ("reconfigure 13", "Step 1 starts joint consensus", "one-joint-majority"),
        ("learn 4, transfer 4", "Step 2 is refused: S4 isn't a voter", None),
        ("learn 4, promote 4", "The cluster stays available, but", None),
    ],
)
def test_verdict_names_the_first_step_that_fails(problem, text, says, mistake):
    verdict = submit(problem, {"answer": plan_to_json(plan(text))})
    assert not verdict.correct
    assert verdict.explanation[0].startswith(says)
    assert (verdict.misconception and verdict.misconception.name) == mistake
    assert [row.fails for row in verdict.picture.rows[:-2]] == [False] * (len(verdict.picture.rows) - 2)
    assert verdict.picture.rows[-2].fails == says.startswith("Step")


@pytest.mark.slow
def test_every_guess_gets_a_verdict():
    random = SeededRandom(1)
    for seed in range(10):
        posed = pose(ProblemKey("change-members", 3, seed))
        for _ in range(20):
            guess = posed.fields[0].guess(random)
            verdict = submit(posed, {"answer": guess})
            assert verdict.explanation
            assert verdict.correct == works(posed.picture, guess)


@pytest.mark.parametrize(
    "value",
    [
        [],
        "add S4",
        [{"verb": "add", "servers": ["S4"]}] * 5,
        [{"verb": "add", "servers": ["S2", "S4"]}],
        [{"verb": "add", "servers": ["S9"]}],
        [{"verb": "wipe", "servers": ["S1"]}],
        [{"verb": "reconfigure", "servers": []}],
        [{"verb": "reconfigure", "servers": ["S1", "S1"]}],
        [{"verb": ["add"], "servers": [{}]}],
    ],
)
def test_malformed_plan_is_refused(problem, value):
    with pytest.raises(MalformedResponseError, match="1 to 4 steps"):
        submit(problem, {"answer": value})
