"""The solution run as an ordinary script, with each goal stated again from the wording of the question."""

from raft_core import parse, run


def confirm(problem):
    question = problem.question.values.get("goal", problem.question)
    goal, values, script = question.key.removeprefix("goals."), question.values, problem.picture.script
    moves = [line for line in problem.solution["answer"] if line.split()[0] not in ("run", "step", "settle")]
    assert len(moves) == problem.fields[0].par < problem.fields[0].limit
    assert {move.split()[0] for move in moves} <= set(problem.fields[0].verbs)
    before, after = {
        "two_leaders": ("expect leaders = 1", "expect leaders = 2"),
        "three_leaders": ("expect leaders = 2", "expect leaders = 3"),
        "elect": ("expect leader = {leader}", "expect leader = {server}"),
        "lose_write": ("expect {leader}.last_index = {index}; never committed.x = 1", ""),
        "drop_write": ("expect {leader}.last_index = {index}; never committed.x = 1", ""),
        "shrink": ("", "client c2 put y 1; run until committed.y = 1; expect not {leader}.up"),
        "forgotten_vote": ("expect violations = 0", "expect violated.election_safety"),
        "lost_tail": ("expect committed.x = 1 and violations = 0", "expect violated.leader_completeness"),
        "stall": ("never leaders > 0", "expect max_term = {term}"),
        "late_vote": ("expect not {down}.up; never leaders > 0", "expect max_term = {term}"),
        "slow_network": ("never leaders > 0", "expect max_term = {term}"),
        "split_vote": ("never leaders > 0", "expect elections = 2 and quiet"),
        "depose": ("expect leader = {leader}", "expect leaders = 0 and quiet and {leader}.up"),
        "install": ("expect {server}.snapshot = none", "expect {server}.snapshot != none"),
    }[goal]
    outcome = run(parse("\n".join([script, before, *problem.solution["answer"], after]).format(**values)))
    assert outcome.passed, outcome.failure
    assert not outcome.refused
    if goal.endswith("write"):
        logs = [server.node.log for server in outcome.session.world(outcome.branch).members()]
        assert "put x 1" not in [entry.words for log in logs for entry in log.entries(1, log.last_index)]
