"""The feedback of “Who votes?”."""

from raft_core.practice import ProblemKey, pose


def test_feedback_on_a_forgotten_voter_says_why_the_candidates_log_is_good_enough():
    problems = (pose(ProblemKey("who-votes", 1, seed)) for seed in range(8))
    feedback = " ".join(text for each in problems for text in each.judge({"answer": []}).explanation)
    assert "so it doesn't matter which log is longer" in feedback
    assert "and the candidate's log is at least as long" in feedback
