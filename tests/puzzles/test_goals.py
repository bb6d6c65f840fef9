"""The named goals: a run that reaches each, its near misses, and an independent check on random runs."""

import pytest

from raft_core.analysis.goals.catalogue import GOALS
from raft_core.explore.seeded_random import SeededRandom
from raft_core.notes import Notebook, PuzzleTerms
from raft_core.practice.puzzles.authored import follow, read_puzzle
from raft_core.practice.puzzles.goals import PuzzleError
from raft_core.practice.puzzles.ready import ready_puzzles
from raft_core.script import parse
from raft_core.script.puzzles import MOVES
from raft_core.script.run import run_silently
from tests.puzzles import oracle
from tests.puzzles.runs import play

FIVE = "cluster S1 S2 S3 S4 S5 timing=classroom timers=manual latency=400ms fsync=0us"
CLIENTS = "client c1 retry=off timeout=5s; client c2 retry=off timeout=5s"
LED = f"{FIVE}\n{CLIENTS}\ntimeout S1; settle"
LOGS = f"{FIVE} noop=off\nserver S1 term=3 log=1,1,1\nserver S2 term=3 log=1,3\nserver S3 term=3 log=1"
FIGURE_8 = f"""{FIVE} noop=off\n{CLIENTS}
timeout S1; settle; partition S1 S2 | S3 S4 S5; client c1 put x 1 to=S1; settle; crash S1
timeout S5; settle; isolate S5; client c2 put x 2 to=S5; crash S5; heal"""
S1_SPREADS = "restart S1; timeout S1; settle; timeout S1; settle; crash S1"
S5_WINS = "restart S5; timeout S5; settle; timeout S5; settle; heartbeat S5; settle"
TWO_SIDES = "client c1 put x 1; settle; isolate S1; timeout S2; settle; client c2 put x 2 to=S2"

REACHED = {
    "two_leaders": (LED, "isolate S1; timeout S2; settle"),
    "split_vote": (f"{LED}; crash S1", "partition S2 S3 | S4 S5; timeout S2; timeout S4; settle"),
    "shorter_leader": (LOGS, "crash S4; crash S5; timeout S2; settle"),
    "majority_overwritten": (FIGURE_8, f"{S1_SPREADS}; {S5_WINS}"),
    "write_without_ok": (LED, "client c1 put x 1 to=S1; crash S1; settle; timeout S2; run 6s"),
    "needless_step_down": (LED, "timeout S2; settle"),
    "removed_server_deposes": (LED, "isolate S5; remove S5; settle; heal; timeout S5; settle"),
    "needs_snapshot": (LED, "crash S5; client c1 put x 1; settle; snapshot S1; restart S5; heartbeat S1; settle"),
    "two_configurations": (LED, "remove S5"),
    "stale_read": (LED, f"{TWO_SIDES}; settle; client c1 get x read=local to=S1"),
}
NEAR_MISSES = [
    ("two_leaders", LED, "crash S1; timeout S2; settle", "S1 no longer led when S2 was elected"),
    ("two_leaders", LED, "timeout S2; settle", "S1 no longer led"),
    ("split_vote", LED, "timeout S2; timeout S3; settle", "but S2 got a majority"),
    ("split_vote", f"{LED}; isolate S5; crash S1", "cut S2-S4; timeout S2; timeout S4; settle", "S5 can still vote"),
    ("split_vote", f"{LED}; crash S1; crash S4; crash S5", "timeout S2; timeout S3", "a majority isn't running"),
    ("shorter_leader", LOGS, "isolate S1; timeout S2; settle", "none of the votes that it counted"),
    ("shorter_leader", LOGS, "partition S1 S3 | S2 S4 S5; timeout S3; settle", "but refused its vote"),
    ("shorter_leader", LOGS, "partition S1 S2 | S3 S4 S5; timeout S2; settle", "S2 hasn't won yet"),
    ("majority_overwritten", FIGURE_8, f"restart S1; {S5_WINS}", "had never been stored on a majority"),
    (
        "majority_overwritten",
        FIGURE_8,
        f"{S1_SPREADS}; restart S5; timeout S5; settle; timeout S5; run 800ms",
        "hasn't overwritten it yet",
    ),
    ("write_without_ok", LED, "client c1 put x 1; run 6s", "c1 got its OK"),
    ("write_without_ok", LED, "isolate S1; client c1 put x 1 to=S1; run 6s", "its write isn't committed"),
    ("write_without_ok", LED, "client c1 put x 1 to=S1; crash S1; run 1s; timeout S2; run 3s", "still waiting"),
    ("write_without_ok", LED, "client c1 cas x 7 8 to=S1; crash S1; run 1s; timeout S2; run 6s", "changed nothing"),
    ("needless_step_down", LED, "isolate S1; timeout S2; settle; heal; heartbeat S2; settle", "had lost contact"),
    ("needless_step_down", LED, "set loss=100%; set loss=0%; timeout S2; settle", "had lost contact"),
    ("needless_step_down", LED, "transfer S2; settle", "it was asked to"),
    ("needless_step_down", LED, "remove S1; settle", "it was asked to"),
    ("needless_step_down", LED, "crash S1; timeout S2; settle", "it crashed"),
    ("removed_server_deposes", LED, "isolate S5; remove S5; settle; timeout S2; settle", "didn't come from a server"),
    ("removed_server_deposes", LED, "timeout S5; remove S5; settle", "whose removal is committed"),
    ("removed_server_deposes", LED, "isolate S5; remove S5; settle; timeout S5; settle", "no leader has stepped down"),
    ("needs_snapshot", LED, "client c1 put x 1; settle; snapshot S1; heartbeat S1; settle", "hasn't found a follower"),
    (
        "needs_snapshot",
        LED,
        "crash S5; client c1 put x 1; settle; heartbeat S1; settle; snapshot S2; restart S5; heartbeat S1; settle",
        "only the leader's snapshot",
    ),
    ("two_configurations", LED, "add S6 as=learner; settle", "don't differ in their voters"),
    ("two_configurations", f"{LED}; crash S2; crash S3; crash S4; crash S5", "remove S5", "don't differ"),
    ("stale_read", LED, f"{TWO_SIDES}; client c1 get x read=local to=S1; settle", "read isn't stale"),
    ("stale_read", LED, f"{TWO_SIDES}; settle; client c1 get x to=S1; run 6s", "without a value"),
]


