"""The FLP adversary prevents elections, unless delays are bounded and timeouts are random."""

from __future__ import annotations

from pathlib import Path

import pytest

from app.cli import main
from raft_core.explore.flp import EQUAL_TIMEOUT_US, equal, randomized, run_flp, script_of
from raft_core.script import parse
from raft_core.script.run import run

ROUNDS = 25


@pytest.mark.parametrize("servers", [2, 3, 4, 5])
def test_no_leader_is_elected_although_every_message_arrives(servers: int) -> None:
    found = run_flp(equal(servers), ROUNDS)
    assert found.leader == 0
    assert found.rounds == ROUNDS
    assert found.undelivered == 0
    # Requests and refusals, each way, in every round.
    assert len(found.choices) >= ROUNDS * servers * (servers - 1)
    assert not any(choice.forced for choice in found.choices)


@pytest.mark.parametrize("servers", [2, 3, 5])
def test_random_timeouts_do_not_help_with_unbounded_delays(servers: int) -> None:
    """FLP assumes no clocks, so an adversary with unbounded delays also beats random timeouts."""
    found = run_flp(randomized(servers, 7), ROUNDS)
    assert found.leader == 0
    assert found.rounds >= ROUNDS
    assert found.undelivered == 0 or found.longest_hold_us > 0


def test_random_timeouts_elect_a_leader_with_bounded_delays() -> None:
    """With delays of at most a tenth of the timeout, all 50 clusters elect a leader within a few rounds."""
    runs = [run_flp(randomized(5, seed), ROUNDS, EQUAL_TIMEOUT_US // 10) for seed in range(50)]
    assert all(found.leader for found in runs)
    assert max(found.rounds for found in runs) < 10
    assert all(found.longest_hold_us <= EQUAL_TIMEOUT_US // 10 for found in runs)


def test_equal_timeouts_elect_no_leader_with_bounded_delays() -> None:
    found = run_flp(equal(5), ROUNDS, EQUAL_TIMEOUT_US // 10)
    assert found.leader == 0
    assert found.rounds == ROUNDS


def test_the_script_explains_each_choice_and_reproduces_the_run() -> None:
    found = run_flp(equal(3), 5)
    text = script_of(found) + "expect leaders = 0 and max_term = 5 and changes_of_leader = 0 and violations = 0\n"
    assert text.count("deliver ") == len(found.choices)
    assert "has voted for itself there" in text
    outcome = run(parse(text))
    assert outcome.passed, outcome.transcript[-3:]
    assert outcome.refused == []


def test_the_command_line_runs_the_adversary(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["explore", "--flp", "20", "--servers", "3", "--out", str(tmp_path)]) == 1
    assert "Nobody was elected in 20 terms" in capsys.readouterr().out
    assert main(["run", str(tmp_path / "flp.raft")]) == 0
    capsys.readouterr()
    assert main(["explore", "--flp", "20", "--randomized", "--bound", "15ms"]) == 0
    assert "had to arrive" in capsys.readouterr().out


def test_the_bound_must_be_a_duration(capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit):
        main(["explore", "--flp", "20", "--bound", "soon"])
    assert "soon" in capsys.readouterr().err
