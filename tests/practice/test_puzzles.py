"""Puzzles accept any run that reaches the goal with the allowed moves."""

from itertools import combinations, permutations, product

import pytest

from raft_core import parse, run
from raft_core.practice import TYPES, MalformedResponseError, ProblemKey, pose, submit, with_topic

TOPICS = {topic: number for number, level in enumerate(TYPES["puzzle"].levels, 1) for topic in level.topics}


def puzzle(topic, seed=1):
    return pose(with_topic(ProblemKey("puzzle", TOPICS[topic], seed), topic))


def goal(problem):
    return problem.question.values.get("goal", problem.question)


def explanation(problem, lines):
    return submit(problem, {"answer": lines}).explanation[0]


def test_each_topic_has_its_own_goal():
    assert len({goal(puzzle(topic)).key for topic in TOPICS}) == len(TOPICS)


def test_answer_key_is_a_script_that_solves_the_puzzle():
    problem = puzzle("elect-the-straggler")
    assert submit(problem, {"answer": problem.describe(problem.solution).split("; ")}).correct


def test_unknown_topic_lists_the_known_ones():
    with pytest.raises(ValueError, match="two-leaders, elect-the-straggler"):
        with_topic(ProblemKey("puzzle", 1, 1), "stall")


def test_one_spare_move_is_allowed_and_two_are_not():
    problem = puzzle("elect-the-straggler")
    heartbeat = f"heartbeat {problem.question.values['leader']}"
    assert "It can be done in" in explanation(problem, [heartbeat, "settle", *problem.solution["answer"]])
    assert "but only" in explanation(problem, [heartbeat, heartbeat, "settle", *problem.solution["answer"]])


def test_refused_moves_and_moves_after_the_goal_are_free():
    problem = puzzle("two-leaders")
    refused = f"timeout {goal(problem).values['leader']}"
    assert "which is par" in explanation(problem, [refused, *problem.solution["answer"], "heal", "crash S1"])


def test_messages_in_flight_arrive_before_the_verdict():
    problem = puzzle("two-leaders")
    moves = {"answer": problem.solution["answer"][:-2]}
    assert problem.preview(moves) == {"moves": 2, "solved": False, "lost": False}
    assert submit(problem, moves).correct


@pytest.mark.parametrize("move", ["isolate S1", "heal", "set variant=votes_for_any_log", "wipe S1; crash S1"])
def test_other_moves_do_not_solve_a_puzzle(move):
    problem = puzzle("two-leaders")
    lines = ["cut S1-S2", *reversed(move.split("; ")), *problem.solution["answer"]]
    assert "doesn't allow" in explanation(problem, lines)


def test_replay_stops_at_a_move_that_is_not_allowed():
    problem = puzzle("two-leaders")
    lines = ["set heartbeat=1ms", *problem.solution["answer"]]
    assert problem.preview({"answer": lines}) == {"moves": 1, "solved": False, "lost": False}


def test_puzzle_about_dropping_cannot_be_solved_without_a_drop():
    problem = puzzle("drop-a-write")
    pairs = permutations([f"timeout {name}" for name in problem.fields[0].servers], 2)
    races = [[one, other, "settle", one] for one, other in pairs]
    said = {explanation(problem, race) for race in races}
    assert "You reached the goal, but this puzzle asks you to drop a message along the way." in said
    assert not any("solves" in sentence for sentence in said)


def test_waiting_for_ever_loses_the_stalling_puzzle():
    assert explanation(puzzle("stall"), ["run 3000s"]) == "An election succeeded in your run."


@pytest.mark.parametrize(
    "lines",
    ["timeout S1", [1], ["timeout S0"], ["cluster S1"], ["step; step"], ["run until leaders = 2"], ["step"] * 201],
)
def test_malformed_run_is_refused(lines):
    with pytest.raises(MalformedResponseError):
        submit(puzzle("two-leaders"), {"answer": lines})


@pytest.mark.slow
def test_no_sequence_of_moves_is_shorter_than_par():
    problem = next(each for each in (puzzle("lose-a-write", seed) for seed in range(50)) if each.fields[0].par == 3)
    servers = problem.fields[0].servers
    moves = [f"{verb} {server}" for verb in ("restart", "timeout", "heartbeat") for server in servers]
    moves += [f"heal {one}-{other}" for one, other in combinations(servers, 2)]
    assert not any(problem.is_correct({"answer": [one, "settle", other]}) for one, other in product(moves, moves[5:15]))


@pytest.mark.parametrize("topic", ["late-vote", "slow-network", "split-vote"])
def test_puzzles_before_the_election_restriction_have_equal_logs(topic):
    outcome = run(parse(puzzle(topic).picture.script + "expect S1.log = S2.log and S2.log = S3.log"))
    assert outcome.passed, outcome.failure


def test_a_leader_that_is_replaced_is_not_deposed():
    problem = puzzle("depose")
    for server in ("S1", "S2", "S3", "S4", "S5"):
        assert not submit(problem, {"answer": [f"timeout {server}"]}).correct


def test_a_snapshot_that_comes_after_the_repair_is_not_sent():
    problem = puzzle("install-a-snapshot")
    leader, server = (problem.question.values[name] for name in ("leader", "server"))
    back = [f"restart {server}", f"heal {leader}-{server}"]
    beat = [f"heartbeat {leader}", "settle"]
    answer = [*back, *beat, f"snapshot {leader}", *beat]
    assert explanation(problem, answer) == "Your run ends before the goal is reached."


@pytest.mark.parametrize("topic", ["late-vote", "slow-network"])
def test_delaying_votes_is_enough_where_the_goal_says_so(topic):
    for seed in range(0, 100, 20):
        delays = [line for line in puzzle(topic, seed).solution["answer"] if line.startswith("delay")]
        assert {line.split()[2] for line in delays} == {"RequestVoteReply"}