def test_every_goal_has_a_solution_a_near_miss_and_a_ready_puzzle():
    assert len(GOALS) == 10
    assert GOALS.keys() == REACHED.keys() == {each[0] for each in NEAR_MISSES} == ready_puzzles().keys()


@pytest.mark.parametrize("goal", GOALS)
def test_a_run_reaches_the_goal(goal):
    start, moves = REACHED[goal]
    assert play(start, goal, moves).is_solved


@pytest.mark.parametrize(("goal", "start", "moves", "missing"), NEAR_MISSES)
def test_a_near_miss_says_what_it_lacks(goal, start, moves, missing):
    result = play(start, goal, moves)
    assert not result.is_solved
    assert missing in result.missing


def test_an_event_of_the_start_does_not_count():
    assert not play(f"{LED}; timeout S2; settle", "needless_step_down", "heartbeat S2; settle").is_solved


def test_an_entry_that_only_a_majority_of_memories_had_is_not_on_a_majority():
    stalled = "restart S1; timeout S1; settle; timeout S1; run 800ms; disk S3 hang; disk S4 hang; settle"
    restarted = "crash S1; crash S3; crash S4; disk S3 fsync=0us; disk S4 fsync=0us; restart S3; restart S4"
    result = play(FIGURE_8, "majority_overwritten", f"{stalled}; {restarted}; {S5_WINS}")
    assert "never been stored on a majority" in result.missing


def test_a_condition_names_the_parts_that_are_missing():
    goal = "leader = S2 and S1.term >= 3 and S3.up"
    assert play(LED, goal, "timeout S2; settle").missing == "Part of the goal holds, but not S1.term >= 3."
    assert play(LED, goal, "timeout S2; settle; timeout S3; settle; timeout S2; settle").is_solved


@pytest.mark.parametrize("goal", ["stalled", "linearizable = no", "leaders = 1 and outcomes > 1"])
def test_a_condition_that_needs_a_simulation_is_refused(goal):
    with pytest.raises(PuzzleError, match="too costly"):
        read_puzzle(f'{LED}\npuzzle "Try." goal="{goal}"\ncrash S1')


def random_move(choose, number):
    one, other = choose.shuffled(["S1", "S2", "S3", "S4", "S5"])[:2]
    client = choose.pick(["c1", "c2"])
    return choose.pick(
        [
            *(f"{verb} {one}" for verb in ("timeout", "timeout", "heartbeat", "crash", "restart", "restart")),
            *(f"{verb} {one}" for verb in ("isolate", "snapshot", "remove")),
            f"cut {one}-{other}",
            f"drop {one}>{other} all",
            "heal",
            f"client {client} put x v{number} to={one}",
            f"client {client} put x v{number}",
            f"client {client} get x read=local to={one}",
            *("settle", "settle", "step 3", "run 500ms", "run 6s"),
        ]
    )


def random_run(goal, seed):
    """Disturb a run that reaches the goal with random moves, so that both results are common."""
    choose, (start, moves) = SeededRandom(seed), REACHED[goal]
    lines = [each for each in moves.split("; ") if choose.happens(90)]
    for number in range(choose.pick([1, 3, 8, 30])):
        lines.insert(choose.below(len(lines) + 1), random_move(choose, number))
    return start.split("\n"), lines


@pytest.mark.parametrize("around", GOALS)
def test_each_goal_agrees_with_an_independent_check_of_random_runs(around):
    results = set()
    for seed in range(25):
        start, lines = random_run(around, seed)
        script = "\n".join([*start, *lines])
        session = run_silently(parse(script)).session
        run = oracle.record(session)
        for goal in GOALS:
            session.notebook = puzzle_from_position_0(goal)
            solved_at = follow(session, session.main).play.solved_at
            assert solved_at == min(getattr(oracle, goal)(run), default=None), f"{goal}\n{script}"
            results |= {solved_at is not None} if goal == around else set()
    assert results == {True, False}


def puzzle_from_position_0(goal):
    return Notebook(puzzle=PuzzleTerms("Try.", goal, tuple(MOVES)))
