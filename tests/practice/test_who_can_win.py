"""The feedback of `who-can-win`."""

from raft_core.practice import MISCONCEPTIONS, ProblemKey, pose


def test_student_who_compares_lengths_is_shown_a_shorter_log_that_refuses():
    problem = pose(ProblemKey("who-can-win", 2, 1))
    logs = {row.name: row.log for row in problem.picture.rows}
    refusal = problem.judge(problem.respond_with(MISCONCEPTIONS["compares-lengths"])).explanation[1].values
    assert len(logs[refusal["voter"]]) <= len(logs[refusal["server"]])
